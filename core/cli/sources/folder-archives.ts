import path from "node:path";
import { parseCopyName, toSafeFolderName } from "#core/backup/destinations/index.ts";
import { detectFileKind, inspectArchive } from "#core/engine/archive/index.ts";
import { type FileMark, findFileMark } from "#core/kernel/text/file-mark.ts";
import { UsageError } from "../exit.ts";
import { type CommandIo, printToStderr } from "../io.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import {
  type ArchiveFile,
  openArchiveFile,
  readLocalFileStart,
  toUnreadableFileError,
} from "./archive-file.ts";
import { type FolderFile, listFilesOldestFirst } from "./files-in-folder.ts";
import { describeMissingRecoveryKey, isEncrypted, wrapWithDecryption } from "./recovery-key.ts";
import { isSafetyFile } from "./safety-mark.ts";

/** What the name or the start of a file says about its snapshot. */
export type FolderArchive = {
  file: string;
  takenMs: number;
  /** Only the folders of a destination name their cluster. */
  cluster: string | null;
  datacenter: string | null;
  /** Archives that share one of these are from the same datacenter: the folder of a copy, or else the IDs of the servers. */
  origins: string[];
  /** `latest` never picks a marked archive. */
  mark: FileMark | null;
};

/** Backups of the database, unfinished files, and the additions of macOS. */
const neverChosen = /(?:^|\/)snapkeep-database\/|partial$|(?:^|\/)\._[^/]*$/;
/** meta.json and the first nodes are at the start. */
const frontBytes = 32 * 1024;

/** Lists the archives in a folder and its subfolders, newest first. It only reads the start of a file. */
export async function listArchives(folder: string, keys: readonly string[], io: CommandIo) {
  const archives: FolderArchive[] = [];
  const copies: FolderArchive[] = [];
  for (const folderFile of await listFilesOldestFirst(folder)) {
    if (neverChosen.test(folderFile.name.replaceAll(path.sep, "/"))) continue;
    const { file, changedMs } = folderFile;
    if (await isSafetyFile(file)) {
      archives.push({
        file,
        takenMs: changedMs,
        cluster: null,
        datacenter: null,
        origins: [],
        mark: "safety",
      });
      continue;
    }
    const copy = parseArchiveName(folderFile);
    if (copy !== null) copies.push(copy);
    const archive = copy ?? (await readArchiveFacts(folderFile, keys, io));
    if (archive !== null) archives.push(archive);
  }
  for (const copiesInFolder of Map.groupBy(copies, ({ file }) => path.dirname(file)).values())
    await correctDatacenters(copiesInFolder, keys, io);
  const raftIndexes = await readRaftIndexesOfTies(archives, keys, io);
  const getRaftIndex = (archive: FolderArchive): number => raftIndexes.get(archive) ?? 0;
  return archives.reverse().sort((a, b) => b.takenMs - a.takenMs || getRaftIndex(b) - getRaftIndex(a));
}

/** Names only have seconds, and a download gives the files new times. So the raft index decides within one second. */
async function readRaftIndexesOfTies(
  archives: readonly FolderArchive[],
  keys: readonly string[],
  io: CommandIo,
) {
  const ties = Map.groupBy(
    archives,
    ({ takenMs, cluster, datacenter }) => `${takenMs} ${cluster} ${datacenter}`,
  );
  const raftIndexes = new Map<FolderArchive, number>();
  for (const archive of [...ties.values()].filter(({ length }) => length > 1).flat()) {
    const start = await tryInspectStart(archive.file, keys, io);
    // An unreadable one may be the latest, so it comes first, and its fault is reported.
    raftIndexes.set(archive, start?.report.meta?.index ?? Number.MAX_SAFE_INTEGER);
  }
  return raftIndexes;
}

/** A copy can be damaged, or need another recovery kit. That is reported if it is chosen. */
export const tryInspectStart = (file: string, keys: readonly string[], io: CommandIo) =>
  openInFolder(file, keys, io)
    .then((archive) => inspectArchive(readArchiveStart(archive)))
    .catch(() => null);

/**
 * Copies can be downloaded into a folder with any name, so the archives say which datacenter they are from. If the latest
 * one confirms its folder's name, the others aren't opened, because there can be thousands.
 */
async function correctDatacenters(copies: readonly FolderArchive[], keys: readonly string[], io: CommandIo) {
  const newestFirst = copies.toSorted((a, b) => b.takenMs - a.takenMs);
  const namesByCopy = new Map<FolderArchive, string>();
  for (const copy of newestFirst) {
    const names = (await tryInspectStart(copy.file, keys, io))?.inspection.datacenters.names ?? [];
    if (namesByCopy.size === 0 && names.some((name) => toSafeFolderName(name) === copy.datacenter)) return;
    if (names[0] !== undefined) namesByCopy.set(copy, toSafeFolderName(names[0]));
  }
  const [latestName] = namesByCopy.values();
  if (latestName === undefined) return;
  for (const copy of copies) {
    copy.cluster = null;
    copy.datacenter = namesByCopy.get(copy) ?? latestName;
    copy.origins = [path.join(path.dirname(copy.file), copy.datacenter)];
  }
}

/** @throws UsageError if it can't be opened. It may be the latest good archive, so no older one must replace it. */
export async function openInFolder(file: string, keys: readonly string[], io: CommandIo) {
  if (keys.length === 0 && isEncrypted(await readFileStart(file)))
    throw new UsageError(describeMissingRecoveryKey(file));
  return wrapWithDecryption(await openArchiveFile(file, file, io), keys, io);
}

const readFileStart = (file: string): Promise<Buffer> =>
  readLocalFileStart(file).catch((error: unknown) => Promise.reject(toUnreadableFileError(file, error)));

function parseArchiveName({ file }: FolderFile): FolderArchive | null {
  const copy = parseCopyName(file.split(path.sep).slice(-3).map(toSafeFolderName).join("/"));
  if (copy === null) return null;
  const { cluster, datacenter, takenAt, mark } = copy;
  return { file, takenMs: takenAt.getTime(), cluster, datacenter, origins: [path.dirname(file)], mark };
}

async function readArchiveFacts({ file, changedMs }: FolderFile, keys: readonly string[], io: CommandIo) {
  const start = await readFileStart(file);
  if (detectFileKind(start).kind === "other" && !isEncrypted(start) && !/\.snap\b/.test(path.basename(file)))
    return null;
  const { report, inspection } = await inspectArchive(readArchiveStart(await openInFolder(file, keys, io)));
  if (report.meta === null) {
    await printToStderr(io, escapeForTerminal(`Skipped ${file}. ${report.findings[0]?.text ?? ""}`));
    return null;
  }
  return {
    file,
    takenMs: inspection.createdAt === null ? changedMs : Date.parse(inspection.createdAt),
    cluster: null,
    datacenter: inspection.datacenters.names[0] ?? null,
    origins: report.meta.servers.map(({ id }) => id),
    mark: findFileMark(file),
  };
}

async function* readArchiveStart(archive: ArchiveFile): AsyncGenerator<Uint8Array> {
  for await (const chunk of archive.open()) return yield chunk.subarray(0, frontBytes);
}
