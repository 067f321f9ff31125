import type { RestoreRecord } from "#core/restore/full/index.ts";
import { judgeAddressOutcome } from "../conditions/address-alerts.ts";
import { explainTokenExpiryEnd } from "../conditions/api-token-alerts.ts";
import { chainAlertDays } from "../conditions/audit-chain-alerts.ts";
import type { AlertOutcome, AlertOutcomeRule, ConditionContext, OpenAlert } from "../conditions/condition.ts";
import { endBecause } from "../conditions/condition-text.ts";
import type { ConditionName } from "../conditions/find-conditions.ts";
import { judgeLossOutcome } from "../conditions/loss-alerts.ts";
import { judgeLostWritesOutcome } from "../conditions/outage-alerts.ts";
import { judgeStallOutcome } from "../conditions/stalled-work.ts";
import {
  createOutageRule,
  createResolveWhenRule,
  findAlertDatacenter,
  judgeFailedSnapshotOutcome,
  judgeOverdueDrillOutcome,
  judgeTokenOutcome,
} from "./datacenter-outcomes.ts";
import {
  judgeBackupsOutcome,
  judgeCopiesOutcome,
  judgeExposureOutcome,
  judgeLocksOutcome,
  releaseActions,
} from "./destination-outcomes.ts";

const getLastKeySegment = ({ key }: OpenAlert): string => key.slice(key.lastIndexOf("/") + 1);
/** For conditions whose every check sees the subject itself, or keeps the alert as before. */
const resolveAlways: AlertOutcomeRule = () => ({ type: "works" });
const resolveWithGoodSnapshot = createResolveWhenRule(
  ({ lastGood }) => lastGood !== null,
  "No good snapshot is left.",
);

const judgeRequestOutcome: AlertOutcomeRule = async (alert, { sources }) => {
  const targetId = getLastKeySegment(alert);
  // The audit log has such an end as a decline.
  if ((await sources.approvals.findRequestState(targetId)) === "outdated")
    return endBecause("The request is outdated.");
  const decisions = {
    approved: ["approval.agree", "restore.approve"],
    declined: ["approval.decline", "restore.decline"],
    cancelled: ["restore.cancel"],
  };
  for (const [verb, actions] of Object.entries(decisions)) {
    const who = await sources.alertStore.findLastActor(actions, alert.since, { targetId });
    if (who !== null) return endBecause(`${who} ${verb} the request.`);
  }
  return endBecause("The request is no longer pending. The audit log has its outcome.");
};

