import type { UnreachedCluster } from "#core/clusters/contract.ts";
import { sentence } from "#core/kernel/sentence.ts";
import { formatCount } from "#core/kernel/words.ts";
import { type DatacenterVerdict, tones, type VerdictList, verdictKinds } from "./contract.ts";
import { sentences } from "./phrase.ts";

type Summary = VerdictList["summary"];
const namedMax = 3;

export const worstFirst = (a: DatacenterVerdict, b: DatacenterVerdict): number =>
  tones.indexOf(b.tone) - tones.indexOf(a.tone) ||
  verdictKinds.indexOf(a.kind) - verdictKinds.indexOf(b.kind);

/**
 * One headline for several datacenters.
 * @param verdicts worst first
 */
export function summaryOf(
  verdicts: readonly DatacenterVerdict[],
  unreached: readonly UnreachedCluster[],
): Summary {
  const never = unreached.map(
    ({ clusterName, problem }): Summary => ({
      tone: "bad",
      headline: `Snapkeep has never connected to ${clusterName}`,
      sentence: `${sentence(problem)} Check the address.`,
    }),
  );
  const all = [...never, ...verdicts];
  const [worst] = all;
  if (worst === undefined) return { tone: "neutral", headline: "No datacenters yet", sentence: "" };
  const troubled = all.filter(({ tone }) => tone === "bad");
  const urgent =
    troubled.length > 0 ? troubled : verdicts.filter(({ kind }) => kind === "loss" || kind === "warning");
  // An alert of a cluster or of Snapkeep itself is the headline of several datacenters.
  const headlines = [...new Set(urgent.map(({ headline }) => headline))];
  if (all.length === 1 || headlines.length === 1) return urgent[0] ?? worst;
  const outOf = (count: number) => `${formatCount(count)} of ${formatCount(all.length)} datacenters`;
  if (headlines.length > 1) {
    const more = headlines.length > namedMax ? "The list has the others." : "";
    return {
      tone: worst.tone,
      headline: `${outOf(urgent.length)} ${troubled.length > 0 ? "are in trouble" : "need attention"}`,
      sentence: sentences(...headlines.slice(0, namedMax).map(sentence), more),
    };
  }
  const every = all.length === 2 ? "Both datacenters" : `All ${formatCount(all.length)} datacenters`;
  if (worst.tone === "good") return { tone: "good", headline: `${every} are protected`, sentence: "" };
  const gaps = verdicts.filter(({ kind }) => kind === "gap").length;
  const count = gaps > 0 ? gaps : verdicts.filter(({ kind }) => kind === "unknown").length;
  const [one, many] =
    gaps > 0
      ? ["has a gap in its protection", "have gaps in their protection"]
      : ["isn't fully checked", "aren't fully checked"];
  return {
    tone: worst.tone,
    headline: `${count === all.length ? every : outOf(count)} ${count === 1 ? one : many}`,
    sentence: "Each has a good snapshot within its objective.",
  };
}
