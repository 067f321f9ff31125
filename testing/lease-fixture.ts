// Instances that compete for the lease in this process. Their timers and the database's clock only move on request.
import { EventEmitter, once } from "node:events";
import { setImmediate as nextTurn } from "node:timers/promises";
import pg from "pg";
import { holdLease, type Lease, type Seen } from "#core/engine/db/index.ts";
import { answerMs } from "#core/engine/db/postgresql/lease-connection.ts";
import { createLogger } from "#core/kernel/logger.ts";
import type { Timer } from "#core/kernel/timer.ts";
import { makeTempFolder } from "./leftovers.ts";
import { refusal } from "./refusal.ts";
import { startTcpProxy } from "./tcp-proxy.ts";
import { createTestDatabase, databaseUrlOf } from "./test-records.ts";

/** A timer whose sleeps end when the test calls `wake`. */
export function createManualTimer(onSleep: (ms: number) => void = () => undefined) {
  let nowMs = 0;
  const sleeps = new Set<{ ms: number; dueMs: number; end: () => void }>();
  const sleep: Timer["sleep"] = (ms, signal) =>
    new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const abort = () => {
        sleeps.delete(one);
        reject(signal?.reason);
      };
      const end = () => resolve(signal?.removeEventListener("abort", abort));
      const one = { ms, dueMs: nowMs + ms, end };
      sleeps.add(one);
      signal?.addEventListener("abort", abort);
      onSleep(ms);
    });
  return {
    sleep,
    monotonicMs: () => nowMs,
    sleepsMs: () => [...sleeps].map(({ ms }) => ms),
    pass(ms: number): void {
      nowMs += ms;
    },
    /** Ends the oldest sleep. @param lateMs for how long the process was suspended after it was due. */
    wake(lateMs = 0): void {
      const [one] = sleeps;
      if (one === undefined) throw new Error("Nothing sleeps.");
      sleeps.delete(one);
      nowMs = Math.max(nowMs, one.dueMs + lateMs);
      one.end();
    },
  };
}

type StartOptions = {
  /** The network is interrupted right before this statement of the instance, counted from 1. */
  cutAt?: number;
  /** Replaces parts of the database's address. */
  login?: { username?: string; pathname?: string };
  obstacle?: () => Promise<string | null>;
};

async function createInstance(databaseUrl: string, name: string, { cutAt, login, obstacle }: StartOptions) {
  const proxy = await startTcpProxy(Number(new URL(databaseUrl).port));
  const url = Object.assign(
    new URL(databaseUrl),
    { port: proxy.port, search: "application_name=lease" },
    login,
  );
  const news = new EventEmitter();
  const stopping = new AbortController();
  const seen: Seen[] = [];
  const warnings: string[] = [];
  let lease: Lease | null = null;
  let end: string | null = null;
  let isCut = false;
  let statements = 0;

  function cut(): void {
    isCut = true;
    proxy.cut();
  }
  function endWith(text: string): void {
    end = text;
    news.emit("news");
  }
  const timer = createManualTimer((ms) => {
    if (ms === answerMs && ++statements === cutAt) cut();
    news.emit("news");
  });
  /** Waits until only the test can make the instance continue. */
  async function settle(): Promise<void> {
    const isSettled = () => end !== null || timer.sleepsMs().some((ms) => isCut || ms !== answerMs);
    while (!isSettled()) await once(news, "news");
    await nextTurn();
  }

  const held = holdLease({
    url: url.href,
    address: name,
    obstacle,
    onWaiting: (one) => seen.push(one),
    onLost: (reason) => endWith(`lost: ${reason}`),
    signal: stopping.signal,
    log: createLogger("warn", { write: (line) => warnings.push(line) }),
    timer,
  }).then((mine) => {
    lease = mine;
  });
  void refusal(held).then((text) => text === "ok" || endWith(text));

  return {
    timer,
    seen,
    warnings,
    settle,
    cut,
    state: () => end ?? (lease === null ? "waiting" : "active"),
    lease(): Lease {
      if (lease === null) throw new Error(`${name} isn't active.`);
      return lease;
    },
    release: async () => lease?.release(),
    async mend(): Promise<void> {
      isCut = false;
      proxy.mend();
      await settle();
    },
    /** Ends its pause, or lets its statement time out. */
    async step(lateMs = 0): Promise<void> {
      timer.wake(lateMs);
      await settle();
    },
    async stopWaiting(reason: Error): Promise<void> {
      stopping.abort(reason);
      await settle();
    },
    kill: proxy.stop,
  };
}

