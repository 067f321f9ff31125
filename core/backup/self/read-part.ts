import { hash, timingSafeEqual } from "node:crypto";
import { open } from "node:fs/promises";
import { pipeline, type Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { createGunzip } from "node:zlib";
import type { Driver } from "#core/engine/storage/index.ts";
import type { SecretBox } from "#core/kernel/encryption/secret-box.ts";
import { anchorsName, databaseName, keyFileName } from "./backup-file-names.ts";
import type { NewFiles } from "./create-data-folder.ts";
import {
  aboutName,
  type BackupPart,
  type BackupSeries,
  blockBytes,
  changesName,
  type PartDescription,
  partDescription,
  signatureName,
  signBackupPart,
} from "./series.ts";
import { readTarEntries } from "./tar-entries.ts";

export type SeriesReading = {
  driver: Driver;
  series: BackupSeries;
  newFiles: NewFiles;
  /** The instance key that must have signed each part; null: signatures aren't checked. */
  key: Pick<SecretBox, "sign"> | null;
  /** Later parts are left out. */
  until: Date | null;
  onBytes: (bytes: number) => void;
};
/** `beside`: the small files of the part. */
export type ReadPart = { about: PartDescription; beside: ReadonlyMap<string, Buffer> };

/** A part was changed, or written with another instance key. */
export class BadSignatureError extends Error {
  override message = "it isn't signed with the key in SNAPKEEP_SECRET";
}

const computeSha256 = (content: Buffer): string => hash("sha256", content);
const parsePartDescription = (content: Buffer): PartDescription =>
  partDescription.parse(JSON.parse(content.toString("utf8")));
const readGzippedTar = (source: Readable) =>
  readTarEntries(pipeline(source, createGunzip(), () => undefined));

/** Reads only the start of a part, so its signature isn't checked. @throws if it is unreadable */
export async function readPartDescription(
  driver: Driver,
  { name }: BackupPart,
): Promise<PartDescription | null> {
  const source = await driver.open(name);
  for await (const entry of source === null ? [] : readGzippedTar(source))
    return entry.header.name === aboutName ? parsePartDescription(await buffer(entry)) : null;
  return null;
}

/** Reads a whole part before it changes the database. @returns null if it is later than the chosen time. */
export async function applyPart(
  reading: SeriesReading,
  { name: objectName, part }: BackupPart,
): Promise<ReadPart | null> {
  const { driver, series, newFiles, key, until } = reading;
  const source = await driver.open(objectName);
  if (source === null) throw new Error(`${objectName} is missing`);
  source.on("data", (chunk: Buffer) => reading.onBytes(chunk.length));
  const smallFileNames = [
    aboutName,
    anchorsName,
    series.isEncrypted && keyFileName,
    series.owner !== null && signatureName,
  ];
  const beside = new Map<string, Buffer>();
  const sums = new Map<string, string>();
  let about: PartDescription | null = null;
  for await (const entry of readGzippedTar(source)) {
    const { name } = entry.header;
    if (name === (part === 0 ? databaseName : changesName)) {
      sums.set(name, await newFiles.write(name, entry));
      continue;
    }
    if (!smallFileNames.includes(name)) throw new Error(`it contains ${name}`);
    const content = await buffer(entry);
    beside.set(name, content);
    if (name !== signatureName) sums.set(name, computeSha256(content));
    if (name !== aboutName) continue;
    about = parsePartDescription(content);
    if (until !== null && new Date(about.at) > until) return null;
  }
  if (about === null) throw new Error(`${objectName} doesn't say what it is`);
  const signature = key === null ? null : signBackupPart(key, { series: series.id, part }, sums);
  if (signature !== null && !isSameSignature(Buffer.from(signature), beside.get(signatureName)))
    throw new BadSignatureError();
  if (!sums.has(part === 0 ? databaseName : changesName) || (part === 0) !== (about.blocks === null))
    throw new Error(`${objectName} isn't part ${part} of a backup`);
  if (about.blocks !== null) {
    await applyChanges(newFiles, about, about.blocks);
    await newFiles.drop(changesName);
  }
  return { about, beside };
}

const isSameSignature = (expected: Buffer, other: Buffer | undefined): boolean =>
  expected.length === other?.length && timingSafeEqual(expected, other);

async function applyChanges(
  newFiles: NewFiles,
  about: PartDescription,
  blocks: readonly number[],
): Promise<void> {
  await using database = await open(newFiles.temporaryPath(databaseName), "r+");
  await using changes = await open(newFiles.temporaryPath(changesName), "r");
  let from = 0;
  for (const block of blocks) {
    const start = block * blockBytes;
    const piece = Buffer.alloc(Math.min(blockBytes, about.bytes - start));
    await changes.read(piece, 0, piece.length, from);
    await database.write(piece, 0, piece.length, start);
    from += piece.length;
  }
  await database.truncate(about.bytes);
}
