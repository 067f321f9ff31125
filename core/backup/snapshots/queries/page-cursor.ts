import { createFieldError } from "#core/kernel/errors.ts";
import { defaultSort, type SnapshotSort } from "../names.ts";

/** A position between rows of the history. `rank` is the whole number that the order compares first. */
export type HistoryPosition = { rank: number; takenAt: Date; id: string };
export type HistoryCursor = HistoryPosition & { isBackwards: boolean };

/** Links contain cursors, so the directions keep their names from the default order. */
export function formatHistoryCursor(
  { isBackwards, takenAt, id, rank }: HistoryCursor,
  sort: SnapshotSort,
): string {
  const parts = [
    isBackwards ? "newer" : "older",
    takenAt.toISOString(),
    id,
    ...(sort === defaultSort ? [] : [sort, rank]),
  ];
  return Buffer.from(parts.join(" ")).toString("base64url");
}

/** @throws AppError `invalid_input`, also for a cursor of another order. */
export function parseHistoryCursor(text: string, sort: SnapshotSort): HistoryCursor {
  const parts = Buffer.from(text, "base64url").toString("utf8").split(" ");
  const [direction, time = "", id = "", cursorSort = defaultSort, rankText = "0"] = parts;
  const takenAt = new Date(time);
  const rank = Number(rankText);
  const hasPosition = !Number.isNaN(takenAt.getTime()) && id !== "" && Number.isSafeInteger(rank);
  if ((direction !== "older" && direction !== "newer") || !hasPosition || cursorSort !== sort) {
    throw createFieldError("cursor", "Invalid page. Go back to the first page.");
  }
  return { isBackwards: direction === "newer", rank, takenAt, id };
}
