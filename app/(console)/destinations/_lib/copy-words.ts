import type { Shown, StateName } from "#app/_ui/status/states.ts";
import { states } from "#app/_ui/status/states.ts";
import type { ListedCopyState, LostWith } from "#core/backup/destinations/names.ts";

const stateNames = {
  waiting: ["todo", "Waiting"],
  copying: ["running", "Copying"],
  good: ["verified", "Verified"],
  damaged: ["corrupt", "Damaged"],
  gone: ["missing", "Missing"],
  unreadable: ["failed", "Unreadable"],
} as const satisfies Record<ListedCopyState, readonly [StateName, string]>;

export function copyState(state: ListedCopyState): Shown {
  const [name, word] = stateNames[state];
  return { name, word, tone: states[name].tone };
}

/** Behind the name of a destination that doesn't outlive this host. */
export const lostWithWords = {
  disk: "on the same disk",
  host: "on this host",
} as const satisfies Record<LostWith, string>;
