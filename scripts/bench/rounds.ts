import { setTimeout as sleep } from "node:timers/promises";
import type { ProgressStep } from "../lib/say.ts";
import { ScriptError } from "../lib/script-error.ts";
import { settleDisk } from "./commands.ts";
import type { BenchStage } from "./stage.ts";

export type TimeName =
  | "ms"
  | "cpuMs"
  | "pauseCpuMs"
  | "backMs"
  | "sinceConfirmedMs"
  | "backgroundMs"
  | "saveMs"
  | "restoreMs"
  | "sentMs"
  | "comparedMs"
  | "indexMs"
  | "firstMs"
  | "nextMs";
/** What one side has measured in one round. */
export type RoundTimes = Partial<Record<TimeName, number>>;
export type RoundResults<Result = RoundTimes> = Map<string, Result[]>;

export const lostFolder = "config/app-0/";
const lostKeyCount = 100;

export const deleteFolder = (stage: BenchStage): Promise<boolean> =>
  isAnswered(stage, `kv/${lostFolder}?recurse`, { method: "DELETE" });

/**
 * Runs every side once per round, and reverses the order each time, so that no side has an advantage.
 * @returns one list of results per side
 */
export async function alternate<Result = RoundTimes>(
  runs: number,
  sides: Record<string, () => Promise<NoInfer<Result>>>,
  step: ProgressStep,
): Promise<RoundResults<NoInfer<Result>>> {
  const results: RoundResults<Result> = new Map();
  const entries = Object.entries(sides);
  for (let round = 0; round < runs; round++) {
    for (const [name, run] of round % 2 === 0 ? entries : entries.toReversed()) {
      step.detail(`round ${round + 1} of ${runs}, ${name}`);
      await settleDisk();
      results.getOrInsert(name, []).push(await run());
    }
  }
  return results;
}

export const pickTimes = (results: RoundResults, side: string, name: TimeName = "ms"): number[] =>
  (results.get(side) ?? []).map((result) => result[name] ?? Number.NaN);

/** Deletes data, and measures when Consul serves the whole folder again and when `bringBack` ends. */
export async function measureAfterLoss(
  stage: BenchStage,
  lose: (stage: BenchStage) => Promise<boolean>,
  bringBack: () => Promise<RoundTimes & { confirmedAt?: number }>,
): Promise<RoundTimes> {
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

async function countKeys({ consul }: BenchStage): Promise<number> {
  const response = await fetch(`${consul.address}/v1/kv/${lostFolder}?keys`);
  const text = await response.text();
  return response.ok ? JSON.parse(text).length : 0;
}

export async function isAnswered(
  { consul }: BenchStage,
  route: string,
  request: RequestInit = {},
): Promise<boolean> {
  const response = await fetch(`${consul.address}/v1/${route}`, request);
  await response.arrayBuffer();
  return response.ok;
}

export async function writeKeys(stage: BenchStage, keys: string[], body: string): Promise<void> {
  for (const key of keys)
    if (!(await isAnswered(stage, `kv/${key}`, { method: "PUT", body })))
      throw new ScriptError("Consul didn't write the key.");
}
