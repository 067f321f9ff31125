import type { RestoreRecord } from "#core/restore/full/index.ts";
import { afterAddress } from "./address-alerts.ts";
import type { ConditionContext, OpenAlert, Outcome, OutcomeRule } from "./condition.ts";
import {
  afterDrills,
  afterFailure,
  afterOutage,
  afterRejection,
  datacenterOf,
  once,
} from "./datacenter-outcomes.ts";
import {
  afterBackups,
  afterCopies,
  afterExposure,
  afterLocks,
  releaseActions,
} from "./destination-outcomes.ts";
import type { ConditionName } from "./find-conditions.ts";
import { afterLoss } from "./loss-alerts.ts";
import { afterWentBack } from "./outage-alerts.ts";
import { afterStall } from "./stalled-work.ts";

const lastPart = ({ key }: OpenAlert): string => key.slice(key.lastIndexOf("/") + 1);
/** For conditions whose every check sees the subject itself, or keeps the alert as before. */
const seen: OutcomeRule = () => "works";
const hasGoodSnapshot = once(({ lastGood }) => lastGood !== null, "No good snapshot is left.");

const rules: Record<ConditionName, OutcomeRule> = {
  "no-snapshot": seen,
  overdue: hasGoodSnapshot,
  failing: afterFailure,
  "no-leader": afterOutage("had no leader"),
  unreachable: afterOutage("was unreachable"),
  "went-back": afterWentBack,
  address: afterAddress,
  servers: once(
    ({ health }) => health.serversHealthy !== null && health.state === "ok",
    "Snapkeep can't check the servers now.",
  ),
  removal: afterLoss,
  loss: afterLoss,
  async size(alert, known) {
    const outcome = await hasGoodSnapshot(alert, known);
    return outcome === "works" ? { why: "The size is in line with recent snapshots now." } : outcome;
  },
  clock: () => ({ why: "No snapshot has a timestamp in the future any more." }),
  drill: seen,
  proof: afterDrills,
  async restore(alert, { ask }) {
    const id = lastPart(alert);
    if ((await ask.restores.unsettled(new Date(0))).some((restore) => restore.id === id))
      return { why: null };
    const restore = await ask.restores.find(id);
    return { why: restore && settledWords(restore) };
  },
  async repairs(alert, { ask }) {
    const who = await ask.alerts.actorOf(["restore.dismiss_repairs"], alert.since, {
      targetId: lastPart(alert),
    });
    return who === null ? "works" : { why: `${who} dismissed the repairs.` };
  },
  async approval(alert, { ask }) {
    const decisions = {
      approved: ["approval.agree", "restore.approve"],
      declined: ["approval.decline", "restore.decline"],
      cancelled: ["restore.cancel"],
    };
    for (const [verb, actions] of Object.entries(decisions)) {
      const who = await ask.alerts.actorOf(actions, alert.since, { targetId: lastPart(alert) });
      if (who !== null) return { why: `${who} ${verb} the request.` };
    }
    return { why: "The request is no longer pending. The audit log has its outcome." };
  },
  copies: afterCopies,
  locks: afterLocks,
  store: seen,
  async records({ key, since }, { ask }) {
    if (key === "unreadable")
      return { why: "Snapkeep has found no unreadable value in the last day, or since it started." };
    if (key !== "old") return "works";
    const who = await ask.alerts.actorOf(releaseActions, since);
    return { why: who === null ? "They were released or deleted." : `${who} released the snapshots.` };
  },
  backup: afterBackups,
  "audit-feed": ({ key }, { ask }) =>
    ask.audit.feeds.has(key.slice("audit-feed/".length))
      ? "works"
      : { why: "The receiver was removed from Snapkeep's settings." },
  exposure: afterExposure,
  certificate: seen,
  token: afterRejection,
  settings: seen,
  workers: afterStall,
  proxy: () => ({ why: "A proxy is trusted now, or no request has come through one for a day." }),
};

function settledWords({ state, verdict, returnOf }: RestoreRecord): string {
  const what = returnOf === null ? "restore" : "rollback";
  if (state === "succeeded") return `The ${what} succeeded: the datacenter has the restored data.`;
  if (state !== "unknown" && state !== "interrupted")
    return `The ${what} failed, and didn't replace the datacenter's data.`;
  if (verdict === "both")
    return `The datacenter matches the snapshot, as it did before. It makes no difference whether the ${what} was applied.`;
  return "The outcome is still unknown, but a later restore was sent to the datacenter. See the result of that restore.";
}

/** Decides what becomes of an open alert whose problem is no longer found. */
export async function outcomeOf(
  alert: OpenAlert & { condition: ConditionName },
  known: ConditionContext,
): Promise<Outcome> {
  return (await afterRemoval(alert, known)) ?? rules[alert.condition](alert, known);
}

/** null: Snapkeep still monitors the alert's cluster and datacenter. */
async function afterRemoval(alert: OpenAlert, known: ConditionContext): Promise<Outcome | null> {
  const { clusterId, datacenter, since } = alert;
  if (clusterId === null || datacenterOf(alert, known) !== undefined) return null;
  const { alerts, clusters } = known.ask;
  const rest = "from Snapkeep. The problem may still exist.";
  if (!(await clusters.list()).some(({ id }) => id === clusterId)) {
    const who = await alerts.actorOf(["cluster.remove"], since, { targetId: clusterId });
    return { why: `${who ?? "A settings change"} removed the cluster ${rest}` };
  }
  if (datacenter === null) return null;
  const who = await alerts.actorOf(["cluster.remove_datacenter"], since, { clusterId, datacenter });
  if (who !== null) return { why: `${who} removed the datacenter ${rest}` };
  // After a start, the list of datacenters can be late.
  if (!known.datacenters.some((one) => one.clusterId === clusterId)) return { stays: {} };
  return { why: "Consul no longer lists the datacenter." };
}
