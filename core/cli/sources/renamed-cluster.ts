import path from "node:path";
import { formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import { UsageError } from "../exit.ts";
import { type CommandIo, printToStderr } from "../io.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { type FolderArchive, tryInspectStart } from "./folder-archives.ts";

/**
 * After a cluster is renamed, its copies go to another folder, and a runbook with the old name would get an old copy.
 * The first later copy of each other folder is the most likely to have the same servers.
 * @throws UsageError if another folder has a later copy from the same servers.
 */
export async function assertNoLaterCopyElsewhere(
  chosen: FolderArchive,
  newestFirst: readonly FolderArchive[],
  keys: readonly string[],
  io: CommandIo,
): Promise<void> {
  const readServers = async ({ file }: FolderArchive) =>
    (await tryInspectStart(file, keys, io))?.report.meta?.servers.map(
      ({ id, address }) => `${id} ${address}`,
    );
  const laterCopies = newestFirst
    .slice(0, newestFirst.indexOf(chosen))
    .filter(({ cluster, datacenter }) => cluster !== chosen.cluster && datacenter === chosen.datacenter);
  const chosenServers = laterCopies.length === 0 ? [] : await readServers(chosen);
  for (const [folder, copies] of Map.groupBy(laterCopies, ({ file }) => path.dirname(file))) {
    let servers: string[] | undefined;
    for (const copy of copies.toReversed()) servers ??= await readServers(copy);
    if (servers === undefined)
      await printToStderr(io, escapeForTerminal(`${folder} has later copies, whose servers can't be read.`));
    else if (servers.some((server) => chosenServers?.includes(server)))
      throw new UsageError(
        `Another folder has a later copy from the same servers, so the cluster may have been renamed. Use its name, or a file name instead of latest:${[chosen, ...copies.slice(0, 1)].map(formatCopy).join("")}`,
      );
  }
}

const formatCopy = ({ file, takenMs }: FolderArchive): string =>
  `\n  ${escapeForTerminal(file)} (${formatUtcTimestamp(takenMs)})`;
