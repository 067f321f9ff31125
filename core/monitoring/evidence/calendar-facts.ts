import { type Scope, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { CalendarFacts } from "./calendar.ts";
import type { SnapshotCoverage } from "./coverage.ts";
import { addSnapshotSpan } from "./rpo-periods.ts";
import type { EvidenceStore } from "./store.ts";
import type { DatacenterTally } from "./tallies.ts";

/** Reads what all datacenters share. @returns a function that completes a datacenter's tally for its calendar. */
export async function loadCalendarFactsReader(store: EvidenceStore) {
  const provingRestores = await store.listProvingRestores();

  return async (
    tally: DatacenterTally,
    coverage: SnapshotCoverage,
    lastEarlierSnapshot: Date | null,
  ): Promise<CalendarFacts> => {
    const { recent } = tally;
    const { since, end } = coverage.judged;
    const isOwn = (scope: Scope): boolean => toScopeKey(scope) === toScopeKey(tally);
    const earlierDrillAt = await store.findLastPassedDrillTime(tally, since);
    // A cluster that was just added has one RPO to get its first snapshot, as in `computeCoverage`.
    let earlierAt: Date | null = lastEarlierSnapshot ?? since;
    while (earlierAt !== null) {
      addSnapshotSpan(recent, earlierAt.getTime());
      if (!recent.unusable.has(earlierAt.getTime())) break;
      earlierAt = await store.findLastComparedTime(tally.clusterId, tally.datacenter, earlierAt);
    }
    return {
      judged: { fromMs: since.getTime(), untilMs: Math.max(since.getTime(), end.getTime()) },
      withSnapshot: recent.rpos.length === 0 ? null : recent.withSnapshot,
      daysWithoutSnapshot: coverage.snapshots.daysWithout,
      records: await store.listSafeguardSpans(tally, since, end),
      provenMs: [
        ...(earlierDrillAt === null ? [] : [earlierDrillAt.getTime()]),
        ...tally.drills
          .filter(({ state }) => state === "passed")
          .map(({ at, durationMs }) => Date.parse(at) + (durationMs ?? 0)),
        ...provingRestores.filter(isOwn).map(({ at }) => at.getTime()),
      ],
    };
  };
}
