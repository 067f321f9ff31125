import path from "node:path";
import { bundleInto } from "../lib/build/bundle.ts";
import type { ProgressStep } from "../lib/say.ts";
import { timeCommand } from "./commands.ts";
import { writeManyKeys } from "./many-keys.ts";
import { type BenchFigure, computeMedian, toRow } from "./statistics.ts";

type Summary = { kinds: { changed: number; removed: number }[]; cpuMs: number; peakBytes: number };

const targetSeconds = 1.5;

/** Finds the changes between two snapshots of a million keys from their indexes. The first archive stays in `file`. */
export async function measureChanges(
  { runs, folder, file }: { runs: number; folder: string; file: string },
  step: ProgressStep,
): Promise<BenchFigure[]> {
  // The folder has no packages next to it.
  await bundleInto(folder, { changes: "scripts/bench/changes.ts" });
  const run = (...args: string[]) =>
    timeCommand(process.execPath, [path.join(folder, "changes.mjs"), ...args], {
      env: { NODE_ENV: "production" },
    });
  const indexes = [];
  for (const [version, archive] of Object.entries({ first: file, next: `${file}.next` })) {
    step.detail(`writing the ${version} snapshot`);
    writeManyKeys(archive, version === "next");
    await run("index", archive, `${archive}.contents`);
    indexes.push(`${archive}.contents`);
  }
  const results: Summary[] = [];
  for (let round = 0; round < runs; round++)
    results.push(JSON.parse((await run("summarize", ...indexes)).output));
  const seconds = computeMedian(results.map(({ cpuMs }) => cpuMs)) / 1_000;
  const peakMb = Math.max(...results.map(({ peakBytes }) => peakBytes)) / 1e6;
  const { changed, removed } = results[0]?.kinds[0] ?? {};
  const name = "a million keys, what changed";
  const time = `${seconds.toFixed(2)} s of one core's time`;
  return [
    toRow({
      name,
      ours: time,
      target: { text: `< ${targetSeconds} s`, isMet: seconds < targetSeconds },
      note: `It found ${changed} changed and ${removed} removed keys; its memory peaks at ${peakMb.toFixed(0)} MB.`,
    }),
  ];
}
