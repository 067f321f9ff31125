import { createReadStream, fstatSync } from "node:fs";
import { access, constants, stat } from "node:fs/promises";
import path from "node:path";
import { UsageError } from "./exit.ts";
import type { CommandIo } from "./io.ts";
import { visible } from "./visible-text.ts";

/** An archive named on the command line. */
export type ArchiveFile = {
  readonly name: string;
  /** Null for a pipe. */
  readonly file: string | null;
  /** Whether `open` can be called twice. */
  readonly canReopen: boolean;
  /** Reads from the beginning in pieces of up to 1 MiB, and updates the progress bar. */
  readonly open: () => AsyncIterable<Uint8Array>;
};

/** The engine is at its full speed with pieces of this size. */
const readBytes = 1024 * 1024;

/**
 * Finds an archive by its path, by `-` for stdin, or by the ID of a stored snapshot. Paths have priority. Writes and
 * locks nothing, so the server can run.
 *
 * @throws UsageError if the file doesn't exist or can't be read
 */
export async function findArchive(name: string, { progress }: CommandIo): Promise<ArchiveFile> {
  if (name === "-") {
    const add = (bytes: number) => progress.add("stdin", bytes, null);
    return { name, file: null, canReopen: false, open: () => counted(openStdin(), add) };
  }
  const file = (await exists(name)) ? name : await inStore(name);
  const facts = await stat(file).catch((error: unknown) => Promise.reject(unreadable(name, error)));
  if (facts.isDirectory()) throw new UsageError(`${visible(name)} is a folder.`);
  await access(file, constants.R_OK).catch((error: unknown) => Promise.reject(unreadable(name, error)));
  const totalBytes = facts.isFile() ? facts.size : null;
  const add = (bytes: number) => progress.add(name, bytes, totalBytes);
  const open = () => counted(createReadStream(file, { highWaterMark: readBytes }), add);
  return { name, file, canReopen: facts.isFile(), open };
}

async function* counted(source: AsyncIterable<Uint8Array>, add: (bytes: number) => void) {
  for await (const chunk of source) {
    add(chunk.length);
    yield chunk;
  }
}

/** A redirected file (`<`) comes in small pieces from `process.stdin`, so it is opened directly. */
function openStdin(): AsyncIterable<Uint8Array> {
  if (process.stdin.isTTY) throw new UsageError("No input on stdin. `-` reads the archive from a pipe.");
  if (!fstatSync(0).isFile()) return process.stdin;
  return createReadStream("", { fd: 0, autoClose: false, highWaterMark: readBytes });
}

async function exists(file: string): Promise<boolean> {
  return await stat(file).then(
    () => true,
    (error: unknown) => !isCode(error, "ENOENT") && !isCode(error, "ENOTDIR"),
  );
}

/** The format of IDs. Anything else is a path. */
const idPattern = /^[a-z0-9][a-z0-9-]{0,79}$/;

/** The local store keeps an archive as `<folder>/<id>.snap`. */
async function inStore(id: string): Promise<string> {
  if (!idPattern.test(id)) throw new UsageError(`File not found: ${visible(id)}.`);
  // Loaded on demand, because validating the environment needs a library.
  const { archivesFolderOf, readCommandEnv } = await import("#core/kernel/archives-folder.ts");
  const folder = archivesFolderOf(readEnvOf(readCommandEnv));
  const file = path.join(folder, `${id}.snap`);
  if (await exists(file)) return file;
  throw new UsageError(
    `No file ${id}, and no snapshot with this ID in ${visible(folder)} (set by SNAPKEEP_DATA or SNAPKEEP_ARCHIVES).`,
  );
}

/** @throws UsageError when the environment is wrong */
export function readEnvOf<Env>(readEnv: () => Env): Env {
  try {
    return readEnv();
  } catch (error) {
    throw new UsageError(error instanceof Error ? error.message : String(error));
  }
}

/** An unreadable file is a usage error and says nothing about the archive. Other errors pass through. */
export function unreadable(name: string, error: unknown): unknown {
  if (!(error instanceof Error) || !("syscall" in error)) return error;
  const reasons: { readonly [code: string]: string } = {
    ENOENT: "file not found",
    EACCES: "permission denied",
    EISDIR: "it is a folder",
  };
  const code = "code" in error ? String(error.code) : "";
  return new UsageError(`Can't read ${visible(name)}: ${reasons[code] ?? visible(error.message)}.`);
}

function isCode(error: unknown, code: string): boolean {
  return error instanceof Error && "code" in error && error.code === code;
}
