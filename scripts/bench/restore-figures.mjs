import path from "node:path";
import { timeConsulSnapshotCommand } from "./commands.mjs";
import { forgetPeak, peakBytes } from "./memory.mjs";
import { afterLoss, alternate, deleteFolder, isAnswered } from "./rounds.mjs";
import { formatSeconds, toFigure, toRow } from "./statistics.mjs";

const memoryTargetBytes = 250e6;
const snapshotTargets = { usual: 1, tenfold: 1.3 };

/**
 * A datacenter loses a folder or everything, and gets it back from Snapkeep or from Consul's own commands. With large
 * values, only a snapshot and the full restore over existing data are measured, because each side takes minutes.
 */
export async function measureRestores({ stage, label, hasLargeValues, runs, folder, consulBinary }, step) {
  forgetPeak(stage);
  const idleBytes = await peakBytes(stage);
  const { row } = await stage.take();
  const command = (...args) => timeConsulSnapshotCommand({ consulBinary, stage }, ...args);
  const onlyRestore = () => command("restore", stage.archiveFile(row.id));
  const body = Buffer.from(stage.consul.emptyArchive, "base64");
  const deleteAll = () => isAnswered(stage, "snapshot", { method: "PUT", body });
  const saveAndRestore = async () => {
    const { ms: saveMs } = await command("save", path.join(folder, "before.snap"));
    return { saveMs, restoreMs: (await onlyRestore()).ms };
  };
  const restore = () => stage.restore(row.id);
  const sides = Object.entries({
    full: () => afterLoss(stage, deleteFolder, restore),
    consul: () => afterLoss(stage, deleteFolder, saveAndRestore),
    ...(!hasLargeValues && {
      empty: () => afterLoss(stage, deleteAll, restore),
      consulEmpty: () => afterLoss(stage, deleteAll, onlyRestore),
      partial: () => afterLoss(stage, deleteFolder, () => stage.restoreDifferences(row.id)),
    }),
    take: () => takeAndIndex(stage),
  });
  await stage.finishBackgroundWork();
  const results = await alternate(runs, sides, step);
  const of = (side, name = "ms") => results[side].map((result) => result[name]);
  const comparisons = hasLargeValues ? toLargeComparisons(of) : toComparisons(of, snapshotTargets[label]);
  const time = (name, allMs) => toRow({ name, ours: formatSeconds(allMs) });
  return [
    ...comparisons.map((comparison) => toFigure({ ...comparison, name: `${label}: ${comparison.name}` })),
    time(`${label}: index after the snapshot`, of("take", "indexMs")),
    time(`${label}: background work after a full restore`, of("full", "backgroundMs")),
    toMemoryFigure(`${label}: memory before the first snapshot`, idleBytes),
    toMemoryFigure(`${label}: memory at its peak`, await peakBytes(stage)),
  ];
}

const againstSave = (of) => ({ against: "consul snapshot save", rival: of("consul", "saveMs") });
const againstBoth = (of, name) => ({ against: "save and restore", rival: of("consul", name) });
const fromConfirmation = (of) => ({
  name: "full restore, from the confirmation",
  ours: of("full", "sinceConfirmedMs"),
  ...againstBoth(of, "backMs"),
  target: 1.1,
});

function toComparisons(of, snapshotTarget) {
  const restore = (name) => ({ against: "consul snapshot restore", rival: of("consulEmpty", name) });
  const both = (name) => againstBoth(of, name);
  return [
    { name: "empty servers, data is back", ours: of("empty", "backMs"), ...restore("backMs"), target: 1.25 },
    {
      name: "empty servers, from the confirmation",
      ours: of("empty", "sinceConfirmedMs"),
      ...restore("backMs"),
    },
    { name: "empty servers, result checked", ours: of("empty"), ...restore("ms"), target: 2.5 },
    { name: "full restore, data is back", ours: of("full", "backMs"), ...both("backMs"), target: 1.8 },
    fromConfirmation(of),
    { name: "full restore, result checked", ours: of("full"), ...both("ms"), target: 2.8 },
    { name: "restore what differs", ours: of("partial"), ...both("ms") },
    { name: "comparison with the live data", ours: of("partial", "comparedMs"), ...againstSave(of) },
    { name: "snapshot", ours: of("take"), ...againstSave(of), target: snapshotTarget },
  ];
}

function toLargeComparisons(of) {
  const restore = { against: "consul snapshot restore", rival: of("consul", "restoreMs") };
  return [
    { name: "full restore, data is back", ours: of("full", "backMs"), ...againstBoth(of, "backMs") },
    fromConfirmation(of),
    { name: "full restore, result checked", ours: of("full"), ...againstBoth(of, "ms") },
    { name: "only sending the archive", ours: of("full", "sentMs"), ...restore },
    { name: "snapshot", ours: of("take"), ...againstSave(of), target: 0.75 },
  ];
}

function toMemoryFigure(name, bytes) {
  const target = { text: `≤ ${memoryTargetBytes / 1e6} MB`, isMet: bytes <= memoryTargetBytes };
  return toRow({ name, ours: `${Math.round(bytes / 1e6)} MB`, target });
}

/** A snapshot ends without its index. The first request for its contents waits until the index is stored. */
async function takeAndIndex(stage) {
  const { row, ms } = await stage.take();
  const endedAt = performance.now();
  await stage.execute("contents.summary", { id: row.id });
  const indexMs = performance.now() - endedAt;
  await stage.finishBackgroundWork();
  return { ms, indexMs };
}
