// @ts-nocheck
import { openStageOnConsul } from "./stage.ts";
import { formatSeconds, toFigure, toRow } from "./statistics.ts";

/**
 * Runs `work` with the stages to compare, by name. `baseline` is another built checkout, which gets a stage on the same
 * Consul.
 */
export async function withComparedStages({ stage, label, folder, baseline, environment }, work) {
  if (baseline === undefined) return work([["ours", stage]]);
  const consul = { ...stage.consul, stop: async () => undefined };
  const options = { name: `${label}-baseline`, folder, environment, checkout: baseline };
  const baselineStage = await openStageOnConsul(consul, options);
  try {
    return await work([
      ["ours", stage],
      ["baseline", baselineStage],
    ]);
  } finally {
    await baselineStage.close();
  }
}

/** The row for one field of the results that `alternate` has returned for these stages. */
export function toBaselineFigure(name, results, field, target) {
  const ours = results.ours.map((result) => result[field]);
  if (results.baseline === undefined) return toRow({ name, ours: formatSeconds(ours) });
  const rival = results.baseline.map((result) => result[field]);
  return toFigure({ name, ours, against: "the baseline", rival, target });
}
