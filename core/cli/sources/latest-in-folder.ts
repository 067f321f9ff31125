import { toSafeFolderName } from "#core/backup/destinations/index.ts";
import { readArchiveOutline } from "#core/engine/archive/changes/index.ts";
import { inspectArchive } from "#core/engine/archive/index.ts";
import { lostRecordsMin } from "#core/inspect/changes/index.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import {
  chooseSnapshot,
  describeSnapshotChoice,
  missedForMs,
  type RestoreCandidate,
} from "#core/restore/full/choice/index.ts";
import { createRunFingerprinter } from "../contents/fingerprinter.ts";
import { UsageError } from "../exit.ts";
import { describeLoadProblem } from "../inspect/load-text.ts";
import { type CommandIo, printToStderr } from "../io.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import type { ArchiveFile } from "./archive-file.ts";
import { formatSnapshotChoice } from "./choice-text.ts";
import { type FolderArchive, listArchives, openInFolder } from "./folder-archives.ts";
import { assertNoLaterCopyElsewhere } from "./renamed-cluster.ts";

type FolderSearch = {
  cluster?: string;
  datacenter?: string;
  keys: readonly string[];
  isForRestore: boolean;
};

const choicesMax = 20;

/**
 * Finds the latest archive of a datacenter that verifies and that Consul can load, and names the later ones that don't.
 * The time decides, because the raft index starts again on new servers.
 * @throws UsageError if there is none, or if the choice would be a guess.
 */
export async function findLatestInFolder(
  folder: string,
  search: FolderSearch,
  io: CommandIo,
): Promise<ArchiveFile> {
  if (folder.trim() === "" || folder.includes("://"))
    throw new UsageError("--in needs a folder on this host. Download the copies of a bucket first.");
  const listed = await listArchives(folder, search.keys, io);
  const archives = listed.filter(({ mark }) => mark === null || mark === "loss");
  const open = (file: string) => openInFolder(file, search.keys, io);
  // Without its key, a copy's datacenter is unknown, and the missing key is the error to report.
  if (archives[0] !== undefined && !archives.some((archive) => matchesSearch(archive, search)))
    await open(archives[0].file);
  const candidates = selectOneDatacenter(folder, archives, search);
  for (const [at, candidate] of candidates.entries()) {
    const { file, takenMs } = candidate;
    const time = formatUtcTimestamp(takenMs);
    if (takenMs > Date.now() + hourMs)
      throw new UsageError(
        `${escapeForTerminal(file)} is from ${time}, so a clock is or was wrong. Use a file name instead of latest.`,
      );
    assertNotFromLoss(candidate, candidates.slice(at + 1));
    const archive = await open(file);
    const { report, inspection } = await inspectArchive(archive.open());
    const problem = describeLoadProblem(inspection);
    if (report.ok && problem?.isCertain !== true) {
      await assertNoLaterCopyElsewhere(candidate, archives, search.keys, io);
      const earlier = candidates.slice(at + 1);
      await printMarkedArchives(listed.slice(0, listed.indexOf(candidate)), candidate, io);
      if (earlier.length > 0) await assertNotDepleted(candidate, earlier, open, search.isForRestore);
      const keys = formatCountWithNoun(inspection.kv.count, "key");
      await printToStderr(
        io,
        `The latest good archive is ${escapeForTerminal(file)}, from ${time}, with ${keys}.`,
      );
      return archive;
    }
    await printToStderr(
      io,
      escapeForTerminal(
        `Skipped ${file}. ${ensureFullStop(report.findings[0]?.text ?? problem?.title ?? "")}`,
      ),
    );
  }
  await printMarkedArchives(listed, null, io);
  throw new UsageError(`No good archive found in ${escapeForTerminal(folder)}.`);
}

/** Only the user knows whether the loss was intended, and whether later writes matter more. @throws UsageError */
function assertNotFromLoss(latest: FolderArchive, earlier: readonly FolderArchive[]): void {
  if (latest.mark !== "loss") return;
  const formatChoice = ({ file, takenMs }: FolderArchive, text: string): string =>
    `\n  ${escapeForTerminal(file)} (${formatUtcTimestamp(takenMs)}, ${text})`;
  const before = earlier.find(({ mark }) => mark === null);
  throw new UsageError(
    `The latest archive was taken during a loss, so it lacks records. Use a file name instead of latest:${formatChoice(latest, "the latest")}${before === undefined ? "" : formatChoice(before, "the last one before the loss")}`,
  );
}

const markTexts = {
  safety: "It is a safety snapshot, with the data that a restore replaced.",
  stale: "It is a stale snapshot, from a server that may have been behind.",
};

/** Names the latest one of each kind, unless it is known to be from another datacenter than the chosen archive. */
async function printMarkedArchives(
  newestFirst: readonly FolderArchive[],
  chosen: FolderArchive | null,
  io: CommandIo,
): Promise<void> {
  const mayBeRelated = ({ origins }: FolderArchive): boolean =>
    chosen === null || origins.length === 0 || origins.some((origin) => chosen.origins.includes(origin));
  for (const [mark, text] of Object.entries(markTexts)) {
    const archive = newestFirst.find((other) => other.mark === mark && mayBeRelated(other));
    if (archive !== undefined)
      await printToStderr(
        io,
        escapeForTerminal(`Skipped ${archive.file}. ${text} To use it, pass its file name.`),
      );
  }
}

