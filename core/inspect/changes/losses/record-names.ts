import { createNameSet, isLasting, type NameSet, recordsOf } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { LossKind } from "../names.ts";

export type RecordKind = Exclude<LossKind, "kv">;
/** `names`: the record exists if any of them does. The last one is for users. */
type NamedRecord = { identity: string; names: string[] };

function at(fields: unknown, ...path: readonly string[]): unknown {
  return path.reduce<unknown>(
    (value, name) => (typeof value === "object" && value !== null ? Reflect.get(value, name) : undefined),
    fields,
  );
}
const text = (fields: unknown, ...path: readonly string[]): string => {
  const value = at(fields, ...path);
  return typeof value === "string" ? value : "";
};
const pair = (source: string, destination: string): string => `${source} to ${destination}`;

/**
 * The names of a record, from its fields in a snapshot or in Consul's list. A renamed record keeps its ID, and a
 * restored one keeps its name but gets a new ID.
 */
export function namesOf(kind: RecordKind, fields: unknown): string[] {
  switch (kind) {
    case "acl-policy":
    case "acl-role":
      return [text(fields, "ID"), text(fields, "Name")];
    case "prepared-query":
      return [text(fields, "ID"), text(fields, "Name") || `query for ${text(fields, "Service", "Service")}`];
    case "intention":
      return [pair(text(fields, "SourceName"), text(fields, "DestinationName"))];
    case "config-entry": {
      const entryKind = text(fields, "Kind");
      const name = entryKind === "mesh" ? "mesh" : text(fields, "Entry", "Name") || text(fields, "Name");
      return [`${entryKind}/${name}`];
    }
    // Consul ignores the case of these names. Instances come and go, so they only count once their service is gone.
    case "node":
      return [text(fields, "Node").toLowerCase()];
    case "service":
      return [text(fields, "Service", "Service").toLowerCase()];
    case "acl-token":
      return [text(fields, "AccessorID")];
    case "acl-auth-method":
      return [text(fields, "Name")];
    case "acl-binding-rule":
      return [text(fields, "ID"), `${text(fields, "AuthMethod")}: ${text(fields, "BindName")}`];
    default:
      return kind satisfies never;
  }
}

/** The records whose loss matters, without those of peers and of Enterprise's other namespaces and partitions. */
export async function* namedRecords(index: ContentsIndex, kind: RecordKind): AsyncGenerator<NamedRecord> {
  for await (const record of recordsOf(index, kind))
    if (!record.identity.startsWith("[") && isLasting(record))
      yield { identity: record.identity, names: namesOf(kind, record.fields) };
}

export async function recordNamesIn(index: ContentsIndex, kind: RecordKind): Promise<NameSet> {
  const found = createNameSet();
  for await (const { names } of namedRecords(index, kind))
    for (const name of names) found.add(Buffer.from(name));
  if (kind !== "intention") return found;
  // Consul 1.9 turns intentions into config entries. An upgrade must not look like a loss.
  for await (const { fields } of recordsOf(index, "config-entry")) {
    const sources = at(fields, "Entry", "Sources");
    for (const source of Array.isArray(sources) ? sources : [])
      found.add(Buffer.from(pair(text(source, "Name"), text(fields, "Entry", "Name"))));
  }
  return found;
}
