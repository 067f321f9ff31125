import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import { buildDatacenterHref, findRestoreObstacle } from "#core/platform/clusters/names.ts";
import { computeProofLimitDays } from "#core/restore/drills/index.ts";
import type {
  AlertOutcome,
  AlertOutcomeRule,
  ConditionContext,
  OpenAlert,
  OutageAftermath,
} from "../conditions/condition.ts";
import { createLinkAction, endBecause, formatDatacenterInCluster } from "../conditions/condition-text.ts";
import { droppedConfigEntriesAdvice, findOfferAlertKey } from "../conditions/outage-alerts.ts";
import type { MonitoredDatacenter } from "../conditions/system-status.ts";

/** A deletion check that fails for another reason must not keep an outage open for ever. */
const deletionCheckWaitMs = 30 * minuteMs;
const restoredOfferText = "The selected writes were restored from the offered snapshot.";
const closedOfferText =
  "The offer of its snapshot was dismissed or has expired. Writes may still be missing.";

export const findAlertDatacenter = (
  { clusterId, datacenter }: OpenAlert,
  { datacenters }: ConditionContext,
) =>
  datacenters.find((candidate) => candidate.clusterId === clusterId && candidate.datacenter === datacenter);

/** The alerts of a whole cluster need no further proof. */
const createDatacenterRule =
  (
    rule: (
      dc: MonitoredDatacenter,
      alert: OpenAlert,
      context: ConditionContext,
    ) => AlertOutcome | Promise<AlertOutcome>,
  ): AlertOutcomeRule =>
  (alert, context) => {
    const dc = findAlertDatacenter(alert, context);
    return dc === undefined ? { type: "works" } : rule(dc, alert, context);
  };

/** Resolves an alert once this is seen. @param detail what the alert says until then. */
export const createResolveWhenRule = (
  isSeen: (dc: MonitoredDatacenter) => boolean,
  detail: string,
): AlertOutcomeRule =>
  createDatacenterRule((dc) => (isSeen(dc) ? { type: "works" } : { type: "stays", detail }));

/** An outage is over when the datacenter has a leader and its data. Empty new servers have a leader, too. */
export const createOutageRule = (past: string): AlertOutcomeRule =>
  createDatacenterRule(async (dc, { key, severity, since }, { sources, nowMs }) => {
    const { health, removal: largeLoss } = dc;
    // The remedy for the outage, such as a stale snapshot, no longer fits.
    const actionJson = JSON.stringify(createLinkAction("Open", buildDatacenterHref(dc)));
    const keepOpen = (detail: string) =>
      ({ type: "stays", title: `${formatDatacenterInCluster(dc)} ${past}.`, detail, actionJson }) as const;
    // Otherwise, a flapping network could leave one open notice after the other.
    if (findRestoreObstacle(health) !== null && severity === "notice")
      return endBecause("Another outage has begun, which has its own alert.");
    if (health.state === "unreachable") return keepOpen("None of its servers is responding now.");
    if (health.state === "no_leader")
      return keepOpen("Its servers are responding again, but have no leader.");
    if (health.tokenProblem !== undefined)
      return keepOpen("It has a leader again, but rejects Snapkeep's ACL token. Its data may be gone.");
    const backMs = Date.parse(health.since ?? "");
    const { check, losses, large, isRead, hasSnapshot } = await readLossesSince(dc, backMs, sources);
    const lossTimes = [
      largeLoss?.before,
      ...losses.filter((loss) => loss.severity === "critical").map((loss) => loss.firstSeenAt),
    ];
    const isLargeLossNew = large !== null && large.id !== largeLoss?.id;
    if (isLargeLossNew || lossTimes.some((at) => at !== undefined && new Date(at) >= since))
      return keepOpen("It has a leader again, but records are missing.");
    const { offers, isInDoubt, ...left } = await sources.outages.readAftermath(dc, since);
    const open = await sources.alertStore.listOpenAlerts();
    const offer = offers.find((candidate) => (findOfferAlertKey(candidate, open) ?? key) === key);
    if (offer !== undefined) {
      const detail = `It has a leader again, but may be missing writes that the snapshot from ${formatUtcTimestamp(offer.takenAt)} has.`;
      const outcome = keepOpen(`${detail} ${offer.proofText ?? ""}`.trim());
      // Nobody was told about an outage of less than a minute, and only a proof has an alert of its own.
      const isNews = offer.isCertain && offer.proofText === null && severity !== "critical";
      return isNews ? { ...outcome, severity: "warning", isNews } : outcome;
    }
    if (isInDoubt) return keepOpen("It has a leader again. Snapkeep is checking its raft index.");
    const over = describeOutageEnd(left);
    // A deletion check only reads names, and new servers may have got theirs from an older file.
    if (hasNewServers(health, since) ? hasSnapshot : isRead) return over;
    const doubt = describeDoubtAfterOutage(health, since);
    if (doubt !== null) return keepOpen(doubt);
    const isCheckDue = check.checkedAt !== null && Math.abs(nowMs - backMs) < deletionCheckWaitMs;
    return severity !== "notice" && isCheckDue
      ? keepOpen("It has a leader again. Snapkeep hasn't checked its records yet.")
      : over;
  });

