import type { WantedRecord } from "../planning/plan-archive.ts";
import { findDifferingFields } from "./differences.ts";
import { findDeletedItemNames } from "./entry-items.ts";
import { getKindEndpoint } from "./index.ts";
import { type PlainFields, pickSetFields } from "./kind.ts";
import { findUnwrittenFields } from "./unknown-fields.ts";

/** The names of policies and roles by their ID, for the links on each side. */
export type LinkNames = Record<"before" | "after", ReadonlyMap<string, string>>;

/** What a plan would find if it restored a record of one snapshot onto its counterpart in another. */
export function compareStoredRecords(
  { kind, fields: before }: WantedRecord,
  after: PlainFields,
  names: LinkNames,
) {
  const { toBody } = getKindEndpoint(kind);
  const wanted = { ...toBody(before, names.before), ...pickSetFields(before, ["SecretID"]) };
  const live = { ...toBody(after, names.after), ...pickSetFields(after, ["SecretID"]) };
  return {
    isEqual:
      findDifferingFields(wanted, live).length + findUnwrittenFields(before, wanted, after).length === 0,
    deletesItems: kind === "config-entry" && findDeletedItemNames(wanted, live).length > 0,
  };
}
