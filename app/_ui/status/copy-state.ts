import type { ListedCopyState } from "#core/backup/destinations/names.ts";
import { type BadgeSpec, type StateName, states } from "./states.ts";

/** Three states share this label, because the copy's own text gives the reason. */
const unusable = ["corrupt", "Can't be used"] as const;
const stateNames = {
  waiting: ["todo", "Waiting"],
  copying: ["running", "Copying"],
  good: ["verified", "Verified"],
  damaged: unusable,
  gone: unusable,
  unreadable: unusable,
} as const satisfies Record<ListedCopyState, readonly [StateName, string]>;

export function toCopyBadge(state: ListedCopyState): BadgeSpec {
  const [name, word] = stateNames[state];
  return { name, word, tone: states[name].tone };
}
