import { z } from "zod";
import { isRecord } from "#core/kernel/collections/is-record.ts";
import type { AuditChanges } from "#core/kernel/operations/audit-changes.ts";
import { describeCron } from "#core/kernel/time/cron.ts";
import { type FieldChange, shownChange } from "./contract.ts";

export const requestDetails = shownChange.partial().extend({
  /** The versions of the settings that the request changes, by their keys. null: the setting doesn't exist yet. */
  versions: z.record(z.string(), z.string().nullable()),
});
/** What is known about a change of settings besides its input, with which it is encrypted. At least its versions. */
export type RequestDetails = z.infer<typeof requestDetails>;

/** Each field that differs, also inside of other fields: `retention.last`. A removal has no fields to name. */
export function listFieldChanges(changes: AuditChanges | null | undefined): FieldChange[] {
  if (changes?.after == null) return [];
  const before = flattenFields(changes.before ?? {});
  const after = flattenFields(changes.after);
  return [...new Set([...after.keys(), ...before.keys()])]
    .map((field) => ({ field, before: before.get(field) ?? null, after: after.get(field) ?? null }))
    .filter((change) => change.before !== change.after);
}

/** The browser has no library that puts every schedule into words. */
export function describeIfCron(change: FieldChange): FieldChange {
  const { field, before, after } = change;
  if (!field.endsWith("cron")) return change;
  return {
    ...change,
    words: { before: before && describeCron(before), after: after && describeCron(after) },
  };
}

function flattenFields(fields: Record<string, unknown>, prefix = ""): Map<string, string | null> {
  const entries = Object.entries(fields).flatMap(([name, stored]): [string, string | null][] => {
    const isJson = name.endsWith("Json") && typeof stored === "string";
    const value: unknown = isJson ? JSON.parse(stored) : stored;
    const field = `${prefix}${name.replace(/Json$/, "")}`;
    if (isRecord(value)) return [...flattenFields(value, `${field}.`)];
    return [[field, (Array.isArray(value) ? value.join(", ") : String(value ?? "")) || null]];
  });
  return new Map(entries);
}
