// Without zod, because the browser imports this file.

import { formatVerb, type Tense } from "#core/kernel/text/restore-verbs.ts";
import type { RestoreRow, RestoreState } from "./contract.ts";

const tenses = {
  waiting: "asked",
  declined: "asked",
  expired: "asked",
  running: "running",
  succeeded: "done",
  interrupted: "tried",
  refused: "tried",
  failed: "tried",
  unknown: "tried",
  cancelled: "tried",
} as const satisfies Record<RestoreState, Tense>;

/**
 * What follows the user's name for a full restore: `restored everything to 14:00`.
 * @param time of the snapshot; empty if it is unknown.
 * @param source where the data is from, or null if that is the target.
 */
export function describeFullRestore(
  { state, returnOf, requestState }: Pick<RestoreRow, "state" | "returnOf" | "requestState">,
  time: string,
  source: string | null,
): string {
  const tense = requestState === "withdrawn" ? "asked" : tenses[state];
  if (returnOf !== null)
    return `${formatVerb("roll back", tense)} to the ${time && `${time} `}safety snapshot`;
  const point = source === null ? time && ` to ${time}` : ` from ${source}${time && ` at ${time}`}`;
  return `${formatVerb("restore", tense)} everything${point}`;
}
