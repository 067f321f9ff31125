// Reasons to distrust the target of a restore. They are stored with its comparison, even if that has no result.

import { z } from "zod";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { RestoreRecord } from "../store.ts";

const doubts = z.object({
  mayServersDiffer: z.boolean().optional(),
  hasMetOtherServers: z.boolean().optional(),
});
const stored = defineStoredJson("the comparison after a restore", doubts.loose());

type Doubts = z.infer<typeof doubts>;
type Column = Pick<RestoreRecord, "verdictJson">;

export const parseRestoreDoubts = ({ verdictJson }: Column): Doubts => stored.readOr(verdictJson, {});

/** Changes these doubts, and keeps the rest of the comparison. */
export function mergeDoubtsIntoVerdictJson({ verdictJson }: Column, changed: Doubts): Column {
  const comparison = stored.readOr(verdictJson, { snapshot: null, safety: null });
  return { verdictJson: JSON.stringify({ ...comparison, ...changed }) };
}
