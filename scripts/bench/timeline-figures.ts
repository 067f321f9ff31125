import type { Database } from "better-sqlite3";
import type { ProgressStep } from "../lib/say.ts";
import { ScriptError } from "../lib/script-error.ts";
import { toBaselineFigure, withComparedStages } from "./baseline.ts";
import { formatStoredTime, linkSnapshotFiles, openStageDatabase } from "./database.ts";
import { alternate, writeKeys } from "./rounds.ts";
import type { BenchKit, BenchStage } from "./stage.ts";
import { type BenchFigure, formatSeconds, toRow } from "./statistics.ts";

type Layout = {
  change: string;
  scope: string;
  formatName: (age: number, number: number) => string | string[];
};

const folderCount = 999;
const heartbeats = Array.from({ length: folderCount }, (_, number) => `workers/w-${number}/beat`);
const deployedKeys = ["limit", "pool", "timeout"].map((name) => `shop/${name}`);
const earlierSnapshots = 1_000;
/** All of them are then in the week that decides which writes are background. */
const snapshotEveryMs = 10 * 60_000;
const loadsPerRound = 10;
const pauseCpuMsMax = 300;
const dc = { clusterId: "c-environment", datacenter: "dc1" };

/** For the longest pause: the groups of a summary with a certain age, each with one key. */
const layouts: Record<string, Layout> = {
  heartbeats: { change: "changed", scope: "key", formatName: (_age, number) => `workers/w-${number}/beat` },
  "first-level folders": {
    change: "changed",
    scope: "key",
    formatName: (_age, number) => `worker-${number}/beat`,
  },
  "new first-level folders": {
    change: "added",
    scope: "folder",
    formatName: (age, number) => [`job-${age}-${number}/`, "status"],
  },
};
const formatId = (age: number): string => `s-earlier${String(age).padStart(5, "0")}`;

/** The processor time of a datacenter's page, if each of 1,000 snapshots has overwritten keys in a thousand folders. */
export async function measureTimeline(kit: BenchKit, step: ProgressStep): Promise<BenchFigure[]> {
  return withComparedStages(kit, async (stages) => {
    step.detail("writing the history");
    await writeHistory(
      kit.stage,
      stages.map(([, stage]) => stage),
    );
    const measureLoads = (count: number) =>
      Object.fromEntries(
        stages.map(([name, stage]) => [name, async () => ({ cpuMs: await measurePageCpuMs(stage, count) })]),
      );
    const first = await alternate(1, measureLoads(1), step);
    await assertDeployIsNamed(kit.stage);
    const later = await alternate(kit.runs, measureLoads(loadsPerRound), step);
    return [
      toBaselineFigure("timeline: processor time of the page, once after a start", first, "cpuMs"),
      toBaselineFigure("timeline: processor time of the page", later, "cpuMs", 1.5),
      ...(await measurePauses(kit.stage, step)),
    ];
  });
}

/** How long requests block the server, from the first one, which has to judge all summaries, to the oldest page. */
async function measurePauses(stage: BenchStage, step: ProgressStep): Promise<BenchFigure[]> {
  const figures = [];
  for (const [name, layout] of Object.entries(layouts)) {
    step.detail(name);
    replaceSummaries(stage, layout);
    await stage.ask("lap");
    const readPage = (cursor?: string) =>
      stage.execute("datacenters.timeline", { ...dc, since: "8d", limit: 200, cursor });
    let { nextCursor } = await readPage();
    const first = await stage.ask("lap");
    while (nextCursor !== null) ({ nextCursor } = await readPage(nextCursor));
    await measurePageCpuMs(stage, 1);
    const pauseCpuMs = Math.max(first.pauseCpuMs, (await stage.ask("lap")).pauseCpuMs);
    const peakMb = (await stage.ask("peakMemory")).bytes / 1e6;
    figures.push(
      toRow({
        name: `timeline: longest pause with ${name}`,
        ours: formatSeconds([pauseCpuMs]),
        target: { text: `≤ ${formatSeconds([pauseCpuMsMax])}`, isMet: pauseCpuMs <= pauseCpuMsMax },
        note: `The first request took ${formatSeconds([first.cpuMs])} of processor time. The server's memory has peaked at ${peakMb.toFixed(0)} MB so far.`,
      }),
    );
  }
  return figures;
}

