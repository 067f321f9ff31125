import { findRestoreObstacle } from "#core/platform/clusters/names.ts";
import type { DatacenterAction, DatacenterStatusKind, OfferKind } from "../contract.ts";
import { shouldKeepProofSnapshots } from "../outages/offers.ts";
import { buildPhrase } from "../phrase.ts";
import { findRebuildPreferringStale, isOfferForNewServers, restoreOntoNewServersLabel } from "./rebuilt.ts";
import { type DatacenterSituation, findLossForHeadline } from "./situation.ts";
import { formatStatusTime, type StatusDraft } from "./status-rule.ts";

const dangerText = "old values and revoked tokens may be back";
const offerReasonTexts: Record<OfferKind, string[]> = {
  new_servers: ["All its servers are new, and this stale snapshot has the most recent data of the old ones."],
  behind: [`The servers that came back were behind, so ${dangerText}.`],
  maybe_behind: [
    `It came back without most of its servers, so ${dangerText}.`,
    "If you used peers.json, config entries may be missing, too.",
  ],
};
const milderKinds: readonly DatacenterStatusKind[] = ["gap", "unknown", "protected"];

/**
 * Adds the snapshot with writes that the datacenter may have lost. Applications can write again by now, and a full restore would discard
 * that, so the main button leads to the differences.
 */
export function addLostWritesOffer(status: StatusDraft, situation: DatacenterSituation): StatusDraft {
  const { offer, nextOffer, health, live, name, newerStale } = situation;
  if (offer === undefined || findRestoreObstacle(health) !== null) return status;
  const { kind, snapshotId, takenAt, proof } = offer;
  // While the new servers are empty, their own status offers the snapshot.
  if (isOfferForNewServers(situation) && findRebuildPreferringStale(situation) !== null) return status;
  const snapshot = `the ${formatStatusTime(takenAt, situation)} snapshot`;
  // The timeline's entry has the proof and its possible causes.
  const { headline, label, statements } =
    proof === undefined
      ? {
          headline: `${name} may be missing writes that ${snapshot} has`,
          label: "Writes may be missing",
          statements: offerReasonTexts[kind],
        }
      : {
          headline: `${name} went back in time`,
          label: "Went back in time",
          statements: [
            "Old values and revoked tokens may be back.",
            `Snapkeep offers ${snapshot} to restore lost writes.`,
          ],
        };
  // Only the first statement is certain to be shown.
  const reviewOrderText =
    nextOffer &&
    `Old values and revoked tokens may be back, so review ${snapshot} first, and dismiss it to get to another, older snapshot.`;
  const fullLabel = newerStale?.id === snapshotId ? restoreOntoNewServersLabel : "Restore everything…";
  const actions: DatacenterAction[] = [
    { kind: "link", label: "Review lost writes…", href: `/comparisons?a=${snapshotId}&b=live&view=lost` },
    ...(proof?.showsAccident ? [] : [{ kind: "restoreAll", label: fullLabel, snapshotId } as const]),
    { kind: "dismiss", label: "Dismiss…", snapshotId, isKept: shouldKeepProofSnapshots(proof) },
  ];
  // The buttons of such a loss would bring back the deleted records, but not the changed ones.
  const beforeLoss = live.large?.snapshot ?? findLossForHeadline(live)?.snapshot;
  const isLossOfOutage =
    ["loss", "removal"].includes(status.kind) && !!beforeLoss && beforeLoss.takenAt <= takenAt;
  const { otherProblems = [] } = status;
  if (!isLossOfOutage && !milderKinds.includes(status.kind))
    return {
      ...status,
      otherProblems: [
        ...otherProblems,
        `${name} ${proof === undefined ? "may have lost writes" : "went back in time"}, so ${dangerText}`,
        ...(nextOffer ? ["an older snapshot follows once you dismiss the offered one"] : []),
      ],
      actions: [
        ...status.actions,
        ...actions.map((action) =>
          action.kind === "restoreAll" ? { ...action, label: "Restore the offered snapshot…" } : action,
        ),
      ],
    };
  return {
    ...(isLossOfOutage ? status : { kind: "warning", tone: "warning", label }),
    headline: buildPhrase(headline),
    statements: reviewOrderText ? [reviewOrderText] : statements,
    otherProblems: isLossOfOutage ? [status.headline, ...otherProblems] : [],
    actions,
  };
}
