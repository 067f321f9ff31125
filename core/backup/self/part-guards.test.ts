import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, utimesSync, writeFileSync } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import Sqlite from "better-sqlite3";
import { expect, it } from "vitest";
import { markerName } from "#core/backup/destinations/ownership/marker.ts";
import { encrypt } from "#core/engine/storage/age.ts";
import { createFolderDriver } from "#core/engine/storage/folder-driver.ts";
import { createSecretBox } from "#core/kernel/encryption/secret-box.ts";
import { readEnv } from "#core/kernel/env.ts";
import { AppError } from "#core/kernel/errors.ts";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import { repack } from "#testing/data/backup-parts.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { checksumsFileName, databaseName, keyFileName } from "./backup-file-names.ts";
import { prepareSeriesRestore, type SeriesChoice } from "./choose-series.ts";
import { type NewFiles, restoreIntoDataFolder } from "./create-data-folder.ts";
import { findBackups } from "./find-backups.ts";
import { restoreSeriesDatabase, restoreSeriesFiles } from "./read-series.ts";
import { restoreBackup } from "./restore.ts";
import {
  aboutName,
  changesName,
  createSeriesId,
  groupIntoSeries,
  type PartDescription,
  signatureName,
  signBackupPart,
  toFileObjectName,
  toPartObjectName,
} from "./series.ts";
import { isSeriesComplete } from "./write-series.ts";

/** How a part differs from one that Snapkeep writes. `replaced` files change after it was signed. */
type PartChange = {
  number?: number;
  about?: Partial<PartDescription>;
  files?: Record<string, Buffer>;
  replaced?: Record<string, Buffer>;
  signedAs?: { series?: string; part?: number };
  signedBy?: typeof key | null;
};

const secret = "a key for tests, and for nothing else";
const key = createSecretBox(secret);
const now = new Date("2030-01-01T00:00:00Z");
const id = createSeriesId(now, { installation: "11111111", instance: "22222222" });
const sha256 = (bytes: Buffer) => createHash("sha256").update(bytes).digest("hex");
/** The checksum of a database that has one block. */
const sumOf = (bytes: Buffer) => sha256(Buffer.from(sha256(bytes), "hex"));
const database = new Sqlite(":memory:").exec(`CREATE TABLE "Setting" ("key", "value")`).serialize();
const other = Buffer.from("other bytes");
const otherKit = await generateX25519Identity();
const encryptedForOtherKit = await buffer(
  encrypt(Readable.from([other]), {
    recipients: [await identityToRecipient(otherKit)],
    identities: [otherKit],
  }),
);

function pack(part: number, { about, files, replaced, signedAs, signedBy = key }: PartChange) {
  const facts: PartDescription = {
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
      Buffer.from(signBackupPart(signedBy, { series: id, part, ...signedAs }, sums)),
    ]);
  return repack(entries);
}

