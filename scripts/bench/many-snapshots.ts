// npx tsx scripts/bench/many-snapshots.ts [snapshots [folder]]: measures the start, the overview and the text search
// with a history of 100,000 snapshots from the last 30 days. A named folder is filled once and kept.
import { existsSync, mkdirSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import Sqlite from "better-sqlite3";
import { readEnv } from "#core/kernel/env.ts";
import { createLogger } from "#core/kernel/logger.ts";
import type { UserCaller } from "#core/kernel/operation.ts";
import { buildRuntime, moveRecords } from "#core/runtime/index.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { createDatabase, startPostgres } from "#testing/servers/postgres.ts";
import { addIndexedSnapshots, indexedDatacenter } from "./indexed-snapshots.ts";

const snapshots = Number(process.argv[2] ?? 100_000);
const folder = process.argv[3] ?? makeTempFolder("snapkeep-bench-snapshots-");
const migrationsFolder = fileURLToPath(new URL("../../prisma/migrations", import.meta.url));
const file = path.join(folder, "snapkeep.db");
const rounds = 20;
const log = createLogger("error");
// The archives are empty files, which no check should read.
const env = readEnv({
  SNAPKEEP_DATA: folder,
  SNAPKEEP_LOG_LEVEL: "error",
  SNAPKEEP_CHECK_GB_PER_DAY: "0",
});
const start = () => buildRuntime({ env, log, migrationsFolder });

/** Four datacenters, one failed row in 40, and texts as long as Consul's own. */
async function fill(): Promise<void> {
  const db = new Sqlite(file);
  const spanMs = 29 * 24 * 3_600_000;
  const columns = {
    id: "printf('s-bench%08d', n)",
    state: "CASE WHEN n % 40 = 7 THEN 'failed' WHEN n % 40 = 8 THEN 'stale' ELSE 'verified' END",
    takenAt: "at",
    startedAt: "at",
    verifiedAt: "at",
    clusterId: "'c-' || (n % 2)",
    clusterName: "CASE n % 2 WHEN 0 THEN 'production' ELSE 'staging' END",
    datacenter: "'dc' || (n / 2 % 2 + 1)",
    source: "'api'",
    mode: "'consistent'",
    note: "CASE n % 3 WHEN 0 THEN '' ELSE 'before release ' || (n * 7919 % 100003) || ' of the billing service' END",
    byName: "CASE n % 5 WHEN 0 THEN 'ada' ELSE 'night-shift' END",
    failureText:
      "CASE WHEN n % 40 = 7 THEN 'Consul answered 500: No cluster leader. Nothing was stored.' END",
    responseHeadersJson: `json_array(json_array('X-Consul-Index', n), json_array('Pad', '${"h".repeat(500)}'))`,
    metaJson: `json_object('ID', '2-' || n || '-1700000000000', 'Index', n, 'Term', 2, 'Version', 1, 'Size', 50000, 'Pad', '${"m".repeat(500)}')`,
    recordsJson: `json_array(json_object('type', 2, 'name', '${"KVS".repeat(200)}', 'count', n, 'bytes', n))`,
    raftIndex: "1000000 + n",
    archiveBytes: "CASE WHEN n % 40 = 7 THEN NULL ELSE 100000 + n % 1000 END",
    archiveSha256: "lower(hex(randomblob(32)))",
    correlationId: "'x-' || n",
  };
  const names = Object.keys(columns).map((name) => `"${name}"`);
  db.prepare(
    `WITH RECURSIVE "numbers"(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM "numbers" WHERE n < ?),
       "timed" AS (SELECT n, strftime('%Y-%m-%dT%H:%M:%f+00:00', (? + n * ?) / 1000.0, 'unixepoch') AS "at" FROM "numbers")
     INSERT INTO "Snapshot" (${names.join(", ")}) SELECT ${Object.values(columns).join(", ")} FROM "timed"`,
  ).run(snapshots, Date.now() - spanMs, spanMs / snapshots);
  const archives = path.join(folder, "archives");
  mkdirSync(archives, { recursive: true, mode: 0o700 });
  const kept = db
    .prepare(`SELECT "id", "archiveBytes" FROM "Snapshot" WHERE "state" <> 'failed'`)
    .raw()
    .all();
  for (const [id, bytes] of kept as [string, number][]) {
    // A sparse file with its real size.
    writeFileSync(path.join(archives, `${id}.snap`), "", { mode: 0o600 });
    truncateSync(path.join(archives, `${id}.snap`), bytes);
    writeFileSync(path.join(archives, `${id}.contents`), "", { mode: 0o600 });
  }
  await addIndexedSnapshots(db, folder, 1_000);
  // Otherwise, Snapkeep would compare all of them during the measurement.
  db.exec(
    `UPDATE "Snapshot" SET "recordChangesJson" = '{"isFirst":false,"added":0,"changed":1,"removed":0}'`,
  );
  db.close();
}

const caller: UserCaller = {
  kind: "person",
  userId: "u-ada",
  name: "ada",
  role: "administrator",
  sessionId: "session",
  signedInWith: "password",
  grants: [{ role: "administrator", clusterId: null, datacenter: null }],
};
const request = { requestId: "req-bench", address: "127.0.0.1", userAgent: "bench", door: "route" as const };

if (!existsSync(file)) {
  await (await start()).stop();
  await fill();
}

const cpuMs = () => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
};
/** Wall time, and CPU time, which is comparable on a busy host. */
async function timed(work: () => Promise<unknown>) {
  const [startedMs, startedCpuMs] = [performance.now(), cpuMs()];
  await work();
  return { ms: Math.round(performance.now() - startedMs), cpuMs: Math.round(cpuMs() - startedCpuMs) };
}
/** After a start, Snapkeep checks its database and the size of every archive. */
async function untilQuiet(): Promise<void> {
  while ((await timed(() => pause(500))).cpuMs > 25);
}
async function median(work: () => Promise<unknown>) {
  await work();
  const all = [];
  for (let round = 0; round < rounds; round += 1) all.push(await timed(work));
  const middle = (values: number[]) => values.sort((a, b) => a - b)[Math.floor(rounds / 2)] ?? 0;
  return { ms: middle(all.map(({ ms }) => ms)), cpuMs: middle(all.map((one) => one.cpuMs)) };
}

