import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import type { DatabaseImage } from "#core/engine/db/index.ts";
import { isKeyFileOf, keyFileOf } from "#core/engine/db/index.ts";
import type { Clock } from "#core/kernel/clock.ts";
import { addAnchors } from "./add-anchors.ts";
import { databaseName, keyName } from "./held.ts";
import {
  aboutName,
  blockBytes,
  changesName,
  type HeldFile,
  type PartAbout,
  signatureName,
} from "./series.ts";
import { createTarFile } from "./tar-file.ts";

const readBytes = 64 * blockBytes;

/**
 * Writes the next part of a series to a file: the changed blocks of the database, or all of them.
 * @param before the checksums of the blocks in the previous part; null: this is the first.
 * @returns the new checksums; null: nothing has changed, and there is no file.
 */
export async function packPart({
  file,
  image,
  files,
  before,
  isSealed,
  sign,
  dataFolder,
  version,
  clock,
  signal,
}: {
  file: string;
  image: DatabaseImage;
  files: readonly HeldFile[];
  before: readonly Buffer[] | null;
  isSealed: boolean;
  sign: (sums: ReadonlyMap<string, string>) => string;
  dataFolder: string;
  version: string;
  clock: Clock;
  signal: AbortSignal;
}): Promise<Buffer[] | null> {
  const endOf = (block: number): number => Math.min(image.bytes, (block + 1) * blockBytes);
  const read = (block: number): Promise<Buffer> => image.read(block * blockBytes, endOf(block));
  const sums: Buffer[] = [];
  const changed: number[] = [];
  for (let from = 0; from < image.bytes; from += readBytes) {
    signal.throwIfAborted();
    const piece = await image.read(from, Math.min(image.bytes, from + readBytes));
    for (let at = 0; at < piece.length; at += blockBytes) {
      const sum = createHash("sha256")
        .update(piece.subarray(at, at + blockBytes))
        .digest();
      if (before?.[sums.length]?.equals(sum) !== true) changed.push(sums.length);
      sums.push(sum);
    }
  }
  if (before !== null && changed.length === 0) return null;
  const about: PartAbout = {
    format: 1,
    version,
    at: new Date(clock.nowMs()).toISOString(),
    lastEntry: image.lastEntry,
    bytes: image.bytes,
    sum: sumOfSums(sums),
    blocks: before === null ? null : changed,
    files: [...files],
  };
  const tar = await createTarFile(file, () => undefined, { isCompressed: true });
  try {
    await tar.addBytes(aboutName, Buffer.from(JSON.stringify(about)));
    await addAnchors(tar, dataFolder, image.lastEntry);
    // Never in an unencrypted backup: the key would decrypt everything in the database beside it.
    if (isSealed && isKeyFileOf(dataFolder, image.keyMark))
      await tar.addBytes(keyName, await readFile(keyFileOf(dataFolder)));
    const bytes = changed.reduce((sum, block) => sum + endOf(block) - block * blockBytes, 0);
    await tar.add(before === null ? databaseName : changesName, bytes, each(changed, read));
    await tar.addBytes(signatureName, Buffer.from(sign(tar.sums)));
    await tar.finish();
    return sums;
  } catch (error) {
    await tar.abort();
    throw error;
  }
}

export const sumOfSums = (sums: readonly Buffer[]): string =>
  createHash("sha256").update(Buffer.concat(sums)).digest("hex");

async function* each(blocks: readonly number[], read: (block: number) => Promise<Buffer>) {
  for (const block of blocks) yield await read(block);
}
