import type { z } from "zod";
import { mapWithEventLoopBreaks } from "#core/engine/db/index.ts";
import type { Loss } from "#core/inspect/changes/contract.ts";
import { type LossService, parseSince } from "#core/inspect/changes/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import {
  createTimeZoneConverter,
  normalizeTimeZone,
  type TimeZoneConverter,
} from "#core/kernel/time/time-zone.ts";
import type { TimelinePage, TimelineRow, timelineInput } from "../contract.ts";
import type { OutageService } from "../outages/service.ts";
import { buildLostWritesRow } from "../outages/timeline-row.ts";
import type { DatacenterStore, SnapshotEntry, TimelinePeriod } from "../store.ts";
import type { ChangeDigestReader } from "./change-digests.ts";
import { buildChangeRows, countSummaryKeys, describeMissingSummary, describeSummary } from "./change-rows.ts";
import {
  encodeTimelineCursor,
  foldRoutineRows,
  parseTimelineCursor,
  type TimelinePosition,
  takeFirstRows,
} from "./folding.ts";
import {
  buildAlertRow,
  buildDrillRow,
  buildEndedLossRow,
  buildLossRow,
  buildMarkedLossRow,
  buildPartialRestoreRow,
  buildRestoreRow,
  buildSnapshotRow,
  buildUncheckedRow,
  buildUndoRow,
  type LatestGoodMarker,
} from "./timeline-rows.ts";

/** How many snapshots one request reads: six weeks of hourly ones. */
const scannedMax = 1_000;

type Deps = {
  store: DatacenterStore;
  losses: Pick<LossService, "listEndedBeforeSnapshot" | "listMarked" | "readState">;
  outages: Pick<OutageService, "listWithPossibleDataLoss">;
  goodAmong: (ids: string[]) => Promise<ReadonlySet<string>>;
  clock: Clock;
};
/** Between rows with the same time, a snapshot comes before the changes that it shows. */
const compareNewestFirst = (a: TimelineRow, b: TimelineRow): number =>
  b.at.localeCompare(a.at) || Number(b.kind === "snapshot") - Number(a.kind === "snapshot");

/** Snapshots that no user took, named or pinned, and that aren't stale. */
const isFoldableSnapshot = ({ state, source, note, pinned }: SnapshotEntry): boolean =>
  state === "failed" ||
  (state === "verified" && source !== "manual" && source !== "safety" && note === "" && !pinned);

