import { createHash } from "node:crypto";
import Sqlite from "better-sqlite3";
import { expect, it } from "vitest";
import { createFolderDriver } from "#core/engine/storage/folder-driver.ts";
import { readEnv } from "#core/kernel/env.ts";
import { createSecretBox } from "#core/kernel/secret-box.ts";
import { repack } from "#testing/data/backup-parts.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { createDataFolder } from "./create-data-folder.ts";
import { databaseName, keyName } from "./held.ts";
import { readDatabase, readFiles } from "./read-series.ts";
import {
  aboutName,
  changesName,
  heldObject,
  newSeries,
  type PartAbout,
  partName,
  seriesIn,
  signatureName,
  signatureOf,
} from "./series.ts";
import { isComplete } from "./write-series.ts";

/** How a part differs from one that Snapkeep writes. `replaced` files change after it was signed. */
type PartChange = {
  number?: number;
  about?: Partial<PartAbout>;
  files?: Record<string, Buffer>;
  replaced?: Record<string, Buffer>;
  signedAs?: { series?: string; part?: number };
  signedBy?: typeof key | null;
};

const key = createSecretBox("a key for tests, and for nothing else");
const now = new Date("2030-01-01T00:00:00Z");
const id = newSeries(now, { installation: "11111111", instance: "22222222" });
const sha256 = (bytes: Buffer) => createHash("sha256").update(bytes).digest("hex");
/** The checksum of a database that has one block. */
const sumOf = (bytes: Buffer) => sha256(Buffer.from(sha256(bytes), "hex"));
const database = new Sqlite(":memory:").exec(`CREATE TABLE "Setting" ("key", "value")`).serialize();
const other = Buffer.from("other bytes");

function pack(part: number, { about, files, replaced, signedAs, signedBy = key }: PartChange) {
  const facts: PartAbout = {
    format: 1,
    version: "1.0.0",
    at: now.toISOString(),
    lastEntry: part,
    bytes: database.length,
    sum: sumOf(database),
    blocks: part === 0 ? null : [0],
    files: [],
    ...about,
  };
  const signed = {
    [aboutName]: Buffer.from(JSON.stringify(facts)),
    [part === 0 ? databaseName : changesName]: database,
    ...files,
  };
  const sums = new Map(Object.entries(signed).map(([name, bytes]) => [name, sha256(bytes)]));
  const entries = Object.entries({ ...signed, ...replaced });
  if (signedBy !== null)
    entries.push([
      signatureName,
      Buffer.from(signatureOf(signedBy, { series: id, part, ...signedAs }, sums)),
    ]);
  return repack(entries);
}

async function restore(parts: PartChange[], beside: Record<string, Buffer> = {}) {
  const objects = { ...beside };
  for (const [at, { number = at, ...change }] of parts.entries())
    objects[partName(id, number, false)] = await pack(number, change);
  const [series] = seriesIn(Object.keys(objects).map((name) => ({ name, bytes: 1, changedAt: now })));
  if (series === undefined) throw new Error("The destination has no series.");
  const driver = createFolderDriver(folderWith(objects), new AbortController().signal);
  const env = readEnv({ SNAPKEEP_DATA: folderWith({}) });
  return createDataFolder({ env, withArchives: false }, async (newFiles) => {
    const reading = { driver, series, newFiles, key, until: now, onBytes: () => {} };
    const read = await readDatabase(reading);
    if (read === null) throw new Error("The series is too new.");
    return { lastPart: read.about.lastEntry, names: (await readFiles(reading, read)).names };
  });
}

it.each<[string, string | RegExp, PartChange]>([
  ["is as it was written", /^ok$/, {}],
  ["has no signature", "isn't signed", { signedBy: null }],
  ["was signed with another key", "isn't signed", { signedBy: createSecretBox("x".repeat(40)) }],
  ["comes from another series", "isn't signed", { signedAs: { series: "other" } }],
  ["had another position", "isn't signed", { signedAs: { part: 1 } }],
  ["has another database", "isn't signed", { replaced: { [databaseName]: other } }],
  ["has got anchors since", "isn't signed", { replaced: { "audit/anchors.jsonl": other } }],
  ["has an instance key without encryption", "contains secret.key", { files: { [keyName]: other } }],
  ["says that it only has changes", "isn't part 0", { about: { blocks: [0] } }],
  ["has another checksum", "match its checksum", { about: { sum: sumOf(other) } }],
  [
    "has no database in its file",
    "is damaged",
    { files: { [databaseName]: other }, about: { sum: sumOf(other) } },
  ],
])("a backup that %s gets %s", async (_, outcome, change) => {
  expect(await refusal(restore([change]))).toMatch(outcome);
});

it.each<[number, string, PartChange]>([
  [1, "is as it was written", {}],
  [0, "has no signature", { signedBy: null }],
  [0, "follows a missing one", { number: 2 }],
  [0, "is later than the chosen time", { about: { at: "2030-01-01T00:00:01Z" } }],
])("a restore ends with part %i if the second part %s", async (lastPart, _, change) => {
  expect(await restore([{}, change])).toMatchObject({ lastPart });
});

it.each([
  ["is intact", true, "audit/audit-1-2.jsonl.gz", database],
  ["is damaged", false, "audit/audit-1-2.jsonl.gz", other],
  ["has the name of the instance key", false, keyName, database],
])("a file beside the database that %s is restored: %s", async (...[, isRestored, name, bytes]) => {
  const file = { name, sha256: sha256(database) };
  const { names } = await restore([{ about: { files: [file] } }], { [heldObject(file, false)]: bytes });
  expect(names).toEqual(isRestored ? [name] : []);
});

it.each([
  [{}, true],
  [{ isArchived: true }, false],
  [{ bytes: 9 }, false],
  [{ name: "other" }, false],
])("a series whose part is listed with %j is continued: %s", (change, isContinued) => {
  const listed = { name: partName(id, 0, false), bytes: 10, changedAt: now, ...change };
  expect(isComplete({ series: id, isEncrypted: false, parts: [10], sums: null }, [listed])).toBe(isContinued);
});
