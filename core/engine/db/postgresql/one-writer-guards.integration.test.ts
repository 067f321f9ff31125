import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import { startTcpProxy } from "#testing/faults/tcp-proxy.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { refusal } from "#testing/refusal.ts";
import { askPostgres } from "#testing/servers/postgres.ts";
import { createTestDatabase, databaseUrlOf, postgresqlMigrations } from "#testing/test-records.ts";
import type { Database } from "../database.ts";
import { databaseDivergedText, takenOverText, type WriterLease } from "./fence.ts";
import { openPostgresql } from "./open.ts";

let url: string;
/** The instance "a", and a command beside it. */
let instance: Database;
let command: Database;
let era = 0;
const gaveUp: string[] = [];
/** The lease's own conditions are in lease-guards.integration.test.ts. */
const lease: WriterLease = {
  holder: "a",
  getConnectionEra: () => era,
  runAcrossOutages: (work) => work(),
  beginTransaction: (work) => work(),
  stopAndReportLeaseLost: (reason) => void gaveUp.push(reason),
};
const open = (options: Partial<Parameters<typeof openPostgresql>[0]>) =>
  openPostgresql({ url, migrationsFolder: postgresqlMigrations, lease: null, ...options });
beforeAll(async () => {
  const folder = makeTempFolder("snapkeep-one-writer-");
  createTestDatabase(folder);
  url = databaseUrlOf(folder);
  instance = await open({ lease });
  command = await open({});
  await askPostgres(
    url,
    `DELETE FROM "Lease"; INSERT INTO "Lease" VALUES ('beat', 'a', 'epoch'), ('active', 'a', 'epoch')`,
  );
});
beforeEach(async () => {
  gaveUp.length = 0;
  await askPostgres(url, `DELETE FROM "Setting"; UPDATE "Lease" SET "holder" = 'a'`);
});
afterAll(() => Promise.all([instance.close(), command.close()]));

const moveFence = (holder: string) =>
  askPostgres(url, `UPDATE "Lease" SET "holder" = $1 WHERE "name" = 'active'`, [holder]);
const stored = async () => (await instance.prisma.setting.findMany()).map(({ value }) => value);
const data = { key: "key", value: "a\0" };

describe.each<[string, (db: Database) => Promise<unknown>]>([
  ["a transaction", (db) => db.transaction((tx) => tx.setting.create({ data }))],
  ["a single write", (db) => db.prisma.setting.create({ data })],
  [
    "a write in SQL",
    (db) => db.prisma.$executeRawUnsafe(`INSERT INTO "Setting" ("key", "value") VALUES (?, ?)`, "key", "a\0"),
  ],
])("%s", (_, write) => {
  it.each([
    ["of the active instance is stored", () => instance, "a", true],
    ["of a replaced instance is refused, although it still has the lease", () => instance, "b", false],
    ["of an instance that has released the lease is refused", () => instance, "", false],
    ["of a command is stored, whichever instance is active", () => command, "b", true],
  ])("%s", async (_, db, fence, isStored) => {
    await moveFence(fence);
    expect(await refusal(write(db()))).toContain(isStored ? "ok" : takenOverText);
    expect(await stored()).toEqual(isStored ? ["a␀"] : []);
  });
});

it("a single write returns its own result or error from its transaction", async () => {
  const { prisma } = instance;
  expect(await prisma.setting.create({ data })).toMatchObject({ key: "key" });
  await expect(prisma.setting.create({ data })).rejects.toMatchObject({ code: "P2002" });
  expect(await prisma.$executeRawUnsafe(`DELETE FROM "Setting" WHERE "key" = ?`, "other")).toBe(0);
  expect(await prisma.$queryRawUnsafe(`DELETE FROM "Setting" RETURNING "key"`)).toEqual([{ key: "key" }]);
});

