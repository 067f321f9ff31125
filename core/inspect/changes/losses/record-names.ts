import { createNameSet, isLasting, type NameSet, recordsOf } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { LossKind } from "../names.ts";

export type RecordKind = Exclude<LossKind, "kv">;
/** `names`: the record exists if any of them does. The last one is for users. */
type NamedRecord = { identity: string; names: string[]; fields: unknown };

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
function list(fields: unknown, ...path: readonly string[]): unknown[] {
  const value = at(fields, ...path);
  return Array.isArray(value) ? value : [];
}
const pair = (source: string, destination: string): string => `${source} to ${destination}`;

/**
 * The names of a record, from its fields in a snapshot or in Consul's list. A renamed record keeps its ID, and a
 * restored one keeps its name but gets a new ID.
 */
function namesOf(kind: RecordKind, fields: unknown): string[] {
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
    case "acl-binding-rule": {
      // Several rules often bind the same name, each for other logins.
      const name = `${text(fields, "AuthMethod")}: ${text(fields, "BindType")} ${text(fields, "BindName")}`;
      const selector = text(fields, "Selector");
      return [text(fields, "ID"), selector === "" ? name : `${name} if ${selector}`];
    }
    default:
      return kind satisfies never;
  }
}

/** An index leaves out very large fields. Such an entry has this name, too, and may still have all its items. */
const uncounted = (entryName: string): string => `${entryName} with unknown items`;

/** The sources of intentions in a config entry, and the services of a gateway or an export. */
export function itemsOf(fields: unknown): { kind: "intention" | "config-entry"; names: string[] }[] {
  const entry = at(fields, "Entry") ?? fields;
  const [entryName = ""] = namesOf("config-entry", fields);
  const nameOf = (item: unknown) =>
    [text(item, "Peer"), text(item, "SamenessGroup"), text(item, "Name")].filter(Boolean).join("/");
  const services = [entry, ...list(entry, "Listeners")].flatMap((one) => list(one, "Services"));
  return [
    ...list(entry, "Sources").map((source) => ({
      kind: "intention" as const,
      names: [uncounted(entryName), pair(nameOf(source), text(entry, "Name"))],
    })),
    ...services.map((service) => ({
      kind: "config-entry" as const,
      names: [uncounted(entryName), `${nameOf(service)} in ${entryName}`],
    })),
  ];
}

/** All names that exist because a record does. */
export function presentNames(kind: RecordKind, fields: unknown): string[] {
  const names = namesOf(kind, fields);
  if (kind !== "config-entry") return names;
  const isCut = ["Sources", "Services", "Listeners"].some(
    (name) => at(fields, "Entry", name, "cut") === true,
  );
  return [
    ...names,
    ...itemsOf(fields).flatMap((item) => item.names.slice(1)),
    ...(isCut ? names.map(uncounted) : []),
  ];
}

/** Vault and Nomad set no expiry. They delete a token when its lease or task ends. */
export const isIssuedToken = (fields: unknown): boolean =>
  /^(?:Vault .* \d+$|_nomad_si )/.test(text(fields, "Description"));

/** A binding rule links to a role or policy by its name. */
export const boundId = (kind: string, name: string): string => `${kind} ${name}`;

/** The policies and roles that other records link to. Consul keeps a link after its target was deleted. */
export async function linkedIdsIn(index: ContentsIndex): Promise<ReadonlySet<string>> {
  const ids = new Set<string>();
  for (const kind of ["acl-token", "acl-role"] as const)
    for await (const { fields } of recordsOf(index, kind))
      for (const link of [...list(fields, "Policies"), ...list(fields, "Roles")]) ids.add(text(link, "ID"));
  for await (const { fields } of recordsOf(index, "acl-binding-rule"))
    ids.add(boundId(`acl-${text(fields, "BindType")}`, text(fields, "BindName")));
  return ids;
}

/** The records whose loss matters, without those of peers and of Enterprise's other namespaces and partitions. */
export async function* namedRecords(index: ContentsIndex, kind: RecordKind): AsyncGenerator<NamedRecord> {
  for await (const record of recordsOf(index, kind))
    if (!record.identity.startsWith("[") && isLasting(record))
      yield { identity: record.identity, names: namesOf(kind, record.fields), fields: record.fields };
}

export async function recordNamesIn(index: ContentsIndex, kind: RecordKind): Promise<NameSet> {
  const found = createNameSet();
  for await (const { fields } of namedRecords(index, kind))
    for (const name of presentNames(kind, fields)) found.add(Buffer.from(name));
  if (kind !== "intention") return found;
  // Consul 1.9 turns intentions into config entries. An upgrade must not look like a loss.
  for await (const { fields } of recordsOf(index, "config-entry")) {
    for (const source of list(fields, "Entry", "Sources"))
      found.add(Buffer.from(pair(text(source, "Name"), text(fields, "Entry", "Name"))));
  }
  return found;
}
