import type { CountedChange } from "#core/inspect/changes/index.ts";

/** Whether a count covers keys both inside and outside of the prefix, or might. */
function isStraddling({ scope, name }: CountedChange, prefix: string): boolean {
  if (scope === "unnamed") return true;
  if (scope === "key" || name === prefix || !prefix.startsWith(name)) return false;
  return scope === "prefix" || !prefix.includes("/", name.length);
}

/**
 * The changes of a summary whose keys start with the searched text.
 * @returns an empty list if the summary doesn't count them on their own
 */
export function selectFolderChanges(changes: readonly CountedChange[], searched: string): CountedChange[] {
  const prefix = Buffer.from(searched).toString("latin1");
  const keyChanges = changes.filter(({ kind }) => kind === "kv");
  if (keyChanges.some((counted) => isStraddling(counted, prefix))) return [];
  return keyChanges.filter(({ name }) => name.startsWith(prefix));
}
