import { z } from "zod";
import { scopeFields } from "#core/kernel/operations/common-outputs.ts";
import { isRoleValidInScope } from "#core/kernel/operations/permission.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import { isMoreSevere, severities } from "#core/monitoring/channels/names.ts";
import { conditionNames, getConditionKind } from "../conditions/find-conditions.ts";
import { findCommonScope, toCauseKey } from "../names.ts";

const silencedAlert = z.object({
  key: z.string(),
  condition: z.enum(conditionNames),
  severity: z.enum(severities),
});
type Alert = z.infer<typeof silencedAlert>;

/**
 * One alert, or without it all alerts of a datacenter, of a cluster or of the installation. It is strict, because an
 * alert under another name would silence all of them.
 */
const silenceScope = z.strictObject({
  ...scopeFields,
  alert: silencedAlert.optional(),
});
export type SilenceScope = z.infer<typeof silenceScope>;

/** A silence as it is stored until its end. Times are milliseconds since 1970. */
const silence = z.object({
  id: z.string(),
  scopes: z.array(silenceScope),
  startsMs: z.number(),
  endsMs: z.number(),
  reason: z.string(),
  byName: z.string(),
  /** The wall clock minus the time that Snapkeep had been running, when the silence was created. */
  clockOffsetMs: z.number(),
});
export type Silence = z.infer<typeof silence>;
export const storedSilences = defineStoredJson("the silences", z.array(silence));

type Clock = Pick<SeenClock, "nowMs" | "seenMs">;

/** The time that Snapkeep has been running counts, too, so a clock that is set back makes no silence longer. */
export function getSilenceState({ startsMs, endsMs, clockOffsetMs }: Silence, clock: Clock) {
  const nowMs = Math.max(clock.nowMs(), clock.seenMs() + clockOffsetMs);
  if (nowMs >= endsMs) return "ended";
  return nowMs >= startsMs ? "active" : "planned";
}

/** An outage is only a notice while an election may end it, so its critical alert is the same outage. */
const outageConditions: readonly Alert["condition"][] = ["no-leader", "unreachable"];

/** A silence of one alert also covers its return and its cause, but not a higher severity: that is news. */
function isAlertInSilenceScope(
  { alert: silencedAlert, ...scope }: SilenceScope,
  alert: Scope & Alert,
): boolean {
  if (silencedAlert === undefined) return isRoleValidInScope(scope, alert);
  return (
    toCauseKey(silencedAlert.key) === toCauseKey(alert.key) &&
    (outageConditions.includes(silencedAlert.condition) ||
      !isMoreSevere(alert.severity, silencedAlert.severity))
  );
}

/** @returns a function that finds the active silence of an alert. Of several, it is the one that ends last. */
export function createSilenceFinder(silences: readonly Silence[], clock: Clock) {
  const active = silences
    .filter((silence) => getSilenceState(silence, clock) === "active")
    .sort((a, b) => b.endsMs - a.endsMs);
  return (alert: Scope & Alert): Silence | undefined =>
    active.find(({ scopes }) => scopes.some((scope) => isAlertInSilenceScope(scope, alert)));
}

/** "all alerts of dc1 in prod", "the alert Overdue of dc1 in prod", "3 alerts of prod". */
export function describeSilenceScopes(scopes: readonly SilenceScope[]): string {
  const [first, ...others] = scopes;
  const { clusterId, datacenter } = findCommonScope(scopes);
  const of =
    clusterId === null ? "" : ` of ${datacenter === null ? "" : `${datacenter} in `}${first?.clusterName}`;
  if (first?.alert === undefined) return `all alerts${of}`;
  if (others.length > 0) return `${formatCountWithNoun(scopes.length, "alert")}${of}`;
  return `the alert “${getConditionKind(first.alert.condition).label}”${of}`;
}