const rules: Record<ConditionName, AlertOutcomeRule> = {
  "no-snapshot": resolveAlways,
  overdue: resolveWithGoodSnapshot,
  failing: judgeFailedSnapshotOutcome,
  "no-leader": createOutageRule("had no leader"),
  unreachable: createOutageRule("was unreachable"),
  "went-back": judgeLostWritesOutcome,
  address: judgeAddressOutcome,
  servers: createResolveWhenRule(
    ({ health }) => health.serversHealthy !== null && health.state === "ok",
    "Snapkeep can't check the servers now.",
  ),
  removal: judgeLossOutcome,
  loss: judgeLossOutcome,
  async size(alert, context) {
    const outcome = await resolveWithGoodSnapshot(alert, context);
    return outcome.type === "works" ? endBecause("The size is in line with recent snapshots now.") : outcome;
  },
  clock: () => endBecause("No snapshot has a timestamp in the future any more."),
  drill: resolveAlways,
  proof: judgeOverdueDrillOutcome,
  async restore(alert, { sources }) {
    const id = getLastKeySegment(alert);
    if ((await sources.restoreStore.listUnsettled(new Date(0))).some((restore) => restore.id === id))
      return { type: "expires" };
    const restore = await sources.restoreStore.find(id);
    return restore === null ? { type: "expires" } : endBecause(describeSettledRestore(restore));
  },
  async repairs(alert, { sources }) {
    const who = await sources.alertStore.findLastActor(["restore.dismiss_repairs"], alert.since, {
      targetId: getLastKeySegment(alert),
    });
    return who === null ? { type: "works" } : endBecause(`${who} dismissed the repairs.`);
  },
  approval: judgeRequestOutcome,
  revert: judgeRequestOutcome,
  copies: judgeCopiesOutcome,
  locks: judgeLocksOutcome,
  store: resolveAlways,
  async records({ key, since }, { sources }) {
    if (key === "unreadable")
      return endBecause("Snapkeep has found no unreadable value in the last day, or since it started.");
    if (key !== "old") return { type: "works" };
    const who = await sources.alertStore.findLastActor(releaseActions, since);
    return endBecause(who === null ? "They were released or deleted." : `${who} released the snapshots.`);
  },
  backup: judgeBackupsOutcome,
  "audit-feed": ({ key }, { sources }) =>
    sources.audit.feeds.has(key.slice("audit-feed/".length))
      ? { type: "works" }
      : endBecause("The receiver was removed from Snapkeep's settings."),
  "audit-chain": () =>
    endBecause(`This alert closes after ${chainAlertDays} days. Evidence reports still list the break.`),
  exposure: judgeExposureOutcome,
  certificate: resolveAlways,
  token: judgeTokenOutcome,
  "api-token": (alert, { nowMs }) => endBecause(explainTokenExpiryEnd(getLastKeySegment(alert), nowMs)),
  channels: () => endBecause("Each of these channels works again, or was saved or removed."),
  // Without the file, nothing says whether a team's entry works.
  settings: (alert, { sources }) =>
    getLastKeySegment(alert) === "teams" && sources.managed.getDeviations().lacksFile
      ? { type: "stays" }
      : { type: "works" },
  workers: judgeStallOutcome,
  proxy: () => endBecause("A proxy is trusted now, or no request has come through one for a day."),
};

function describeSettledRestore({ state, verdict, returnOf }: RestoreRecord): string {
  const what = returnOf === null ? "restore" : "rollback";
  if (state === "succeeded") return `The ${what} succeeded: the datacenter has the restored data.`;
  if (state !== "unknown" && state !== "interrupted")
    return `The ${what} failed, and didn't replace the datacenter's data.`;
  if (verdict === "both")
    return `The datacenter matches the snapshot, as it did before. It makes no difference whether the ${what} was applied.`;
  return "The outcome is still unknown, but a later restore was sent to the datacenter. See the result of that restore.";
}

/** Decides what becomes of an open alert whose problem is no longer found. */
export async function judgeAlertOutcome(
  alert: OpenAlert & { condition: ConditionName },
  context: ConditionContext,
): Promise<AlertOutcome> {
  return (await judgeRemovedScope(alert, context)) ?? rules[alert.condition](alert, context);
}

/** null: Snapkeep still monitors the alert's cluster and datacenter. */
async function judgeRemovedScope(alert: OpenAlert, context: ConditionContext): Promise<AlertOutcome | null> {
  const { clusterId, datacenter, since } = alert;
  if (clusterId === null || findAlertDatacenter(alert, context) !== undefined) return null;
  const { alertStore, clusters } = context.sources;
  const rest = "from Snapkeep. The problem may still exist.";
  if (!(await clusters.list()).some(({ id }) => id === clusterId)) {
    const who = await alertStore.findLastActor(["cluster.remove"], since, { targetId: clusterId });
    return endBecause(`${who ?? "A settings change"} removed the cluster ${rest}`);
  }
  if (datacenter === null) return null;
  const who = await alertStore.findLastActor(["cluster.remove_datacenter"], since, { clusterId, datacenter });
  if (who !== null) return endBecause(`${who} removed the datacenter ${rest}`);
  // After a start, the list of datacenters can be late.
  if (!context.datacenters.some((status) => status.clusterId === clusterId)) return { type: "stays" };
  return endBecause("Consul no longer lists the datacenter.");
}
