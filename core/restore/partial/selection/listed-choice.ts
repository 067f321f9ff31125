// The row of a plan from a list of differences only names groups, and the list ends with its comparison. To be planned
// again, the selection has to be stored in full.
import { z } from "zod";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { type PartialRestoreSelection, selection } from "../contract.ts";
import { keyToLatin1, latin1ToKey, type PlanChoice, toBulkChoice } from "./selection.ts";

const listedChoice = z.object({
  selections: z.array(selection).readonly(),
  deletedKeys: z.array(z.string()),
  deletedEntries: z.array(z.string()).readonly(),
  indexes: z.array(z.tuple([z.string(), z.number()])),
  notes: z.array(z.string()).readonly().default([]),
});
const storedChoice = defineStoredJson("the selection of a partial restore", listedChoice);

/** Returns null if the choice isn't from a list. */
export function serializeListedChoice({
  listed,
  deletions,
  listedIndexes,
  notes,
}: PlanChoice): Buffer | null {
  if (listed === null) return null;
  const stored: z.infer<typeof listedChoice> = {
    selections: listed,
    deletedKeys: deletions.keys.map(keyToLatin1),
    deletedEntries: deletions.configEntries,
    indexes: [...listedIndexes],
    notes,
  };
  return Buffer.from(JSON.stringify(stored));
}

export function parseListedChoice(bytes: Buffer, added: readonly PartialRestoreSelection[]): PlanChoice {
  const { selections, deletedKeys, deletedEntries, indexes, notes } = storedChoice.read(bytes.toString());
  return toBulkChoice([...selections, ...added], {
    deletions: { keys: deletedKeys.map(latin1ToKey), configEntries: deletedEntries },
    listedIndexes: new Map(indexes),
    notes,
  });
}
