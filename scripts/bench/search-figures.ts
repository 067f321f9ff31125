import type { Variables } from "../lib/run.ts";
import { runForResults } from "./commands.ts";
import type { SearchTimes } from "./search.ts";
import { type BenchFigure, computeMedian, toRow } from "./statistics.ts";

/** About as many as the default retention rules keep. */
const snapshots = 140;

/** The time until the key search first answers, and until it has searched every snapshot. */
export async function measureSearch({
  runs,
  keys,
  environment,
}: {
  runs: number;
  keys: number;
  environment: Variables;
}): Promise<BenchFigure[]> {
  const results = await runForResults<{ name: string; rounds: SearchTimes[] }[]>(
    "search.ts",
    [runs, keys, snapshots],
    environment,
    "The key search could not be measured",
  );
  return results.map(({ name, rounds }) => {
    const formatMedian = (field: keyof SearchTimes) =>
      `${computeMedian(rounds.map((round) => round[field])).toFixed(0)} ms`;
    return toRow({
      name: `searching ${snapshots} snapshots for ${name}`,
      ours: `first answer ${formatMedian("firstMs")}, whole ${formatMedian("wholeMs")}, CPU ${formatMedian("cpuMs")}`,
    });
  });
}
