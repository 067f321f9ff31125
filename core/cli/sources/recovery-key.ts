import { decrypt } from "#core/engine/storage/index.ts";
import { isAppError } from "#core/kernel/errors.ts";
import { readSecretFile } from "#core/kernel/files/secret-file.ts";
import { UsageError } from "../exit.ts";
import { type CommandIo, printToStderr } from "../io.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { type ArchiveFile, asBuffers } from "./archive-file.ts";

const ageStart = "age-encryption.org/";
const otherKeyPattern = /AGE-SECRET-KEY-PQ-1|AGE-PLUGIN-[A-Z\d-]+1[A-Z\d]{6}|BEGIN [A-Z ]*PRIVATE KEY/i;

export const isEncrypted = (start: Buffer): boolean =>
  start.toString("latin1", 0, ageStart.length) === ageStart;

export const describeMissingRecoveryKey = (name: string): string =>
  `${escapeForTerminal(name)} is encrypted. Add --recovery-key with the recovery kit's file.`;

/** Reads the keys of recovery kits from a file as `age` does: comments and lower case are allowed. */
export function readRecoveryKeys(file: string | undefined): string[] {
  if (file === undefined) return [];
  const pattern = /AGE-SECRET-KEY-1[0-9A-Z]+/g;
  // The error for a missing file would print the key.
  if (file.toUpperCase().match(pattern) !== null || otherKeyPattern.test(file))
    throw new UsageError("--recovery-key takes the name of a file. Save the key to one first.");
  const text = readSecretFile("--recovery-key", file);
  const keys = text.toUpperCase().match(pattern) ?? [];
  if (keys.length === 0 && otherKeyPattern.test(text))
    throw new UsageError(
      `${file} contains a key of another type, such as a post-quantum, plugin or SSH key. Snapkeep only uses age keys that start with AGE-SECRET-KEY-1. If the file was encrypted for this key, decrypt it with "age -d" first.`,
    );
  if (keys.length === 0)
    throw new UsageError(`${file} contains no recovery kit key. The key starts with AGE-SECRET-KEY-1.`);
  return keys;
}

/**
 * Decrypts an archive while it is read, if it is encrypted. A damaged copy ends before its damaged piece, so every command
 * treats it like any other incomplete archive. Reading throws a UsageError if no key fits.
 */
export function wrapWithDecryption(
  archive: ArchiveFile,
  keys: readonly string[],
  io: CommandIo,
): ArchiveFile {
  const name = escapeForTerminal(archive.name);

  async function* decryptChunks(source: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    try {
      yield* decrypt(source, keys);
    } catch (error) {
      if (!isAppError(error)) throw error;
      if (error.code !== "archive_invalid")
        throw new UsageError(`${name}: ${error.userMessage} Check the file of --recovery-key.`);
      await printToStderr(io, `${name}: ${error.userMessage}`);
    }
  }

  async function* open(): AsyncGenerator<Buffer> {
    await using rest = asBuffers(archive.open());
    const start = await takeStart(rest);
    if (isEncrypted(start) && keys.length === 0)
      await printToStderr(io, describeMissingRecoveryKey(archive.name));
    const chunks = prependChunk(start, rest);
    yield* isEncrypted(start) && keys.length > 0 ? decryptChunks(chunks) : chunks;
  }

  return { ...archive, open };
}

/** A pipe can deliver the first bytes in several pieces. */
async function takeStart(source: AsyncGenerator<Buffer>): Promise<Buffer> {
  let start = Buffer.alloc(0);
  while (start.length < ageStart.length) {
    const { done, value } = await source.next();
    if (done) break;
    start = Buffer.concat([start, value]);
  }
  return start;
}

async function* prependChunk(start: Buffer, rest: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  if (start.length > 0) yield start;
  yield* rest;
}
