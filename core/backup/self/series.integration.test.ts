import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import Sqlite from "better-sqlite3";
import { afterEach, describe, expect, it } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { toAppError } from "#core/kernel/errors.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { repack, unpack, writeEarlierSeries } from "#testing/data/backup-parts.ts";
import { noteSecret } from "#testing/evidence.ts";
import { copyDataFolder } from "#testing/fixtures/copy-fixture.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import type { SeriesChoice } from "./choose-series.ts";
import { restoreFromDestination } from "./from-destination.ts";

const secret = { SNAPKEEP_SECRET: noteSecret("a-secret-that-lies-elsewhere-0123456789") };
const otherSecret = { SNAPKEEP_SECRET: noteSecret("the-secret-of-another-host-0123456789") };
const endings: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of endings.splice(0).reverse()) await end();
});

/** A folder as the destination, and instances that use it. None of this needs Consul. */
function openFixture() {
  const fixture = makeTempFolder("snapkeep-series-");
  endings.push(() => removeTempFolder(fixture));
  const disk = path.join(fixture, "disk");
  const backups = path.join(disk, "snapkeep-database");
  mkdirSync(disk);
  let passedMs = 0;
  let restores = 0;
  const clock = { nowMs: () => Date.now() + passedMs, monotonicMs: () => performance.now() + passedMs };
  const config = { kind: "folder", path: disk } as const;

  async function start(name: string, env: Record<string, string> = secret): Promise<TestRuntime> {
    const dataFolder = path.join(fixture, name);
    mkdirSync(dataFolder, { recursive: true });
    const snapkeep = await startRuntime({ consulAddress: "http://127.0.0.1:1", clock, dataFolder, env });
    endings.push(() => snapkeep.stop());
    return snapkeep;
  }
  async function pass(snapkeep: TestRuntime, minutes = 11): Promise<void> {
    passedMs += minutes * minuteMs;
    await snapkeep.runtime.copy();
    await snapkeep.runtime.backUp();
  }
  return {
    fixture,
    disk,
    backups,
    config,
    start,
    pass,
    now: () => new Date(clock.nowMs()),
    add: async (snapkeep: TestRuntime, name: string, more = {}) =>
      (await snapkeep.execute("copies.saveDestination", { encryption: "none", name, config, ...more })).id,
    series: () =>
      readdirSync(backups)
        .filter((id) => id !== "files" && readdirSync(path.join(backups, id)).length > 0)
        .sort(),
    /** Each start begins a series. */
    async runOften(name: string, times: number, env: Record<string, string> = secret): Promise<void> {
      for (let run = 0; run < times; run += 1) {
        const snapkeep = await start(name, env);
        for (const minutes of [1, 16]) await pass(snapkeep, minutes);
        await snapkeep.stop();
      }
    },
    /** @returns the name of the destination in the restored database, and what the user is told. */
    async restore(choice: Partial<SeriesChoice> = {}, env: Record<string, string> = secret) {
      const folder = path.join(fixture, `restored-${++restores}`);
      const options = { configs: [config], identities: [], onBytes: () => undefined, ...choice };
      try {
        const { lines } = await restoreFromDestination({
          ...options,
          env: readEnv({ ...env, SNAPKEEP_DATA: folder }),
        });
        const name = inDatabase(folder, (db) => db.prepare(`SELECT "name" FROM "Destination"`).pluck().get());
        return { name, told: lines.join("\n") };
      } catch (error) {
        return { name: null, told: toAppError(error).userMessage };
      }
    },
  };
}

function inDatabase<T>(dataFolder: string, use: (db: Sqlite.Database) => T): T {
  const db = new Sqlite(path.join(dataFolder, "snapkeep.db"));
  try {
    return use(db);
  } finally {
    db.close();
  }
}

