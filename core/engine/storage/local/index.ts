import { createReadStream } from "node:fs";
import { link, open, readdir, readFile, rename, rm, stat, writeFile } from "node:fs/promises";
import path from "node:path";
import { AppError, isAppError, toErrorMessage } from "#core/kernel/errors.ts";
import { readDiskSize } from "#core/kernel/files/disk-size.ts";
import { nullIfMissing } from "#core/kernel/files/missing-file.ts";
import { isOutOfSpace } from "#core/kernel/files/out-of-space.ts";
import {
  canMoveWithoutOwnerChange,
  inheritFolderOwner,
  makePrivateFolder,
} from "#core/kernel/files/owner.ts";
import type { ArchivePart, ArchiveWriter, RemovableStore } from "../contract.ts";
import { createBatchWriter } from "./batch-writer.ts";
import { assertArchiveDiskSpace, createStorageFullError, readFreeArchiveBytes } from "./disk-space.ts";

const suffixes: Record<ArchivePart, { readonly whole: string; readonly partial: string }> = {
  archive: { whole: ".snap", partial: ".partial" },
  contents: { whole: ".contents", partial: ".contents-partial" },
};
const archiveSuffix = suffixes.archive.whole;
const readBytes = 1024 * 1024;
/** The limit for all parallel reads together. With more reads, each gets smaller pieces. */
const readBytesTogether = 3 * readBytes;
const markFile = ".snapkeep-archives";
/** Snapkeep's own IDs are this simple. Anything else could be a path. */
const idPattern = /^[a-z0-9][a-z0-9-]{0,79}$/;

/** Stores archives as `<folder>/<id>.snap` and their contents as `<id>.contents`, with mode 0600. */
export function createLocalStore(folder: string): RemovableStore {
  const root = path.resolve(folder);
  const toFilePath = (id: string, suffix: string) => {
    if (!idPattern.test(id)) throw new AppError("not_found", "Archive not found.");
    return path.join(root, `${id}${suffix}`);
  };

  const openFile = (id: string, part: ArchivePart) =>
    open(toFilePath(id, suffixes[part].whole), "r").catch((error: unknown) => {
      throw hasCode(error, "ENOENT")
        ? new AppError("not_found", `The archive file of ${id} is missing.`)
        : toStorageError(error, "read");
    });

  let reads = 0;

  async function removeParts(id: string, parts: readonly ArchivePart[]): Promise<void> {
    const removed = parts.map((part) => suffixes[part]);
    const files = removed.flatMap(({ whole, partial }) => [toFilePath(id, whole), toFilePath(id, partial)]);
    try {
      for (const file of files) await rm(file, { force: true });
      await syncFolder(root);
    } catch (error) {
      throw toStorageError(error, "remove");
    }
  }

  return {
    label: "local disk",
    create: (id, part = "archive") =>
      createWriter(root, toFilePath(id, suffixes[part].partial), toFilePath(id, suffixes[part].whole)),

    getArchivePath: (id) => toFilePath(id, archiveSuffix),
    link: (id, file) =>
      createHardLinkWriter(root, file, toFilePath(id, ".partial"), toFilePath(id, archiveSuffix)),

    async stat(id, part = "archive") {
      try {
        const { size, ctimeMs } = await stat(toFilePath(id, suffixes[part].whole));
        return { bytes: size, changedAtMs: ctimeMs };
      } catch (error) {
        if (hasCode(error, "ENOENT")) return null;
        throw toStorageError(error, "read");
      }
    },

    async open(id, range, part = "archive") {
      const handle = await openFile(id, part);
      const bounds = range === undefined ? {} : { start: range.start, end: range.end };
      reads += 1;
      const highWaterMark = Math.max(64 * 1024, Math.min(readBytes, Math.floor(readBytesTogether / reads)));
      return createReadStream("", { fd: handle, highWaterMark, ...bounds }).once("close", () => {
        reads -= 1;
      });
    },

    async read(id, { start, end }, part = "archive") {
      await using handle = await openFile(id, part);
      const bytes = Buffer.allocUnsafe(end - start + 1);
      let length = 0;
      for (let more = 1; more > 0 && length < bytes.length; length += more)
        more = (await handle.read(bytes, length, bytes.length - length, start + length)).bytesRead;
      return bytes.subarray(0, length);
    },

    remove: (id, part) => removeParts(id, part === undefined ? ["archive", "contents"] : [part]),
    removeContents: (id) => removeParts(id, ["contents"]),

    async list() {
      const names = await readdir(root).catch(treatMissingAsEmpty);
      return names
        .filter((name) => name.endsWith(archiveSuffix))
        .map((name) => name.slice(0, -archiveSuffix.length));
    },

    async removePartials(elsewhere = new Set()) {
      const names = await readdir(root).catch(treatMissingAsEmpty);
      const present = new Set(names);
      const orphanedFiles = names.filter((name) => isOrphanedFile(name, present, elsewhere));
      for (const name of orphanedFiles) await rm(path.join(root, name), { force: true });
      if (orphanedFiles.length > 0) await syncFolder(root);
      return orphanedFiles.length;
    },

    async readFreeBytes() {
      return Math.max(0, await readFreeArchiveBytes(await findNearestExistingFolder(root)));
    },

    readDiskBytes: async () => (await readDiskSize(await findNearestExistingFolder(root))).diskBytes,

    async readMark() {
      try {
        return (await readFile(path.join(root, markFile), "utf8")).trim();
      } catch (error) {
        if (hasCode(error, "ENOENT")) return null;
        throw toStorageError(error, "read");
      }
    },
    async writeMark(mark) {
      try {
        await makePrivateFolder(root);
        await writeFile(path.join(root, markFile), `${mark}\n`, { mode: 0o600 });
        inheritFolderOwner(path.join(root, markFile));
        await syncFolder(root);
      } catch (error) {
        throw toStorageError(error, "write");
      }
    },
  };
}

