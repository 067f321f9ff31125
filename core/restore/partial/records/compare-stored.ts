import type { WantedRecord } from "../planning/plan-archive.ts";
import { differingFields } from "./differences.ts";
import { deletedItemNames } from "./entry-items.ts";
import { endpointOf } from "./index.ts";
import { type PlainFields, pick } from "./kind.ts";
import { unwrittenFields } from "./unknown-fields.ts";

/** The names of policies and roles by their ID, for the links on each side. */
export type LinkNames = Record<"before" | "after", ReadonlyMap<string, string>>;

/** What a plan would find if it restored a record of one snapshot onto its counterpart in another. */
export function compareStored({ kind, fields: before }: WantedRecord, after: PlainFields, names: LinkNames) {
  const { toBody } = endpointOf(kind);
  const wanted = { ...toBody(before, names.before), ...pick(before, ["SecretID"]) };
  const live = { ...toBody(after, names.after), ...pick(after, ["SecretID"]) };
  return {
    isEqual: differingFields(wanted, live).length + unwrittenFields(before, wanted, after).length === 0,
    deletesItems: kind === "config-entry" && deletedItemNames(wanted, live).length > 0,
  };
}