async function restore(parts: PartChange[], beside: Record<string, Buffer> = {}) {
  const objects = { ...beside };
  for (const [at, { number = at, ...change }] of parts.entries())
    objects[toPartObjectName(id, number, false)] = await pack(number, change);
  const [series] = groupIntoSeries(Object.keys(objects).map((name) => ({ name, bytes: 1, changedAt: now })));
  if (series === undefined) throw new Error("The destination has no series.");
  const driver = createFolderDriver(folderWith(objects), new AbortController().signal);
  const env = readEnv({ SNAPKEEP_DATA: folderWith({}) });
  return restoreIntoDataFolder({ env, withArchives: false }, async (newFiles) => {
    const reading = { driver, series, newFiles, key, until: now, onBytes: () => {} };
    const read = await restoreSeriesDatabase(reading);
    if (read === null) throw new Error("The series is too new.");
    return { lastPart: read.about.lastEntry, names: (await restoreSeriesFiles(reading, read)).names };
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
  ["has an instance key without encryption", "contains secret.key", { files: { [keyFileName]: other } }],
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
  [0, "has another checksum", { about: { sum: sumOf(other) } }],
  [0, "is later than the chosen time", { about: { at: "2030-01-01T00:00:01Z" } }],
])("a restore ends with part %i if the second part %s", async (lastPart, _, change) => {
  expect(await restore([{}, change])).toMatchObject({ lastPart });
});

it.each([
  ["is intact", true, "audit/audit-1-2.jsonl.gz", database],
  ["is damaged", false, "audit/audit-1-2.jsonl.gz", other],
  ["has the name of the instance key", false, keyFileName, database],
])("a file beside the database that %s is restored: %s", async (...[, isRestored, name, bytes]) => {
  const file = { name, sha256: sha256(database) };
  const { names } = await restore([{ about: { files: [file] } }], { [toFileObjectName(file, false)]: bytes });
  expect(names).toEqual(isRestored ? [name] : []);
});

it.each([
  [{}, true],
  [{ isArchived: true }, false],
  [{ bytes: 9 }, false],
  [{ name: "other" }, false],
])("a series whose part is listed with %j is continued: %s", (change, isContinued) => {
  const listed = { name: toPartObjectName(id, 0, false), bytes: 10, changedAt: now, ...change };
  expect(isSeriesComplete({ series: id, isEncrypted: false, parts: [10] }, [listed])).toBe(isContinued);
});

type BackupChange = {
  parts?: PartChange[];
  objects?: Record<string, Buffer | string>;
  choice?: Partial<SeriesChoice>;
  settings?: Record<string, string>;
  /** The modification time of the parts. */
  changedAt?: Date;
  /** Writing this file fails with this code. */
  writeFault?: [name: string, code: "storage_full" | "storage_failed"];
};

const wrongSum = { about: { sum: sumOf(other) } };
const auditFile = { name: "audit/audit-1-2.jsonl.gz", sha256: sha256(database) };
const withAudit = (bytes: Buffer): BackupChange => ({
  parts: [{ about: { files: [auditFile] } }],
  objects: { [toFileObjectName(auditFile, false)]: bytes },
});
const foreign = new Sqlite(database)
  .exec(`INSERT INTO "Setting" VALUES ('installation', '33333333')`)
  .serialize();
const foreignMarker = JSON.stringify({ installation: "33333333", destination: "a", number: "1" });
const laterId = createSeriesId(new Date("2030-01-02T00:00:00Z"), {
  installation: "11111111",
  instance: "22222222",
});

/** @returns what the user is told. */
async function restoreChosen(backupChange: BackupChange) {
  const { parts = [{}], objects, choice, settings, changedAt, writeFault } = backupChange;
  const packed: Record<string, Buffer> = {};
  for (const [at, change] of parts.entries())
    packed[toPartObjectName(id, at, false)] = await pack(at, change);
  const config = { kind: "folder", path: folderWith({ ...packed, ...objects }) } as const;
  if (changedAt !== undefined)
    for (const name of Object.keys(packed)) utimesSync(path.join(config.path, name), changedAt, changedAt);
  const env = readEnv({ SNAPKEEP_DATA: folderWith({}), SNAPKEEP_SECRET: secret, ...settings });
  const contents = await findBackups([config], createTargetPolicy(false));
  const chosen = await prepareSeriesRestore(contents, { env, identities: [], onBytes: () => {}, ...choice });
  const { backup } = await restoreIntoDataFolder({ env, withArchives: false }, (newFiles) => {
    const write: NewFiles["write"] = async (name, content) => {
      const sum = await newFiles.write(name, content);
      if (name === writeFault?.[0]) throw new AppError(writeFault[1], "It failed.");
      return sum;
    };
    return chosen.restore({ ...newFiles, write });
  });
  return backup.lines.join("\n");
}

it.each<[string, string | RegExp, BackupChange]>([
  ["everything is intact", /^Backups found: .*$/, withAudit(database)],
  ["both clocks agree", /^Backups found: 2030-01-01 00:00 UTC\.$/, { changedAt: now }],
  [
    "the host's clock was ahead",
    /last modified\. The restored database is from the 2029-12-31 23:38 UTC backup\. .* --at use the clock/,
    { changedAt: new Date("2029-12-31T23:38:00Z") },
  ],
  ["a file is damaged", "jsonl.gz is damaged", withAudit(other)],
  ["a later part is unreadable", "couldn't be read", { parts: [{}, { signedBy: null }] }],
  ["a later part is damaged", "was damaged after", { parts: [{}, wrongSum, wrongSum] }],
  [
    "a later series is damaged",
    "can't be used",
    { objects: { [toPartObjectName(laterId, 0, false)]: other } },
  ],
  ["the key is lost", "Warning: the signature", { settings: { SNAPKEEP_KEY_LOST: "true" } }],
])("if %s, a restore from a destination says %s", async (_, words, change) => {
  expect(await restoreChosen(change)).toMatch(words);
});

it.each<[string, string, BackupChange]>([
  ["there is no backup", "not_found", { parts: [] }],
  ["the backup has no signature", "isn't signed", { parts: [{ signedBy: null }] }],
  [
    "the marker names another installation",
    "no backup of installation",
    { objects: { [markerName]: foreignMarker } },
  ],
  [
    "the user names another installation",
    "no backup of installation",
    { choice: { installation: "33333333" } },
  ],
  [
    "the database is of another installation",
    "from another installation",
    {
      parts: [{ files: { [databaseName]: foreign }, about: { sum: sumOf(foreign) } }],
      choice: { installation: "11111111" },
    },
  ],
  [
    "the backup is later than the chosen time",
    "no backup up to",
    { parts: [{ about: { at: "2030-01-01T00:00:01Z" } }], choice: { until: now } },
  ],
  [
    "a later series needs the recovery kit",
    "--recovery-key",
    { objects: { [toPartObjectName(laterId, 0, true)]: other } },
  ],
  [
    "the kit is another destination's",
    "This recovery kit doesn't fit",
    {
      parts: [],
      objects: { [toPartObjectName(laterId, 0, true)]: encryptedForOtherKit },
      choice: { identities: [await generateX25519Identity()] },
    },
  ],
  ["the storage fails", "storage_failed", { writeFault: [databaseName, "storage_failed"] }],
  [
    "a later part doesn't fit",
    "storage_full",
    { parts: [{}, {}], writeFault: [changesName, "storage_full"] },
  ],
  [
    "a file doesn't fit",
    "storage_full",
    { ...withAudit(database), writeFault: [auditFile.name, "storage_full"] },
  ],
])("if %s, a restore from a destination is refused with %s", async (_, reason, change) => {
  expect(await refusal(restoreChosen(change))).toContain(reason);
});

/** In hours since `now`: the time inside each part, of which the first is also in the name, and that of the files. */
type Dated = { inside: (number | "unreadable")[]; files: number; installation?: string };
const hour = (hours: number) => new Date(now.getTime() + hours * hourMs);

async function restoreAmong(backups: Dated[], choice: Partial<SeriesChoice> = {}) {
  const folder = folderWith({});
  for (const { inside, files, installation = "11111111" } of backups) {
    const series = createSeriesId(hour(Number(inside[0])), { installation, instance: "22222222" });
    for (const [part, hours] of inside.entries()) {
      const file = path.join(folder, toPartObjectName(series, part, false));
      const content =
        hours === "unreadable"
          ? other
          : await pack(part, { about: { at: hour(hours).toISOString() }, signedAs: { series } });
      mkdirSync(path.dirname(file), { recursive: true });
      writeFileSync(file, content);
      utimesSync(file, hour(files), hour(files));
    }
  }
  const env = readEnv({ SNAPKEEP_DATA: folderWith({}), SNAPKEEP_SECRET: secret });
  const contents = await findBackups([{ kind: "folder", path: folder }], createTargetPolicy(false));
  const chosen = await prepareSeriesRestore(contents, { env, identities: [], onBytes: () => {}, ...choice });
  return (await restoreIntoDataFolder({ env, withArchives: false }, chosen.restore)).backup;
}

const dated = (inside: Dated["inside"], files: number): Dated => ({ inside, files });
const copied = [dated([1, 2], 21), dated([3, 4], 22), dated([5, 6], 20)];
const stranger = (backup: Dated): Dated => ({ ...backup, installation: "33333333" });

it.each<[string, number, boolean, Dated[]]>([
  ["the files were copied in another order", 6, true, copied],
  ["the older backup's clock was ahead", 4, false, [dated([90, 91], 2), dated([3, 4], 4)]],
  ["the latest backup's clock was behind at its start", 4, false, [dated([1, 2], 2), dated([-90, 4], 4)]],
  ["that destination was copied, too", 4, true, [dated([0], 22), dated([1, 2], 21), dated([-90, 4], 20)]],
  ["its last part is unreadable", -90, false, [dated([1, 2], 2), dated([-90, "unreadable"], 4)]],
  ["names and files agree, but the clock was set back", -90, false, [dated([1, 2], 2), dated([3, -90], 4)]],
  ["only two installations disagree", 1, false, [dated([1], 21), stranger(dated([3], 20))]],
  ["another installation's files were copied first", 6, true, [...copied, stranger(dated([0], 19))]],
])("if %s, a restore takes the backup of hour %i", async (_, hours, isOtherNamed, backups) => {
  const { at, lines } = await restoreAmong(backups, { installation: "11111111" });
  expect([at, lines.join().includes("passed over")]).toEqual([hour(hours).toISOString(), isOtherNamed]);
});

it("a restore stops and names the installations if several have written, and none is chosen", async () => {
  expect(await refusal(restoreAmong([dated([1], 1), stranger(dated([3], 3))]))).toMatch(
    /Several installations .* --installation 33333333-.* --installation 11111111-/,
  );
});

it("a restore from a copy lists the times inside the backups, and offers the one that it passed over", async () => {
  expect((await restoreAmong(copied)).lines).toEqual([
    "Backups found: 2030-01-01 06:00 UTC, 2030-01-01 04:00 UTC, 2030-01-01 02:00 UTC.",
    expect.stringMatching(/^The 2030-01-01 04:00 UTC backup was passed over.* --at "2030-01-01 04:00 UTC"/),
  ]);
  expect((await restoreAmong(copied, { until: hour(4) })).at).toBe(hour(4).toISOString());
});

const archiveName = "archives/s.snap";
const onlyDatabase = { [databaseName]: database };
const whole = { ...onlyDatabase, [archiveName]: other };
type FileChange = { files?: Record<string, Buffer>; listed?: Record<string, Buffer>; withArchives?: boolean };

it.each<[string, string | RegExp, string[], FileChange]>([
  ["is intact", /^ok$/, [archiveName, databaseName], {}],
  ["is restored without archives", /^ok$/, [databaseName], { withArchives: false }],
  ["has an unlisted archive", /^ok$/, [databaseName], { listed: onlyDatabase }],
  ["lists no database", "is incomplete", [], { listed: { [archiveName]: other } }],
  ["lacks an archive", "match its checksum", [], { files: onlyDatabase }],
  ["has a damaged archive", "match its checksum", [], { files: { ...whole, [archiveName]: database } }],
])("a backup file that %s gets %s, and leaves %j", async (_, outcome, names, change) => {
  const { files = whole, listed = whole, withArchives = true } = change;
  const sums = Object.entries(listed).map(([name, bytes]) => `${sha256(bytes)}  ${name}\n`);
  const tar = gunzipSync(
    await repack([...Object.entries(files), [checksumsFileName, Buffer.from(sums.join(""))]]),
  );
  const file = path.join(folderWith({ tar }), "tar");
  const env = readEnv({ SNAPKEEP_DATA: folderWith({}) });
  expect(await refusal(restoreBackup({ env, file, withArchives, onBytes: () => {} }))).toMatch(outcome);
  const left = readdirSync(env.SNAPKEEP_DATA, { recursive: true, encoding: "utf8" });
  expect(left.filter((name) => /\.(snap|db)/.test(name) && !name.includes("lock")).sort()).toEqual(names);
  if (!withArchives) expect(left).not.toContain("archives");
});
