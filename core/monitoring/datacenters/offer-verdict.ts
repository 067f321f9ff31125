import { troubleOf } from "#core/platform/clusters/names.ts";
import type { DatacenterAction, DatacenterVerdict, OfferKind, VerdictKind } from "./contract.ts";
import { possibleCauses, proofText } from "./outages/proofs.ts";
import { say, sentences } from "./phrase.ts";
import { isForNewServers, rebuildOf, restoreOntoLabel } from "./rebuilt.ts";
import { leadingLoss, type Situation } from "./situation.ts";
import { time, withSentences } from "./verdict-rule.ts";

const reasons: Record<OfferKind, string> = {
  new_servers: "All its servers are new, and this stale snapshot has the most recent data of the old ones.",
  behind: "The servers that came back were behind, so old values and deleted tokens may be back.",
  maybe_behind:
    "It came back without most of its servers. If you used peers.json, that can lose writes and config entries.",
};
const advice =
  "Review the lost writes, then dismiss the snapshot. A full restore also discards everything that was written since the snapshot.";
const milderKinds: readonly VerdictKind[] = ["gap", "unknown", "protected"];

/**
 * Adds the snapshot with writes that the datacenter may have lost. Applications can write again by now, and a full restore would discard
 * that, so the main button leads to the differences.
 */
export function withOffer(verdict: DatacenterVerdict, all: Situation): DatacenterVerdict {
  const { offer, health, live, name, newerStale } = all;
  if (offer === undefined || troubleOf(health) !== null) return verdict;
  const { kind, snapshotId, takenAt, proof } = offer;
  // While the new servers are empty, their own verdict offers the snapshot.
  if (isForNewServers(all) && rebuildOf(all) !== null) return verdict;
  const headline = `${name} may be missing writes that the ${time(takenAt, all)} snapshot has`;
  const reason =
    proof === undefined
      ? reasons[kind]
      : sentences(
          "It went back in time, so old values and deleted tokens may be back.",
          proofText(proof),
          possibleCauses,
        );
  const fullLabel = newerStale?.id === snapshotId ? restoreOntoLabel : "Restore everything…";
  const actions: DatacenterAction[] = [
    { kind: "link", label: "Review lost writes…", href: `/comparisons?a=${snapshotId}&b=live&view=lost` },
    { kind: "restoreAll", label: fullLabel, snapshotId },
    { kind: "dismiss", label: "Dismiss…", snapshotId },
  ];
  // The buttons of such a loss would bring back the deleted records, but not the changed ones.
  const beforeLoss = live.large?.snapshot ?? leadingLoss(live)?.snapshot;
  const isLossOfOutage =
    ["loss", "removal"].includes(verdict.kind) && !!beforeLoss && beforeLoss.takenAt <= takenAt;
  if (!isLossOfOutage && !milderKinds.includes(verdict.kind))
    return {
      ...withSentences(verdict, `${headline}.`, reason, advice),
      actions: [
        ...verdict.actions,
        ...actions.map((action) =>
          action.kind === "restoreAll" ? { ...action, label: "Restore the offered snapshot…" } : action,
        ),
      ],
    };
  const sentence = sentences(reason, isLossOfOutage ? `${verdict.headline}.` : "", advice);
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
