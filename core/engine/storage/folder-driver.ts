import { setMaxListeners } from "node:events";
import type { Stats } from "node:fs";
import { lstat, readdir, rm, stat } from "node:fs/promises";
import path from "node:path";
import { AppError, toErrorCode } from "#core/kernel/errors.ts";
import { nullIfMissing } from "#core/kernel/files/missing-file.ts";
import { isOutOfSpace } from "#core/kernel/files/out-of-space.ts";
import type { CanSkipFolder, ListedObject, RemovableDriver } from "./contract.ts";
import { callsPerFolder, createFolderCallLimiter, type FolderCalls } from "./folder-calls.ts";
import { partialSuffix, readFolderFile, writeFolderFile } from "./folder-streams.ts";

/** Adds the system's error message, for the administrator of that disk. */
function toFolderError(error: unknown, root: string): unknown {
  const fault = error as NodeJS.ErrnoException;
  if (fault.errno === undefined) return error;
  if (isOutOfSpace(error))
    return new AppError("storage_full", `No disk space left in ${root}.`, { cause: error });
  return new AppError("storage_failed", describeFolderFault(fault, root), { cause: error });
}

function describeFolderFault(fault: NodeJS.ErrnoException, root: string): string {
  const { code, message } = fault;
  // systemd makes every path read-only that its unit doesn't list, regardless of the owner.
  if (code === "EROFS")
    return `${root} is read-only for Snapkeep. If systemd runs it, save the destination anyway, and run sudo snapkeep service install. If you maintain the unit yourself, add ReadWritePaths=${root} to the unit.`;
  return isDenied(fault)
    ? `Snapkeep can't read and write in ${root}: ${message}.`
    : `Can't use ${root}: ${message}.`;
}

/**
 * A mount or a second disk. The folder must exist: if Snapkeep created it at a missing mount, copies would fill the
 * first disk.
 */
export function createFolderDriver(root: string, signal: AbortSignal): RemovableDriver {
  // Each call listens to the signal, which many destinations share.
  setMaxListeners(0, signal);
  const calls = createFolderCallLimiter(root, signal);

  async function assertFolderExists(): Promise<void> {
    const stats = await calls
      .run(() => stat(root))
      .catch(nullIfMissing)
      .catch(throwFolderError);
    if (stats?.isDirectory()) return;
    throw new AppError(
      "storage_failed",
      stats
        ? `${root} isn't a folder.`
        : `${root} doesn't exist. Check that it is mounted. Snapkeep doesn't create this folder.`,
    );
  }
  const throwFolderError = (error: unknown): never => {
    throw toFolderError(error, root);
  };
  const toFilePath = (name: string): string => path.join(root, ...name.split("/"));
  const removeFile = (name: string) =>
    calls.run(() => rm(toFilePath(name), { force: true })).catch(throwFolderError);

  return {
    signal,
    async put(name, source, { bytes }) {
      await assertFolderExists();
      await writeFolderFile(calls, toFilePath(name), { source, bytes, signal }).catch(throwFolderError);
      return { version: null, lockedUntil: null };
    },
    async open(name) {
      await assertFolderExists();
      return readFolderFile(calls, toFilePath(name)).catch(nullIfMissing).catch(throwFolderError);
    },
    async remove(name) {
      await assertFolderExists();
      await removeFile(name);
    },
    async *list(start = "", canSkip = () => false) {
      await assertFolderExists();
      try {
        yield* listFolder(calls, root, { isWanted: (name) => name.startsWith(start), canSkip });
      } catch (error) {
        throwFolderError(error);
      }
    },
    async tidyUp({ isOwn, trialPrefix, before }) {
      await assertFolderExists();
      let count = 0;
      const isPartial = (name: string) =>
        name.endsWith(partialSuffix) && isOwn(name.slice(0, -partialSuffix.length));
      const files = listFolder(calls, root, { isWanted: (name) => !isOwn(name), canSkip: () => true });
      for await (const { name, changedAt } of files) {
        if (changedAt >= before || !(isPartial(name) || name.startsWith(trialPrefix))) continue;
        await removeFile(name);
        if (isPartial(name)) count += 1;
      }
      return count;
    },
    lock: async () => null,
    close: () => undefined,
  };
}

const isDenied = (error: unknown): boolean => ["EACCES", "EPERM"].includes(toErrorCode(error));

/** Follows a link to a file, but not to a folder. null: there is nothing to list. */
async function statEntry(file: string): Promise<Stats | null> {
  const entryStats = await lstat(file).catch(nullIfMissing);
  if (!entryStats?.isSymbolicLink()) return entryStats;
  const target = await stat(file).catch(nullIfMissing);
  return target?.isFile() ? target : null;
}

/**
 * Lists the files below a folder, sorted by name. Throws if a part can't be read, because its contents must not look
 * deleted. Only `canSkip` makes an exception, and never for the root.
 * @param isWanted whether to look at a file or folder.
 */
async function* listFolder(
  calls: FolderCalls,
  root: string,
  { isWanted, canSkip }: { isWanted: (name: string) => boolean; canSkip: CanSkipFolder },
): AsyncGenerator<ListedObject> {
  const skipIfDenied = (name: string) => async (error: unknown) => {
    if (isDenied(error) && (await canSkip(name))) return null;
    throw error;
  };
  // With `withFileTypes`, Node would look at all entries at once where a file server doesn't report their types.
  // The dot also needs the permission to enter the folder.
  const readEntries = (folder: string) => calls.run(() => readdir(`${path.join(root, folder)}/.`));
  const readEntryStats = async (name: string) => ({
    name,
    stats: await calls.run(() => statEntry(path.join(root, name))).catch(skipIfDenied(name)),
  });

  async function* walkFiles(entries: string[]): AsyncGenerator<ListedObject> {
    // Only root can read lost+found, which the root of a file system has.
    const names = entries.filter((name) => name !== "lost+found" && isWanted(name)).sort();
    for (let at = 0; at < names.length; at += callsPerFolder)
      for (const { name, stats } of await Promise.all(
        names.slice(at, at + callsPerFolder).map(readEntryStats),
      )) {
        if (stats?.isFile()) yield { name, bytes: stats.size, changedAt: stats.mtime };
        if (!stats?.isDirectory()) continue;
        const inside = (await readEntries(name).catch(skipIfDenied(name))) ?? [];
        yield* walkFiles(inside.map((entry) => `${name}/${entry}`));
      }
  }

  yield* walkFiles(await readEntries(""));
}
