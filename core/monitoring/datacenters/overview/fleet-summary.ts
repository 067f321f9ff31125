import { sumBy } from "#core/kernel/collections/sum.ts";
import { formatAndList, formatCount, formatShortList } from "#core/kernel/text/format-text.ts";
import type { UnreachedCluster } from "#core/platform/clusters/contract.ts";
import {
  type DatacenterStatusView,
  type DatacenterTone,
  datacenterStatusKinds,
  type FleetOverviewData,
  statusTones,
} from "../contract.ts";
import { joinSentences } from "../phrase.ts";

type Counts = FleetOverviewData["counts"];
type Ranked = Pick<DatacenterStatusView, "tone" | "kind">;

export const compareByStatus = (a: Ranked, b: Ranked): number =>
  statusTones.indexOf(b.tone) - statusTones.indexOf(a.tone) ||
  datacenterStatusKinds.indexOf(a.kind) - datacenterStatusKinds.indexOf(b.kind);

export function countTones(statuses: readonly Ranked[]): Counts {
  const counts = { good: 0, neutral: 0, warning: 0, bad: 0 };
  for (const { tone } of statuses) counts[tone] += 1;
  return counts;
}

const tonePredicateTexts: Record<DatacenterTone, readonly [one: string, more: string]> = {
  bad: ["is in trouble", "are in trouble"],
  warning: ["has warnings", "have warnings"],
  neutral: ["hasn't been checked yet", "haven't been checked yet"],
  good: ["is protected", "are protected"],
};

const formatToneVerbPhrase = (tone: DatacenterTone, counts: Counts): string =>
  tonePredicateTexts[tone][counts[tone] === 1 ? 0 : 1];

function describeOtherDatacenters(others: readonly DatacenterTone[], counts: Counts): string {
  const [first] = others;
  if (first === undefined) return "";
  const shares = others.map((tone) => `${formatCount(counts[tone])} ${formatToneVerbPhrase(tone, counts)}`);
  if (others.length > 1) return `Of the others, ${formatAndList(shares)}.`;
  return `The other ${counts[first] === 1 ? `datacenter ${formatToneVerbPhrase(first, counts)}` : shares[0]}.`;
}

/** One headline for several datacenters: how many have the worst tone. The sentence counts the others. */
export function summarizeFleet(
  counts: Counts,
  unreached: readonly UnreachedCluster[],
): FleetOverviewData["summary"] {
  const [worst, ...others] = statusTones.toReversed().filter((tone) => counts[tone] > 0);
  const total = sumBy(statusTones, (tone) => counts[tone]);
  const rest = describeOtherDatacenters(others, counts);
  const never =
    unreached.length === 0
      ? null
      : `Snapkeep has never connected to ${formatShortList(unreached.map(({ clusterName }) => clusterName))}`;
  if (worst === undefined)
    return {
      tone: never === null ? "neutral" : "bad",
      headline: never ?? "No datacenters yet",
      sentence: "",
    };
  const headline = `${formatDatacenterShare(counts[worst], total)} ${formatToneVerbPhrase(worst, counts)}`;
  if (never === null) return { tone: worst, headline, sentence: rest };
  const [first, second] = worst === "bad" ? [headline, never] : [never, headline];
  return { tone: "bad", headline: first, sentence: joinSentences(`${second}.`, rest) };
}

function formatDatacenterShare(count: number, total: number): string {
  if (count < total) return `${formatCount(count)} of ${formatCount(total)} datacenters`;
  if (total === 1) return "1 datacenter";
  return total === 2 ? "Both datacenters" : `All ${formatCount(total)} datacenters`;
}
