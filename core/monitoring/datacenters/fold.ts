import { formatUtcShort, toUtcDayKey } from "#core/kernel/time-words.ts";
import { pluralize } from "#core/kernel/words.ts";
import type { Zone } from "#core/kernel/zone.ts";
import type { TimelineRow } from "./contract.ts";
import { say } from "./phrase.ts";
import { row } from "./timeline-rows.ts";

/** Which rows a request is for: those from `fromMs` up to, but without, `untilMs`. */
export type Position = { fromMs: number; untilMs: number | null; isUnfolded: boolean };

export const toCursor = ({ fromMs, untilMs, isUnfolded }: Position): string =>
  Buffer.from(`${fromMs} ${untilMs} ${Number(isUnfolded)}`).toString("base64url");

/** @returns null if the cursor is missing or invalid. */
export function readCursor(text: string | undefined): Position | null {
  const found = /^(\d{1,14}) (\d{1,14}) ([01])$/.exec(Buffer.from(text ?? "", "base64url").toString());
  return found && { fromMs: Number(found[1]), untilMs: Number(found[2]), isUnfolded: found[3] === "1" };
}

/** A row, and the time of the oldest entry that it stands for. */
export type Folded = { row: TimelineRow; oldestMs: number };

/**
 * Folds consecutive routine snapshots of one day into one row, and so failures with the same text.
 * @param rows newest first
 */
export function fold(
  rows: readonly TimelineRow[],
  isRoutine: (one: TimelineRow) => boolean,
  nowMs: number,
  zone: Zone,
): Folded[] {
  const groupOf = (one: TimelineRow): string | null =>
    isRoutine(one)
      ? JSON.stringify([
          toUtcDayKey(zone.toLocal(Date.parse(one.at))),
          one.kind,
          one.kind === "failed" && one.detail,
        ])
      : null;
  const runs: { group: string | null; rows: [TimelineRow, ...TimelineRow[]] }[] = [];
  for (const one of rows) {
    const [last, group] = [runs.at(-1), groupOf(one)];
    if (group !== null && last?.group === group) last.rows.push(one);
    else runs.push({ group, rows: [one] });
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
    const title = say(`${pluralize(run.length, "snapshot")} with no unusual changes`);
    const cursor = toCursor({ fromMs: oldestMs, untilMs: Date.parse(newest.at) + 1, isUnfolded: true });
    // The oldest one names it, so that an unfolded row stays open when a snapshot joins it.
    return {
      row: row({ id: `folded:${oldest.id}`, kind: "folded", at: newest.at, hasTime: false, title, cursor }),
      oldestMs,
    };
  });
}

/** The first `limit` rows, and all further ones with the time of the last, because a cursor is only a time. */
export function firstRows(all: readonly Folded[], limit: number): Folded[] {
  let end = Math.min(limit, all.length);
  while (end < all.length && Date.parse(all[end]?.row.at ?? "") === all[end - 1]?.oldestMs) end += 1;
  return all.slice(0, end);
}
