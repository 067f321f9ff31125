import { z } from "zod";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { type PartialRestoreEvent, planEvent } from "./contract.ts";
import type { PartialRestoreRecord } from "./store.ts";

const storedUndos = defineStoredJson("the undos of a partial restore", z.array(planEvent));

/** The undos of a partial restore, oldest first. Without a record of them, only the time of the last one is known. */
export function listUndos(row: Pick<PartialRestoreRecord, "undoneAt" | "undosJson">): PartialRestoreEvent[] {
  if (row.undoneAt === null) return [];
  const undos = storedUndos.readOr(row.undosJson, []);
  return undos.length > 0 ? undos : [{ byName: null, at: row.undoneAt.toISOString(), reason: null }];
}
