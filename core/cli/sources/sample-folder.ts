import { readArchiveOutline } from "#core/engine/archive/changes/index.ts";
import {
  type Candidate,
  chooseSnapshot,
  describeChoice,
  missedForMs,
} from "#core/restore/full/choice/index.ts";
import type { SnapshotChoice } from "#core/restore/full/contract.ts";
import type { ArchiveFile } from "../archive-file.ts";
import { createRunFingerprinter } from "../fingerprinter.ts";
import type { FolderArchive } from "./folder-archives.ts";

/** Each archive is read completely, and a month can have thousands. */
const sampleSize = 12;

/**
 * Chooses the archive to restore from a sample of the month before the latest one. The IDs in the result are paths.
 * @param earlier newest first
 */
export async function chooseInFolder(
  latest: FolderArchive,
  earlier: readonly FolderArchive[],
  open: (file: string) => Promise<ArchiveFile>,
): Promise<SnapshotChoice> {
  async function readCandidate({ file, takenMs }: FolderArchive): Promise<Candidate> {
    // An earlier copy may be damaged, or need another recovery kit.
    const outline = await open(file)
      .then((archive) => readArchiveOutline(archive.open(), createRunFingerprinter()))
      .catch(() => null);
    return { id: file, atMs: takenMs, counts: outline?.counts ?? {}, isRestorable: outline !== null };
  }

  const latestCandidate = await readCandidate(latest);
  const inMonth = earlier.filter(({ takenMs }) => takenMs >= latest.takenMs - missedForMs).length;
  const sample: (Candidate | null)[] = earlier.slice(0, inMonth + 1).map(() => null);
  let positionsToRead = pickSamplePositions(sample.length);
  for (let round = 0; ; round += 1) {
    for (const [at, archive] of earlier.entries())
      if (positionsToRead.includes(at)) sample[at] = await readCandidate(archive);
    const choice = chooseSnapshot(
      latestCandidate,
      sample.filter((candidate) => candidate !== null),
    );
    // An unread archive that is newer than the complete one can be complete, too. Each round reads the
    // middle of that unread range, as in a binary search.
    const completeAt = choice.pick === "latest" ? 0 : sample.indexOf(choice.complete);
    const unreadAt = sample.slice(0, completeAt).findLastIndex((candidate) => candidate !== null) + 1;
    if (unreadAt === completeAt || round === sampleSize) return describeChoice(choice);
    positionsToRead = [Math.floor((unreadAt + completeAt) / 2)];
  }
}

/** Positions with growing distances, from the first to the last. */
const pickSamplePositions = (length: number): number[] =>
  Array.from({ length: sampleSize }, (_, step) =>
    Math.max(step, Math.round(length ** (step / (sampleSize - 1))) - 1),
  );
