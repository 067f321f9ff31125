import { setTimeout as sleep } from "node:timers/promises";
import type { ProgressStep } from "../lib/say.ts";
import { ScriptError } from "../lib/script-error.ts";
import { toBaselineFigure, withComparedStages } from "./baseline.ts";
import { alternate, type RoundTimes, writeKeys } from "./rounds.ts";
import type { BenchKit, BenchStage } from "./stage.ts";
import type { BenchFigure } from "./statistics.ts";

/** The last keys of the archive, so that all others have to be unpacked before them. */
const keys = ["limit", "pool", "retries", "timeout", "url", "weight"].map((name) => `zone/${name}`);
/** The compiler and the garbage collector go on after the previous step, and their time would count. */
const pauseMs = 3_000;

/** The processor time for opening values in a comparison with the live data. */
export function measureValues(kit: BenchKit, step: ProgressStep): Promise<BenchFigure[]> {
  return withComparedStages(kit, async (stages) => {
    await writeKeys(kit.stage, keys, "before");
    const sides: Record<string, () => Promise<RoundTimes>> = {};
    for (const [name, stage] of stages) sides[name] = await prepareSide(stage);
    await writeKeys(kit.stage, keys, "after");
    const results = await alternate(kit.runs, sides, step);
    return (["first", "next"] as const).map((which) =>
      toBaselineFigure(`${kit.label}: processor time of the ${which} value`, results, `${which}Ms`),
    );
  });
}

/** @returns one round: a new comparison, and the milliseconds for its first value and the mean of the others */
async function prepareSide(stage: BenchStage): Promise<() => Promise<RoundTimes>> {
  const { row: snapshot } = await stage.take();
  await stage.finishBackgroundWork();
  // Creates the snapshot's index, which no value of a comparison should be charged for.
  await stage.load(`/api/v1/snapshots/${snapshot.id}/value?key=${keys[0]}`);
  return async () => {
    const { id } = await stage.compareWithLive(snapshot.id);
    const firstMs = await measureMeanCpuMs(stage, id, keys.slice(0, 1));
    return { firstMs, nextMs: await measureMeanCpuMs(stage, id, keys.slice(1)) };
  };
}

async function measureMeanCpuMs(stage: BenchStage, id: string, openedKeys: string[]): Promise<number> {
  await sleep(pauseMs);
  const startMs = await stage.ask("cpuMs");
  for (const key of openedKeys) {
    const keyId = Buffer.from(key).toString("base64url");
    const { before, after } = await stage.execute("comparisons.value", { id, keyId, masked: true });
    const values = [before, after]
      .map((side) => (side?.value?.state === "open" ? atob(side.value.base64) : "masked"))
      .join(" and ");
    if (values !== "before and after") throw new ScriptError(`${key} was read as ${values}.`);
  }
  return ((await stage.ask("cpuMs")) - startMs) / openedKeys.length;
}
