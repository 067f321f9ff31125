import { createHash } from "node:crypto";
import type { FileHandle } from "node:fs/promises";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { ListedLoss } from "#core/inspect/changes/contract.ts";
import { createDatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import type { DatacenterPage } from "#core/monitoring/datacenters/contract.ts";
import { OutputFailed, UsageError } from "../exit.ts";
import { type CommandIo, printToStderr } from "../io.ts";
import { formatSnapshotChoice } from "../sources/choice-text.ts";
import { describeUnwritableFile } from "../sources/new-file.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { type DatacenterFlags, readDatacenterChoice } from "./choose-datacenter.ts";
import { connectToServer, downloadFromServer, type ServerFlags } from "./connect.ts";

/** Finds a snapshot of the running server. @throws UsageError or RequestFailed */
export async function findOnServer(id: string, flags: ServerFlags, io: CommandIo) {
  const api = connectToServer(flags);
  const path = `/snapshots/${encodeURIComponent(id)}`;
  const snapshot = await api<SnapshotDetail>(path);
  return {
    snapshot,
    /**
     * The server checks the permission, and writes the audit entry of a download.
     * @param file the path for error messages
     * @throws OutputFailed or RequestFailed
     */
    async saveTo(handle: FileHandle, file: string): Promise<{ isIntact: boolean }> {
      const hash = createHash("sha256");
      try {
        for await (const chunk of downloadFromServer(flags, `${path}/archive`)) {
          hash.update(chunk);
          await handle.appendFile(chunk).catch((error: unknown) => {
            throw new OutputFailed(escapeForTerminal(describeUnwritableFile(file, error)));
          });
          io.progress.add(id, chunk.length, snapshot.archiveBytes);
        }
      } catch (error) {
        // The server ends the transfer when it finds the damage.
        if (
          snapshot.state === "corrupt" ||
          (await api<SnapshotDetail>(path).catch(() => null))?.state !== "corrupt"
        )
          throw error;
      }
      io.progress.hide();
      return { isIntact: hash.digest("hex") === snapshot.archiveSha256 };
    },
  };
}

export const describeDamagedDownload = ({ id }: SnapshotDetail): string =>
  `The download of ${escapeForTerminal(id)} doesn't match its checksum. It was damaged on the server or in transit.`;

/** Given if the archive will replace a datacenter, which makes `latest` more careful. */
export type ForRestore = {
  /** Gets a reason to stop that doesn't apply to empty servers, which have nothing to lose. */
  refuseUnlessEmpty: (error: UsageError) => void;
};

type LossWithSnapshot = ListedLoss & { snapshot: NonNullable<ListedLoss["snapshot"]> };

const chooseIdAdvice = "Choose an ID with snapkeep list.";

/** Asks the running server for the latest good snapshot, and tells the user which one that is. */
export async function findAndAnnounceLatestId(
  flags: ServerFlags & DatacenterFlags,
  io: CommandIo,
): Promise<string> {
  const { name, lastGood, toRestore } = await readDatacenter(flags);
  const id = await printAndRequireLatestId(name, lastGood, io);
  if (toRestore?.complete)
    await printToStderr(io, formatSnapshotChoice(toRestore, "For a restore, consider both:"));
  else if (toRestore && toRestore.latest.id !== id) {
    const { id: laterId, takenAt } = toRestore.latest;
    await printToStderr(
      io,
      `A newer snapshot exists: ${escapeForTerminal(laterId)}, from ${formatUtcTimestamp(takenAt)}.`,
    );
  }
  return id;
}

/**
 * Like `findLatestId`, but for a restore.
 * @throws UsageError if the latest snapshot may be from after an accident, or is from after a large loss.
 */
export async function findIdToRestore(
  flags: ServerFlags & DatacenterFlags & ForRestore,
  io: CommandIo,
): Promise<string> {
  const { name, toRestore, newerStale, readLosses } = await readDatacenter(flags);
  if (newerStale) {
    const { id, takenAt, isComplete } = newerStale;
    const advice = isComplete
      ? "To restore it instead, use its ID."
      : "It is depleted: much of the earlier data is missing.";
    await printToStderr(
      io,
      `A stale snapshot has newer data: ${escapeForTerminal(id)}, from ${formatUtcTimestamp(takenAt)}. ${advice}`,
    );
  }
  if (toRestore && toRestore.pick !== "latest")
    throw new UsageError(formatSnapshotChoice(toRestore, "Use an ID instead of latest:"));
  const latest = toRestore?.latest ?? null;
  const id = await printAndRequireLatestId(name, latest, io);
  // A loss names the last snapshot that has all of its records. If only counts show it, `toRestore` has judged it.
  const lackedLosses = (await readLosses())
    .filter((loss): loss is LossWithSnapshot => loss.snapshot !== null)
    .filter(({ leads, severity }) => leads && severity !== "notice")
    .filter(({ snapshot }) => snapshot.takenAt < (latest?.takenAt ?? ""));
  const largeLoss = lackedLosses.find(({ isLarge }) => isLarge);
  if (largeLoss !== undefined) throw createLackedLossError(id, largeLoss);
  if (lackedLosses[0] !== undefined) flags.refuseUnlessEmpty(createLackedLossError(id, lackedLosses[0]));
  return id;
}

function createLackedLossError(
  latestId: string,
  { count, folder, snapshot, isRestorable }: LossWithSnapshot,
): UsageError {
  const where = folder === null ? "" : ` from ${folder}`;
  const lines = [
    `The latest snapshot was taken after the loss of ${formatCountWithNoun(count, "key or record", "keys and records")}${where}, so restoring it wouldn't bring everything back. Use an ID instead of latest:`,
    `  latest:          ${latestId}`,
    `  before the loss: ${snapshot.snapshotId} (${formatUtcTimestamp(snapshot.takenAt)}${isRestorable ? "" : ", deleted or damaged"})`,
  ];
  return new UsageError(lines.map((line) => escapeForTerminal(line)).join("\n"));
}

async function readDatacenter(flags: ServerFlags & DatacenterFlags) {
  const api = connectToServer(flags);
  const { list, chosen } = await readDatacenterChoice(api, flags);
  if (!("datacenter" in chosen))
    throw new UsageError(
      `Snapkeep hasn't found a datacenter in ${escapeForTerminal(chosen.clusterName)}. ${chooseIdAdvice}`,
    );
  const { clusterId, datacenter } = chosen;
  const page = await api<DatacenterPage>(
    `/clusters/${encodeURIComponent(clusterId)}/datacenters/${encodeURIComponent(datacenter)}`,
  );
  const formatDatacenter = createDatacenterLabeler([...list.datacenters, ...list.unreached]);
  async function readLosses(): Promise<ListedLoss[]> {
    const query = new URLSearchParams({ clusterId, datacenter });
    const { datacenters } = await api<{ datacenters: { losses: ListedLoss[] }[] }>(`/losses?${query}`);
    return datacenters.flatMap(({ losses }) => losses);
  }
  return { ...page, readLosses, name: escapeForTerminal(formatDatacenter(chosen)) };
}

async function printAndRequireLatestId(
  name: string,
  latest: { id: string; takenAt: string } | null,
  io: CommandIo,
) {
  if (latest === null)
    throw new UsageError(`Snapkeep hasn't taken a good snapshot of ${name}. ${chooseIdAdvice}`);
  await printToStderr(
    io,
    `The latest good snapshot of ${name} is ${escapeForTerminal(latest.id)}, from ${formatUtcTimestamp(latest.takenAt)}.`,
  );
  return latest.id;
}