/** The bytes of a stopped instance's database, as they are and with an erased page. */
function databaseOf(dataFolder: string): { whole: Buffer; damaged: Buffer } {
  const [page, bytes] = inDatabase(dataFolder, (db) => [
    Number(db.prepare(`SELECT "rootpage" FROM "sqlite_schema" WHERE "name" = 'Drill'`).pluck().get()),
    Number(db.pragma("page_size", { simple: true })),
  ]);
  const whole = readFileSync(path.join(dataFolder, "snapkeep.db"));
  return { whole, damaged: Buffer.from(whole).fill(0, (page - 1) * bytes, page * bytes) };
}

async function alertsOf(snapkeep: TestRuntime): Promise<string[]> {
  await snapkeep.runtime.watch();
  const { alarms: alerts } = await snapkeep.execute("alerts.list", {});
  return alerts.flatMap((one) =>
    one.condition === "exposure" && one.endedAt === null ? [`${one.severity}: ${one.title}`] : [],
  );
}

async function encrypt(snapkeep: TestRuntime, id: string): Promise<string> {
  const { recoveryKey } = await snapkeep.execute("copies.beginKeys", { id });
  await snapkeep.execute("copies.confirmKeys", { id, recoveryKey });
  return recoveryKey;
}

describe("a series", () => {
  it("is only deleted by its owner, and a restore names the other owners", async () => {
    const world = openFixture();
    const lost = await world.start("lost");
    await world.add(lost, "lost");
    await world.pass(lost);
    await lost.stop();
    const original = world.series();
    copyDataFolder(lost.dataFolder, path.join(world.fixture, "clone"));
    await world.runOften("clone", 4);
    const empty = await world.start("empty");
    const id = await world.add(empty, "empty");
    await world.pass(empty);
    await empty.execute("copies.confirmDestination", { id });
    await world.pass(empty);
    await empty.stop();
    await world.runOften("empty", 3);
    expect(world.series()).toEqual(expect.arrayContaining(original));
    expect(world.series()).toHaveLength(1 + 3 + 3);

    const { name, told } = await world.restore();
    expect(name).toBeNull();
    const [latest, ...others] = [...told.matchAll(/--installation ([\w-]+)/g)].map(([, its]) => its);
    expect(others).toEqual([expect.any(String), original[0]?.slice(-17)]);
    expect((await world.restore({ installation: latest })).name).toBe("empty");
    expect(await world.restore({ installation: others[1] })).toEqual({
      name: "lost",
      told: expect.stringContaining("Another instance of this installation"),
    });
  });

  it("begins again without a middle part or with another key, and can be restored up to a time", async () => {
    const world = openFixture();
    let snapkeep = await world.start("data");
    const id = await world.add(snapkeep, "first");
    await world.pass(snapkeep);
    const until = world.now();
    await snapkeep.execute("copies.saveDestination", { id, name: "second" });
    for (const _ of [1, 2]) await world.pass(snapkeep);
    expect(await world.restore({ until })).toMatchObject({ name: "first" });
    rmSync(path.join(world.backups, world.series()[0] ?? "", "000001.tar.gz"));
    await world.pass(snapkeep);
    expect(world.series()).toHaveLength(2);
    expect(await world.restore()).toEqual({
      name: "second",
      told: expect.stringMatching(/^Backups found: .*$/),
    });

    await snapkeep.stop();
    snapkeep = await world.start("data", { ...otherSecret, SNAPKEEP_KEY_LOST: "true" });
    await snapkeep.execute("copies.saveDestination", { id, name: "third", config: world.config });
    await world.pass(snapkeep);
    await snapkeep.stop();
    expect(await world.restore({}, otherSecret)).toMatchObject({ name: "third" });
    expect(await world.restore()).toEqual({
      name: "second",
      told: expect.stringContaining("needs another key"),
    });
    await world.runOften("data", 2, otherSecret);
    expect(await world.restore()).toMatchObject({ name: null });
  });

  it("gets no damaged database, and one that an earlier version has uploaded isn't restored", async () => {
    const world = openFixture();
    const before = await world.start("data");
    await world.add(before, "disk");
    await world.pass(before);
    await before.stop();
    const { whole, damaged } = databaseOf(before.dataFolder);
    writeFileSync(path.join(before.dataFolder, "snapkeep.db"), damaged);
    const snapkeep = await world.start("data");
    await world.pass(snapkeep);
    const { destinations } = await snapkeep.execute("copies.destinations", {});
    expect(destinations[0]?.backup?.fault).toContain("The database is damaged");
    expect(world.series()).toHaveLength(1);

    await writeEarlierSeries(world.disk, new Date("2127-01-01T00:00Z"), [
      whole,
      whole,
      damaged,
      damaged,
      damaged,
    ]);
    await writeEarlierSeries(world.disk, new Date("2127-01-02T00:00Z"), [damaged]);
    // With the key, the signed series is preferred to later ones without a signature.
    const signed = await world.restore();
    expect(signed).toEqual({
      name: "disk",
      told: expect.stringContaining("later backups have no signature"),
    });
    expect(signed.told).not.toMatch(/Warning|damaged/);
    expect((await world.restore({}, otherSecret)).told).toContain("Warning: an earlier version");
    const { name, told } = await world.restore({}, {});
    expect(name).toBe("disk");
    expect(told).toContain("can't be used: its database is damaged");
    expect(told).toContain("The database was damaged after 2127-01-01 00:10 UTC");
    expect(told).toContain("Warning: an earlier version of Snapkeep wrote this backup without a signature");
  });

  it("is refused if it was changed, and a recovery kit only accepts its own", async () => {
    const world = openFixture();
    const snapkeep = await world.start("data", {});
    const key = {
      SNAPKEEP_SECRET: noteSecret(readFileSync(path.join(snapkeep.dataFolder, "secret.key"), "utf8").trim()),
    };
    mkdirSync(path.join(snapkeep.dataFolder, "audit"), { recursive: true });
    writeFileSync(path.join(snapkeep.dataFolder, "audit", "1-9.jsonl.gz"), "archived entries");
    const id = await world.add(snapkeep, "disk");
    await world.pass(snapkeep);
    const [plain = ""] = world.series();
    const part = path.join(world.backups, plain, "000000.tar.gz");
    const files = await unpack(readFileSync(part));
    writeFileSync(part, await repack([...files, ["audit/anchors.jsonl", Buffer.from("\n")]]));
    expect(await world.restore({}, key)).toEqual({
      name: null,
      told: expect.stringContaining("isn't signed"),
    });
    expect(await world.restore({}, {})).toEqual({
      name: "disk",
      told: expect.stringContaining("Warning: the signature"),
    });
    writeFileSync(part, await repack(files));
    const aside = path.join(world.fixture, "aside");
    cpSync(path.dirname(part), aside, { recursive: true });

    await encrypt(snapkeep, id);
    await world.pass(snapkeep, 0);
    const kit = await encrypt(snapkeep, id);
    await snapkeep.execute("copies.saveDestination", { id, name: "encrypted" });
    await world.pass(snapkeep, 0);
    expect(existsSync(part)).toBe(false);
    expect(await world.restore({}, key)).toEqual({
      name: null,
      told: expect.stringContaining("--recovery-key"),
    });
    cpSync(aside, path.dirname(part), { recursive: true });
    const { name, told } = await world.restore({ identities: [kit] }, key);
    expect(name).toBe("encrypted");
    expect(told).toContain("The recovery kit doesn't belong to these backups");
    // The second kit also opens the files from before it was created.
    expect(told).not.toContain("audit/");
  });
});

