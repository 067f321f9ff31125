// @ts-nocheck
import path from "node:path";
import { timeConsulSnapshotCommand } from "./commands.ts";
import { forgetPeak, readPeakBytes } from "./memory.ts";
import { alternate, deleteFolder, isAnswered, measureAfterLoss } from "./rounds.ts";
import { formatSeconds, toFigure, toRow } from "./statistics.ts";

const memoryTargetBytes = 250e6;
const snapshotTargets = { usual: 1, tenfold: 1.3 };

/**
 * A datacenter loses a folder or everything, and gets it back from Snapkeep or from Consul's own commands. With large
 * values, only a snapshot and the full restore over existing data are measured, because each side takes minutes.
 */
export async function measureRestores({ stage, label, hasLargeValues, runs, folder, consulBinary }, step) {
  forgetPeak(stage);
  const idleBytes = await readPeakBytes(stage);
  const { row } = await stage.take();
  const timeSnapshotCommand = (...args) => timeConsulSnapshotCommand({ consulBinary, stage }, ...args);
  const restoreOnly = () => timeSnapshotCommand("restore", stage.getArchiveFile(row.id));
  const body = Buffer.from(stage.consul.emptyArchive, "base64");
  const deleteAll = () => isAnswered(stage, "snapshot", { method: "PUT", body });
  const saveAndRestore = async () => {
    const { ms: saveMs } = await timeSnapshotCommand("save", path.join(folder, "before.snap"));
    return { saveMs, restoreMs: (await restoreOnly()).ms };
  };
  const restore = () => stage.restore(row.id);
  const sides = Object.entries({
    full: () => measureAfterLoss(stage, deleteFolder, restore),
    consul: () => measureAfterLoss(stage, deleteFolder, saveAndRestore),
    ...(!hasLargeValues && {
      empty: () => measureAfterLoss(stage, deleteAll, restore),
      consulEmpty: () => measureAfterLoss(stage, deleteAll, restoreOnly),
      partial: () => measureAfterLoss(stage, deleteFolder, () => stage.restoreDifferences(row.id)),
    }),
    take: () => takeAndIndex(stage),
  });
  await stage.finishBackgroundWork();
  const results = await alternate(runs, sides, step);
  const pickTimes = (side, name = "ms") => results[side].map((result) => result[name]);
  const comparisons = hasLargeValues
    ? toLargeComparisons(pickTimes)
    : toComparisons(pickTimes, snapshotTargets[label]);
  const toTimeRow = (name, allMs) => toRow({ name, ours: formatSeconds(allMs) });
  return [
    ...comparisons.map((comparison) => toFigure({ ...comparison, name: `${label}: ${comparison.name}` })),
    toTimeRow(`${label}: index after the snapshot`, pickTimes("take", "indexMs")),
    toTimeRow(`${label}: background work after a full restore`, pickTimes("full", "backgroundMs")),
    toMemoryFigure(`${label}: memory before the first snapshot`, idleBytes),
    toMemoryFigure(`${label}: memory at its peak`, await readPeakBytes(stage)),
  ];
}

const compareWithSave = (pickTimes) => ({
  against: "consul snapshot save",
  rival: pickTimes("consul", "saveMs"),
});
const compareWithSaveAndRestore = (pickTimes, name) => ({
  against: "save and restore",
  rival: pickTimes("consul", name),
});
const toConfirmationComparison = (pickTimes) => ({
  name: "full restore, from the confirmation",
  ours: pickTimes("full", "sinceConfirmedMs"),
  ...compareWithSaveAndRestore(pickTimes, "backMs"),
  target: 1.1,
});

function toComparisons(pickTimes, snapshotTarget) {
  const compareWithRestore = (name) => ({
    against: "consul snapshot restore",
    rival: pickTimes("consulEmpty", name),
  });
  const compareWithBoth = (name) => compareWithSaveAndRestore(pickTimes, name);
  return [
    {
      name: "empty servers, data is back",
      ours: pickTimes("empty", "backMs"),
      ...compareWithRestore("backMs"),
      target: 1.25,
    },
    {
      name: "empty servers, from the confirmation",
      ours: pickTimes("empty", "sinceConfirmedMs"),
      ...compareWithRestore("backMs"),
    },
    {
      name: "empty servers, result checked",
      ours: pickTimes("empty"),
      ...compareWithRestore("ms"),
      target: 2.5,
    },
    {
      name: "full restore, data is back",
      ours: pickTimes("full", "backMs"),
      ...compareWithBoth("backMs"),
      target: 1.8,
    },
    toConfirmationComparison(pickTimes),
    { name: "full restore, result checked", ours: pickTimes("full"), ...compareWithBoth("ms"), target: 2.8 },
    { name: "restore what differs", ours: pickTimes("partial"), ...compareWithBoth("ms") },
    {
      name: "comparison with the live data",
      ours: pickTimes("partial", "comparedMs"),
      ...compareWithSave(pickTimes),
    },
    { name: "snapshot", ours: pickTimes("take"), ...compareWithSave(pickTimes), target: snapshotTarget },
  ];
}

function toLargeComparisons(pickTimes) {
  const restore = { against: "consul snapshot restore", rival: pickTimes("consul", "restoreMs") };
  return [
    {
      name: "full restore, data is back",
      ours: pickTimes("full", "backMs"),
      ...compareWithSaveAndRestore(pickTimes, "backMs"),
    },
    toConfirmationComparison(pickTimes),
    {
      name: "full restore, result checked",
      ours: pickTimes("full"),
      ...compareWithSaveAndRestore(pickTimes, "ms"),
    },
    { name: "only sending the archive", ours: pickTimes("full", "sentMs"), ...restore },
    { name: "snapshot", ours: pickTimes("take"), ...compareWithSave(pickTimes), target: 0.75 },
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
