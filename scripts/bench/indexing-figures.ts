import { rmSync } from "node:fs";
import path from "node:path";
import { bundleInto } from "../lib/build/bundle.ts";
import type { ProgressStep } from "../lib/say.ts";
import { toBaselineFigure } from "./baseline.ts";
import { timeCommand } from "./commands.ts";
import { alternate } from "./rounds.ts";
import type { BenchFigure } from "./statistics.ts";

type Options = {
  runs: number;
  keys: { tenfold: number; gigabyte: number };
  folder: string;
  baseline: string | undefined;
};
type Indexed = { cpuMs: number; peakBytes: number; indexBytes: number };

const jobFile = "core/engine/archive/thread/verify-job.ts";
const formatMegabytes = (bytes = 0): string => `${(bytes / 1e6).toFixed(bytes < 1e7 ? 2 : 0)} MB`;

/** The processor time for verifying and indexing an archive with many small values, and one with large values. */
export async function measureIndexing(
  { runs, keys, folder, baseline }: Options,
  step: ProgressStep,
): Promise<BenchFigure[]> {
  const jobs = {
    ours: jobFile,
    ...(baseline !== undefined && { baseline: path.resolve(baseline, jobFile) }),
  };
  await bundleInto(folder, { indexing: "scripts/bench/indexing.ts", ...jobs });
  const archive = path.join(folder, "indexing.snap");
  const run = (task: string, ...args: string[]) =>
    timeCommand(process.execPath, [path.join(folder, "indexing.mjs"), task, archive, ...args]);
  const sides = Object.fromEntries(
    Object.keys(jobs).map((side) => [
      side,
      async (): Promise<Indexed> => JSON.parse((await run("index", path.join(folder, `${side}.mjs`))).output),
    ]),
  );
  const figures = [];
  for (const { count, valueBytes, target } of [
    { count: keys.tenfold, valueBytes: 100, target: 1.6 },
    { count: keys.gigabyte, valueBytes: 500_000 },
  ]) {
    step.detail(`writing ${count} values`);
    await run("write", String(count), String(valueBytes));
    const results = await alternate<Indexed>(runs, sides, step);
    const name = `verifying and indexing ${count} values of ${valueBytes} bytes`;
    const note = [...results]
      .map(
        ([side, [first]]) =>
          `${side}: an index of ${formatMegabytes(first?.indexBytes)}, ${formatMegabytes(first?.peakBytes)} of memory`,
      )
      .join("; ");
    figures.push({ ...toBaselineFigure(name, results, "cpuMs", target), note });
  }
  rmSync(archive);
  return figures;
}
