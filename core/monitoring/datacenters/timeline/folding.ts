import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { formatUtcShort, toUtcDayKey } from "#core/kernel/text/time-text.ts";
import type { TimeZoneConverter } from "#core/kernel/time/time-zone.ts";
import type { TimelineRow } from "../contract.ts";
import { buildPhrase } from "../phrase.ts";
import { type BackgroundTotal, sumBackground } from "./change-digests.ts";
import { describeBackground } from "./change-text.ts";
import { createTimelineRow } from "./timeline-rows.ts";

/** Which rows a request is for: those from `fromMs` up to, but without, `untilMs`. */
export type TimelinePosition = { fromMs: number; untilMs: number | null; isUnfolded: boolean };

export const encodeTimelineCursor = ({ fromMs, untilMs, isUnfolded }: TimelinePosition): string =>
  Buffer.from(`${fromMs} ${untilMs} ${Number(isUnfolded)}`).toString("base64url");

/** @returns null if the cursor is missing or invalid. */
export function parseTimelineCursor(text: string | undefined): TimelinePosition | null {
  const match = /^(\d{1,14}) (\d{1,14}) ([01])$/.exec(Buffer.from(text ?? "", "base64url").toString());
  return match && { fromMs: Number(match[1]), untilMs: Number(match[2]), isUnfolded: match[3] === "1" };
}

/** A row, and the time of the oldest entry that it stands for. */
type FoldedTimelineRow = { row: TimelineRow; oldestMs: number };

/**
 * Folds consecutive routine snapshots of one day into one row. The same goes for failures with the same text.
 * @param rows newest first
 * @param routine the background writes of each row that can fold, by its ID
 */
export function foldRoutineRows(
  rows: readonly TimelineRow[],
  routine: ReadonlyMap<string, readonly BackgroundTotal[]>,
  nowMs: number,
  zone: TimeZoneConverter,
): FoldedTimelineRow[] {
  const toGroupKey = (timelineRow: TimelineRow): string | null =>
    routine.has(timelineRow.id)
      ? JSON.stringify([
          toUtcDayKey(zone.toLocal(Date.parse(timelineRow.at))),
          timelineRow.kind,
          timelineRow.kind === "failed" && timelineRow.detail,
        ])
      : null;
  const runs: { group: string | null; rows: [TimelineRow, ...TimelineRow[]] }[] = [];
  for (const timelineRow of rows) {
    const last = runs.at(-1);
    const group = toGroupKey(timelineRow);
    if (group !== null && last?.group === group) last.rows.push(timelineRow);
    else runs.push({ group, rows: [timelineRow] });
  }
  return runs.map(({ rows: run }) => {
    const [newest] = run;
    const oldest = run.at(-1) ?? newest;
    const oldestMs = Date.parse(oldest.at);
    if (run.length === 1) return { row: newest, oldestMs };
    if (newest.kind === "failed") {
      const detail = `${run.length} attempts since ${formatUtcShort(oldest.at, nowMs)}. ${newest.detail}`;
      return { row: { ...newest, detail }, oldestMs };
    }
    const background = sumBackground(...run.map(({ id }) => routine.get(id) ?? []));
    const title = buildPhrase(
      formatCountWithNoun(run.length, "snapshot"),
      background.length === 0 ? " without changes" : " with only background writes in ",
      describeBackground(background),
    );
    const cursor = encodeTimelineCursor({
      fromMs: oldestMs,
      untilMs: Date.parse(newest.at) + 1,
      isUnfolded: true,
    });
    // The row's ID comes from its oldest snapshot, so that an unfolded row stays open when a new snapshot joins it.
    return {
      row: createTimelineRow({
        id: `folded:${oldest.id}`,
        kind: "folded",
        at: newest.at,
        hasTime: false,
        title,
        cursor,
        oldestAt: oldest.at,
      }),
      oldestMs,
    };
  });
}

/** The first `limit` rows, and all further ones with the time of the last, because a cursor is only a time. */
export function takeFirstRows(foldedRows: readonly FoldedTimelineRow[], limit: number): FoldedTimelineRow[] {
  let end = Math.min(limit, foldedRows.length);
  while (
    end < foldedRows.length &&
    Date.parse(foldedRows[end]?.row.at ?? "") === foldedRows[end - 1]?.oldestMs
  )
    end += 1;
  return foldedRows.slice(0, end);
}
