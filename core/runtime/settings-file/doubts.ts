import { isObject } from "./agent-values.ts";
import type { JsonFile } from "./read-json.ts";

export type Entry = { name: string } | { cluster: string; datacenter: string | null };

/** What an entry sets. Two entries of a kind with the same words replace each other. */
export function subjectOf(entry: Entry): string {
  if ("name" in entry) return entry.name;
  return entry.datacenter === null ? entry.cluster : `${entry.cluster}/${entry.datacenter}`;
}

export function repeatedEntries(
  settings: Record<string, readonly Entry[]>,
  lines: JsonFile["lines"],
): string[] {
  return Object.entries(settings).flatMap(([kind, entries]) => {
    const subjects = entries.map(subjectOf);
    const lineOf = (at: number) => lines.get(`${kind}.${at}`);
    return subjects.flatMap((subject, at) => {
      const first = subjects.indexOf(subject);
      return first === at
        ? []
        : [`${kind} has two entries for ${subject}, in lines ${lineOf(first)} and ${lineOf(at)}`];
    });
  });
}

/** The API ignores fields that it doesn't know, so a typing mistake in `rules` would drop a rule. */
export function droppedFields(
  given: unknown,
  read: unknown,
  lines: JsonFile["lines"],
  at: string[] = [],
): string[] {
  if (Array.isArray(given) && Array.isArray(read))
    return given.flatMap((one, index) => droppedFields(one, read[index], lines, [...at, String(index)]));
  if (!isObject(given) || !isObject(read)) return [];
  return Object.entries(given).flatMap(([name, value]) => {
    if (Object.hasOwn(read, name)) return droppedFields(value, read[name], lines, [...at, name]);
    const path = [...at, name].join(".");
    const written = lines.has(path) ? path : `${path}File`;
    return [`${written} in line ${lines.get(written)} is an unknown field`];
  });
}