export type Instance = Awaited<ReturnType<typeof createInstance>>;
export type LeaseFixture = Awaited<ReturnType<typeof openLeaseFixture>>;

/** A row of the lease: its holder's address, and the time until it expires. */
type Row = { holder: string; leftMs: number };

export async function openLeaseFixture() {
  const folder = makeTempFolder("snapkeep-lease-");
  createTestDatabase(folder);
  const url = databaseUrlOf(folder);
  const clients: pg.Client[] = [];
  const instances: Instance[] = [];

  async function connect(): Promise<pg.Client> {
    const client = new pg.Client({ connectionString: url });
    // Tests expect that some of these connections are terminated.
    client.on("error", () => undefined);
    await client.connect();
    return client;
  }
  const own = await connect();
  const database = `DATABASE "${new URL(url).pathname.slice(1)}"`;
  // With pg_catalog last, this now() replaces PostgreSQL's. The time zone shows statements that don't use UTC.
  await own.query(`
    CREATE TABLE "Clock" AS SELECT timestamp '2030-01-01' AS "at";
    CREATE FUNCTION public.now() RETURNS timestamptz STABLE LANGUAGE sql AS $$ SELECT "at" AT TIME ZONE 'UTC' FROM "Clock" $$;
    CREATE TABLE "MigratedLease" (LIKE "Lease" INCLUDING ALL);
    ALTER ${database} SET search_path = public, pg_catalog;
    ALTER ${database} SET timezone = 'Asia/Tokyo';
    ALTER ${database} SET synchronous_commit = on`);
  const sql = async (text: string, ...values: unknown[]) => (await own.query(text, values)).rows;
  const ofInstances = `FROM pg_stat_activity WHERE "datname" = current_database() AND "application_name" = 'lease'`;

  async function endAll(): Promise<void> {
    await Promise.all(instances.splice(0).map((one) => one.kill()));
    await Promise.all(clients.splice(0).map((one) => one.end()));
    await sql(`SELECT pg_terminate_backend("pid") ${ofInstances}`);
  }
  async function row(name: "beat" | "active"): Promise<Row | undefined> {
    const { rows } = await own.query<Row>(
      `SELECT split_part("holder", '#', 1) AS "holder", (extract(epoch FROM "expiresAt" - "at") * 1000)::float8 AS "leftMs"
       FROM "Lease", "Clock" WHERE "name" = $1`,
      [name],
    );
    return rows[0];
  }

  return {
    url,
    sql,
    beat: () => row("beat"),
    fence: async () => (await row("active"))?.holder,
    connections: async () => (await sql(`SELECT 1 ${ofInstances}`)).length,
    /** Ends the connections of all instances. */
    disconnect: () => sql(`SELECT pg_terminate_backend("pid", 5000) ${ofInstances}`),
    /** Moves the database's clock. */
    pass: (ms: number) => sql(`UPDATE "Clock" SET "at" = "at" + $1 * interval '1 ms'`, ms),
    async start(name: string, options: StartOptions = {}): Promise<Instance> {
      const instance = await createInstance(url, name, options);
      instances.push(instance);
      await instance.settle();
      return instance;
    },
    /** Opens a transaction on another connection, and leaves it open after this statement. */
    async begin(text: string): Promise<pg.Client> {
      const client = await connect();
      clients.push(client);
      await client.query(`BEGIN; ${text}`);
      return client;
    },
    /** Ends all instances, and leaves a lease that nobody holds. */
    async reset(): Promise<void> {
      await endAll();
      await sql(`DROP TABLE IF EXISTS "Lease";
        CREATE TABLE "Lease" (LIKE "MigratedLease" INCLUDING ALL);
        INSERT INTO "Lease" VALUES ('beat', '', 'epoch'), ('active', '', 'epoch')`);
    },
    async close(): Promise<void> {
      await endAll();
      await own.end();
    },
  };
}
