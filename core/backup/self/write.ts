import { existsSync } from "node:fs";
import { readFile, rename, rm, stat } from "node:fs/promises";
import path from "node:path";
import {
  copyDatabase,
  finishRotationAndMatchKeyFile,
  lockInstance,
  readDatabaseCopyFacts,
  readDatabaseUrl,
  toFileOpenError,
  toKeyFilePath,
} from "#core/engine/db/index.ts";
import type { Env } from "#core/kernel/env.ts";
import { AppError, createConflictError, isAppError } from "#core/kernel/errors.ts";
import { syncFolder } from "#core/kernel/files/sync-folder.ts";
import { resolveArchivesFolder } from "#core/kernel/settings/archives-folder.ts";
import { createRehearsalError } from "#core/kernel/settings/rehearsal.ts";
import { addAuditAnchorsToTar } from "./add-anchors.ts";
import {
  anchorsName,
  archivesName,
  backupFolders,
  checksumsFileName,
  databaseName,
  keyFileName,
  listCompleteFiles,
} from "./backup-file-names.ts";
import { createTarFile, type TarFile } from "./tar-file.ts";

export type BackupOptions = {
  env: Env;
  file: string;
  withArchives: boolean;
  onBytes: (bytes: number) => void;
};
type BackupReport = {
  /** Differs from the requested name if archives are missing and that file exists: it may have their last copies. */
  file: string;
  bytes: number;
  archives: number;
  /** Archives of the history that aren't included, although they should be in the folder. */
  missing: number;
  /** Archives that aren't included because only destinations have them. */
  remoteOnly: number;
  hasKey: boolean;
};

/**
 * Writes a complete backup of a running Snapkeep into one file. The file has a temporary name until the last byte is on
 * the disk, so an earlier backup with the same name stays complete.
 * @throws AppError with an explanation. No new file is left then.
 */
export async function writeBackup(options: BackupOptions): Promise<BackupReport> {
  const dataFolder = path.resolve(options.env.SNAPKEEP_DATA);
  const file = path.resolve(options.file);
  // Its file could replace that of production.
  if (options.env.isRehearsal) throw createRehearsalError("backups");
  if (readDatabaseUrl(options.env) !== null)
    throw createConflictError(
      `This installation uses PostgreSQL. Back up the database with pg_dump, and the data folder ${dataFolder} as files.`,
    );
  if (!existsSync(path.join(dataFolder, databaseName)))
    throw new AppError(
      "not_found",
      `No Snapkeep data in ${dataFolder}. Set SNAPKEEP_DATA to the data folder.`,
    );
  if ((await stat(file).catch(() => null))?.isDirectory())
    throw new AppError("invalid_input", `${file} is a folder. Enter a file name.`);
  if (!existsSync(path.dirname(file)))
    throw new AppError(
      "storage_failed",
      `The folder ${path.dirname(file)} doesn't exist, or this user can't reach it. Create or mount it first.`,
    );
  const unlock = lockBackup(path.join(dataFolder, "backup.lock"));
  const partial = `${file}.partial`;
  const copy = `${file}.records`;
  let tar: TarFile | null = null;
  try {
    tar = await createTarFile(partial, options.onBytes);
    const contents = await addBackupContents(tar, { ...options, dataFolder, copy });
    await tar.finish();
    const incomplete = `${options.file}.incomplete`;
    const written = contents.missing > 0 && existsSync(file) ? incomplete : options.file;
    await rename(partial, written);
    if (contents.missing === 0 && options.withArchives) await rm(incomplete, { force: true });
    await syncFolder(path.dirname(file));
    return { ...contents, file: written, bytes: (await stat(written)).size };
  } catch (error) {
    await tar?.abort();
    await rm(partial, { force: true });
    throw isAppError(error) || !(error instanceof Error && "code" in error)
      ? error
      : toFileOpenError(file, error);
  } finally {
    for (const names of [copy, `${copy}.partial`]) await rm(names, { force: true });
    unlock();
  }
}

type TarContentOptions = BackupOptions & { dataFolder: string; copy: string };

