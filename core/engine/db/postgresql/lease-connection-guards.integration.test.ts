import { execFileSync } from "node:child_process";
import path from "node:path";
import { setTimeout as inTimerPhase } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { createManualTimer } from "#testing/fixtures/lease-fixture.ts";
import { askPostgres } from "#testing/servers/postgres.ts";
import { createLeaseConnection, type LeaseConnection } from "./lease-connection.ts";

const url = process.env.TEST_POSTGRESQL ?? "";
let timer: ReturnType<typeof createManualTimer>;
let connection: LeaseConnection;
beforeEach(() => {
  timer = createManualTimer();
  connection = createLeaseConnection({ url }, timer);
});
afterEach(() => connection.close());

const session = async () =>
  (await connection.queryWithTimeout<{ id: number }>("SELECT pg_backend_pid() AS id"))[0]?.id;
const isOpen = async (id: unknown) =>
  (await askPostgres(url, `SELECT 1 FROM pg_stat_activity WHERE "pid" = $1`, [id])).length > 0;

describe("the connection of the lease", () => {
  it.each<[string, (id: unknown) => Promise<unknown>, boolean]>([
    ["is kept after a statement", () => connection.queryWithTimeout("SELECT 1"), true],
    [
      "is replaced after an error",
      () => expect(connection.queryWithTimeout("SELECT 1 / 0")).rejects.toThrow("zero"),
      false,
    ],
    [
      "is replaced after a timeout",
      async () => {
        const asked = connection.queryWithTimeout("SELECT pg_sleep(60)");
        timer.wake();
        await expect(asked).rejects.toThrow("the database doesn't respond");
      },
      false,
    ],
    [
      "is replaced if the database ended it between two statements",
      async (id) => {
        await askPostgres(url, "SELECT pg_terminate_backend($1)", [id]);
        await expect.poll(() => isOpen(id)).toBe(false);
      },
      false,
    ],
  ])("%s", async (_, between, isKept) => {
    const first = await session();
    await between(first);
    expect([(await session()) === first, timer.sleepsMs()]).toEqual([isKept, []]);
  });

  it("continues to connect after a timeout, but doesn't send the statement that timed out", async () => {
    const late = connection.queryWithTimeout(`SET application_name = 'late'`);
    timer.wake();
    await expect(late).rejects.toThrow("the database doesn't respond");
    expect(await connection.queryWithTimeout("SHOW application_name")).toEqual([
      { application_name: "snapkeep" },
    ]);
    expect(connection.countOpened()).toBe(1);
  });

  it("reads a response that arrived while the process was busy before it reports a timeout", async () => {
    const id = await session();
    // Node runs a timeout before it reads from sockets.
    await inTimerPhase();
    const asked = connection.queryWithTimeout("SELECT 7 AS seven");
    await new Promise(process.nextTick);
    const hasResponded = `"pid" = ${id} AND "query" LIKE '%seven' AND "wait_event" = 'ClientRead'`;
    const block = `DO $$ BEGIN WHILE NOT EXISTS (SELECT FROM pg_stat_activity WHERE ${hasResponded})
      LOOP PERFORM pg_stat_clear_snapshot(); END LOOP; END $$`;
    const env = { ...process.env, PGOPTIONS: "-c statement_timeout=20s" };
    execFileSync(path.join(process.env.POSTGRESQL_BIN ?? "", "psql"), ["-X", "-c", block, url], { env });
    timer.wake();
    expect(await asked).toEqual([{ seven: 7 }]);
  });
});
