import { setTimeout as sleep } from "node:timers/promises";
import type { ProgressStep } from "../../lib/say.ts";
import { ScriptError } from "../../lib/script-error.ts";
import type { BenchJob, LapTimes } from "../inside.ts";
import { readPeakBytes } from "../memory.ts";
import type { BenchStage } from "../stage.ts";
import { callEveryOperation, type FleetRoundKit, type MeasureLap } from "./operations.ts";

type Measured = LapTimes & { error?: { code: string | undefined; text: string } | null };
export type FleetLap = Measured & { name: string; kind: string; peakBytes: number };

export const pages = [
  "/",
  "/snapshots",
  "/restores",
  "/schedules",
  "/destinations",
  "/drills",
  "/alerts",
  "/clusters",
  "/audit",
];
const jobs: BenchJob[] = ["sweep", "summarize", "watch", "checkRemovals", "checkLive", "metrics"];

/** Snapkeep starts the backups of SQLite within 15 seconds, one destination after the other. */
export async function waitForBackups(stage: BenchStage, since: number): Promise<void> {
  for (;;) {
    const { destinations } = await stage.execute("copies.destinations", {});
    const backups = destinations.flatMap(({ backup }) => backup ?? []);
    for (const { fault } of backups) if (fault !== null) throw new ScriptError(`The backup failed: ${fault}`);
    if (backups.every(({ lastAt }) => Date.parse(lastAt ?? "") > since)) return;
    await sleep(5_000);
  }
}

/** A datacenter in trouble needs other queries, so its figures couldn't be compared. */
export async function assertHealthy(stage: BenchStage): Promise<void> {
  const { datacenters } = await stage.execute("datacenters.list", {});
  for (const { verdict } of datacenters)
    if (verdict.isInTrouble) throw new ScriptError(`The fleet isn't healthy: ${verdict.headline}`);
}

/** Starts Snapkeep, and runs every background job and every operation. @returns their times, and the peak of memory. */
export async function runRound(
  kit: FleetRoundKit,
  through: string[],
  step: ProgressStep,
): Promise<{ laps: FleetLap[]; peakBytes: number }> {
  const startedAt = Date.now();
  await using stage = await kit.installation.start(through);
  const laps: FleetLap[] = [
    { name: "start", kind: "start", ...(await stage.ask("lap")), peakBytes: await readPeakBytes(stage) },
  ];

  async function measureOnce(work: () => Promise<unknown>): Promise<Measured> {
    await stage.ask("lap");
    const error = await work().then(
      () => null,
      (thrown: NodeJS.ErrnoException) => thrown,
    );
    if (error?.message.startsWith("Snapkeep stopped unexpectedly")) throw error;
    return { ...(await stage.ask("lap")), error: error && { code: error.code, text: error.message } };
  }
  const measure: MeasureLap = async (name, kind, work) => {
    step.detail(name);
    const first = await measureOnce(work);
    // The first call compiles code and queries. Its pause counts, but its time only if the second is no faster.
    const second = kind === "read" && first.ms > 100 && first.ms < 1_000 ? await measureOnce(work) : first;
    const times = { ms: Math.min(first.ms, second.ms), cpuMs: Math.min(first.cpuMs, second.cpuMs) };
    laps.push({ name, kind, ...first, ...times, peakBytes: await readPeakBytes(stage) });
  };

  await measure("copy", "job", () => stage.ask("job", { job: "copy" }));
  await measure("audit.verify", "job", async () => {
    const { broken } = await stage.execute("audit.verify", {});
    if (broken !== null) throw new ScriptError(`The audit log is broken: ${broken.words}`);
  });
  await measure("backUp", "job", () => waitForBackups(stage, startedAt));
  for (const job of jobs) await measure(job, "job", () => stage.ask("job", { job }));
  await assertHealthy(stage);
  await measure("30 calls of retention.outlook", "crowd", () =>
    Promise.allSettled(Array.from({ length: 30 }, () => stage.execute("retention.outlook", {}))),
  );
  for (const page of pages) await measure(page, "page", () => stage.load(page));
  await callEveryOperation(stage, kit, async (name, kind, work) => {
    if (name !== "audit.verify") await measure(name, kind, work);
  });
  return { laps, peakBytes: await readPeakBytes(stage) };
}
