// @ts-nocheck
import { setTimeout as sleep } from "node:timers/promises";
import { ScriptError } from "../lib/script-error.ts";
import { settleDisk } from "./commands.ts";

export const lostFolder = "config/app-0/";
const lostKeyCount = 100;

export const deleteFolder = (stage) => isAnswered(stage, `kv/${lostFolder}?recurse`, { method: "DELETE" });

/**
 * Runs every side once per round, and reverses the order each time, so that no side has an advantage.
 * @returns one list of results per side
 */
export async function alternate(runs, sides, step) {
  /** @type {Record<string, any[]>} */
  const results = Object.fromEntries(sides.map(([name]) => [name, []]));
  for (let round = 0; round < runs; round++) {
    for (const [name, run] of round % 2 === 0 ? sides : sides.toReversed()) {
      step.detail(`round ${round + 1} of ${runs}, ${name}`);
      await settleDisk();
      results[name].push(await run());
    }
  }
  return results;
}

/** Deletes data, and measures when Consul serves the whole folder again and when `bringBack` ends. */
export async function measureAfterLoss(stage, lose, bringBack) {
  if (!(await lose(stage))) throw new ScriptError("Consul didn't delete the data.");
  const startedAt = performance.now();
  let endedAt = 0;
  const waitUntilBack = async () => {
    for (;;) {
      const isLastTry = endedAt > 0;
      if ((await countKeys(stage)) === lostKeyCount) return performance.now() - startedAt;
      if (isLastTry) throw new ScriptError("The deleted folder didn't come back.");
      await sleep(40);
    }
  };
  const work = bringBack().finally(() => {
    endedAt = performance.now();
  });
  const [result, backMs] = await Promise.all([work, waitUntilBack()]);
  await stage.finishBackgroundWork();
  const sinceConfirmedMs = startedAt + backMs - (result.confirmedAt ?? startedAt);
  return {
    ...result,
    backMs,
    sinceConfirmedMs,
    ms: endedAt - startedAt,
    backgroundMs: performance.now() - endedAt,
  };
}

async function countKeys({ consul }) {
  const response = await fetch(`${consul.address}/v1/kv/${lostFolder}?keys`);
  const text = await response.text();
  return response.ok ? JSON.parse(text).length : 0;
}

export async function isAnswered({ consul }, route, request = {}) {
  const response = await fetch(`${consul.address}/v1/${route}`, request);
  await response.arrayBuffer();
  return response.ok;
}

export async function writeKeys(stage, keys, body) {
  for (const key of keys)
    if (!(await isAnswered(stage, `kv/${key}`, { method: "PUT", body })))
      throw new ScriptError("Consul didn't write the key.");
}
