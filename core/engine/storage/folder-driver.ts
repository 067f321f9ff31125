import { createWriteStream } from "node:fs";
import { open, readdir, rename, rm, stat } from "node:fs/promises";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import { AppError } from "#core/kernel/errors.ts";
import { isOutOfSpace } from "#core/kernel/out-of-space.ts";
import { makeFolder } from "#core/kernel/owner.ts";
import { syncFolder } from "#core/kernel/sync-folder.ts";
import type { Listed, RemovableDriver } from "./contract.ts";

const filesAtOnce = 128;
/** The suffix of incomplete files. */
const partialSuffix = ".partial";

function nullWhenMissing(error: unknown): null {
  if ((error as NodeJS.ErrnoException).code === "ENOENT") return null;
  throw error;
}

/** Adds the system's error message, for the administrator of that disk. */
function inWords(error: unknown, root: string): unknown {
  const { errno, code = "", message } = error as NodeJS.ErrnoException;
  if (errno === undefined) return error;
  if (isOutOfSpace(error))
    return new AppError({
      code: "storage_full",
      userMessage: `No disk space left in ${root}.`,
      cause: error,
    });
  return new AppError({ code: "storage_failed", userMessage: faultOf(code, message, root), cause: error });
}

function faultOf(code: string, message: string, root: string): string {
  // systemd makes every path read-only that its unit doesn't list, regardless of the owner.
  if (code === "EROFS")
    return `${root} is read-only for Snapkeep. If systemd runs it, save the destination anyway, and run sudo snapkeep service install. If you maintain the unit yourself, add ReadWritePaths=${root} to the unit.`;
  return ["EACCES", "EPERM"].includes(code)
    ? `Snapkeep can't read and write in ${root}: ${message}.`
    : `Can't use ${root}: ${message}.`;
}

/**
 * A mount or a second disk. The folder must exist: if Snapkeep created it at a missing mount, copies would fill the
 * first disk.
 */
export function createFolderDriver(root: string, signal: AbortSignal): RemovableDriver {
  async function assertThere(): Promise<void> {
    const stats = await stat(root).catch(nullWhenMissing).catch(fail);
    if (stats?.isDirectory()) return;
    throw new AppError({
      code: "storage_failed",
      userMessage: `${root} doesn't exist. Check that it is mounted. Snapkeep doesn't create this folder.`,
    });
  }
  const fail = (error: unknown): never => {
    throw inWords(error, root);
  };
  const fileOf = (name: string): string => path.join(root, ...name.split("/"));

  return {
    signal,
    async put(name, source) {
      await assertThere();
      const file = fileOf(name);
      const partial = `${file}${partialSuffix}`;
      try {
        await makeFolder(path.dirname(file));
        await pipeline(source, createWriteStream(partial, { mode: 0o600, flush: true }), { signal });
        await rename(partial, file);
        await syncFolder(path.dirname(file));
        return { version: null, lockedUntil: null };
      } catch (error) {
        await rm(partial, { force: true }).catch(() => undefined);
        throw inWords(error, root);
      }
    },
    async open(name) {
      await assertThere();
      const handle = await open(fileOf(name), "r").catch(nullWhenMissing).catch(fail);
      return handle?.createReadStream({ highWaterMark: 1024 * 1024 }) ?? null;
    },
    async remove(name) {
      await assertThere();
      await rm(fileOf(name), { force: true }).catch(fail);
    },
    async *list(start = "") {
      await assertThere();
      try {
        yield* walk(root, start);
      } catch (error) {
        fail(error);
      }
    },
    async tidyUp({ isOwn, trialPrefix, before }) {
      await assertThere();
      let count = 0;
      const isPartial = (name: string) =>
        name.endsWith(partialSuffix) && isOwn(name.slice(0, -partialSuffix.length));
      const isLeftover = (name: string) => isPartial(name) || name.startsWith(trialPrefix);
      for await (const { name, changedAt } of walk(root, "", isLeftover)) {
        if (changedAt >= before) continue;
        await rm(fileOf(name), { force: true }).catch(fail);
        if (isPartial(name)) count += 1;
      }
      return count;
    },
    lock: async () => null,
    close: () => undefined,
  };
}

/** The names of all files. Throws if a folder can't be read, because its contents must not look deleted. */
async function* namesIn(root: string, under: string, start: string): AsyncGenerator<string[]> {
  const entries = await readdir(path.join(root, under), { withFileTypes: true });
  let names: string[] = [];
  for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
    const name = `${under}${entry.name}`;
    // Only root can read lost+found, which the root of a file system has.
    if (!name.startsWith(start) || name === "lost+found") continue;
    if (!entry.isDirectory() && names.push(name) < filesAtOnce) continue;
    yield names;
    names = [];
    if (entry.isDirectory()) yield* namesIn(root, `${name}/`, "");
  }
  yield names;
}

/** Looks at several files at once. One at a time, each would wait for a turn of the event loop. */
async function* walk(
  root: string,
  start: string,
  isWanted = (_name: string) => true,
): AsyncGenerator<Listed> {
  const statFile = async (name: string) => ({
    name,
    found: await stat(path.join(root, name)).catch(nullWhenMissing),
  });
  for await (const names of namesIn(root, "", start))
    for (const { name, found: stats } of await Promise.all(names.filter(isWanted).map(statFile)))
      if (stats?.isFile()) yield { name, bytes: stats.size, changedAt: stats.mtime };
}
