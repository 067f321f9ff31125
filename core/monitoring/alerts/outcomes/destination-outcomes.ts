import type { DestinationRecord } from "#core/backup/destinations/index.ts";
import { isDatabaseRecipient } from "#core/backup/destinations/names.ts";
import type { AlertOutcome, AlertOutcomeRule, ConditionContext, OpenAlert } from "../conditions/condition.ts";
import { endBecause } from "../conditions/condition-text.ts";

export const releaseActions = ["retention.release", "retention.release_kept"];
const changeActions = ["destination.set", "destination.choose_database", "destination.remove"];

const resolveIf = (isSeen: boolean): AlertOutcome => (isSeen ? { type: "works" } : { type: "stays" });

/** The key of a destination's alert is a topic and the destination's ID. */
async function loadAlertSubject({ key, since }: OpenAlert, { sources }: ConditionContext) {
  const [topic, targetId = ""] = key.split("/");
  return {
    topic,
    destination: (await sources.copyStore.listDestinations()).find(({ id }) => id === targetId),
    async buildOutcomeNamingActor(change: string): Promise<AlertOutcome> {
      const who = await sources.alertStore.findLastActor(changeActions, since, { targetId });
      return endBecause(`${who ?? "A settings change"} ${change}.`);
    },
  };
}

export const judgeCopiesOutcome: AlertOutcomeRule = async (alert, context) => {
  if (alert.datacenter !== null) return judgeBadCopiesOutcome(alert, context);
  const { alertStore, listingTimes } = context.sources;
  const { topic, destination, buildOutcomeNamingActor } = await loadAlertSubject(alert, context);
  if (destination === undefined) return buildOutcomeNamingActor("removed the destination");
  if (topic === "unaccepted") {
    const who = await alertStore.findLastActor(["destination.accept", "retention.release_kept"], alert.since);
    return endBecause(who === null ? "They were released or deleted." : `${who} released the snapshots.`);
  }
  if (topic === "disabled")
    return destination.enabled
      ? buildOutcomeNamingActor("enabled the destination")
      : endBecause("The destination no longer has the only copy of any archive.");
  if (!destination.enabled) return buildOutcomeNamingActor("disabled the destination");
  if (topic === "listing")
    return resolveIf(isLocationAccepted(destination) && listingTimes.hasSucceeded(destination));
  const isBehind = await alertStore.hasPendingCopies(
    { destinationId: destination.id, copiedAt: null },
    alert.since,
  );
  return resolveIf(isLocationAccepted(destination) && destination.failingSince === null && !isBehind);
};

const isLocationAccepted = ({ heldFor }: DestinationRecord): boolean => heldFor === null;

/** A bad copy that is being written or read again isn't good yet. */
async function hasPendingDatacenterCopies(
  { clusterId, datacenter, since }: OpenAlert,
  { sources }: ConditionContext,
): Promise<boolean> {
  for (const { id: destinationId, enabled } of await sources.copyStore.listDestinations())
    if (
      enabled &&
      (await sources.alertStore.hasPendingCopies({ destinationId, clusterId, datacenter }, since))
    )
      return true;
  return false;
}

async function judgeBadCopiesOutcome(alert: OpenAlert, context: ConditionContext): Promise<AlertOutcome> {
  if (await hasPendingDatacenterCopies(alert, context)) return { type: "stays" };
  const who = await context.sources.alertStore.findLastActor(["destination.remove"], alert.since);
  const removal = who === null ? "" : ` ${who} removed a destination.`;
  return endBecause(`Each of these copies is good again, or is no longer kept.${removal}`);
}

export const judgeLocksOutcome: AlertOutcomeRule = async (alert, context) => {
  if (await hasPendingDatacenterCopies(alert, context)) return { type: "stays" };
  const who = await context.sources.alertStore.findLastActor(changeActions, alert.since);
  const change = who === null ? "" : ` ${who} changed or removed a destination.`;
  return endBecause(`Each of these locks was extended, or is no longer needed.${change}`);
};

export const judgeBackupsOutcome: AlertOutcomeRule = async (alert, context) => {
  const backups = await context.sources.backups();
  const { topic, destination, buildOutcomeNamingActor } = await loadAlertSubject(alert, context);
  if (topic !== "backup") {
    if ((await context.sources.copyStore.listDestinations()).length > 0) return resolveIf(backups.length > 0);
    const who = await context.sources.alertStore.findLastActor(["destination.remove"], alert.since);
    return endBecause(`${who ?? "A settings change"} removed the last destination.`);
  }
  if (destination === undefined) return buildOutcomeNamingActor("removed the destination");
  if (!destination.enabled || !isDatabaseRecipient(destination))
    return buildOutcomeNamingActor("stopped the backups to the destination");
  return resolveIf(
    backups.some(({ id, lastAt, fault }) => id === destination.id && lastAt !== null && fault === null),
  );
};

export const judgeExposureOutcome: AlertOutcomeRule = async (alert, context) => {
  const { topic, destination, buildOutcomeNamingActor } = await loadAlertSubject(alert, context);
  if (destination === undefined)
    return buildOutcomeNamingActor("removed the destination. Its files can still be read");
  if (topic === "encryption")
    return buildOutcomeNamingActor(
      destination.enabled ? "decided on its encryption" : "disabled the destination",
    );
  return topic === "database" && isDatabaseRecipient(destination)
    ? buildOutcomeNamingActor("decided that it gets the database")
    : { type: "works" };
};
