import type { Shown, StateName } from "#app/_ui/status/states.ts";
import { states } from "#app/_ui/status/states.ts";
import type { ListedCopyState, LostWith } from "#core/backup/destinations/names.ts";

/** The text of the copy has the reason. */
const unusable = ["corrupt", "Can't be used"] as const;
const stateNames = {
  waiting: ["todo", "Waiting"],
  copying: ["running", "Copying"],
  good: ["verified", "Verified"],
  damaged: unusable,
  gone: unusable,
  unreadable: unusable,
} as const satisfies Record<ListedCopyState, readonly [StateName, string]>;

export function copyState(state: ListedCopyState): Shown {
  const [name, word] = stateNames[state];
  return { name, word, tone: states[name].tone };
}

/** Behind the name of a destination that doesn't outlive this host. */
export const lostWithWords = {
  disk: "on the same disk as the archives",
  host: "on the Snapkeep host",
} as const satisfies Record<LostWith, string>;
