import { editsOf, isRecord } from "#core/kernel/edits.ts";
import { editText } from "#core/platform/audit/names.ts";
import { getJson } from "./api.ts";
import type { apiQuery } from "./api-query.ts";

/** A form's values: those it started with, those it has now, and those that are saved now. */
type Versions<Values> = { opened: Values; typed: Values; saved: Values };

/**
 * A form saves all of its fields, so it would undo what someone else has saved since it was opened.
 * @returns null if it undoes nothing. Otherwise the error to show, and the saved values with the user's own changes.
 */
export function findConflict<Values extends Record<string, unknown>>(
  versions: Versions<Values>,
): { error: Error; merged: Values } | null {
  const { opened, typed, saved } = versions;
  const overwritten = editsOf({ changes: { before: typed, after: saved } }).map(({ field }) => field);
  const undone = editsOf({ changes: { before: opened, after: saved } }).filter(({ field }) =>
    overwritten.includes(field),
  );
  if (undone.length === 0) return null;
  const error = new Error(
    `These settings were changed while the form was open (${undone.map(editText).join(", ")}). Nothing was saved. The form now has the new values, except in the fields that you edited. Check it, then save again.`,
  );
  return { error, merged: merge(versions) as Values };
}

function merge({ opened, typed, saved }: Versions<unknown>): unknown {
  if (JSON.stringify(typed) === JSON.stringify(opened)) return saved;
  if (!isRecord(opened) || !isRecord(typed) || !isRecord(saved)) return typed;
  const fields = Object.keys({ ...saved, ...typed }).map((name) => [
    name,
    merge({ opened: opened[name], typed: typed[name], saved: saved[name] }),
  ]);
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined));
}

/** An action is sent now or fails now, so it doesn't wait long for this. */
const timeoutMs = 10_000;

/** Reads what is saved now. The page's own queries can be some seconds behind. */
export async function fetchSaved<Answer>(query: ReturnType<typeof apiQuery<Answer>>): Promise<Answer> {
  const signal = AbortSignal.timeout(timeoutMs);
  return getJson<Answer>(`/api/v1${query.queryKey[1]}`, { signal }).catch((error: unknown) => {
    throw signal.aborted ? new Error("Snapkeep isn't responding, so nothing was saved. Try again.") : error;
  });
}
