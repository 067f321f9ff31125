import { hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import type { WorkerName } from "#core/kernel/workers/worker-names.ts";
import { startConsulServer } from "../consul-cluster.ts";
import { askConsul, callConsul, writeKey } from "../consul-http.ts";
import { makeTempFolder, removeTempFolder } from "../leftovers.ts";
import { clusterId, newDataFolder, startRuntime } from "../runtime.ts";
import { startWebhookReceiver } from "../servers/webhook-receiver.ts";
import { openTestDatabase } from "../test-records.ts";
import { waitFor } from "../wait-for.ts";
import { ownStatement } from "./database-faults.ts";
import { roundOf, roundsEnded } from "./manual-rounds.ts";
import { actAs } from "./points.ts";

export type World = Awaited<ReturnType<typeof startWorld>>;
export const dc1 = { clusterId, datacenter: "dc1" };
/** More than one transaction of Consul takes. */
export const keyCount = 70;
/** The workers that a new snapshot passes, in that order. */
export const hourly: readonly WorkerName[] = [
  "health",
  "schedules",
  "summaries",
  "live checks",
  "second looks",
  "copies",
  "retention",
  "alerts",
];

const env = {
  SNAPKEEP_CHECK_GB_PER_DAY: "50",
  SNAPKEEP_RESTORE_WATCH_MS: "1",
  SNAPKEEP_RESTORE_SETTLE_MS: "300",
};
const jobs = Object.entries({
  Snapshot: "'taking'",
  ScheduleRun: "'running'",
  RestorePreflight: "'running'",
  Restore: "'running', 'interrupted'",
  Recovery: "'planning', 'applying'",
})
  .map(([table, states]) => `SELECT "id" FROM "${table}" WHERE "state" IN (${states})`)
  .join(" UNION ALL ");

/** A real Consul, and a Snapkeep in this process whose clock and workers only move when they are told to. */
export async function startWorld() {
  const consul = await startConsulServer({ dev: true });
  const receiver = await startWebhookReceiver();
  const [dataFolder, copiesFolder] = [newDataFolder(), makeTempFolder("snapkeep-copies-")];
  let passedMs = 0;
  const clock = {
    nowMs: () => Date.parse("2027-03-01T00:01:00Z") + passedMs,
    monotonicMs: () => performance.now() + passedMs,
  };
  const start = () => startRuntime({ consulAddress: consul.server.httpAddress, dataFolder, clock, env });
  let snapkeep = await start();
  await roundsEnded();
  const { prisma, close } = await openTestDatabase(dataFolder, { isCreated: true });

  async function jobsEnded(): Promise<void> {
    const running = () => prisma.$queryRawUnsafe<unknown[]>(`${jobs} ${ownStatement}`);
    await waitFor("all jobs to end", async () => (await running()).length === 0 || null, { intervalMs: 10 });
  }

  /** Gives each worker one round, and waits for the work that it begins. */
  async function turn(...names: WorkerName[]): Promise<void> {
    const { copy, watch, checkLive, backUp } = snapkeep.runtime;
    const rounds = new Map([
      ...roundOf,
      ["copies", copy],
      ["database backups", backUp],
      ["alerts", watch],
      ["live checks", checkLive],
    ]);
    for (const name of names) {
      actAs(name);
      await Promise.allSettled([rounds.get(name)?.()]);
      if (name === "schedules" || name === "second looks") await jobsEnded();
    }
  }

  function pass(ms: number): void {
    passedMs += ms;
  }

  return {
    snapkeep: () => snapkeep,
    prisma,
    clock,
    receiver,
    copiesFolder,
    jobsEnded,
    turn,
    pass,
    /** Goes on to the next scheduled snapshot. */
    async nextHour(workers = hourly): Promise<void> {
      await writeKey(consul.target(), "time", String(passedMs));
      pass(hourMs - (passedMs % hourMs));
      await turn(...workers);
    },
    /** Runs the two deletion checks that a loss needs for its alert. */
    async lookTwice(): Promise<void> {
      for (const minutes of [1, 3]) {
        pass(minutes * minuteMs);
        await turn("live checks");
      }
      await turn("second looks", "alerts");
    },
    async start(): Promise<void> {
      actAs("start");
      snapkeep = await start();
      await roundsEnded();
      // The first round of copies leaves its work running.
      await Promise.allSettled([snapkeep.runtime.copy()]);
    },
    async writeKeys(value: string): Promise<void> {
      const writes = Array.from({ length: keyCount }, (_, index) => ({
        KV: { Verb: "set", Key: `config/${index}`, Value: btoa(value) },
      }));
      while (writes.length > 0) await callConsul(consul.target(), "PUT", "/v1/txn", writes.splice(0, 64));
    },
    deleteKeys: () => askConsul(consul.target(), "DELETE", "/v1/kv/config/?recurse"),
    async countKeys(value: string): Promise<number> {
      const keys = await callConsul<{ Value: string }[]>(consul.target(), "GET", "/v1/kv/config/?recurse");
      return keys.filter(({ Value }) => Value === btoa(value)).length;
    },
    async end(): Promise<void> {
      await close();
      await snapkeep.remove();
      receiver.stop();
      await consul.stop();
      removeTempFolder(copiesFolder);
    },
  };
}

/** Protects the datacenter, with rules so short that each hour deletes a snapshot and its copy. */
export async function protect(world: World): Promise<World> {
  const { execute } = world.snapkeep();
  await world.writeKeys("good");
  const config = { kind: "folder", path: world.copiesFolder } as const;
  await execute("copies.saveDestination", { encryption: "none", name: "copies", config, outliveDays: 0 });
  await execute("retention.save", {
    clusterId,
    last: 2,
    hourly: 0,
    daily: 0,
    weekly: 0,
    monthly: 0,
    leastDays: 0,
  });
  await execute("schedules.save", { clusterId, cron: "0 * * * *", timeZone: "UTC" });
  for (const fact of ["copy", "drill"] as const)
    await execute("protection.markNotNeeded", { ...dc1, fact, reason: "This is a test." });
  for (let hour = 0; hour < 3; hour++) await world.nextHour([...hourly, "database backups"]);
  await execute("alerts.saveChannel", { name: "chat", config: world.receiver.config });
  await execute("alerts.saveChannel", {
    name: "ping",
    config: { kind: "heartbeat", url: world.receiver.config.url },
  });
  return world;
}
