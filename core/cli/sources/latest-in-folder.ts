import { toSafeFolderName } from "#core/backup/destinations/index.ts";
import { inspectArchive } from "#core/engine/archive/index.ts";
import { hourMs } from "#core/kernel/durations.ts";
import { ensureFullStop } from "#core/kernel/sentence.ts";
import { pluralize } from "#core/kernel/words.ts";
import type { SnapshotChoice } from "#core/restore/full/contract.ts";
import type { ArchiveFile } from "../archive-file.ts";
import { UsageError } from "../exit.ts";
import { type CommandIo, printToStderr } from "../io.ts";
import { describeLoadProblem } from "../load-text.ts";
import { formatTime } from "../numbers.ts";
import { escapeForTerminal } from "../visible-text.ts";
import { formatSnapshotChoice } from "./choice-text.ts";
import { assertNotEmptied } from "./emptied-archive.ts";
import { type FolderArchive, listArchives, openInFolder } from "./folder-archives.ts";
import { chooseInFolder } from "./sample-folder.ts";

type FolderSearch = {
  cluster?: string | undefined;
  datacenter?: string | undefined;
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
  const archives = await listArchives(folder, search.keys, io);
  const candidates = selectOneDatacenter(folder, archives, search);
  const open = (file: string) => openInFolder(file, search.keys, io);
  for (const [at, candidate] of candidates.entries()) {
    const { file, takenMs } = candidate;
    const time = formatTime(takenMs);
    if (takenMs > Date.now() + hourMs)
      throw new UsageError(
        `${escapeForTerminal(file)} is from ${time}, so a clock is or was wrong. Use a file name instead of latest.`,
      );
    const archive = await open(file);
    const { report, inspection } = await inspectArchive(archive.open());
    const problem = describeLoadProblem(inspection);
    if (report.ok && problem?.isCertain !== true) {
      const earlier = candidates.slice(at + 1);
      if (search.isForRestore) assertComplete(await chooseInFolder(candidate, earlier, open));
      await assertNotEmptied({ ...candidate, inspection }, earlier, open);
      const keys = pluralize(inspection.kv.count, "key");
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
  throw new UsageError(`No good archive found in ${escapeForTerminal(folder)}.`);
}

/** A folder doesn't record whether a loss of data was intended, so even an old loss stops the restore. */
function assertComplete(choice: SnapshotChoice): void {
  if (choice.pick !== "latest")
    throw new UsageError(formatSnapshotChoice(choice, "Use a file name instead of latest:"));
}

function selectOneDatacenter(
  folder: string,
  archives: readonly FolderArchive[],
  search: FolderSearch,
): FolderArchive[] {
  const fits = (name: string | null, flagValue: string | undefined) =>
    flagValue === undefined || name === toSafeFolderName(flagValue.trim());
  const matches = archives.filter(
    ({ cluster, datacenter }) => fits(cluster, search.cluster) && fits(datacenter, search.datacenter),
  );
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
  const seen = new Set<string>();
  return newestFirst.filter(({ origins }) => {
    const isFirst = !origins.some((origin) => seen.has(origin));
    for (const origin of origins) seen.add(origin);
    return isFirst;
  });
}

function formatDatacenterChoice({ file, cluster, datacenter, takenMs }: FolderArchive): string {
  return escapeForTerminal(
    cluster === null
      ? `  ${file} (${datacenter ?? "unknown datacenter"}, ${formatTime(takenMs)})`
      : `  --cluster ${cluster} --datacenter ${datacenter} (${file})`,
  );
}
