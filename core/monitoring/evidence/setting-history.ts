import { z } from "zod";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { parseChanges } from "#core/platform/audit/index.ts";
import { computeProofLimitDays } from "#core/restore/drills/index.ts";
import type { EvidenceReport } from "./contract.ts";
import { isInScope } from "./slices.ts";
import type { AuditRow } from "./store.ts";
import { always, type TimeSpan } from "./time-spans.ts";

// What the settings of a datacenter were at each time, from today's rows and the audit log. Entries are oldest first.

export const settingActions = [
  "cluster.not_needed",
  "cluster.needed",
  "drill.schedule",
  "drill.unschedule",
  "destination.set",
  "destination.remove",
];

/** @param markedAt since when the safeguard is marked today, which the log may no longer have. */
export function listNotNeededSpans(
  entries: readonly AuditRow[],
  { clusterId, safeguard, markedAt }: { clusterId: string; safeguard: string; markedAt: string | undefined },
): TimeSpan[] {
  const marks = entries.filter(
    (entry) => entry.action.endsWith("needed") && entry.clusterId === clusterId && entry.detail === safeguard,
  );
  const spans = marks
    .map(({ action, at }, position) =>
      action === "cluster.needed"
        ? null
        : { fromMs: at.getTime(), untilMs: marks[position + 1]?.at.getTime() ?? always.untilMs },
    )
    .filter((span) => span !== null);
  return markedAt === undefined ? spans : [...spans, { ...always, fromMs: Date.parse(markedAt) }];
}

const drillSchedule = z.object({ cron: z.string(), enabled: z.boolean() });

/** How long a proof lasted at each time, by the drill schedule of that time. The spans cover all time. */
export function listProofLimits(
  entries: readonly AuditRow[],
  dc: Datacenter,
  currentSchedule: z.infer<typeof drillSchedule> | null,
): (TimeSpan & { days: number })[] {
  const changes = entries.filter(
    ({ action, clusterId, datacenter }) =>
      action.startsWith("drill.") && clusterId === dc.clusterId && datacenter === dc.datacenter,
  );
  const earlierSchedules = changes.map(
    ({ changesJson }) => drillSchedule.safeParse(parseChanges(changesJson)?.before).data ?? null,
  );
  return [...earlierSchedules, currentSchedule].map((schedule, position) => ({
    fromMs: changes[position - 1]?.at.getTime() ?? always.fromMs,
    untilMs: changes[position]?.at.getTime() ?? always.untilMs,
    days: computeProofLimitDays(schedule),
  }));
}

const destinationState = z
  .object({
    name: z.string(),
    enabled: z.boolean(),
    clusterId: z.string().nullable(),
    datacenter: z.string().nullable(),
    location: z.string().nullish(),
  })
  .nullable();
const destinationChange = z.object({ before: destinationState, after: destinationState });
type DestinationState = z.infer<typeof destinationState>;
type DestinationStop = NonNullable<EvidenceReport["datacenters"][number]["offHost"]["stop"]>;

/**
 * Prepares a search for the times in which a datacenter provably had no enabled off-host destination. It goes back from
 * today's destinations, and undoes each change. A folder counts as off-host unless it is on this host today.
 * @param loggedSinceMs nothing is known before this time.
 */
export function createDestinationHistory(
  entries: readonly AuditRow[],
  destinations: readonly (NonNullable<DestinationState> & { isOffHost: boolean })[],
  loggedSinceMs: number,
): (dc: Datacenter) => (TimeSpan & { stop: DestinationStop | null })[] {
  const onHostLocations = new Set(
    destinations.filter(({ isOffHost }) => !isOffHost).map(({ location }) => location),
  );
  const changes = entries
    .filter(({ action }) => action.startsWith("destination."))
    .map((entry) => ({ entry, change: destinationChange.safeParse(parseChanges(entry.changesJson)).data }))
    .reverse();
  return (dc) => {
    const countIfUsable = (state: DestinationState): number =>
      Number(
        state?.enabled === true &&
          isInScope(state, dc) &&
          !(state.location && onHostLocations.has(state.location)),
      );
    const spans: (TimeSpan & { stop: DestinationStop | null })[] = [];
    let usableCount = destinations.reduce((sum, destination) => sum + countIfUsable(destination), 0);
    let { untilMs } = always;
    let sinceMs = loggedSinceMs;
    for (const { entry, change } of changes) {
      const earlierCount = change && usableCount - countIfUsable(change.after) + countIfUsable(change.before);
      // The entry is from a version that recorded less, or doesn't fit the later ones.
      if (change === undefined || earlierCount === undefined || earlierCount < 0) {
        sinceMs = entry.at.getTime();
        break;
      }
      if (usableCount === 0 && earlierCount > 0)
        spans.push({ fromMs: entry.at.getTime(), untilMs, stop: toDestinationStop(entry, change) });
      if (usableCount > 0) untilMs = entry.at.getTime();
      usableCount = earlierCount;
    }
    return usableCount === 0 ? [...spans, { fromMs: sinceMs, untilMs, stop: null }] : spans;
  };
}

const toDestinationStop = (
  { at, actorName, entry }: AuditRow,
  { before, after }: z.infer<typeof destinationChange>,
): DestinationStop => ({
  at: at.toISOString(),
  byName: actorName,
  entry,
  destination: before?.name ?? "",
  action: after === null ? "removed" : after.enabled ? "changed" : "disabled",
});

/** When a destination was last disabled. null: the log doesn't have that entry. */
export const findDisabledTime = (entries: readonly AuditRow[], destinationId: string): Date | null =>
  entries.findLast(({ targetId, changesJson }) => {
    const changes = targetId === destinationId ? parseChanges(changesJson) : null;
    return changes?.before?.enabled === true && changes.after?.enabled === false;
  })?.at ?? null;
