import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { ProgressStep } from "../lib/say.ts";
import { timeConsulSnapshotCommand } from "./commands.ts";
import { alternate, pickTimes } from "./rounds.ts";
import type { BenchKit } from "./stage.ts";
import { type BenchFigure, toFigure } from "./statistics.ts";

/** A little longer than core/engine/archive/thread/pool.ts keeps an idle thread. */
const pauseMs = 10_500;

/**
 * Measures only snapshots, because their ratio varies so much that it takes many rounds. Most snapshots are minutes
 * apart, so each one here has to start its archive thread, too.
 */
export async function measureSnapshots(
  { stage, runs, folder, consulBinary }: BenchKit,
  step: ProgressStep,
): Promise<BenchFigure[]> {
  const takeAfterPause = async () => {
    await sleep(pauseMs);
    const { ms } = await stage.take();
    await stage.finishBackgroundWork();
    return { ms };
  };
  const save = () =>
    timeConsulSnapshotCommand({ consulBinary, stage }, "save", path.join(folder, "saved.snap"));
  const results = await alternate(runs, { ours: takeAfterPause, rival: save }, step);
  const ours = pickTimes(results, "ours");
  const rival = pickTimes(results, "rival");
  return [
    toFigure({ name: "snapshot after a pause", ours, against: "consul snapshot save", rival, target: 1 }),
  ];
}
