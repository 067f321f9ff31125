// @ts-nocheck
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { timeConsulSnapshotCommand } from "./commands.ts";
import { alternate } from "./rounds.ts";
import { toFigure } from "./statistics.ts";

/** A little longer than core/engine/archive/thread/pool.ts keeps an idle thread. */
const pauseMs = 10_500;

/**
 * Measures only snapshots, because their ratio varies so much that it takes many rounds. Most snapshots are minutes
 * apart, so each one here has to start its archive thread, too.
 */
export async function measureSnapshots({ stage, runs, folder, consulBinary }, step) {
  const takeAfterPause = async () => {
    await sleep(pauseMs);
    const { ms } = await stage.take();
    await stage.finishBackgroundWork();
    return ms;
  };
  const save = async () =>
    (await timeConsulSnapshotCommand({ consulBinary, stage }, "save", path.join(folder, "saved.snap"))).ms;
  const { ours, rival } = await alternate(runs, Object.entries({ ours: takeAfterPause, rival: save }), step);
  return [
    toFigure({ name: "snapshot after a pause", ours, against: "consul snapshot save", rival, target: 1 }),
  ];
}
