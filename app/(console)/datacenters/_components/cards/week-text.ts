import type { DayOutcome } from "#app/_ui/status/outcome-strip.tsx";
import { sumBy } from "#core/kernel/collections/sum.ts";
import { formatCount } from "#core/kernel/text/format-text.ts";
import type { WeekBlock } from "#core/monitoring/datacenters/contract.ts";
import { type WeekTrouble, weekTroubles } from "#core/monitoring/datacenters/names.ts";

const outcomes: Record<WeekTrouble, DayOutcome> = {
  damaged: "failed",
  failed: "failed",
  missed: "missing",
  stale: "stale",
};

const goodSnapshotTexts: Record<WeekBlock["good"], string> = {
  stored: "has a good snapshot",
  deleted: "had a good snapshot, no longer kept",
  none: "no good snapshot",
};

/** The worst that happened. A snapshot that was deleted later still went well. */
export function findWorstOutcome(block: WeekBlock): DayOutcome {
  const worst = weekTroubles.find((name) => block[name] > 0);
  if (worst !== undefined) return outcomes[worst];
  return block.good === "none" ? "none" : "good";
}

const formatProblemCounts = (blocks: readonly WeekBlock[]): string[] =>
  weekTroubles
    .map((name) => ({ name, count: sumBy(blocks, (block) => block[name]) }))
    .filter(({ count }) => count !== 0)
    .map(({ name, count }) => `${formatCount(count)} ${name}`);

export const describeWeekBlock = (block: WeekBlock): string =>
  [goodSnapshotTexts[block.good], ...formatProblemCounts([block])].join(", ");

export function describeWeek(blocks: readonly WeekBlock[]): string {
  const troubles = formatProblemCounts(blocks);
  if (troubles.length > 0) return troubles.join(", ");
  return blocks.some(({ good }) => good !== "none") ? "None stale or failed" : "No snapshots";
}
