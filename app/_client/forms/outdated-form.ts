import { isRecord } from "#core/kernel/collections/is-record.ts";
import { listFieldEdits } from "#core/kernel/operations/field-edits.ts";
import { formatAuditEdit } from "#core/platform/audit/names.ts";
import { ActionNotSent } from "../server-actions/sending.ts";

/** A form's values: those it started with, those it has now, and those that are saved now. */
type Versions<Values> = { opened: Values; typed: Values; saved: Values };

/**
 * A form saves all of its fields, so it would undo what someone else has saved since it was opened.
 * @returns null if it undoes nothing. Otherwise the error to show, and the saved values with the user's own changes.
 */
export function findConcurrentEditConflict<Values extends Record<string, unknown>>(
  versions: Versions<Values>,
): { error: Error; merged: Values } | null {
  const { opened, typed, saved } = versions;
  const overwritten = listFieldEdits({ changes: { before: typed, after: saved } }).map(({ field }) => field);
  const undone = listFieldEdits({ changes: { before: opened, after: saved } }).filter(({ field }) =>
    overwritten.includes(field),
  );
  if (undone.length === 0) return null;
  const error = new ActionNotSent(
    `These settings were changed while the form was open (${undone.map(formatShortEdit).join(", ")}). Nothing was saved. The form now has these changes, except where you changed the same value. Check it, then save again.`,
  );
  return { error, merged: mergeFormValues(versions) as Values };
}

/** A value can be a whole certificate. */
const truncateValue = (text: string): string => (text.length > 200 ? `${text.slice(0, 40)}…` : text);
const formatShortEdit: typeof formatAuditEdit = ({ label, before, after }) =>
  formatAuditEdit({ label, before: before && truncateValue(before), after: truncateValue(after) });

function mergeFormValues({ opened, typed, saved }: Versions<unknown>): unknown {
  if (JSON.stringify(typed) === JSON.stringify(opened)) return saved;
  if (isTextList(opened) && isTextList(typed) && isTextList(saved))
    return mergeLists({ opened, typed, saved });
  if (!isRecord(opened) || !isRecord(typed) || !isRecord(saved)) return typed;
  const fields = Object.keys({ ...saved, ...typed }).map((name) => [
    name,
    mergeFormValues({ opened: opened[name], typed: typed[name], saved: saved[name] }),
  ]);
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined));
}

const isTextList = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every((item) => typeof item === "string");

/** Keeps what either side has added, and drops what either side has removed. */
function mergeLists({ opened, typed, saved }: Versions<string[]>): string[] {
  return [...new Set([...typed, ...saved])].filter(
    (item) => !opened.includes(item) || (typed.includes(item) && saved.includes(item)),
  );
}
