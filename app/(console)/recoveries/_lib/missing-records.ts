import type { RestorableKind } from "#core/restore/partial/contract.ts";
import type { Chosen } from "./chosen-store.ts";
import { kindWords } from "./restorable.ts";

/** Selects all records of a kind that the datacenter lacks. */
export function missingRecords(kind: RestorableKind): Chosen {
  return { id: kind, selection: { kind, onlyMissing: true }, words: `${kindWords[kind]}: all missing` };
}
