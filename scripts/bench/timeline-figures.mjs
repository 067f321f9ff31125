import { linkSync } from "node:fs";
import path from "node:path";
import { ScriptError } from "../lib/script-error.mjs";
import { toBaselineFigure, withComparedStages } from "./baseline.mjs";
import { alternate, writeKeys } from "./rounds.mjs";

const heartbeats = Array.from({ length: 300 }, (_, number) => `workers/w-${number}/beat`);
const deployedKeys = ["limit", "pool", "timeout"].map((name) => `shop/${name}`);
const earlierSnapshots = 1_000;
/** All of them are then in the week that decides which writes are background. */
const snapshotEveryMs = 10 * 60_000;
const loadsPerRound = 10;

/** The processor time of a datacenter's page, if each of 1,000 snapshots has overwritten keys in 300 folders. */
export async function measureTimeline(kit, step) {
  return withComparedStages(kit, async (stages) => {
    step.detail("writing the history");
    await writeHistory(stages.map(([, stage]) => stage));
    const measureLoads = (count) =>
      stages.map(([name, stage]) => [name, async () => ({ cpuMs: await measurePageCpuMs(stage, count) })]);
    const first = await alternate(1, measureLoads(1), step);
    await assertDeployIsNamed(kit.stage);
    const later = await alternate(kit.runs, measureLoads(loadsPerRound), step);
    return [
      toBaselineFigure("timeline: processor time of the page, once after a start", first, "cpuMs"),
      toBaselineFigure("timeline: processor time of the page", later, "cpuMs", 1.5),
    ];
  });
}

/** Takes three snapshots, of which the last has a deploy. The second is the model for the earlier ones. */
async function writeHistory(stages) {
  const snapshotIds = new Map(stages.map((stage) => [stage, []]));
  for (const [round, keys] of [deployedKeys, [], deployedKeys].entries()) {
    await writeKeys(stages[0], [...heartbeats, ...keys], `round ${round}`);
    for (const [stage, ids] of snapshotIds) ids.push((await stage.take()).row.id);
  }
  for (const [stage, [, modelId]] of snapshotIds) {
    await stage.finishBackgroundWork();
    // Loads the page's code, which shouldn't count.
    await measurePageCpuMs(stage, loadsPerRound);
    await copyIntoPast(stage, modelId);
  }
}

/** Copies the rows as that version has stored them, so that each version reads its own summaries. */
async function copyIntoPast(stage, modelId) {
  const { default: Sqlite } = await import("better-sqlite3");
  const db = new Sqlite(path.join(stage.data, "snapkeep.db"));
  const createCopier = (table) => {
    const model = /** @type {object} */ (db.prepare(`SELECT * FROM "${table}" WHERE id = ?`).get(modelId));
    const values = Object.keys(model).map((column) => `@${column}`);
    const insert = db.prepare(`INSERT INTO "${table}" VALUES (${values})`);
    return (changes) => insert.run({ ...model, ...changes });
  };
  const copySnapshot = createCopier("Snapshot");
  const copySummary = createCopier("SnapshotChange");
  const formatId = (age) => `s-earlier${String(age).padStart(5, "0")}`;
  const getFile = (id, ending) => path.join(stage.data, "archives", `${id}.${ending}`);
  const nowMs = Date.now();
  const formatTime = (age) => new Date(nowMs - age * snapshotEveryMs).toISOString().replace("Z", "+00:00");
  db.transaction(() => {
    for (let age = 1; age <= earlierSnapshots; age++) {
      const id = formatId(age);
      const takenAt = formatTime(age);
      copySnapshot({ id, takenAt, startedAt: takenAt, source: "schedule" });
      copySummary({ id, takenAt, beforeId: formatId(age + 1), beforeAt: formatTime(age + 1) });
      for (const ending of ["snap", "contents"]) linkSync(getFile(modelId, ending), getFile(id, ending));
    }
  }).immediate();
  db.close();
}

async function measurePageCpuMs(stage, loads) {
  const startMs = await stage.ask("cpuMs");
  for (let load = 0; load < loads; load++) await stage.load("/datacenters/c-environment/dc1");
  return ((await stage.ask("cpuMs")) - startMs) / loads;
}

async function assertDeployIsNamed(stage) {
  const input = { clusterId: "c-environment", datacenter: "dc1" };
  const { rows } = await stage.execute("datacenters.timeline", input);
  const title = JSON.stringify(rows.find(({ snapshot }) => snapshot?.isLatest)?.change?.title);
  if (!/3 keys changed.*shop\//.test(title)) throw new ScriptError(`The deploy's row reads ${title}.`);
}
