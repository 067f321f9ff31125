import type { ListedCopyState } from "#core/backup/destinations/names.ts";
import { type BadgeSpec, type StateAndWord, toBadgeSpec } from "./states.ts";

/** Three states share this label, because the copy's own text gives the reason. */
const unusable = ["corrupt", "Can't be used"] as const;
const stateNames = {
  waiting: ["todo", "Waiting"],
  copying: ["running", "Copying"],
  good: ["verified", "Verified"],
  damaged: unusable,
  gone: unusable,
  unreadable: unusable,
} as const satisfies Record<ListedCopyState, StateAndWord>;

export function toCopyBadge(state: ListedCopyState): BadgeSpec {
  return toBadgeSpec(stateNames[state]);
}
