import type { BadgeSpec } from "#app/_ui/status/states.ts";

/** What the list says about a full or partial restore. */
export type RestoreLine = {
  href: string;
  at: string;
  state: BadgeSpec;
  /** The sentence is `byName`, `action`, `path` and `ending`. */
  byName: string;
  action: string;
  /** A key or folder, or empty. */
  path: string;
  ending: string;
  isFull: boolean;
  reason: string;
  /** What the sentence leaves open about the state, or empty. */
  stateText: string;
  /** For the tooltip. */
  details: string[];
};
