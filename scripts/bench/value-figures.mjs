import { setTimeout as sleep } from "node:timers/promises";
import { ScriptError } from "../lib/script-error.mjs";
import { alternate, isAnswered } from "./rounds.mjs";
import { openStageOnConsul } from "./stage.mjs";
import { formatSeconds, toFigure, toRow } from "./statistics.mjs";

/** The last keys of the archive, so that all others have to be unpacked before them. */
const keys = ["limit", "pool", "retries", "timeout", "url", "weight"].map((name) => `zone/${name}`);
/** The compiler and the garbage collector go on after the previous step, and their time would count. */
const pauseMs = 3_000;

/**
 * The processor time for opening values in a comparison with the live data. `baseline` is another built checkout,
 * which then takes turns with this one on the same Consul.
 */
export async function measureValues({ stage, label, runs, folder, baseline, environment }, step) {
  const consul = { ...stage.consul, stop: async () => undefined };
  const options = { name: `${label}-baseline`, folder, environment, checkout: baseline };
  const baselineStage = baseline === undefined ? null : await openStageOnConsul(consul, options);
  try {
    await writeKeys(stage, "before");
    const sides = [["ours", await prepareSide(stage)]];
    if (baselineStage !== null) sides.push(["baseline", await prepareSide(baselineStage)]);
    await writeKeys(stage, "after");
    const results = await alternate(runs, sides, step);
    return ["first", "next"].map((which) => {
      const name = `${label}: processor time of the ${which} value`;
      const ours = results.ours.map((result) => result[which]);
      if (baselineStage === null) return toRow({ name, ours: formatSeconds(ours) });
      const rival = results.baseline.map((result) => result[which]);
      return toFigure({ name, ours, against: "the baseline", rival });
    });
  } finally {
    await baselineStage?.close();
  }
}

async function writeKeys(stage, body) {
  for (const key of keys)
    if (!(await isAnswered(stage, `kv/${key}`, { method: "PUT", body })))
      throw new ScriptError("Consul didn't write the key.");
}

/** @returns one round: a new comparison, and the milliseconds for its first value and the mean of the others */
async function prepareSide(stage) {
  const { row: snapshot } = await stage.take();
  await stage.finishBackgroundWork();
  // Creates the snapshot's index, which no value of a comparison should be charged for.
  await stage.load(`/api/v1/snapshots/${snapshot.id}/value?key=${keys[0]}`);
  return async () => {
    const { id } = await stage.compareWithLive(snapshot.id);
    const first = await measureMeanCpuMs(stage, id, keys.slice(0, 1));
    return { first, next: await measureMeanCpuMs(stage, id, keys.slice(1)) };
  };
}

async function measureMeanCpuMs(stage, id, openedKeys) {
  await sleep(pauseMs);
  const startMs = await stage.ask("cpuMs");
  for (const key of openedKeys) {
    const keyId = Buffer.from(key).toString("base64url");
    const { before, after } = await stage.execute("comparisons.value", { id, keyId, masked: true });
    const values = [before, after].map((side) => atob(side.value.base64)).join(" and ");
    if (values !== "before and after") throw new ScriptError(`${key} was read as ${values}.`);
  }
  return ((await stage.ask("cpuMs")) - startMs) / openedKeys.length;
}
