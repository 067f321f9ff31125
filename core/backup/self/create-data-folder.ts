import { createHash } from "node:crypto";
import { createReadStream, type Dirent } from "node:fs";
import { appendFile, open, readdir, readFile, rename, rm } from "node:fs/promises";
import path from "node:path";
import { lockInstance, postgresqlMarkName, readDatabaseUrl, toFileOpenError } from "#core/engine/db/index.ts";
import { defer } from "#core/kernel/disposal.ts";
import type { Env } from "#core/kernel/env.ts";
import { createConflictError, isAppError } from "#core/kernel/errors.ts";
import { inheritFolderOwner, makePrivateFolder } from "#core/kernel/files/owner.ts";
import { syncFolder } from "#core/kernel/files/sync-folder.ts";
import { resolveArchivesFolder } from "#core/kernel/settings/archives-folder.ts";
import { rehearsalFileName } from "#core/kernel/settings/rehearsal.ts";
import { anchorsName, archivesName, databaseName } from "./backup-file-names.ts";
import {
  journalName,
  lockName,
  removeUnfinished,
  toSqliteSidecarPaths,
  unfinishedSuffix,
} from "./leftovers.ts";
import { moveAside, type ReplacedFiles } from "./move-aside.ts";
import { changesName } from "./series.ts";

const rehearsalText = "This data folder belongs to a rehearsal. To end the rehearsal, delete the folder.\n";

type Content = AsyncIterable<Buffer> | Iterable<Buffer>;
export type NewFiles = {
  /** @returns the SHA-256 of the written data. */
  write(name: string, content: Content): Promise<string>;
  drop(name: string): Promise<void>;
  /** Where a file is until all files are verified and get their final names. */
  temporaryPath(name: string): string;
};

/**
 * These describe the former database, so they are replaced even if the backup has none. SQLite would apply the old log
 * to the restored database, and later anchors would look like removed audit entries.
 */
const outdatedNames = [...toSqliteSidecarPaths(databaseName), anchorsName, rehearsalFileName];

/**
 * Creates a data folder, or fills one that has no database. The files get their final names after `fill` has written and
 * verified all of them, the database last, so that no server can start with a part of the data. A file with a final name is
 * never deleted or overwritten, so a restore can end at any point and be repeated.
 * @param fill resolves with the names of the files to keep
 * @throws AppError with an explanation
 */
export async function restoreIntoDataFolder<Report extends { names: readonly string[] }>(
  { env, withArchives }: { env: Env; withArchives: boolean },
  fill: (newFiles: NewFiles) => Promise<Report>,
): Promise<Report & { dataFolder: string; replaced: ReplacedFiles[] }> {
  const dataFolder = path.resolve(env.SNAPKEEP_DATA);
  const archives = withArchives ? resolveArchivesFolder(env) : null;
  await assertRestorable(env, archives);
  await makePrivateFolder(dataFolder);
  using _lock = defer(lockInstance(path.join(dataFolder, lockName)));
  try {
    // Another restore may have finished before this one got the lock.
    await assertRestorable(env, archives);
    await removeUnfinished(dataFolder, archives);
    const { newFiles, putInPlace } = createStaging(dataFolder, resolveArchivesFolder(env));
    const report = await fill(newFiles);
    if (env.isRehearsal) await newFiles.write(rehearsalFileName, [Buffer.from(rehearsalText)]);
    const replaced = await putInPlace(env.isRehearsal ? [...report.names, rehearsalFileName] : report.names);
    return { ...report, dataFolder, replaced };
  } catch (error) {
    // The first error is the one to report, and the next restore cleans up again.
    await removeUnfinished(dataFolder, archives).catch(() => undefined);
    if (!isAppError(error) && error instanceof Error && "syscall" in error)
      throw toFileOpenError(path.join(dataFolder, databaseName), error);
    throw error;
  }
}

type Staging = { newFiles: NewFiles; putInPlace(names: readonly string[]): Promise<ReplacedFiles[]> };

