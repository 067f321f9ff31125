import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { systemClock } from "#core/kernel/time/clock.ts";
import { hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import type { AuditEntry } from "#core/platform/audit/contract.ts";
import { seedKeys } from "#testing/consul/consul-seed.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { type KillableServer, startKillableServer } from "#testing/faults/killable-server.ts";
import { startTcpProxy, type TcpProxy } from "#testing/faults/tcp-proxy.ts";
import { get, put, restoreWords } from "#testing/fixtures/killable-fixture.ts";
import { quickRestores } from "#testing/fixtures/restore-fixture.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { removeTempFolder } from "#testing/leftovers.ts";
import { runPeriodically } from "#testing/periodic-rounds.ts";
import { clusterId, newDataFolder, startRuntime, testEnv } from "#testing/runtime.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";
import { askPostgres, type Postgres, startPostgres } from "#testing/servers/postgres.ts";
import { waitFor } from "#testing/wait-for.ts";
import { waitForActiveLease } from "./active-instance.ts";

runPeriodically("schedules", "copies");

const bucket = "copies";
const dc = { clusterId, datacenter: "dc1" };

describe("a second instance takes over all work", () => {
  let consul: SingleServer;
  let s3: S3Server;
  let postgres: Postgres;
  let toConsul: FaultProxy;
  let toS3: FaultProxy;
  let toDatabase: TcpProxy;
  beforeAll(async () => {
    [consul, s3, postgres] = await Promise.all([
      startConsulServer({ dev: true }),
      startS3Server(),
      startPostgres(),
    ]);
    await seedKeys({ client: consul.target(), count: 200 });
    await s3.createBucket(bucket);
    toConsul = await startFaultProxy({ target: consul.server.httpAddress });
    toS3 = await startFaultProxy({ target: s3.endpoint });
    toDatabase = await startTcpProxy(postgres.port);
  });
  afterAll(async () => {
    await toDatabase?.stop();
    await toS3?.stop();
    await toConsul?.stop();
    await postgres?.stop();
    s3?.stop();
    await consul?.stop();
  });

  const isGone = (pid: number): boolean => {
    try {
      return !process.kill(pid, 0);
    } catch {
      return true;
    }
  };

  /** Two instances on a new database, with the same data folder. Their clocks differ by minutes. */
  async function startTwo() {
    const url = await postgres.createDatabase();
    const dataFolder = newDataFolder();
    const options = (SNAPKEEP_DATABASE_URL: string) => ({
      consulAddress: toConsul.address,
      dataFolder,
      env: { ...quickRestores, WITH_LEASE: "true", SNAPKEEP_DATABASE_URL },
    });
    const through = Object.assign(new URL(url), { port: String(toDatabase.port) }).href;
    const first = await startKillableServer(options(through));
    // Nothing happens to the second one, so it needs no process. This resolves when it is the active one.
    const env = readEnv(testEnv(options(url), dataFolder));
    const clock = { ...systemClock, nowMs: () => Date.now() + 3 * minuteMs };
    const next = waitForActiveLease({ env, log: createLogger("silent"), url, migrationsFolder }).then(
      async (lease) => ({ lease, second: await startRuntime({ ...options(url), clock, lease }) }),
    );
    return { url, dataFolder, first, next };
  }

  const longAgo = (ms: number): string => new Date(Date.now() - ms).toISOString();

  /** Waits until all copies are good, one per snapshot. @returns the snapshots. */
  const waitForCopiedSnapshots = (snapkeep: Pick<KillableServer, "execute">, count: number) =>
    waitFor(`${count} good copies`, async () => {
      const { rows } = await snapkeep.execute("copies.list", {});
      return rows.length === count && rows.every(({ state }) => state === "good")
        ? rows.map(({ snapshotId }) => snapshotId)
        : null;
    });

  /** Starts a retention run, a copy, a scheduled snapshot and a restore, and pauses each of them in the middle. */
  async function beginWork(first: KillableServer, url: string, prefix: string) {
    const { accessKeyId, secretAccessKey } = s3;
    const keys = { accessKeyId, secretAccessKey, endpoint: toS3.address };
    const config = { kind: "s3" as const, bucket, prefix: `${prefix}/`, ...keys };
    await first.execute("copies.saveDestination", { encryption: "none", name: "far away", config });
    const outdated = await first.take();
    const restored = await first.take();
    await waitForCopiedSnapshots(first, 2);
    await writeKey(consul.target(), `after-${prefix}`, "written after the snapshot");

    const copying = await toS3.hold("answer", { method: "PUT", path: `/${bucket}/${prefix}/` });
    const copied = await first.take();
    await copying.reached;

    await first.execute("retention.save", { ...dc, last: 2, leastDays: 0 });
    await askPostgres(url, `UPDATE "Retention" SET "updatedAt" = $1, "seenAt" = $1`, [longAgo(2 * hourMs)]);
    const deleting = await first.holdNext("remove:before");
    void first.sweep().catch(() => undefined);
    await deleting.reached;

    const taking = await toConsul.hold("answer", { ...get, times: 1 });
    // Due some minutes ago, so that no next run is due during the test.
    const hourly = { ...dc, cron: `${new Date(Date.now() - hourMs / 6).getUTCMinutes()} * * * *` };
    await first.execute("schedules.save", hourly);
    // As if it had been saved yesterday. The first run is therefore due at once.
    await askPostgres(url, `UPDATE "Schedule" SET "updatedAt" = $1`, [longAgo(24 * hourMs)]);
    await first.execute("schedules.save", { ...hourly, datacenter: "other", enabled: false });
    await taking.reached;

    const restoring = await toConsul.hold("answer", put);
    const restoreId = await restoreWords(() => first, { ...dc, snapshotId: restored.id }).begin();
    await restoring.reached;
    return { outdated, copied, restored, restoreId };
  }

  /** Each action has one entry for its intent and one for its outcome. */
  function expectIntentsAndOutcomes(entries: AuditEntry[]): void {
    const acts = new Map<string, string[]>();
    for (const { correlationId, action, outcome } of entries) {
      const key = `${correlationId} ${action}`;
      acts.set(key, [...(acts.get(key) ?? []), outcome]);
    }
    const begun = [...acts].filter(([, outcomes]) => outcomes.includes("intent"));
    expect(begun.length).toBeGreaterThan(5);
    expect(begun.filter(([, outcomes]) => outcomes.length !== 2)).toEqual([]);
  }

  it.each([
    ["killed", ({ pid }: KillableServer): boolean => process.kill(pid, "SIGKILL")],
    ["suspended", ({ pid }: KillableServer): boolean => process.kill(pid, "SIGSTOP")],
    ["cut off from the database", (): void => toDatabase.cut()],
  ] as const)("of one that is %s", async (how, stop) => {
    const { url, dataFolder, first, next } = await startTwo();
    const work = await beginWork(first, url, how.replaceAll(" ", "-"));
    stop(first);
    const { second, lease } = await next;
    await Promise.all([toConsul.clear(), toS3.clear()]);

    const words = restoreWords(() => second, { ...dc, snapshotId: work.restored.id });
    const restore = await words.ended(work.restoreId);
    expect(restore).toMatchObject({ state: "succeeded", verdict: "snapshot" });
    expect(await words.outcomes(restore)).toEqual(["intent", "ok"]);

    // Another row counts the missed runs of yesterday.
    const run = await waitFor("the scheduled snapshot", async () => {
      const { rows } = await second.execute("schedules.runs", dc);
      const [latest, ...others] = rows.filter(({ state }) => state !== "missed");
      expect(others).toEqual([]);
      return latest?.state === "verified" ? latest : null;
    });

    const listKeptIds = async (): Promise<string[]> =>
      (await second.listRows()).filter(({ state }) => state === "verified").map(({ id }) => id);
    const comparedId = await waitFor("the snapshot of the restored data", async () => {
      const { log } = await second.execute("restores.get", { id: work.restoreId });
      return /is saved as snapshot (\S+)/.exec(log.map(({ text }) => text).join("\n"))?.[1] ?? null;
    });
    const expected = [
      work.copied.id,
      work.restored.id,
      restore.safetySnapshot?.id,
      run.snapshotId,
      comparedId,
    ].sort();
    expect((await listKeptIds()).sort()).toEqual(expected);
    await expect.poll(second.archiveFiles).toEqual(expected.map((id) => `${id}.snap`));

    // The copy of the deleted snapshot stays for a month.
    const copies = await waitForCopiedSnapshots(second, expected.length + 1);
    expect(copies.sort()).toEqual([...expected, work.outdated.id].sort());

    if (how === "suspended") process.kill(first.pid, "SIGCONT");
    toDatabase.mend();
    await waitFor("the first instance to end", async () => (isGone(first.pid) ? true : null));
    expect((await listKeptIds()).sort()).toEqual(expected);
    await expect.poll(second.archiveFiles).toEqual(expected.map((id) => `${id}.snap`));
    expect(await second.execute("audit.verify", {})).toMatchObject({ state: "intact", broken: null });
    expectIntentsAndOutcomes(await second.auditRows());
    await second.stop();
    await lease.release();
    removeTempFolder(dataFolder);
  });
});
