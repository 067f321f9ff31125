import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { open } from "node:fs/promises";
import { pipeline } from "node:stream";
import { text } from "node:stream/consumers";
import { createGunzip } from "node:zlib";
import { isAppError } from "#core/kernel/errors.ts";
import type { CopyPlace } from "#core/storage/index.ts";
import { anchorsName, databaseName, isHeldName, keyName } from "./held.ts";
import type { Landing } from "./land.ts";
import { sumOfSums } from "./pack-part.ts";
import {
  aboutName,
  blockBytes,
  changesName,
  heldObject,
  type PartAbout,
  partAbout,
  type Series,
} from "./series.ts";
import { entriesOf } from "./tar-entries.ts";

type Restoring = {
  place: CopyPlace;
  series: Series;
  landing: Landing;
  faults: string[];
  onBytes: (bytes: number) => void;
};

/** Writes the database and the files of one series. @throws if not even its first part is usable. */
export async function readSeries(options: Restoring): Promise<{ names: string[]; about: PartAbout }> {
  const { place, series, landing, faults } = options;
  let last: { about: PartAbout; beside: string[] } | null = null;
  for (const [at, { part, name }] of series.parts.entries()) {
    try {
      if (part !== at) throw new Error(`part ${at} is missing`);
      last = await applyPart(options, name, part === 0);
    } catch (error) {
      if (last === null) throw error;
      // Earlier parts are complete, and later ones depend on this one.
      faults.push(`What changed after ${utc(new Date(last.about.at))} couldn't be read: ${reasonOf(error)}`);
      break;
    }
  }
  if (last === null) throw new Error("it has no parts");
  const { about, beside } = last;
  await checkDatabase(landing.unfinished(databaseName), about);
  const names = [databaseName, ...beside];
  for (const file of about.files) {
    if (!isHeldName(file.name)) throw new Error(`it names ${file.name}`);
    const source = await place.open(heldObject(file, series.isSealed));
    const sum = source === null ? null : await landing.write(file.name, source);
    if (sum === file.sha256) names.push(file.name);
    else {
      faults.push(`${file.name} is ${sum === null ? "missing" : "damaged"}.`);
      await landing.drop(file.name);
    }
  }
  return { names, about };
}

/** Reads the whole part before it changes the database. */
async function applyPart({ place, landing, onBytes }: Restoring, objectName: string, isFirst: boolean) {
  const source = await place.open(objectName);
  if (source === null) throw new Error(`${objectName} is missing`);
  source.on("data", (chunk: Buffer) => onBytes(chunk.length));
  const beside: string[] = [];
  let about: PartAbout | null = null;
  for await (const entry of entriesOf(pipeline(source, createGunzip(), () => undefined))) {
    const { name } = entry.header;
    if (name === aboutName) about = partAbout.parse(JSON.parse(await text(entry)));
    else if (name === (isFirst ? databaseName : changesName)) await landing.write(name, entry);
    else if (name === anchorsName || name === keyName) {
      await landing.drop(name);
      await landing.write(name, entry);
      beside.push(name);
    } else throw new Error(`it contains ${name}`);
  }
  if (about === null) throw new Error(`${objectName} doesn't say what it is`);
  if (about.blocks !== null) await applyChanges(landing, about, about.blocks);
  return { about, beside };
}

async function applyChanges(landing: Landing, about: PartAbout, blocks: readonly number[]): Promise<void> {
  const database = await open(landing.unfinished(databaseName), "r+");
  const changes = await open(landing.unfinished(changesName), "r");
  try {
    let from = 0;
    for (const block of blocks) {
      const start = block * blockBytes;
      const piece = Buffer.alloc(Math.min(blockBytes, about.bytes - start));
      await changes.read(piece, 0, piece.length, from);
      await database.write(piece, 0, piece.length, start);
      from += piece.length;
    }
    await database.truncate(about.bytes);
  } finally {
    await changes.close();
    await database.close();
  }
  await landing.drop(changesName);
}

async function checkDatabase(file: string, about: PartAbout): Promise<void> {
  const sums: Buffer[] = [];
  for await (const block of createReadStream(file, { highWaterMark: blockBytes }))
    sums.push(
      createHash("sha256")
        .update(block as Buffer)
        .digest(),
    );
  if (sumOfSums(sums) !== about.sum) throw new Error("the database doesn't match its checksum");
}

export const reasonOf = (error: unknown): string =>
  isAppError(error) ? error.userMessage : `${error instanceof Error ? error.message : String(error)}.`;

export const utc = (at: Date): string => `${at.toISOString().slice(0, 16).replace("T", " ")} UTC`;
