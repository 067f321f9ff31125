import type { JsonFile } from "./read-json.ts";

type SettingsFileEntry = { name: string } | { cluster: string; datacenter: string | null };

/** The name or scope that an entry configures. Of two entries of a kind with the same one, the last counts. */
export function getSettingsEntryName(entry: SettingsFileEntry): string {
  if ("name" in entry) return entry.name;
  return entry.datacenter === null ? entry.cluster : `${entry.cluster}/${entry.datacenter}`;
}

export function describeRepeatedEntries(
  settings: Record<string, readonly SettingsFileEntry[]>,
  lines: JsonFile["lines"],
): string[] {
  return Object.entries(settings).flatMap(([kind, entries]) => {
    const subjects = entries.map(getSettingsEntryName);
    const getLineNumber = (at: number) => lines.get(`${kind}.${at}`);
    return subjects
      .map((subject, at) => {
        const first = subjects.indexOf(subject);
        return first === at
          ? null
          : `${kind} has two entries for ${subject}, in lines ${getLineNumber(first)} and ${getLineNumber(at)}`;
      })
      .filter((ambiguity) => ambiguity !== null);
  });
}
