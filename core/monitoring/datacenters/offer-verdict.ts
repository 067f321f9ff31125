import { troubleOf } from "#core/platform/clusters/names.ts";
import type { DatacenterAction, DatacenterVerdict, OfferKind, VerdictKind } from "./contract.ts";
import { say, sentences } from "./phrase.ts";
import { rebuildOf, restoreOntoLabel } from "./rebuilt.ts";
import { leadingLoss, type Situation } from "./situation.ts";
import { time, withSentences } from "./verdict-rule.ts";

const reasons: Record<OfferKind, string> = {
  new_servers: "All its servers are new, and this stale snapshot has the most recent data of the old ones.",
  behind: "It was recovered from servers that were behind, so old values and deleted tokens may be back.",
  maybe_behind: "It was recovered without most of its servers, which can lose writes and config entries.",
};
const advice =
  "Compare, and restore what differs, except for what was changed since the outage. If an added ACL token had been revoked, delete it again. Then dismiss the snapshot.";
const milderKinds: readonly VerdictKind[] = ["gap", "unknown", "protected"];

/**
 * Adds the snapshot that an outage has left. Applications can write again by now, and a full restore would discard
 * that, so the main button leads to the differences.
 */
export function withOffer(verdict: DatacenterVerdict, all: Situation): DatacenterVerdict {
  const { offer, health, live, name, newerStale } = all;
  if (offer === undefined || troubleOf(health) !== null) return verdict;
  const { kind, snapshotId, takenAt } = offer;
  // While the new servers are empty, their own verdict offers the snapshot.
  if (kind === "new_servers" && rebuildOf(all) !== null) return verdict;
  const headline = `${name} may be missing writes that the ${time(takenAt, all)} snapshot has`;
  const restoreAll = { kind: "restoreAll", label: restoreOntoLabel, snapshotId } as const;
  const actions: DatacenterAction[] = [
    { kind: "link", label: "Compare with now", href: `/comparisons?a=${snapshotId}&b=live` },
    ...(newerStale?.id === snapshotId && newerStale.isComplete ? [restoreAll] : []),
    { kind: "dismiss", label: "Dismiss…", snapshotId },
  ];
  // The buttons of such a loss would bring back the deleted records, but not the changed ones.
  const beforeLoss = live.large?.snapshot ?? leadingLoss(live)?.snapshot;
  const isLossOfOutage =
    ["loss", "removal"].includes(verdict.kind) && !!beforeLoss && beforeLoss.takenAt <= takenAt;
  if (!isLossOfOutage && !milderKinds.includes(verdict.kind))
    return {
      ...withSentences(verdict, `${headline}.`, reasons[kind], advice),
      actions: [...verdict.actions, ...actions],
    };
  const sentence = sentences(reasons[kind], isLossOfOutage ? `${verdict.headline}.` : "", advice);
  return {
    ...verdict,
    ...(!isLossOfOutage && { kind: "warning", tone: "warning", label: "Writes may be missing" }),
    headline,
    headlineParts: say(headline),
    sentence,
    sentenceParts: say(sentence),
    actions,
  };
}
