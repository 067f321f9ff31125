import { offHostRecordsKeptDays } from "#core/backup/destinations/names.ts";
import { type Scope, toScopeKey } from "#core/kernel/operations/scope.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { CalendarFacts } from "./calendar.ts";
import type { EvidenceReport } from "./contract.ts";
import type { SnapshotCoverage } from "./coverage.ts";
import type { KnownDestination } from "./destinations.ts";
import { addCopySpan, addSnapshotSpan } from "./recent-times.ts";
import { createDestinationHistory, listNotNeededSpans, listProofLimits } from "./setting-history.ts";
import type { AuditRow, EvidenceStore } from "./store.ts";
import type { DatacenterTally } from "./tallies.ts";

export type CalendarSources = {
  store: EvidenceStore;
  /** The safeguards of a cluster that are marked as not needed. */
  listNotNeededSafeguards: (
    clusterId: string,
  ) => Promise<Omit<EvidenceReport["notNeeded"][number], "clusterName">[]>;
  /** How those marks and their audit entries name the two safeguards of the calendar. */
  safeguardLabels: Record<"copy" | "drill", string>;
};
type Installation = {
  settingEntries: readonly AuditRow[];
  destinations: readonly KnownDestination[];
  /** The time of the oldest audit entry. null: no entries were archived. */
  loggedSince: Date | null;
  now: Date;
};
type DatacenterTimes = {
  coverage: SnapshotCoverage;
  lastEarlierSnapshot: Date | null;
  clusterAddedAt: Date | null;
};

/** Reads what all datacenters share. @returns a function that completes a datacenter's tally for its calendar. */
export async function loadCalendarFactsReader(sources: CalendarSources, installation: Installation) {
  const { store, safeguardLabels } = sources;
  const { settingEntries, destinations, loggedSince, now } = installation;
  const loggedSinceMs = loggedSince?.getTime() ?? Number.NEGATIVE_INFINITY;
  const listSpansWithoutDestination = createDestinationHistory(settingEntries, destinations, loggedSinceMs);
  const copiesRecordedSinceMs = Math.max(
    ((await store.readOffHostStartTime()) ?? now).getTime(),
    now.getTime() - offHostRecordsKeptDays * dayMs,
  );
  const drillSchedules = await store.listDrillSchedules();
  const provingRestores = await store.listProvingRestores();

  return async (tally: DatacenterTally, times: DatacenterTimes): Promise<CalendarFacts> => {
    const { clusterId, recent, good } = tally;
    const { coverage, lastEarlierSnapshot, clusterAddedAt } = times;
    const { since, end } = coverage.judged;
    const isOwn = (scope: Scope): boolean => toScopeKey(scope) === toScopeKey(tally);
    const earlier = await store.readEarlierProtection(tally, since);

    // A cluster that was just added has one RPO to get its first snapshot, as in `computeCoverage`.
    addSnapshotSpan(recent, (lastEarlierSnapshot ?? since).getTime());
    if (recent.openCopy !== null) addCopySpan(recent, recent.openCopy, null);
    for (const copy of earlier.copies) {
      const wasOutdated = lastEarlierSnapshot !== null && lastEarlierSnapshot.getTime() > copy.takenMs;
      addCopySpan(recent, copy, wasOutdated ? copy.takenMs : good.firstMs);
    }

    const marks = await sources.listNotNeededSafeguards(clusterId);
    const listMarkedSpans = (safeguard: string) => {
      const markedAt = marks.find((mark) => mark.safeguard === safeguard)?.at;
      return listNotNeededSpans(settingEntries, { clusterId, safeguard, markedAt });
    };
    const firstSnapshotMs = Math.min(
      good.firstMs,
      ...[earlier.firstSnapshotAt, lastEarlierSnapshot].map((at) => at?.getTime() ?? good.firstMs),
    );
    return {
      judged: { fromMs: since.getTime(), untilMs: Math.max(since.getTime(), end.getTime()) },
      beganMs: Number.isFinite(firstSnapshotMs) ? firstSnapshotMs : (clusterAddedAt ?? since).getTime(),
      times: recent,
      daysWithoutSnapshot: coverage.snapshots.daysWithout,
      copiesRecordedSinceMs,
      withoutDestination: listSpansWithoutDestination(tally),
      provenMs: [
        ...earlier.drillTimes.map((at) => at.getTime()),
        ...tally.drills
          .filter(({ state }) => state === "passed")
          .map(({ at, durationMs }) => Date.parse(at) + (durationMs ?? 0)),
        ...provingRestores.filter(isOwn).map(({ at }) => at.getTime()),
      ],
      proofLimits: listProofLimits(settingEntries, tally, drillSchedules.find(isOwn) ?? null),
      notNeeded: {
        copy: listMarkedSpans(safeguardLabels.copy),
        drill: listMarkedSpans(safeguardLabels.drill),
      },
    };
  };
}
