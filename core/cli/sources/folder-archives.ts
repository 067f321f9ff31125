import path from "node:path";
import { parseCopyName } from "#core/backup/destinations/index.ts";
import { detectFileKind, inspectArchive } from "#core/engine/archive/index.ts";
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

/** What the name or the start of a file says about its snapshot. */
export type FolderArchive = {
  file: string;
  takenMs: number;
  /** Only the copies of a destination name their cluster. */
  cluster: string | null;
  datacenter: string | null;
  /** Archives that share one of these are from the same datacenter: the folder of a copy, or else the IDs of the servers. */
  origins: string[];
};

/** Backups of the database, unfinished files, the safety snapshots of `snapkeep restore`, and the additions of macOS. */
const neverChosen = /(?:^|\/)snapkeep-database\/|partial$|(?:^|\/)(?:before-restore-|\._)[^/]*$/;
/** meta.json and the first nodes are at the start. */
const frontBytes = 32 * 1024;

/** Lists the archives in a folder and its subfolders, newest first. It opens no copies, and only the start of other files. */
export async function listArchives(folder: string, keys: readonly string[], io: CommandIo) {
  const archives: FolderArchive[] = [];
  for (const folderFile of await listFilesOldestFirst(folder)) {
    if (neverChosen.test(folderFile.name.replaceAll(path.sep, "/"))) continue;
    const archive = parseArchiveName(folderFile) ?? (await readArchiveFacts(folderFile, keys, io));
    if (archive !== null) archives.push(archive);
  }
  // Names only have seconds. Within one, the file that was written last comes first.
  return archives.reverse().sort((a, b) => b.takenMs - a.takenMs);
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
  const copy = parseCopyName(file.split(path.sep).slice(-3).join("/"));
  if (copy === null) return null;
  const { cluster, datacenter, takenAt } = copy;
  return { file, takenMs: takenAt.getTime(), cluster, datacenter, origins: [path.dirname(file)] };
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
  };
}

async function* readArchiveStart(archive: ArchiveFile): AsyncGenerator<Uint8Array> {
  for await (const chunk of archive.open()) return yield chunk.subarray(0, frontBytes);
}
