import { execFile } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { cpSync, existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { ActiveInstanceStatus } from "#core/engine/db/index.ts";
import { readEnv } from "#core/kernel/env.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { systemClock } from "#core/kernel/time/clock.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { fetchArchive, readKey } from "#testing/consul-http.ts";
import { startTcpProxy } from "#testing/faults/tcp-proxy.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { readCommands } from "#testing/manual.ts";
import { runPeriodically } from "#testing/periodic-rounds.ts";
import { pathOfProgram } from "#testing/programs/find-program.ts";
import { clusterId, startRuntime, type TestRuntimeOptions } from "#testing/runtime.ts";
import { askPostgres, type Postgres, startPostgres } from "#testing/servers/postgres.ts";
import { postgresqlMigrations } from "#testing/test-records.ts";
import { openDatabaseAndBaseServices } from "../base.ts";
import { checkPostgresql } from "../doctor/check-postgresql.ts";
import { waitForActiveLease } from "../instances/active-instance.ts";
import { createPostgresqlSource, hasUsedPostgresql } from "./postgresql-marks.ts";

runPeriodically("schedules");

let warnings = "";
const log = createLogger("warn", {
  write(line) {
    warnings += line;
  },
});
const dc = { clusterId, datacenter: "dc1" };
const SNAPKEEP_SECRET = "a secret that all instances share";

it.each([
  ["is new", [], false, false],
  ["has only archives", ["archives/s-1.snap"], false, false],
  ["has used SQLite", ["snapkeep.db", "audit/anchors.jsonl"], false, false],
  ["has the mark", ["postgresql.used", "database.url"], true, false],
  ["an earlier version has moved", ["snapkeep.db", "database.url"], true, true],
  ["an earlier version has used with PostgreSQL", ["audit/anchors.jsonl"], true, true],
])(
  "a data folder that %s: %j, has used PostgreSQL: %s, verifies every server: %s",
  (_, files, isUsed, verifies) => {
    const env = readEnv({ SNAPKEEP_DATA: makeTempFolder("snapkeep-data-") });
    for (const file of files.map((name) => path.join(env.SNAPKEEP_DATA, name))) {
      mkdirSync(path.dirname(file), { recursive: true });
      writeFileSync(file, "");
    }
    createPostgresqlSource(env, "").verified?.add("known:5432");
    const { verified } = createPostgresqlSource(env, "");
    expect([hasUsedPostgresql(env), verified?.has("db:5432"), verified?.has("known:5432")]).toEqual([
      isUsed,
      verifies,
      true,
    ]);
  },
);

describe("an installation on PostgreSQL", () => {
  let consul: SingleServer;
  let postgres: Postgres;
  beforeAll(async () => {
    [consul, postgres] = await Promise.all([startConsulServer({ dev: true }), startPostgres()]);
  });
  afterAll(async () => {
    await consul?.stop();
    await postgres?.stop();
  });

  /** An instance in this process. `seen` is what it last saw while it was waiting. */
  function start(url: string, dataFolder: string, options: Partial<TestRuntimeOptions> = {}) {
    const settings = {
      SNAPKEEP_DATABASE_URL: url,
      SNAPKEEP_DATA: dataFolder,
      SNAPKEEP_SECRET,
      ...options.env,
    };
    let seen: ActiveInstanceStatus | null = null;
    const onWaiting = (next: ActiveInstanceStatus) => {
      seen = next;
    };
    const waiting = { migrationsFolder, ...options, env: readEnv(settings), log, url, onWaiting };
    const active = waitForActiveLease(waiting).then(async (lease) => {
      const consulAddress = consul.server.httpAddress;
      const snapkeep = await startRuntime({ consulAddress, dataFolder, lease, ...options, env: settings });
      return { ...snapkeep, end: () => snapkeep.stop().then(lease.release) };
    });
    return { active, seen: () => seen };
  }

  async function doctor(url: string, SNAPKEEP_DATA: string): Promise<string[]> {
    const lines: string[] = [];
    for await (const { result, text } of checkPostgresql(readEnv({ SNAPKEEP_DATA }), url))
      lines.push(`${result} ${text}`);
    return lines;
  }

  const blocks = (name: string) =>
    readCommands("postgresql.md")
      .filter(({ section }) => section === name)
      .map(({ code }) => code);

  /** Runs commands of the manual with another name for the user and the database, because the manual's is in use. */
  async function withManual(name: string) {
    // As on a managed server, the administrator is no superuser.
    await askPostgres(postgres.url, `CREATE USER "${name}_admin" CREATEDB CREATEROLE PASSWORD 'admin'`);
    const url = `postgresql://${name}:secret@127.0.0.1:${postgres.port}/${name}`;
    const env = {
      NODE_ENV: "test" as const,
      PATH: `${await pathOfProgram("postgresql")}:${process.env.PATH}`,
      ADMIN_URL: `postgresql://${name}_admin:admin@127.0.0.1:${postgres.port}/postgres`,
      PASSWORD: "secret",
      DATABASE_URL: url,
      DUMP: path.join(makeTempFolder("snapkeep-dump-"), "dump"),
    };
    const shell = (code = "false") =>
      promisify(execFile)("sh", ["-ec", code.replaceAll("snapkeep", name)], { env });
    return { url, shell };
  }

  it("is upgraded on two hosts and goes back as the manual says, and only going back keeps earlier snapshots", async () => {
    const { url, shell } = await withManual("upgrader");
    const dataFolder = makeTempFolder("snapkeep-data-");
    const next = { migrationsFolder: path.join(makeTempFolder("snapkeep-next-"), "migrations") };
    const added = `${next.migrationsFolder}-postgresql/30000101000000_next`;
    cpSync(postgresqlMigrations, path.dirname(added), { recursive: true });
    mkdirSync(added);
    writeFileSync(`${added}/migration.sql`, `CREATE TABLE "Next" ()`);
    const isMigrated = async () =>
      (await askPostgres(url, `SELECT to_regclass('"Next"') AS "is"`))[0]?.is !== null;

    await shell(blocks("Create the database")[0]);
    const previous = await start(url, dataFolder).active;
    const { id } = await previous.take();
    await shell(blocks("Back up")[0]);
    const standby = start(url, dataFolder, next);
    await expect.poll(() => standby.seen()?.active).toContain("http://");
    expect(await isMigrated()).toBe(false);
    await previous.end();
    const upgraded = await standby.active;
    const later = await upgraded.take();
    expect([await isMigrated(), (await upgraded.execute("retention.kept", {})).count]).toEqual([true, 0]);
    await expect(start(url, dataFolder).active).rejects.toThrow("newer version");
    await upgraded.end();

    await shell(blocks("Restore a dump").join("\n"));
    const back = await start(url, dataFolder).active;
    expect((await back.listRows()).map((row) => row.id)).toEqual([id]);
    expect((await back.execute("retention.kept", {})).count).toBe(1);
    await back.end();
    expect(back.archiveFiles()).toEqual([`${id}.snap`, `${later.id}.snap`].sort());
  });

  it("is created, dumped and restored with the commands of the manual, and waits for the whole dump", async () => {
    const dataFolder = makeTempFolder("snapkeep-data-");
    const { url, shell } = await withManual("keeper");
    await shell(blocks("Create the database")[0]);
    expect(await doctor(url, dataFolder)).toEqual([
      expect.stringMatching(/^pass/),
      expect.stringContaining("is empty"),
    ]);
    const first = await start(url, dataFolder).active;
    await first.execute("schedules.save", { ...dc, cron: "0 3 1 1 *" });
    expect(await first.execute("copies.destinations", {})).toMatchObject({ backsUpDatabase: false });
    const { id } = await first.take();
    await first.end();
    await shell(blocks("Back up")[0]);

    const [rename, restore = ""] = blocks("Restore a dump");
    const [create, load] = restore.split("\n");
    await shell(`${rename}\n${create}`);
    await shell(`pg_restore --section=pre-data --section=data --no-owner --dbname="$DATABASE_URL" "$DUMP"`);
    const second = start(url, dataFolder);
    await expect.poll(() => second.seen()?.fault).toContain("only a part of a dump");
    await askPostgres(url, "DROP OWNED BY keeper");
    await expect.poll(() => second.seen()?.fault).toContain("SNAPKEEP_NEW_DATABASE=true");
    expect(await doctor(url, dataFolder)).toEqual([`block ${second.seen()?.fault}`]);
    await shell(load);

    const restored = await second.active;
    expect((await restored.listRows()).map((row) => row.id)).toEqual([id]);
    expect(await askPostgres(url, `SELECT "cron" FROM "Schedule"`)).toEqual([{ cron: "0 3 1 1 *" }]);
    expect(await restored.execute("audit.verify", {})).toMatchObject({ state: "intact" });
    await restored.end();

    const afresh = start(await postgres.createDatabase(), dataFolder, {
      env: { SNAPKEEP_NEW_DATABASE: "true" },
    });
    await (await afresh.active).end();
  });

  it("finds the tables of an earlier version, which ignored the schema of the URL", async () => {
    const plain = await postgres.createDatabase();
    const dataFolder = makeTempFolder("snapkeep-data-");
    const earlier = await start(plain, dataFolder).active;
    const { id } = await earlier.take();
    await earlier.end();
    rmSync(path.join(dataFolder, "postgresql.used"));
    writeFileSync(path.join(dataFolder, "database.url"), plain);
    await askPostgres(plain, "CREATE SCHEMA other");

    const url = `${plain}?schema=other`;
    const upgraded = await start(url, dataFolder).active;
    expect((await upgraded.listRows()).map((row) => row.id)).toEqual([id]);
    await upgraded.end();
    expect(await doctor(url, dataFolder)).toEqual([
      expect.stringContaining("schema public"),
      expect.stringContaining("Remove the parameter"),
    ]);
    // A second installation must not take the tables of the first one.
    expect((await doctor(url, makeTempFolder("snapkeep-data-")))[0]).toContain("schema other");
  });

  it("waits out an outage, and then takes the snapshot that was due", async () => {
    const proxy = await startTcpProxy(postgres.port);
    const url = Object.assign(new URL(await postgres.createDatabase()), { port: proxy.port }).href;
    let aheadMs = 0;
    const clock = {
      nowMs: () => Date.now() + aheadMs,
      monotonicMs: () => systemClock.monotonicMs() + aheadMs,
    };
    const snapkeep = await start(url, makeTempFolder("snapkeep-data-"), { clock }).active;
    await snapkeep.execute("schedules.save", {
      ...dc,
      cron: `${new Date(Date.now() + hourMs / 2).getUTCMinutes()} * * * *`,
    });

    warnings = "";
    proxy.refuse();
    aheadMs = hourMs;
    const request = snapkeep.listRows();
    await expect.poll(() => warnings).toContain("pauses until the database is back");
    proxy.mend();
    await request;

    const runs = async () => (await snapkeep.execute("schedules.runs", dc)).rows.map(({ state }) => state);
    await expect.poll(runs).toEqual(["verified"]);
    await snapkeep.end();
    await proxy.stop();
  });

  it("sends Consul no change and no part of an archive while another instance may be active", async () => {
    const url = await postgres.createDatabase();
    const dataFolder = makeTempFolder("snapkeep-data-");
    const archive = await fetchArchive(consul.target());
    const leaseEvents = new EventEmitter();
    const whenHeld = async () =>
      void (await Promise.all([once(leaseEvents, "active"), leaseEvents.emit("asked")]));
    const env = readEnv({
      CONSUL_HTTP_ADDR: consul.server.httpAddress,
      SNAPKEEP_DATABASE_URL: url,
      SNAPKEEP_DATA: dataFolder,
      SNAPKEEP_SECRET,
    });
    const lease = await waitForActiveLease({ env, log, url, migrationsFolder });
    const { clusters, db } = await openDatabaseAndBaseServices(
      { env, log, migrationsFolder, lease: { ...lease, whenHeld } },
      [],
    );
    await clusters.syncEnvironment(env);
    const client = await clusters.getClient(clusterId);
    async function expectHeld(
      send: () => Promise<{ status: number }>,
      before: string | null,
      after: string | null,
    ) {
      const [request, sent] = [once(leaseEvents, "asked"), send()];
      await request;
      expect(await readKey(consul.target(), "held")).toBe(before);
      leaseEvents.emit("active");
      expect([(await sent).status, await readKey(consul.target(), "held")]).toEqual([200, after]);
    }
    await expectHeld(() => client.change("/v1/kv/held", { method: "PUT", body: "sent" }), null, "sent");
    const limits = { idleTimeoutMs: 60_000, answerTimeoutMs: 60_000, signal: new AbortController().signal };
    const restore = { datacenter: "dc1", bytes: archive.length, body: Readable.from([archive]), ...limits };
    await expectHeld(() => client.putSnapshot(restore, client.addresses[0] ?? ""), "sent", null);
    await clusters.close();
    await db.close();
    await lease.release();
  });

  it("removes the archives of deleted snapshots from a host with its own folder, active or not", async () => {
    const url = await postgres.createDatabase();
    const [here, there] = [makeTempFolder("snapkeep-data-"), makeTempFolder("snapkeep-data-")];
    const options = { env: { SNAPKEEP_NEW_ARCHIVES: "true" } };
    const first = await start(url, here, options).active;
    const [one, two, kept] = [await first.take(), await first.take(), await first.take()];
    await first.end();
    const other = await start(url, there, options).active;
    await other.take();
    await other.execute("snapshots.delete", { id: one.id });

    rmSync(path.join(here, "postgresql.used"));
    const again = start(url, here, options);
    await expect.poll(first.archiveFiles).toEqual([`${two.id}.snap`, `${kept.id}.snap`].sort());
    expect(existsSync(path.join(here, "postgresql.used"))).toBe(true);
    await other.execute("snapshots.delete", { id: two.id });
    await other.end();
    await (await again.active).end();
    expect(first.archiveFiles()).toEqual([`${kept.id}.snap`]);
  });
});
