import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Trouble } from "../lib/trouble.mjs";
import { timed } from "./commands.mjs";
import { alternate } from "./figures.mjs";
import { peakBytes } from "./memory.mjs";
import { formatSeconds, toFigure } from "./statistics.mjs";

const lostFolder = "config/app-0/";
const memoryTargetBytes = 250e6;

/** A usual datacenter loses a folder or everything, and gets it back from Snapkeep or from Consul's own commands. */
export async function measureUsual({ stage, label, runs, folder, consulBinary }, step) {
  const { row } = await stage.take();
  const env = { CONSUL_HTTP_ADDR: stage.consul.address };
  const command = (...args) => timed(consulBinary, ["snapshot", ...args], { env });
  const onlyRestore = () => command("restore", stage.archiveFile(row.id));
  const deleteFolder = () => isAnswered(stage, `kv/${lostFolder}?recurse`, { method: "DELETE" });
  const body = Buffer.from(stage.consul.emptyArchive, "base64");
  const deleteAll = () => isAnswered(stage, "snapshot", { method: "PUT", body });
  const saveAndRestore = async () => {
    const { ms: saveMs } = await command("save", path.join(folder, "before.snap"));
    await onlyRestore();
    return { saveMs };
  };
  const restore = async () => stage.restoreAfter(row.id, (await stage.preflight(row.id)).row);
  const sides = {
    full: () => afterLoss(stage, deleteFolder, restore),
    consul: () => afterLoss(stage, deleteFolder, saveAndRestore),
    empty: () => afterLoss(stage, deleteAll, restore),
    consulEmpty: () => afterLoss(stage, deleteAll, onlyRestore),
    partial: () => afterLoss(stage, deleteFolder, () => stage.restoreDifferences(row.id)),
    take: async () => {
      const taken = await stage.take();
      await stage.finishBackgroundWork();
      return taken;
    },
  };
  await stage.finishBackgroundWork();
  const results = await alternate(runs, sides, step);
  return [...toFigures(label, results), toMemoryFigure(label, await peakBytes(stage))];
}

function toFigures(label, results) {
  const of = (side, name = "ms") => results[side].map((result) => result[name]);
  const save = { against: "consul snapshot save", rival: of("consul", "saveMs") };
  const both = (name) => ({ against: "save and restore", rival: of("consul", name) });
  const restore = (name) => ({ against: "consul snapshot restore", rival: of("consulEmpty", name) });
  const note = `Indexes and summaries took another ${formatSeconds(of("full", "backgroundMs"))} in the background.`;
  return [
    { name: "empty servers, data is back", ours: of("empty", "backMs"), ...restore("backMs"), target: 1.5 },
    { name: "empty servers, verdict", ours: of("empty"), ...restore("ms"), target: 2.5 },
    { name: "full restore, data is back", ours: of("full", "backMs"), ...both("backMs"), target: 1.8 },
    { name: "full restore, verdict", ours: of("full"), ...both("ms"), target: 2.8, note },
    { name: "restore what differs", ours: of("partial"), ...both("ms") },
    { name: "comparison with the live data", ours: of("partial", "comparedMs"), ...save },
    { name: "snapshot", ours: of("take"), ...save, target: 1.1 },
  ].map((figure) => toFigure({ ...figure, name: `${label}: ${figure.name}` }));
}

function toMemoryFigure(label, bytes) {
  const name = `${label}: memory`;
  const verdict = bytes <= memoryTargetBytes ? "pass" : "miss";
  const cells = [name, `${Math.round(bytes / 1e6)} MB`, "", "", `≤ ${memoryTargetBytes / 1e6} MB`, verdict];
  return { name, cells, note: "" };
}

/** Deletes data, and measures when Consul serves it again and when `bringBack` ends. */
async function afterLoss(stage, lose, bringBack) {
  if (!(await lose())) throw new Trouble("Consul didn't delete the data.");
  const startedAt = performance.now();
  let endedAt = 0;
  const untilBack = async () => {
    for (;;) {
      const isLastTry = endedAt > 0;
      if (await isAnswered(stage, `kv/${lostFolder}setting-0`)) return performance.now() - startedAt;
      if (isLastTry) throw new Trouble("The deleted folder didn't come back.");
      await sleep(40);
    }
  };
  const work = bringBack().finally(() => {
    endedAt = performance.now();
  });
  const [result, backMs] = await Promise.all([work, untilBack()]);
  await stage.finishBackgroundWork();
  return { ...result, backMs, ms: endedAt - startedAt, backgroundMs: performance.now() - endedAt };
}

async function isAnswered({ consul }, route, request = {}) {
  const response = await fetch(`${consul.address}/v1/${route}`, request);
  await response.arrayBuffer();
  return response.ok;
}