function createStaging(dataFolder: string, archives: string): Staging {
  const toTargetPath = (name: string): string =>
    name.startsWith(`${archivesName}/`)
      ? path.join(archives, path.posix.basename(name))
      : path.join(dataFolder, ...name.split("/"));
  const temporaryPath = (name: string): string => `${toTargetPath(name)}${unfinishedSuffix}`;
  const identicalNames = new Set<string>();

  async function drop(name: string): Promise<void> {
    identicalNames.delete(name);
    await rm(temporaryPath(name), { force: true });
  }

  async function write(name: string, content: Content): Promise<string> {
    identicalNames.delete(name);
    const checksum = await writeNewFileAndHash(temporaryPath(name), content);
    if (name !== changesName && checksum === (await readFileChecksum(toTargetPath(name)))) {
      // Dropped at once, because the disk may not have space for all archives twice.
      await drop(name);
      identicalNames.add(name);
    }
    return checksum;
  }

  async function putInPlace(names: readonly string[]): Promise<ReplacedFiles[]> {
    const isDifferent = (name: string): boolean => !identicalNames.has(name);
    const newNames = names.filter((name) => name !== databaseName && isDifferent(name));
    const replaced = await moveAside(
      dataFolder,
      [...outdatedNames.filter(isDifferent), ...newNames].map((name) => ({ name, file: toTargetPath(name) })),
    );
    const journal = path.join(dataFolder, journalName);
    await appendFile(journal, `\n${newNames.map(toTargetPath).join("\n")}`, { mode: 0o600, flush: true });
    inheritFolderOwner(journal);
    for (const name of newNames) await rename(temporaryPath(name), toTargetPath(name));
    for (const folder of new Set(newNames.map((name) => path.dirname(toTargetPath(name)))))
      await syncFolder(folder);
    await rename(temporaryPath(databaseName), toTargetPath(databaseName));
    await rm(journal);
    await syncFolder(dataFolder);
    return replaced;
  }

  return { newFiles: { write, drop, temporaryPath }, putInPlace };
}

/** null if the file is missing or unreadable. An unreadable one counts as different, so it is moved aside. */
async function readFileChecksum(file: string): Promise<string | null> {
  const hash = createHash("sha256");
  try {
    for await (const chunk of createReadStream(file)) hash.update(chunk);
    return hash.digest("hex");
  } catch {
    return null;
  }
}

async function writeNewFileAndHash(file: string, content: Content): Promise<string> {
  await makePrivateFolder(path.dirname(file));
  const hash = createHash("sha256");
  await using handle = await open(file, "wx", 0o600);
  inheritFolderOwner(file);
  for await (const chunk of content) {
    hash.update(chunk);
    for (let done = 0; done < chunk.length;) done += (await handle.write(chunk, done)).bytesWritten;
  }
  await handle.sync();
  return hash.digest("hex");
}

/**
 * A backup can be restored into any folder without a database, with two exceptions. A rehearsal ends with the deletion
 * of its folder, and a folder of PostgreSQL can be in use without having a database file or a lock.
 * @param archives the archive folder; null if this restore doesn't write there
 * @throws AppError `conflict`
 */
async function assertRestorable(env: Env, archives: string | null): Promise<void> {
  const dataFolder = path.resolve(env.SNAPKEEP_DATA);
  const names = (await listFolderEntries(dataFolder)).map(({ name }) => name);
  if (env.isRehearsal || names.includes(postgresqlMarkName) || readDatabaseUrl(env) !== null) {
    const rule = `${env.isRehearsal ? "A rehearsal" : "With PostgreSQL, a restore"} needs an empty folder.`;
    const journal = await readFile(path.join(dataFolder, journalName), "utf8").catch(() => "");
    const restoredFiles = new Set(journal.split("\n"));
    await assertEmpty(dataFolder, restoredFiles, `${rule} Set SNAPKEEP_DATA to a new one.`);
    if (archives !== null) await assertEmpty(archives, restoredFiles, `${rule} Add --without-archives.`);
  }
  if (names.includes(databaseName))
    throw createConflictError(
      `${dataFolder} already has a database. To replace it, stop Snapkeep, rename ${databaseName}, and run this command again. Leave all other files where they are.`,
    );
}

/** The files of an interrupted restore don't count. A new ext4 volume has `lost+found`, which only root can read. */
async function assertEmpty(
  folder: string,
  restoredFiles: ReadonlySet<string>,
  advice: string,
  root: string = folder,
): Promise<void> {
  for (const entry of await listFolderEntries(folder)) {
    const file = path.join(folder, entry.name);
    if (entry.name === "lost+found" || entry.name.startsWith(lockName)) continue;
    if (entry.isDirectory()) await assertEmpty(file, restoredFiles, advice, root);
    else if (!entry.name.includes(unfinishedSuffix) && !restoredFiles.has(file))
      throw createConflictError(`${root} is not empty (it contains ${path.relative(root, file)}). ${advice}`);
  }
}

const listFolderEntries = (folder: string): Promise<Dirent[]> =>
  readdir(folder, { withFileTypes: true }).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return [];
    throw toFileOpenError(folder, error);
  });
