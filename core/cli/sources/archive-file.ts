import { createReadStream, fstatSync } from "node:fs";
import { access, constants, stat } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import { startBytes } from "#core/engine/archive/index.ts";
import { toErrorCode, toErrorMessage } from "#core/kernel/errors.ts";
import { UsageError } from "../exit.ts";
import type { CommandIo } from "../io.ts";
import { escapeForTerminal } from "../terminal/escape.ts";

/** An archive named on the command line. */
export type ArchiveFile = {
  readonly name: string;
  /** Null for a pipe or a download. */
  readonly file: string | null;
  /** Whether `open` can be called twice. */
  readonly canReopen: boolean;
  /** Reads from the beginning in pieces of up to 1 MiB, and updates the progress bar. */
  readonly open: () => AsyncIterable<Uint8Array>;
};

/** The engine reaches its full speed with pieces of this size. */
export const readBytes = 1024 * 1024;

export function openStdin({ progress }: CommandIo): ArchiveFile {
  const add = (bytes: number) => progress.add("stdin", bytes, null);
  return { name: "-", file: null, canReopen: false, open: () => reportBytesRead(readStdin(), add) };
}

/** @throws UsageError if the file doesn't exist or can't be read */
export async function openArchiveFile(
  name: string,
  file: string,
  { progress }: CommandIo,
): Promise<ArchiveFile> {
  const stats = await stat(file).catch((error: unknown) =>
    Promise.reject(toUnreadableFileError(name, error)),
  );
  if (stats.isDirectory())
    throw new UsageError(
      `${escapeForTerminal(name)} is a folder. For its latest good archive, use latest --in FOLDER.`,
    );
  await access(file, constants.R_OK).catch((error: unknown) =>
    Promise.reject(toUnreadableFileError(name, error)),
  );
  const totalBytes = stats.isFile() ? stats.size : null;
  const add = (bytes: number) => progress.add(name, bytes, totalBytes);
  const open = () => reportBytesRead(createReadStream(file, { highWaterMark: readBytes }), add);
  return { name, file, canReopen: stats.isFile(), open };
}

async function* reportBytesRead(source: AsyncIterable<Uint8Array>, add: (bytes: number) => void) {
  for await (const chunk of source) {
    add(chunk.length);
    yield chunk;
  }
}

/** A redirected file (`<`) comes in small pieces from `process.stdin`, so it is opened directly. */
function readStdin(): AsyncIterable<Uint8Array> {
  if (process.stdin.isTTY) throw new UsageError("No input on stdin. `-` reads the archive from a pipe.");
  if (!fstatSync(0).isFile()) return process.stdin;
  return createReadStream("", { fd: 0, autoClose: false, highWaterMark: readBytes });
}

export async function isExistingPath(file: string): Promise<boolean> {
  return await stat(file).then(
    () => true,
    (error: unknown) => !["ENOENT", "ENOTDIR"].includes(toErrorCode(error)),
  );
}

/** @throws UsageError if the file exists, because nothing is overwritten. */
export async function assertFileIsAbsent(file: string): Promise<void> {
  const fileExists = await stat(file).then(
    () => true,
    () => false,
  );
  if (fileExists) throw new UsageError(`${escapeForTerminal(file)} already exists and won't be overwritten.`);
}

export const readLocalFileStart = (file: string): Promise<Buffer> =>
  buffer(createReadStream(file, { end: startBytes - 1 }));

export async function* asBuffers(source: AsyncIterable<Uint8Array>): AsyncGenerator<Buffer> {
  for await (const chunk of source) yield Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength);
}

/** @throws UsageError when the environment is wrong */
export function readEnvOrThrowUsage<Env>(readEnv: () => Env): Env {
  try {
    return readEnv();
  } catch (error) {
    throw new UsageError(toErrorMessage(error));
  }
}

/** An unreadable file is a usage error and says nothing about the archive. Other errors pass through. */
export function toUnreadableFileError(name: string, error: unknown): unknown {
  if (!(error instanceof Error) || !("syscall" in error)) return error;
  const reasons: { readonly [code: string]: string } = {
    ENOENT: "file not found",
    EACCES: "permission denied",
    EISDIR: "it is a folder",
  };
  const code = "code" in error ? String(error.code) : "";
  return new UsageError(
    `Can't read ${escapeForTerminal(name)}: ${reasons[code] ?? escapeForTerminal(error.message)}.`,
  );
}
