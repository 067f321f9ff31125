import { pickTimes, type RoundResults, type TimeName } from "./rounds.ts";
import { type BenchKit, type BenchStage, openStageOnConsul } from "./stage.ts";
import { type BenchFigure, formatSeconds, toFigure, toRow } from "./statistics.ts";

/**
 * Runs `work` with the stages to compare, by name. `baseline` is another built checkout, which gets a stage on the same
 * Consul.
 */
export async function withComparedStages(
  { stage, label, folder, baseline, environment }: BenchKit,
  work: (stages: [name: string, stage: BenchStage][]) => Promise<BenchFigure[]>,
): Promise<BenchFigure[]> {
  if (baseline === undefined) return work([["ours", stage]]);
  const consul = { ...stage.consul, stop: async () => undefined };
  const options = { name: `${label}-baseline`, folder, environment, checkout: baseline };
  await using baselineStage = await openStageOnConsul(consul, options);
  return await work([
    ["ours", stage],
    ["baseline", baselineStage],
  ]);
}

/** The row for one field of the results that `alternate` has returned for these stages. */
export function toBaselineFigure(
  name: string,
  results: RoundResults,
  field: TimeName,
  target?: number,
): BenchFigure {
  const ours = pickTimes(results, "ours", field);
  if (!results.has("baseline")) return toRow({ name, ours: formatSeconds(ours) });
  const rival = pickTimes(results, "baseline", field);
  return toFigure({ name, ours, against: "the baseline", rival, target });
}