function replaceSummaries(stage: BenchStage, { change, scope, formatName }: Layout): void {
  using db = openStageDatabase(stage);
  const update = db.prepare('UPDATE "SnapshotChange" SET "kindsJson" = ?, "writesJson" = ? WHERE id = ?');
  db.transaction(() => {
    deleteVerdicts(db);
    for (let age = 1; age <= earlierSnapshots; age++) {
      const counts = { kind: "kv", [change]: 1_000 };
      const names = Array.from({ length: 1_000 }, (_, number) => formatName(age, number));
      const writes = { groups: [[change, scope, 1, names]] };
      update.run(JSON.stringify([counts]), JSON.stringify(writes), formatId(age));
    }
  }).immediate();
}

/** As saving a summary does. Up to 1.9, there is no such table. */
function deleteVerdicts(db: Database): void {
  if (db.prepare('PRAGMA table_info("SnapshotBackground")').all().length > 0)
    db.exec('DELETE FROM "SnapshotBackground"');
}

/** Takes three snapshots, of which the last has a deploy. The second is the model for the earlier ones. */
async function writeHistory(ours: BenchStage, stages: BenchStage[]): Promise<void> {
  const snapshotIds = new Map<BenchStage, string[]>(stages.map((stage) => [stage, []]));
  for (const [round, keys] of [deployedKeys, [], deployedKeys].entries()) {
    await writeKeys(ours, [...heartbeats, ...keys], `round ${round}`);
    for (const [stage, ids] of snapshotIds) ids.push((await stage.take()).row.id);
  }
  for (const [stage, [, modelId = ""]] of snapshotIds) {
    await stage.finishBackgroundWork();
    // Loads the page's code, which shouldn't count.
    await measurePageCpuMs(stage, loadsPerRound);
    copyIntoPast(stage, modelId);
  }
}

/** Copies the rows as that version has stored them, so that each version reads its own summaries. */
function copyIntoPast(stage: BenchStage, modelId: string): void {
  using db = openStageDatabase(stage);
  const createCopier = (table: string) => {
    const model = db.prepare<[string], object>(`SELECT * FROM "${table}" WHERE id = ?`).get(modelId) ?? {};
    const values = Object.keys(model).map((column) => `@${column}`);
    const insert = db.prepare(`INSERT INTO "${table}" VALUES (${values})`);
    return (changes: object) => insert.run({ ...model, ...changes });
  };
  const copySnapshot = createCopier("Snapshot");
  const copySummary = createCopier("SnapshotChange");
  const nowMs = Date.now();
  const formatTime = (age: number) => formatStoredTime(nowMs - age * snapshotEveryMs);
  db.transaction(() => {
    deleteVerdicts(db);
    for (let age = 1; age <= earlierSnapshots; age++) {
      const id = formatId(age);
      const takenAt = formatTime(age);
      copySnapshot({ id, takenAt, startedAt: takenAt, source: "schedule" });
      copySummary({ id, takenAt, beforeId: formatId(age + 1), beforeAt: formatTime(age + 1) });
      linkSnapshotFiles(stage, modelId, id);
    }
  }).immediate();
}

async function measurePageCpuMs(stage: BenchStage, loads: number): Promise<number> {
  const startMs = await stage.ask("cpuMs");
  for (let load = 0; load < loads; load++) await stage.load("/datacenters/c-environment/dc1");
  return ((await stage.ask("cpuMs")) - startMs) / loads;
}

async function assertDeployIsNamed(stage: BenchStage): Promise<void> {
  const { rows } = await stage.execute("datacenters.timeline", dc);
  const title = JSON.stringify(rows.find(({ snapshot }) => snapshot?.isLatest)?.change?.title);
  if (!/3 keys changed.*shop\//.test(title)) throw new ScriptError(`The deploy's row reads ${title}.`);
}