it("a new address has no backup and no error of the old one, and gets a backup in the next round", async () => {
  const world = openFixture();
  const snapkeep = await world.start("data");
  const id = await world.add(snapkeep, "disk");
  const shown = async () => (await snapkeep.execute("copies.destinations", {})).destinations[0];
  const moveTo = (name: string, more = {}) => {
    const folder = path.join(world.fixture, name);
    mkdirSync(folder, { recursive: true });
    return world.add(snapkeep, "disk", { id, config: { kind: "folder", path: folder }, ...more });
  };
  await world.pass(snapkeep);
  rmSync(world.backups, { recursive: true });
  writeFileSync(world.backups, "in the way");
  await world.pass(snapkeep);
  await moveTo("disk");
  expect((await shown())?.backup).toMatchObject({ lastAt: expect.any(String), fault: expect.any(String) });

  await moveTo("second");
  expect((await shown())?.backup).toMatchObject({ lastAt: null, fault: null });
  await world.pass(snapkeep, 0);
  expect((await shown())?.backup).toMatchObject({ lastAt: expect.any(String), fault: null });
  expect(readdirSync(path.join(world.fixture, "second", "snapkeep-database"))).toHaveLength(1);

  await moveTo("replica", { clusterId });
  expect(await shown()).toMatchObject({ backup: null, databaseUse: "left" });
});