/** A partial without a writer, or contents without an archive. */
function isOrphanedFile(name: string, present: ReadonlySet<string>, elsewhere: ReadonlySet<string>): boolean {
  const id = path.parse(name).name;
  if (Object.values(suffixes).some(({ partial }) => name === id + partial)) return true;
  const hasArchive = present.has(id + archiveSuffix) || elsewhere.has(id);
  return name === id + suffixes.contents.whole && !hasArchive;
}

async function createWriter(root: string, partial: string, final: string): Promise<ArchiveWriter> {
  const file = await makePrivateFolder(root)
    .then(() => assertArchiveDiskSpace(root))
    // `wx`: an ID is written once. A second writer would be a bug and must not silently overwrite the file.
    .then(() => open(partial, "wx", 0o600))
    .then((opened) => {
      inheritFolderOwner(partial);
      return opened;
    })
    .catch((error: unknown) => {
      throw toStorageError(error, "write");
    });
  let bytes = 0;
  let onGrown: (bytes: number) => void = () => undefined;
  const writer = createBatchWriter(
    file,
    () => assertArchiveDiskSpace(root),
    (more) => {
      bytes += more;
      onGrown(bytes);
    },
  );
  let state: "open" | "committed" | "aborted" = "open";

  return {
    growing: {
      path: partial,
      onGrown: (listener) => {
        onGrown = listener;
      },
      finish: () =>
        writer.finish().catch((error: unknown) => {
          throw toStorageError(error, "write");
        }),
    },
    write: (chunk) =>
      writer.write(chunk).catch((error: unknown) => {
        throw toStorageError(error, "write");
      }),
    async commit() {
      try {
        await writer.finish();
        await file.close();
        await rename(partial, final);
        // Without this, a power cut could lose the new name.
        await syncFolder(root);
        state = "committed";
      } catch (error) {
        throw toStorageError(error, "write");
      }
    },
    async abort() {
      if (state !== "open") return;
      state = "aborted";
      await writer.abortAndWaitForWrites();
      await file.close().catch(() => undefined);
      await rm(partial, { force: true });
      await syncFolder(root);
    },
  };
}

/** Adds a second name for the same file. Other users' access to it would also apply to the new name. */
async function createHardLinkWriter(
  root: string,
  file: string,
  partial: string,
  final: string,
): Promise<ArchiveWriter | null> {
  const facts = await stat(file);
  const isOwn = (facts.mode & 0o077) === 0 && facts.uid === process.getuid?.();
  if (!isOwn || !facts.isFile()) return null;
  await makePrivateFolder(root);
  // A file has one owner under all its names.
  if (!canMoveWithoutOwnerChange(root, facts.uid)) return null;
  try {
    await link(file, partial);
  } catch {
    // Another file system, or one without hard links.
    return null;
  }
  return {
    write: async () => undefined,
    async commit() {
      try {
        await rename(partial, final);
        await syncFolder(root);
      } catch (error) {
        throw toStorageError(error, "write");
      }
    },
    abort: () => rm(partial, { force: true }),
  };
}

/**
 * The folder may not exist yet. Checking its disk space must not create it, because a volume may be mounted there
 * later.
 */
async function findNearestExistingFolder(folder: string): Promise<string> {
  const folderExists = await stat(folder).then(
    () => true,
    () => false,
  );
  const parent = path.dirname(folder);
  return folderExists || parent === folder ? folder : findNearestExistingFolder(parent);
}

async function syncFolder(folder: string): Promise<void> {
  await using handle = await open(folder, "r").catch(nullIfMissing);
  await handle?.sync();
}

function treatMissingAsEmpty(error: unknown): string[] {
  if (hasCode(error, "ENOENT")) return [];
  throw toStorageError(error, "read");
}

function hasCode(error: unknown, ...codes: string[]): boolean {
  const code = (error as { code?: unknown } | null)?.code;
  return typeof code === "string" && codes.includes(code);
}

const folderParts = {
  read: "from the archive folder",
  write: "to the archive folder",
  remove: "an archive",
} as const;

function toStorageError(error: unknown, verb: keyof typeof folderParts): AppError {
  if (isAppError(error)) return error;
  if (isOutOfSpace(error)) return createStorageFullError(error);
  const reason = toErrorMessage(error);
  return new AppError("storage_failed", `Can't ${verb} ${folderParts[verb]}: ${reason}.`, { cause: error });
}