let runtime: Awaited<ReturnType<typeof start>> | undefined;
const started = await timed(async () => {
  runtime = await start();
});
if (runtime === undefined) throw new Error("it started");
await untilQuiet();
const { execute, stop } = runtime;
const searches: Record<string, string> = {
  "a rare text": "release 4711 ",
  "a text of a fortieth": "No cluster leader",
  "a text of most": "night",
  "two letters": "47",
  "no match": "xyzzy",
};
const found: Record<string, unknown> = {};
for (const [name, q] of Object.entries(searches))
  found[name] = await median(() => execute("snapshots.list", caller, { q }, request));
/** The same on both databases: a page of the history, and a change with its audit entry. */
async function measureRecords({ execute: run }: Pick<typeof runtime & object, "execute">) {
  const { rows } = await run("snapshots.list", caller, {}, request);
  const id = rows[0]?.id ?? "";
  let pinned = false;
  return {
    page: await median(() => run("snapshots.list", caller, {}, request)),
    change: await median(() => {
      pinned = !pinned;
      return run("snapshots.pin", caller, { id, pinned }, request);
    }),
  };
}

const result = {
  snapshots,
  start: started,
  overview: await median(() => execute("snapshots.summary", caller, {}, request)),
  searches: found,
  keyHistory: await median(() =>
    execute("contents.history", caller, { ...indexedDatacenter, name: "apps/team-0500/key-500" }, request),
  ),
  sqlite: await measureRecords(runtime),
};
await stop();

/** Moves the history to PostgreSQL, whose commits reach the disk as SQLite's do. */
async function onPostgresql() {
  const server = await startPostgres({ isDurable: true });
  const to = await createDatabase(server.url);
  const moved = await timed(() => moveRecords({ env, to, migrationsFolder, log }));
  const other = await start();
  await untilQuiet();
  const measured = await measureRecords(other);
  await other.stop();
  // The folder stays on its file, for the next run.
  rmSync(path.join(folder, "database.url"));
  await server.stop();
  return { moved, ...measured };
}
console.log(JSON.stringify({ ...result, postgresql: await onPostgresql() }, null, 2));
