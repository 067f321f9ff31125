import type { StateName } from "#app/_ui/status/states.ts";
import { formatBytes } from "#app/_ui/text/format.ts";
import type {
  PartialRestoreCounts,
  PartialRestoreDetail,
  PartialRestoreItem,
} from "#core/restore/partial/contract.ts";
import { countWrites } from "#core/restore/partial/names.ts";

type Action = PartialRestoreItem["action"];
type Result = NonNullable<PartialRestoreItem["result"]>;

export const itemActionTexts = {
  create: { word: "Create", sign: "+", tone: "good" },
  update: { word: "Update", sign: "~", tone: "warn" },
  delete: { word: "Delete", sign: "−", tone: "warn" },
  unchanged: { word: "Unchanged", sign: "=", tone: "idle" },
} as const satisfies Record<Action, { word: string; sign: string; tone: "good" | "warn" | "idle" }>;

export const resultStates = {
  applied: { state: "done", word: "Restored" },
  matched: { state: "done", word: "Already done" },
  conflict: { state: "warning", word: "Skipped" },
  refused: { state: "failed", word: "Rejected" },
  unknown: { state: "unknown", word: "Unknown" },
  undone: { state: "cancelled", word: "Undone" },
  undo_conflict: { state: "warning", word: "Not undone" },
} as const satisfies Record<Result, { state: StateName; word: string }>;

/** `812 B`, `812 B to 846 B`, `0 B`: the size of the live value and of the restored one. */
export function describeItemSize({ action, liveBytes, snapshotBytes }: PartialRestoreItem): string {
  if (action !== "update" || liveBytes === null) return formatBytes(snapshotBytes ?? liveBytes);
  if (liveBytes === snapshotBytes) return `${formatBytes(liveBytes)}, same size`;
  return `${formatBytes(liveBytes)} to ${formatBytes(snapshotBytes)}`;
}

/** The fields that an update changes, named as in Consul. */
export function describeChangedParts({ action, parts }: PartialRestoreItem): string {
  return action === "update" ? parts.join(", ") : "";
}

export type ItemFilterValue = Action | Result;
export type PlanItemFilter = { show: ItemFilterValue; word: string; count: number };

/** The filters with at least one item: planned actions, then results. */
export function listItemFilters(counts: PartialRestoreCounts): PlanItemFilter[] {
  const filters: PlanItemFilter[] = [
    { show: "conflict", word: "Skipped", count: counts.conflict },
    { show: "refused", word: "Rejected", count: counts.refused },
    { show: "unknown", word: "Unknown", count: counts.unknown },
    { show: "undo_conflict", word: "Not undone", count: counts.undoConflict },
    { show: "applied", word: counts.delete > 0 ? "Done" : "Restored", count: counts.applied },
    { show: "matched", word: "Already done", count: counts.matched },
    { show: "undone", word: "Undone", count: counts.undone },
    { show: "create", word: "Create", count: counts.create },
    { show: "update", word: "Update", count: counts.update },
    { show: "delete", word: "Delete", count: counts.delete },
    { show: "unchanged", word: "Unchanged", count: counts.unchanged },
  ];
  return filters.filter(({ count }) => count > 0);
}

/** Unchanged items would hide the writes, so they get one row at the end of the list. null: it lists everything. */
export const findDefaultFilter = ({ counts }: Pick<PartialRestoreDetail, "counts">): string | null =>
  countWrites(counts) > 0 && counts.unchanged > 0 ? "create,update,delete" : null;

const shows: readonly string[] = [...Object.keys(itemActionTexts), ...Object.keys(resultStates)];

/** URLs can contain any text. */
export function isItemFilterValue(text: string): text is ItemFilterValue {
  return shows.includes(text);
}
