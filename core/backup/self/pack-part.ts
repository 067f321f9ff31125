import { createHash, hash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { type DatabaseImage, finishRotationAndMatchKeyFile, toKeyFilePath } from "#core/engine/db/index.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { addAuditAnchorsToTar } from "./add-anchors.ts";
import { databaseName, keyFileName } from "./backup-file-names.ts";
import {
  aboutName,
  type BackupFile,
  blockBytes,
  changesName,
  type PartDescription,
  signatureName,
} from "./series.ts";
import { createTarFile } from "./tar-file.ts";

const readBytes = 64 * blockBytes;
const sumBytes = 32;

/**
 * Writes the next part of a series to a file: the changed blocks of the database, or all of them.
 * @param before the checksums of the blocks in the previous part; null: this is the first. They are in one buffer,
 * because a buffer for each would take many times the memory, for as long as Snapkeep runs.
 * @returns the new checksums; null: nothing has changed, and there is no file.
 */
export async function packPart({
  file,
  image,
  files,
  before,
  isEncrypted,
  sign,
  dataFolder,
  version,
  clock,
  signal,
}: {
  file: string;
  image: DatabaseImage;
  files: readonly BackupFile[];
  before: Buffer | null;
  isEncrypted: boolean;
  sign: (sums: ReadonlyMap<string, string>) => string;
  dataFolder: string;
  version: string;
  clock: Clock;
  signal: AbortSignal;
}): Promise<Buffer | null> {
  const getBlockEnd = (block: number): number => Math.min(image.bytes, (block + 1) * blockBytes);
  const read = (block: number): Promise<Buffer> => image.read(block * blockBytes, getBlockEnd(block));
  const sums = Buffer.alloc(Math.ceil(image.bytes / blockBytes) * sumBytes);
  const changed: number[] = [];
  for (let from = 0; from < image.bytes; from += readBytes) {
    signal.throwIfAborted();
    const piece = await image.read(from, Math.min(image.bytes, from + readBytes));
    for (let at = 0; at < piece.length; at += blockBytes) {
      const sum = createHash("sha256")
        .update(piece.subarray(at, at + blockBytes))
        .digest();
      const block = (from + at) / blockBytes;
      const offset = block * sumBytes;
      if (before?.subarray(offset, offset + sumBytes).equals(sum) !== true) changed.push(block);
      sum.copy(sums, offset);
    }
  }
  if (before !== null && changed.length === 0) return null;
  const about: PartDescription = {
    format: 1,
    version,
    at: new Date(clock.nowMs()).toISOString(),
    lastEntry: image.lastEntry,
    bytes: image.bytes,
    sum: hash("sha256", sums),
    blocks: before === null ? null : changed,
    files: [...files],
  };
  const tar = await createTarFile(file, () => undefined, { isCompressed: true });
  try {
    await tar.addBytes(aboutName, Buffer.from(JSON.stringify(about)));
    await addAuditAnchorsToTar(tar, dataFolder, image.lastEntry);
    // Never in an unencrypted backup: the key would decrypt everything in the database beside it.
    if (isEncrypted && finishRotationAndMatchKeyFile(dataFolder, image.keyMark))
      await tar.addBytes(keyFileName, await readFile(toKeyFilePath(dataFolder)));
    const bytes = changed.reduce((sum, block) => sum + getBlockEnd(block) - block * blockBytes, 0);
    await tar.add(before === null ? databaseName : changesName, bytes, readBlocks(changed, read));
    await tar.addBytes(signatureName, Buffer.from(sign(tar.sums)));
    await tar.finish();
    return sums;
  } catch (error) {
    await tar.abort();
    throw error;
  }
}

async function* readBlocks(blocks: readonly number[], read: (block: number) => Promise<Buffer>) {
  for (const block of blocks) yield await read(block);
}