describe("the lock on the fence", () => {
  const tryLock = (name: string) =>
    refusal(askPostgres(url, `SELECT 1 FROM "Lease" WHERE "name" = $1 FOR SHARE NOWAIT`, [name]));

  it.each([
    ["an instance", () => instance],
    ["a command", () => command],
  ])("is held by %s from the start of a transaction, and doesn't block renewals", async (_, db) => {
    const during = await db().transaction(async () => [await tryLock("active"), await tryLock("beat")]);
    expect(during).toEqual([expect.stringContaining("could not obtain lock"), "ok"]);
    expect(await tryLock("active")).toBe("ok");
  });

  it("is freed by the database if its host disappears, but later than a transaction times out", async () => {
    const text = `SELECT current_setting('idle_in_transaction_session_timeout') AS "idle"`;
    expect(await instance.transaction((tx) => tx.$queryRawUnsafe(text))).toEqual([{ idle: "40s" }]);
    expect(await instance.prisma.$queryRawUnsafe(text)).toEqual([{ idle: "0" }]);
  });

  it("is awaited without a connection, so that reads still get one", async () => {
    let end: (value?: unknown) => void = () => undefined;
    const ended = new Promise((resolve) => {
      end = resolve;
    });
    // More than the pool has connections.
    const writers = Array.from({ length: 11 }, () => instance.transaction(() => ended));
    await expect.poll(() => tryLock("active")).not.toBe("ok");
    expect(await stored().finally(end)).toEqual([]);
    await Promise.all(writers);
  });

  it("isn't needed for reading, also with a character that PostgreSQL can't store", async () => {
    await moveFence("b");
    expect(await instance.prisma.setting.count({ where: data })).toBe(0);
  });

  it("leaves no transaction open, and no connection in use, if it is refused", async () => {
    await moveFence("b");
    // More often than the pool has connections.
    for (let round = 0; round < 11; round += 1)
      await expect(instance.transaction(async () => undefined)).rejects.toThrow(takenOverText);
    const open = `SELECT 1 FROM pg_stat_activity WHERE "datname" = current_database() AND "state" LIKE 'idle in%'`;
    expect(await askPostgres(url, open)).toEqual([]);
  });

  it("doesn't make later reads fail if waiting for it was cancelled", async () => {
    const cancel = `SELECT pg_cancel_backend("pid") FROM pg_stat_activity
      WHERE "datname" = current_database() AND "wait_event_type" = 'Lock'`;
    await command.transaction(async () => {
      const waiting = refusal(instance.transaction(async () => undefined));
      await expect.poll(() => askPostgres(url, cancel)).toHaveLength(1);
      expect(await waiting).toContain("canceling statement");
    });
    expect(await stored()).toEqual([]);
  });
});

describe("an instance", () => {
  const write = (db: Database) => refusal(db.transaction((tx) => tx.setting.deleteMany()));
  const shift = (ms: number) =>
    askPostgres(
      url,
      `UPDATE "Lease" SET "expiresAt" = "expiresAt" + $1 * interval '1 ms' WHERE "name" = 'active'`,
      [ms],
    );

  it.each([
    ["has lost its latest transaction", -1],
    ["has one that it didn't confirm", 1],
  ])("gives up if the database %s", async (_, ms) => {
    await write(instance);
    await shift(ms);
    const result = await write(instance).finally(() => shift(-ms));
    expect([result, gaveUp]).toEqual([expect.stringContaining(databaseDivergedText), [databaseDivergedText]]);
  });

  it.each<[string, () => Promise<unknown>]>([
    ["a write of a command", () => write(command)],
    ["a rollback", () => refusal(instance.transaction(() => Promise.reject(new Error("no"))))],
    [
      "a commit that became a rollback",
      () => instance.transaction((tx) => refusal(tx.$queryRawUnsafe("SELECT 1 / 0"))),
    ],
  ])("continues after %s", async (_, between) => {
    await write(instance);
    await between();
    expect([await write(instance), gaveUp]).toEqual(["ok", []]);
  });

  it.each<[string, "beginTransaction" | "runAcrossOutages", (db: Database) => Promise<unknown>]>([
    ["a transaction", "beginTransaction", (db) => db.transaction((tx) => tx.setting.create({ data }))],
    ["a read", "runAcrossOutages", (db) => db.prisma.setting.count()],
  ])("starts %s only through its lease, which waits during an outage", async (_, way, work) => {
    vi.spyOn(lease, way).mockRejectedValueOnce(new Error("The lease has ended."));
    expect(await refusal(work(instance))).toContain("The lease has ended.");
    expect(await stored()).toEqual([]);
  });

  it.each([
    ["keeps its connection", 0, true],
    ["uses no connection from before an interruption", 1, false],
  ])("%s", async (_, interruptions, isSame) => {
    const session = async () =>
      JSON.stringify(await instance.prisma.$queryRawUnsafe("SELECT pg_backend_pid()"));
    const first = await session();
    era += interruptions;
    expect((await session()) === first).toBe(isSame);
  });
});

it.each<[string, (db: Database) => Promise<unknown>]>([
  ["a read", (db) => db.prisma.setting.count()],
  ["a write", (db) => db.prisma.setting.deleteMany()],
])("%s on a connection that went silent ends, and the next one gets a new connection", async (_, work) => {
  const proxy = await startTcpProxy(Number(new URL(url).port));
  const db = await open({ url: Object.assign(new URL(url), { port: proxy.port }).href, statementMs: 300 });
  // On a busy host, a statement can also miss the short limit.
  const succeed = () => expect.poll(() => refusal(work(db))).toBe("ok");
  await succeed();
  proxy.silence();
  expect(await refusal(work(db))).toContain("the database doesn't respond");
  await succeed();
  await db.close();
  await proxy.stop();
});
