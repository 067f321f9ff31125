import { getRecordKindLabels } from "#core/engine/archive/names.ts";

const predicates = new Map([
  ["unknown", "isn't in the snapshot"],
  ["other", "differs"],
  ["missing", "is missing"],
  ["touched", "was written again with the same content"],
]);

/** `key app/name differs` for `other kv app/name`, which is how a restore or drill stores a difference. */
export function describeStoredDifference(stored: string): string {
  const [, change = "", kind = "", name] = /^(\S+) (\S+) (.*)$/s.exec(stored) ?? [];
  const predicate = predicates.get(change);
  if (predicate === undefined) return stored;
  return `${getRecordKindLabels(kind as Parameters<typeof getRecordKindLabels>[0], kind).one} ${name} ${predicate}`;
}
