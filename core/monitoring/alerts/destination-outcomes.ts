import type { DestinationRecord } from "#core/backup/destinations/index.ts";
import { getsDatabase } from "#core/backup/destinations/names.ts";
import type { ConditionContext, OpenAlert, Outcome, OutcomeRule } from "./condition.ts";

export const releaseActions = ["retention.release", "retention.release_kept"];
const changeActions = ["destination.set", "destination.choose_database", "destination.remove"];

const worksIf = (isSeen: boolean): Outcome => (isSeen ? "works" : { stays: {} });

/** The key of a destination's alert is a topic and the destination's ID. */
async function subjectOf({ key, since }: OpenAlert, { ask }: ConditionContext) {
  const [topic, targetId = ""] = key.split("/");
  return {
    topic,
    destination: (await ask.copies.destinations()).find(({ id }) => id === targetId),
    async endedBy(act: string): Promise<Outcome> {
      const who = await ask.alerts.actorOf(changeActions, since, { targetId });
      return { why: `${who ?? "A settings change"} ${act}.` };
    },
  };
}

export const afterCopies: OutcomeRule = async (alert, known) => {
  if (alert.datacenter !== null) return afterBadCopies(alert, known);
  const { alerts, listingTimes } = known.ask;
  const { topic, destination, endedBy } = await subjectOf(alert, known);
  if (destination === undefined) return endedBy("removed the destination");
  if (topic === "unaccepted") {
    const who = await alerts.actorOf(["destination.accept", "retention.release_kept"], alert.since);
    return { why: who === null ? "They were released or deleted." : `${who} released the snapshots.` };
  }
  if (topic === "disabled")
    return destination.enabled
      ? endedBy("enabled the destination")
      : { why: "The destination no longer has the only copy of any archive." };
  if (!destination.enabled) return endedBy("disabled the destination");
  if (topic === "listing") return worksIf(isRight(destination) && listingTimes.hasSucceeded(destination));
  const isBehind = await alerts.hasPendingCopies(
    { destinationId: destination.id, copiedAt: null },
    alert.since,
  );
  return worksIf(isRight(destination) && destination.failingSince === null && !isBehind);
};

const isRight = ({ heldFor }: DestinationRecord): boolean => heldFor === null;

/** A bad copy that is being written or read again isn't good yet. */
async function arePending(
  { clusterId, datacenter, since }: OpenAlert,
  { ask }: ConditionContext,
): Promise<boolean> {
  for (const { id: destinationId, enabled } of await ask.copies.destinations())
    if (enabled && (await ask.alerts.hasPendingCopies({ destinationId, clusterId, datacenter }, since)))
      return true;
  return false;
}

async function afterBadCopies(alert: OpenAlert, known: ConditionContext): Promise<Outcome> {
  if (await arePending(alert, known)) return { stays: {} };
  const who = await known.ask.alerts.actorOf(["destination.remove"], alert.since);
  const removal = who === null ? "" : ` ${who} removed a destination.`;
  return { why: `Each of these copies is good again, or is no longer kept.${removal}` };
}

export const afterLocks: OutcomeRule = async (alert, known) => {
  if (await arePending(alert, known)) return { stays: {} };
  const who = await known.ask.alerts.actorOf(changeActions, alert.since);
  const change = who === null ? "" : ` ${who} changed or removed a destination.`;
  return { why: `Each of these locks was extended, or is no longer needed.${change}` };
};

export const afterBackups: OutcomeRule = async (alert, known) => {
  const backups = await known.ask.backups();
  const { topic, destination, endedBy } = await subjectOf(alert, known);
  if (topic !== "backup") {
    if ((await known.ask.copies.destinations()).length > 0) return worksIf(backups.length > 0);
    const who = await known.ask.alerts.actorOf(["destination.remove"], alert.since);
    return { why: `${who ?? "A settings change"} removed the last destination.` };
  }
  if (destination === undefined) return endedBy("removed the destination");
  if (!destination.enabled || !getsDatabase(destination))
    return endedBy("stopped the backups to the destination");
  return worksIf(
    backups.some(({ id, lastAt, fault }) => id === destination.id && lastAt !== null && fault === null),
  );
};

export const afterExposure: OutcomeRule = async (alert, known) => {
  const { topic, destination, endedBy } = await subjectOf(alert, known);
  if (destination === undefined) return endedBy("removed the destination. Its files can still be read");
  return topic === "database" && getsDatabase(destination)
    ? endedBy("decided that it gets the database")
    : "works";
};
