import path from "node:path";
import type { ProgressStep } from "../lib/say.ts";
import { timeConsulSnapshotCommand } from "./commands.ts";
import { forgetPeak, readPeakBytes } from "./memory.ts";
import {
  alternate,
  deleteFolder,
  isAnswered,
  measureAfterLoss,
  pickTimes,
  type RoundResults,
  type RoundTimes,
  type TimeName,
} from "./rounds.ts";
import type { BenchKit, BenchStage } from "./stage.ts";
import { type BenchFigure, formatSeconds, type TimeComparison, toFigure, toRow } from "./statistics.ts";

type Rival = Pick<TimeComparison, "against" | "rival">;

const memoryTargetBytes = 250e6;
const snapshotTargets: Record<string, number> = { usual: 1, tenfold: 1.3 };

/**
 * A datacenter loses a folder or everything, and gets it back from Snapkeep or from Consul's own commands. With large
 * values, only a snapshot and the full restore over existing data are measured, because each side takes minutes.
 */
export async function measureRestores(
  { stage, label, hasLargeValues, runs, folder, consulBinary }: BenchKit,
  step: ProgressStep,
): Promise<BenchFigure[]> {
  forgetPeak(stage);
  const idleBytes = await readPeakBytes(stage);
  const { row } = await stage.take();
  const timeSnapshotCommand = (...args: string[]) =>
    timeConsulSnapshotCommand({ consulBinary, stage }, ...args);
  const restoreOnly = () => timeSnapshotCommand("restore", stage.getArchiveFile(row.id));
  const body = Buffer.from(stage.consul.emptyArchive, "base64");
  const deleteAll = () => isAnswered(stage, "snapshot", { method: "PUT", body });
  const saveAndRestore = async () => {
    const { ms: saveMs } = await timeSnapshotCommand("save", path.join(folder, "before.snap"));
    return { saveMs, restoreMs: (await restoreOnly()).ms };
  };
  const restore = () => stage.restore(row.id);
  const sides = {
    full: () => measureAfterLoss(stage, deleteFolder, restore),
    consul: () => measureAfterLoss(stage, deleteFolder, saveAndRestore),
    ...(!hasLargeValues && {
      empty: () => measureAfterLoss(stage, deleteAll, restore),
      consulEmpty: () => measureAfterLoss(stage, deleteAll, restoreOnly),
      partial: () => measureAfterLoss(stage, deleteFolder, () => stage.restoreDifferences(row.id)),
    }),
    take: () => takeAndIndex(stage),
  };
  await stage.finishBackgroundWork();
  const results = await alternate(runs, sides, step);
  const comparisons = hasLargeValues
    ? toLargeComparisons(results)
    : toComparisons(results, snapshotTargets[label]);
  const toTimeRow = (name: string, allMs: number[]) => toRow({ name, ours: formatSeconds(allMs) });
  return [
    ...comparisons.map((comparison) => toFigure({ ...comparison, name: `${label}: ${comparison.name}` })),
    toTimeRow(`${label}: index after the snapshot`, pickTimes(results, "take", "indexMs")),
    toTimeRow(`${label}: background work after a full restore`, pickTimes(results, "full", "backgroundMs")),
    toMemoryFigure(`${label}: memory before the first snapshot`, idleBytes),
    toMemoryFigure(`${label}: memory at its peak`, await readPeakBytes(stage)),
  ];
}

const compareWithSave = (results: RoundResults): Rival => ({
  against: "consul snapshot save",
  rival: pickTimes(results, "consul", "saveMs"),
});
const compareWithSaveAndRestore = (results: RoundResults, name: TimeName): Rival => ({
  against: "save and restore",
  rival: pickTimes(results, "consul", name),
});
const toConfirmationComparison = (results: RoundResults): TimeComparison => ({
  name: "full restore, from the confirmation",
  ours: pickTimes(results, "full", "sinceConfirmedMs"),
  ...compareWithSaveAndRestore(results, "backMs"),
  target: 1.1,
});

function toComparisons(results: RoundResults, snapshotTarget: number | undefined): TimeComparison[] {
  const compareWithRestore = (name: TimeName) => ({
    against: "consul snapshot restore",
    rival: pickTimes(results, "consulEmpty", name),
  });
  const compareWithBoth = (name: TimeName) => compareWithSaveAndRestore(results, name);
  return [
    {
      name: "empty servers, data is back",
      ours: pickTimes(results, "empty", "backMs"),
      ...compareWithRestore("backMs"),
      target: 1.25,
    },
    {
      name: "empty servers, from the confirmation",
      ours: pickTimes(results, "empty", "sinceConfirmedMs"),
      ...compareWithRestore("backMs"),
    },
    {
      name: "empty servers, result checked",
      ours: pickTimes(results, "empty"),
      ...compareWithRestore("ms"),
      target: 2.5,
    },
    {
      name: "full restore, data is back",
      ours: pickTimes(results, "full", "backMs"),
      ...compareWithBoth("backMs"),
      target: 1.8,
    },
    toConfirmationComparison(results),
    {
      name: "full restore, result checked",
      ours: pickTimes(results, "full"),
      ...compareWithBoth("ms"),
      target: 2.8,
    },
    { name: "restore what differs", ours: pickTimes(results, "partial"), ...compareWithBoth("ms") },
    {
      name: "comparison with the live data",
      ours: pickTimes(results, "partial", "comparedMs"),
      ...compareWithSave(results),
    },
    {
      name: "snapshot",
      ours: pickTimes(results, "take"),
      ...compareWithSave(results),
      target: snapshotTarget,
    },
  ];
}

function toLargeComparisons(results: RoundResults): TimeComparison[] {
  const restore = { against: "consul snapshot restore", rival: pickTimes(results, "consul", "restoreMs") };
  return [
    {
      name: "full restore, data is back",
      ours: pickTimes(results, "full", "backMs"),
      ...compareWithSaveAndRestore(results, "backMs"),
    },
    toConfirmationComparison(results),
    {
      name: "full restore, result checked",
      ours: pickTimes(results, "full"),
      ...compareWithSaveAndRestore(results, "ms"),
    },
    { name: "only sending the archive", ours: pickTimes(results, "full", "sentMs"), ...restore },
    { name: "snapshot", ours: pickTimes(results, "take"), ...compareWithSave(results), target: 0.75 },
  ];
}

function toMemoryFigure(name: string, bytes: number): BenchFigure {
  const target = { text: `≤ ${memoryTargetBytes / 1e6} MB`, isMet: bytes <= memoryTargetBytes };
  return toRow({ name, ours: `${Math.round(bytes / 1e6)} MB`, target });
}

/** A snapshot ends without its index. The first request for its contents waits until the index is stored. */
async function takeAndIndex(stage: BenchStage): Promise<RoundTimes> {
  const { row, ms } = await stage.take();
  const endedAt = performance.now();
  await stage.execute("contents.summary", { id: row.id });
  const indexMs = performance.now() - endedAt;
  await stage.finishBackgroundWork();
  return { ms, indexMs };
}