/** The history of a datacenter, newest first. A request reads a bounded part of it. */
export function createTimelineReader(
  { store, losses, outages, goodAmong, clock }: Deps,
  digestReader: ChangeDigestReader,
) {
  /** The snapshots and summaries of a period, which is shortened if it has too many, or more changes than `limit` rows. */
  async function scanPeriod(dc: Datacenter, wanted: TimelinePeriod, limit: number) {
    const snapshots = await store.listSnapshots(dc, wanted, scannedMax);
    const records = await store.listChangeSummaries(dc, wanted, scannedMax);
    const ends = [snapshots, records].map(
      (scannedRows) => scannedRows[scannedMax - 1]?.takenAt.getTime() ?? 0,
    );
    const scannedFrom = new Date(Math.max(wanted.from.getTime(), ...ends));
    const { digests, from = scannedFrom } = await digestReader.readDigests(
      dc,
      records.filter(({ takenAt, beforeAt }) => takenAt >= scannedFrom && beforeAt !== null),
      limit,
    );
    // A snapshot stays visible if it wasn't compared with the next one, also at the top of a later page.
    const next = wanted.until === null ? null : await store.findNextChangeSummary(dc, wanted.until);
    const earlier = records
      .filter(({ beforeAt }) => beforeAt !== null && beforeAt < from)
      .map(({ beforeId }) => beforeId)
      .filter((id) => id !== null);
    const good = snapshots.filter(({ state }) => state === "verified" || state === "stale");
    const keptIds = new Set([...good.map(({ id }) => id), ...(await goodAmong(earlier))]);
    return {
      period: { from, until: wanted.until },
      snapshots: snapshots.filter(({ takenAt }) => takenAt >= from),
      summaries: records.filter(({ takenAt }) => takenAt >= from),
      digests,
      keptIds,
      uncompared: [...(next === null ? [] : [next]), ...records].filter(
        ({ beforeId, beforeAt }) => beforeId !== null && beforeAt === null,
      ),
    };
  }

  async function loadEventRows(
    dc: Datacenter,
    label: string,
    period: TimelinePeriod,
    take: number,
  ): Promise<TimelineRow[]> {
    const nowMs = clock.nowMs();
    return [
      ...(await store.listAlerts(dc, period, take)).map((alert) => buildAlertRow(alert, label, nowMs)),
      ...(await losses.listEndedBeforeSnapshot(dc, period, take)).map(buildEndedLossRow),
      ...(await losses.listMarked(dc, period, take)).map(buildMarkedLossRow),
      ...(await store.listDrills(dc, period, take)).map(buildDrillRow),
      ...(await store.listRestores(dc, period, take)).map((restore) => buildRestoreRow(restore, nowMs)),
      ...(await store.listPartialRestores(dc, period, take)).map(buildPartialRestoreRow),
      ...(await store.listUndos(dc, period, take)).map(buildUndoRow),
    ];
  }

  async function loadLostWritesRows(dc: Datacenter): Promise<TimelineRow[]> {
    const lossOutages = await outages.listWithPossibleDataLoss(dc);
    if (lossOutages.length === 0) return [];
    const keptIds = await goodAmong(
      lossOutages.map(({ snapshotId }) => snapshotId).filter((id) => id !== null),
    );
    return lossOutages.map((outage) => buildLostWritesRow(outage, keptIds));
  }

  const hasNewerSnapshot = async (dc: Datacenter, takenAt: string): Promise<boolean> =>
    (await store.countSnapshots(dc, { from: new Date(Date.parse(takenAt) + 1), until: null })) > 0;

  async function loadTimelineRows(
    dc: Datacenter,
    at: TimelinePosition,
    limit: number,
    now: { latest: LatestGoodMarker | null; losses: Loss[]; zone: TimeZoneConverter; label: string },
  ) {
    const wanted = { from: new Date(at.fromMs), until: at.untilMs === null ? null : new Date(at.untilMs) };
    const { period, snapshots, summaries, digests, keptIds, uncompared } = await scanPeriod(
      dc,
      wanted,
      limit,
    );
    const summariesById = new Map(summaries.map((summary) => [summary.id, summary]));
    const snapshotRows = await mapWithEventLoopBreaks(snapshots, (snapshot) => {
      const summary = summariesById.get(snapshot.id);
      const contents =
        summary === undefined
          ? { keys: null, change: describeMissingSummary(snapshot, clock.nowMs()) }
          : { keys: countSummaryKeys(summary), change: describeSummary(summary, digests.get(snapshot.id)) };
      return buildSnapshotRow(snapshot, contents, now.latest);
    });
    if (at.isUnfolded)
      return { period, foldedRows: foldRoutineRows(snapshotRows, new Map(), clock.nowMs(), now.zone) };

    const lostWrites = await loadLostWritesRows(dc);
    const unfoldedIds = new Set([
      ...lostWrites.map(({ snapshotId }) => snapshotId),
      now.latest?.id,
      ...now.losses.flatMap((loss) => [
        loss.snapshot.snapshotId,
        loss.earlierSnapshot?.snapshotId,
        loss.missingIn?.snapshotId,
      ]),
      ...uncompared.flatMap(({ id, beforeId }) => [id, beforeId]),
    ]);
    const oldestBeforeMs = Math.min(...summaries.map(({ beforeAt }) => beforeAt?.getTime() ?? Infinity));
    const restoreTimes =
      oldestBeforeMs === Infinity ? [] : await store.listRestoreTimes(dc, new Date(oldestBeforeMs));
    // The row of a summary with thousands of folders takes milliseconds.
    const changeRows = await mapWithEventLoopBreaks(summaries, (summary) => {
      const digest = digests.get(summary.id);
      const hasOpenLoss = now.losses.some(({ missingIn }) => missingIn?.snapshotId === summary.id);
      return digest === undefined
        ? []
        : buildChangeRows(summary, digest, { keptIds, hasOpenLoss, restoreTimes });
    });
    const isInPeriod = ({ at: time }: TimelineRow) =>
      Date.parse(time) >= period.from.getTime() && Date.parse(time) < (at.untilMs ?? Infinity);
    const others = [
      ...now.losses.map(buildLossRow),
      ...changeRows.flat(),
      ...lostWrites,
      ...uncompared.map(buildUncheckedRow),
    ].filter(isInPeriod);
    const rows = [
      ...snapshotRows,
      ...others,
      ...(await loadEventRows(dc, now.label, period, limit + 1)),
    ].sort(compareNewestFirst);
    // Changes that weren't compared can't be called routine.
    const isRoutine = ({ id, state }: SnapshotEntry) =>
      state === "failed" || digests.get(id)?.foreground.length === 0;
    const routine = new Map(
      snapshots
        .filter(
          (snapshot) => isFoldableSnapshot(snapshot) && isRoutine(snapshot) && !unfoldedIds.has(snapshot.id),
        )
        .map(({ id }) => [id, digests.get(id)?.background ?? []]),
    );
    return { period, foldedRows: foldRoutineRows(rows, routine, clock.nowMs(), now.zone) };
  }

  /** @param latest the latest good snapshot, or a later copy that was found */
  return async function readTimeline(
    input: z.output<typeof timelineInput>,
    latest: { id: string; takenAt: string } | null,
    label: string,
  ): Promise<TimelinePage> {
    const { cursor, limit } = input;
    const since = parseSince(input.since, clock.nowMs());
    const openLosses = (await losses.readState(input)).losses;
    if (input.only === "losses") {
      const rows = openLosses.map(buildLossRow).sort(compareNewestFirst);
      return { rows, nextCursor: null, earlierCursor: null, snapshots: 0, key: null };
    }
    // The period always reaches back to the snapshots that the page offers.
    const offered = [
      ...(latest === null ? [] : [latest]),
      ...openLosses.filter(({ leads }) => leads).map((loss) => loss.earlierSnapshot ?? loss.snapshot),
    ];
    const fromMs = Math.max(
      0,
      Math.min(since.getTime(), ...offered.map(({ takenAt }) => Date.parse(takenAt))),
    );
    const at = parseTimelineCursor(cursor) ?? { fromMs, untilMs: null, isUnfolded: false };
    const zone = createTimeZoneConverter(normalizeTimeZone(input.timeZone));
    const { period, foldedRows } = await loadTimelineRows(input, at, limit, {
      latest: latest && { id: latest.id, hasNewer: await hasNewerSnapshot(input, latest.takenAt) },
      losses: openLosses,
      zone,
      label,
    });
    const page = takeFirstRows(foldedRows, limit);
    const untilMs =
      (page.length < foldedRows.length ? page.at(-1)?.oldestMs : undefined) ?? period.from.getTime();
    const hasMore = untilMs > at.fromMs;
    const before = { from: new Date(0), until: new Date(at.fromMs) };
    const hasEarlier =
      !hasMore &&
      !at.isUnfolded &&
      (await store.listSnapshots(input, before, 1)).length +
        (await store.listChangeSummaries(input, before, 1)).length >
        0;
    return {
      rows: page.map(({ row }) => row),
      nextCursor: hasMore ? encodeTimelineCursor({ ...at, untilMs }) : null,
      earlierCursor: hasEarlier
        ? encodeTimelineCursor({ fromMs: 0, untilMs: at.fromMs, isUnfolded: false })
        : null,
      snapshots: await store.countSnapshots(input, { from: since, until: null }),
      key: null,
    };
  };
}
