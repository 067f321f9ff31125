import { dayMs, minuteMs } from "#core/kernel/durations.ts";
import { datacenterHref } from "#core/platform/clusters/names.ts";
import type { ConditionContext, OpenAlert, Outcome, OutcomeRule } from "./condition.ts";
import { link, nameOf } from "./condition-words.ts";
import { proofDaysMost } from "./names.ts";
import type { DatacenterStatus } from "./system-status.ts";

/** A live check that fails for another reason must not keep an outage open for ever. */
const liveCheckWaitMs = 30 * minuteMs;

export const datacenterOf = ({ clusterId, datacenter }: OpenAlert, { datacenters }: ConditionContext) =>
  datacenters.find((one) => one.clusterId === clusterId && one.datacenter === datacenter);

/** The alerts of a whole cluster need no further proof. */
const inDatacenter =
  (
    rule: (facts: DatacenterStatus, alert: OpenAlert, known: ConditionContext) => Outcome | Promise<Outcome>,
  ): OutcomeRule =>
  (alert, known) => {
    const facts = datacenterOf(alert, known);
    return facts === undefined ? "works" : rule(facts, alert, known);
  };

/** Resolves an alert once this is seen. @param detail what the alert says until then. */
export const once = (isSeen: (facts: DatacenterStatus) => boolean, detail: string): OutcomeRule =>
  inDatacenter((facts) => (isSeen(facts) ? "works" : { stays: { detail } }));

/** An outage is over when the datacenter has a leader and its data. Empty new servers have a leader, too. */
export const afterOutage = (past: string): OutcomeRule =>
  inDatacenter(async (facts, { severity, since }, { ask, nowMs }) => {
    const { health, removal } = facts;
    // The remedy for the outage, such as a stale snapshot, no longer fits.
    const actionJson = JSON.stringify(link("Open", datacenterHref(facts)));
    const stays = (detail: string) => ({ stays: { title: `${nameOf(facts)} ${past}.`, detail, actionJson } });
    if (health.state === "unreachable") return stays("Now none of its servers responds.");
    if (health.state === "no_leader") return stays("Servers respond again, but they have no leader.");
    if (health.tokenProblem !== undefined)
      return stays("It has a leader again, but rejects Snapkeep's ACL token. Its data may be gone.");
    const { check, losses } = await ask.losses.of(facts);
    const lossTimes = [
      removal?.before,
      ...losses.filter((one) => one.severity === "critical").map((one) => one.firstSeenAt),
    ];
    if (lossTimes.some((at) => at !== undefined && new Date(at) >= since))
      return stays("It has a leader again, but records are missing.");
    const backMs = Date.parse(health.since ?? "");
    const isUnchecked = check.state !== "off" && Date.parse(check.checkedAt ?? "") < backMs;
    if (severity !== "notice" && isUnchecked && Math.abs(nowMs - backMs) < liveCheckWaitMs)
      return stays("It has a leader again. Snapkeep has yet to check its records.");
    return "works";
  });

/** Deleting a failed snapshot makes an older one the latest, which proves nothing. */
export const afterFailure = inDatacenter(({ lastGood }, { since, actionJson }, { nowMs }) => {
  const stays = { stays: { detail: "No snapshot has succeeded since." } };
  if (lastGood === null) return stays;
  // The alert links to its snapshot.
  const isRepaired = actionJson?.includes(lastGood.id);
  const isClockSetBack = since.getTime() > nowMs;
  const isLater = new Date(lastGood.verifiedAt ?? lastGood.takenAt) >= since;
  return isLater || isRepaired || isClockSetBack ? "works" : stays;
});

export const afterDrills = inDatacenter(({ lastProven }, _, { nowMs }) =>
  lastProven !== null && nowMs - Date.parse(lastProven.at) <= proofDaysMost * dayMs
    ? "works"
    : { stays: { severity: "notice" } },
);