/**
 * First the archives, then the database, so that it contains no snapshot whose archive is missing. An archive that was
 * deleted in the meantime is in the tar but not in the list of checksums, so a restore ignores it.
 */
async function addBackupContents(tar: TarFile, { env, dataFolder, copy, withArchives }: TarContentOptions) {
  const folder = resolveArchivesFolder(env);
  const archives = withArchives ? createArchiveAdder(tar, folder) : null;
  let missing: readonly string[] = [];
  for (;;) {
    await archives?.addAll();
    copyDatabase(path.join(dataFolder, databaseName), copy);
    await archives?.addAll();
    const now = archives?.listMissing(readDatabaseCopyFacts(copy).stored) ?? [];
    // An archive that was added and deleted during the copy isn't in a later copy. If it is missing twice, it is really
    // missing.
    if (now.every((id) => missing.includes(id))) break;
    missing = now;
  }
  const { keyMark, lastEntry, stored, remoteOnly } = readDatabaseCopyFacts(copy);
  await archives?.forgetDeleted(stored);
  const count = [...tar.sums.keys()].filter(isArchive).length;
  const absentIds = archives?.listMissing(stored) ?? [];
  const missingCount = absentIds.filter((id) => !remoteOnly.has(id)).length;
  // Usually a disk that isn't mounted.
  if (missingCount > 0 && absentIds.length === stored.size)
    throw new AppError(
      "not_found",
      `${folder} contains none of the stored archives. Mount its disk, set SNAPKEEP_ARCHIVES as for the server, or use --without-archives.`,
    );

  const hasKey =
    keyMark === null
      ? existsSync(toKeyFilePath(dataFolder))
      : finishRotationAndMatchKeyFile(dataFolder, keyMark);
  if (hasKey) await tar.addBytes(keyFileName, await readFile(toKeyFilePath(dataFolder)));
  for (const folder of backupFolders) {
    for (const name of await listCompleteFiles(path.join(dataFolder, folder))) {
      const entryName = `${folder}/${name}`;
      if (entryName !== anchorsName) await tar.addFile(entryName, path.join(dataFolder, entryName));
    }
  }
  await addAuditAnchorsToTar(tar, dataFolder, lastEntry);
  await tar.addFile(databaseName, copy);
  const sums = [...tar.sums].map(([name, sum]) => `${sum}  ${name}\n`).join("");
  await tar.addBytes(checksumsFileName, Buffer.from(sums));
  return { archives: count, missing: missingCount, remoteOnly: absentIds.length - missingCount, hasKey };
}

const isArchive = (name: string): boolean => name.endsWith(".snap");

function createArchiveAdder(tar: TarFile, folder: string) {
  const toArchiveEntryName = (name: string) => `${archivesName}/${name}`;
  return {
    /** Adds files that aren't in the tar yet, and repeats this for new ones. */
    async addAll(): Promise<void> {
      for (;;) {
        const newNames = (await listCompleteFiles(folder)).filter(
          (name) => !tar.sums.has(toArchiveEntryName(name)),
        );
        let added = 0;
        for (const name of newNames)
          added += (await tar.addFile(toArchiveEntryName(name), path.join(folder, name))) ? 1 : 0;
        if (added === 0) return;
      }
    },
    listMissing: (stored: ReadonlySet<string>): string[] =>
      [...stored].filter((id) => !tar.sums.has(toArchiveEntryName(`${id}.snap`))),
    /** Keeps archives without a row, because they may be the only copies, but not those deleted during the backup. */
    async forgetDeleted(stored: ReadonlySet<string>): Promise<void> {
      const names = new Set((await listCompleteFiles(folder)).map(toArchiveEntryName));
      for (const name of tar.sums.keys())
        if (!names.has(name) && !stored.has(path.posix.parse(name).name)) tar.sums.delete(name);
    },
  };
}

function lockBackup(file: string): () => void {
  try {
    return lockInstance(file);
  } catch (error) {
    if (!isAppError(error, "conflict")) throw error;
    throw createConflictError("Another backup is already running. Wait until it finishes.");
  }
}
