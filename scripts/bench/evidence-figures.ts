import type { ProgressStep } from "../lib/say.ts";
import { ScriptError } from "../lib/script-error.ts";
import { toBaselineFigure, withComparedStages } from "./baseline.ts";
import { formatStoredTime, openStageDatabase } from "./database.ts";
import { alternate, type RoundTimes } from "./rounds.ts";
import type { BenchKit, BenchStage } from "./stage.ts";
import type { BenchFigure } from "./statistics.ts";

const datacenterCount = 20;
const hourCount = 365 * 24;
const hourMs = 3_600_000;
const formatDay = (ms: number): string => new Date(ms).toISOString().slice(0, 10);

/**
 * The processor time of an evidence report about a year of hourly snapshots in 20 datacenters. The audit log is almost
 * empty, because checking a long one takes the same time in every version, and would hide the difference.
 */
export async function measureEvidence(kit: BenchKit, step: ProgressStep): Promise<BenchFigure[]> {
  return withComparedStages(kit, async (stages) => {
    step.detail("writing the history");
    const nowMs = Date.now();
    for (const [, stage] of stages) writeYear(stage, nowMs);
    const period = { from: formatDay(nowMs - hourCount * hourMs), to: formatDay(nowMs) };
    const measures = Object.fromEntries(
      stages.map(([name, stage]) => [name, () => measureReport(stage, period)]),
    );
    const results = await alternate(kit.runs, measures, step);
    return [toBaselineFigure("report: processor time of the evidence for a year", results, "cpuMs", 1.5)];
  });
}

/** Each snapshot has its run, its summary, and the record of its copy if that version keeps one. */
function writeYear(stage: BenchStage, nowMs: number): void {
  using db = openStageDatabase(stage);
  const hasRecords =
    db.prepare(`SELECT 1 FROM sqlite_schema WHERE name = 'OffHostRecord'`).get() !== undefined;
  const inserts = [
    `INSERT INTO "ScheduleRun" (id, scheduleId, clusterId, clusterName, datacenter, dueAt, finishedAt, state, attempts, snapshotId)
      VALUES (@id, 'h-1', 'c-environment', 'default', @datacenter, @at, @at, 'verified', 1, @id)`,
    `INSERT INTO "SnapshotChange" (id, clusterId, datacenter, takenAt, isTaken, kindsJson, mostlyInJson, removedFromJson)
      VALUES (@id, 'c-environment', @datacenter, @at, 1, '[]', '[]', '[]')`,
    ...(hasRecords
      ? [`INSERT INTO "OffHostRecord" VALUES (@id, 'c-environment', @datacenter, @at, @at)`]
      : []),
  ].map((sql) => db.prepare(sql));
  db.transaction(() => {
    for (let age = hourCount; age > 0; age--) {
      const at = formatStoredTime(nowMs - age * hourMs);
      for (let number = 1; number <= datacenterCount; number++)
        for (const insert of inserts) insert.run({ id: `s-${age}-${number}`, datacenter: `dc${number}`, at });
    }
  }).immediate();
}

async function measureReport(stage: BenchStage, period: { from: string; to: string }): Promise<RoundTimes> {
  const startMs = await stage.ask("cpuMs");
  const { content } = await stage.execute("evidence.report", period);
  const cpuMs = (await stage.ask("cpuMs")) - startMs;
  if (!content.includes(`dc${datacenterCount}`)) throw new ScriptError("The report lacks a datacenter.");
  return { cpuMs };
}