function describeOutageEnd({
  hasClosedOffer,
  wereWritesRestored,
  mayHaveDropped,
}: Omit<OutageAftermath, "offers" | "isInDoubt">): AlertOutcome {
  if (hasClosedOffer)
    return endBecause(`It has a leader again. ${wereWritesRestored ? restoredOfferText : closedOfferText}`);
  if (!mayHaveDropped) return { type: "works" };
  return {
    type: "ends",
    reason: `It has a leader again. ${droppedConfigEntriesAdvice.text}`,
    actionJson: JSON.stringify(droppedConfigEntriesAdvice.action),
  };
}

const hasNewServers = ({ newServersSince }: MonitoredDatacenter["health"], since: Date): boolean =>
  newServersSince !== undefined && new Date(newServersSince) >= since;

/** Why a leader doesn't show that the outage of this time is over, or null. */
export function describeDoubtAfterOutage(health: MonitoredDatacenter["health"], since: Date): string | null {
  const proof = "The next good snapshot will show whether its data is intact.";
  if (health.unclearAnswer !== undefined)
    return `It has a leader again, but a request failed: ${ensureFullStop(health.unclearAnswer)} ${proof}`;
  return hasNewServers(health, since) ? `It has a leader again, but all its servers are new. ${proof}` : null;
}

/** What a datacenter lacks. `isRead`: a deletion check or a verified snapshot has shown that since the given time. */
async function readLossesSince(
  dc: MonitoredDatacenter,
  sinceMs: number,
  { losses }: ConditionContext["sources"],
) {
  const isLater = (at: string | null | undefined): boolean => Date.parse(at ?? "") >= sinceMs;
  // In this order, so that the state has the losses of the snapshot.
  const hasSnapshot = isLater((dc.unloadable ?? dc.lastGood)?.takenAt) && (await losses.isSearched(dc));
  const state = await losses.readState(dc);
  return { ...state, hasSnapshot, isRead: hasSnapshot || isLater(state.check.checkedAt) };
}

/** A response that Snapkeep doesn't understand can be another way to reject the token. */
export const judgeTokenOutcome = createDatacenterRule(async (dc, { since }, { sources }) => {
  const { state, unclearAnswer } = dc.health;
  const isAccepted =
    state === "ok" &&
    (unclearAnswer === undefined || (await readLossesSince(dc, since.getTime(), sources)).isRead);
  return isAccepted ? { type: "works" } : { type: "stays", detail: "Snapkeep can't check the token now." };
});

/** Deleting a failed snapshot makes an older one the latest, which proves nothing. */
export const judgeFailedSnapshotOutcome = createDatacenterRule(
  ({ lastGood }, { since, actionJson }, { nowMs }) => {
    const stays = { type: "stays", detail: "There has been no good snapshot since then." } as const;
    if (lastGood === null) return stays;
    // The alert links to its snapshot.
    const isRepaired = actionJson?.includes(lastGood.id);
    const isClockSetBack = since.getTime() > nowMs;
    const isLater = new Date(lastGood.verifiedAt ?? lastGood.takenAt) >= since;
    return isLater || isRepaired || isClockSetBack ? { type: "works" } : stays;
  },
);

export const judgeOverdueDrillOutcome = createDatacenterRule(async (dc, _, { sources, nowMs }) => {
  const limitDays = computeProofLimitDays(await sources.drillStore.findEnabledSchedule(dc));
  const isProven = dc.lastProven !== null && nowMs - Date.parse(dc.lastProven.at) <= limitDays * dayMs;
  return isProven ? { type: "works" } : { type: "stays", severity: "notice" };
});