function matchesSearch({ cluster, datacenter }: FolderArchive, search: FolderSearch): boolean {
  const matchesFlag = (name: string | null, flagValue: string | undefined) =>
    flagValue === undefined || name === toSafeFolderName(flagValue.trim());
  return matchesFlag(cluster, search.cluster) && matchesFlag(datacenter, search.datacenter);
}

function selectOneDatacenter(
  folder: string,
  archives: readonly FolderArchive[],
  search: FolderSearch,
): FolderArchive[] {
  const matches = archives.filter((archive) => matchesSearch(archive, search));
  if (archives.length === 0 || selectLatestPerDatacenter(matches).length === 1) return matches;
  const fault =
    matches.length === 0
      ? "no archive of this datacenter"
      : "archives of several datacenters or sets of servers";
  const choices = selectLatestPerDatacenter(matches.length === 0 ? archives : matches)
    .slice(0, choicesMax)
    .map(formatDatacenterChoice);
  throw new UsageError(`${escapeForTerminal(folder)} has ${fault}. Choose one:\n${choices.join("\n")}`);
}

/**
 * The latest archive of each datacenter. Archives that share an origin, such as a server ID, belong together.
 * So servers that were replaced one at a time still count as one datacenter.
 */
function selectLatestPerDatacenter(newestFirst: readonly FolderArchive[]): FolderArchive[] {
  const seenOrigins = new Set<string>();
  return newestFirst.filter(({ origins }) => {
    const isFirst = !origins.some((origin) => seenOrigins.has(origin));
    for (const origin of origins) seenOrigins.add(origin);
    return isFirst;
  });
}

function formatDatacenterChoice({ file, cluster, datacenter, takenMs }: FolderArchive): string {
  return escapeForTerminal(
    cluster === null
      ? `  ${file} (${datacenter ?? "unknown datacenter"}, ${formatUtcTimestamp(takenMs)})`
      : `  --cluster ${cluster} --datacenter ${datacenter} (${file})`,
  );
}

/** Each archive is read completely, and a month can have thousands. */
const sampleSize = 12;

/**
 * Schedules also save a datacenter after its accident. This compares the latest archive with those before it, back to one
 * that isn't nearly empty. A restore also takes a sample of the month.
 * @param earlier newest first
 * @throws UsageError if most records are gone, because a folder doesn't record whether that was intended.
 */
async function assertNotDepleted(
  latest: FolderArchive,
  earlier: readonly FolderArchive[],
  open: (file: string) => Promise<ArchiveFile>,
  isForRestore: boolean,
): Promise<void> {
  async function readCandidate({ file, takenMs }: FolderArchive): Promise<RestoreCandidate> {
    // An earlier copy may be damaged, or need another recovery kit.
    const outline = await open(file)
      .then((archive) => readArchiveOutline(archive.open(), createRunFingerprinter()))
      .catch(() => null);
    return { id: file, atMs: takenMs, counts: outline?.counts ?? {}, isRestorable: outline !== null };
  }

  const latestCandidate = await readCandidate(latest);
  const sample: (RestoreCandidate | null)[] = earlier.map(() => null);
  for (const [at, archive] of earlier.entries()) {
    sample[at] = await readCandidate(archive);
    const { keys = 0, config = 0, services = 0 } = sample[at].counts;
    if (keys + config + services >= lostRecordsMin) break;
  }
  const inMonth = earlier.filter(({ takenMs }) => takenMs >= latest.takenMs - missedForMs).length;
  let positionsToRead = isForRestore ? pickSamplePositions(Math.min(inMonth + 1, earlier.length)) : [];
  for (let round = 0; ; round += 1) {
    for (const [at, archive] of earlier.entries())
      if (positionsToRead.includes(at)) sample[at] ??= await readCandidate(archive);
    const candidates = sample.filter((candidate) => candidate !== null);
    const choice = chooseSnapshot(latestCandidate, candidates, { sinceMs: 0 });
    if (choice.pick === "latest") return;
    // An unread archive that is newer than the complete one can be complete, too. Each round reads the
    // middle of that unread range, as in a binary search.
    const completeAt = sample.indexOf(choice.complete);
    const unreadAt = sample.slice(0, completeAt).findLastIndex((candidate) => candidate !== null) + 1;
    if (unreadAt === completeAt || round === sampleSize)
      throw new UsageError(
        formatSnapshotChoice(describeSnapshotChoice(choice), "Use a file name instead of latest:"),
      );
    positionsToRead = [Math.floor((unreadAt + completeAt) / 2)];
  }
}

/** Positions with growing distances, from the first to the last. */
const pickSamplePositions = (length: number): number[] =>
  Array.from({ length: sampleSize }, (_, step) =>
    Math.max(step, Math.round(length ** (step / (sampleSize - 1))) - 1),
  ).filter((position) => position < length);