it("after an upgrade, a destination for one cluster gets the database until an administrator decides", async () => {
  const world = openFixture();
  const before = await world.start("data");
  const id = await world.add(before, "staging", { clusterId });
  await world.pass(before);
  await before.stop();
  expect(existsSync(world.backups)).toBe(false);
  const { whole } = databaseOf(before.dataFolder);
  const earlier: string[] = [];
  for (const seconds of [1, 2, 3, 4])
    earlier.push(await writeEarlierSeries(world.disk, new Date(Date.now() + seconds * 1_000), [whole]));
  const values = path.join(world.backups, "files", "recoveries", "r-1.plan~0123456789abcdef");
  for (const file of [values, path.join(before.dataFolder, "recoveries", "r-1.items")]) {
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, "");
  }
  const migrations = path.join(import.meta.dirname, "../../../prisma/migrations");
  const sql = readFileSync(path.join(migrations, "20261226082502_database_choice/migration.sql"), "utf8");
  inDatabase(before.dataFolder, (db) => {
    db.prepare(`INSERT INTO "Setting" VALUES (?, ?)`).run(`backup:${id}`, new Date().toISOString());
    db.exec(`ALTER TABLE "Destination" DROP COLUMN "databaseChoice"; ${sql}`);
  });

  const snapkeep = await world.start("data");
  await world.pass(snapkeep);
  expect(world.series()).toEqual([...earlier, expect.any(String)]);
  expect(existsSync(values)).toBe(false);
  expect(await alertsOf(snapkeep)).toEqual([
    expect.stringContaining("warning: staging gets Snapkeep's database"),
  ]);
  await snapkeep.execute("copies.chooseDatabase", { id, getsDatabase: true });
  await world.pass(snapkeep);
  expect([world.series().length, await alertsOf(snapkeep)]).toEqual([3, []]);

  await snapkeep.execute("copies.saveDestination", { id, name: "staging", datacenter: "dc1" });
  await world.pass(snapkeep);
  expect(await alertsOf(snapkeep)).toEqual(["warning: staging still has backups of Snapkeep's database."]);
  await snapkeep.execute("copies.chooseDatabase", { id, getsDatabase: false });
  await world.pass(snapkeep, 0);
  expect([world.series(), await alertsOf(snapkeep)]).toEqual([[], []]);
});

it("an alert counts the files that stay readable after encryption, until they are deleted", async () => {
  const world = openFixture();
  const snapkeep = await world.start("data");
  const id = await world.add(snapkeep, "disk");
  await world.pass(snapkeep);
  const foreign = await writeEarlierSeries(world.disk, new Date(0), [Buffer.from("of another installation")]);
  await encrypt(snapkeep, id);
  await world.pass(snapkeep, 0);
  expect(await alertsOf(snapkeep)).toEqual([expect.stringMatching(/^notice: .* 2 files/)]);
  await world.pass(snapkeep, 3);
  expect(await alertsOf(snapkeep)).toEqual([
    "warning: disk is encrypted, but still has 1 file of database backups without encryption.",
  ]);
  rmSync(path.join(world.backups, foreign), { recursive: true });
  await world.pass(snapkeep, 61);
  expect(await alertsOf(snapkeep)).toEqual([]);
});
