import {
  createNameSet,
  isLastingRecord,
  type NameSet,
  readIndexRecords,
} from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex, IndexedRecord } from "#core/engine/archive/contents-index/index.ts";
import {
  findRecordOwner,
  getListField,
  getMapField,
  getTextField,
  isRecordFields,
  listEntryItemNames,
  type RecordFields,
  toEntryItemKind,
  toEntryItemName,
  toRecordIdAndName,
  toRecordName,
} from "#core/engine/archive/index.ts";
import type { LossKind } from "../names.ts";

export type NonKeyLossKind = Exclude<LossKind, "kv">;
/** `names`: the record exists if any of them does. The last one is for users. */
type NamedRecord = IndexedRecord & { names: string[] };

/** An index leaves out very large fields. Such an entry has this name, too, and may still have all its items. */
const toUnknownItemsName = (entry: RecordFields): string =>
  `${toRecordName("config-entry", entry)} with unknown items`;

/**
 * The routes and listeners of an entry that lead to a service. Consul allows only one service in a TCP route or a TCP
 * listener. So `pg-1` isn't lost when port 5432 is pointed at `pg-2`, but it is when the listener is removed.
 */
function extractRoutes(fields: RecordFields): { name: string; isTcp: boolean; items: string[] }[] {
  const entry = getMapField(fields, "Entry") ?? fields;
  const isRoute = fields.Kind === "tcp-route";
  return (isRoute ? [entry] : getListField(entry, "Listeners").filter(isRecordFields))
    .map((route) => ({
      name: `${toRecordName("config-entry", fields)} with a service${isRoute ? "" : ` on port ${route.Port}`}`,
      isTcp: isRoute || route.Protocol === "tcp",
      items: getListField(route, "Services")
        .filter(isRecordFields)
        .map((service) => toEntryItemName(fields, service)),
    }))
    .filter(({ items }) => items.length > 0);
}

/** The sources of intentions in a config entry, and the services of a gateway or an export. */
export function extractEntryItems(
  entry: RecordFields,
): { kind: "intention" | "config-entry"; names: string[] }[] {
  const tcpRoutes = extractRoutes(entry).filter(({ isTcp }) => isTcp);
  return listEntryItemNames(entry).map((item) => {
    const routes = tcpRoutes.filter(({ items }) => items.includes(item)).map(({ name }) => name);
    return { kind: toEntryItemKind(entry), names: [toUnknownItemsName(entry), ...routes, item] };
  });
}

/** Empty for a record without a secret. */
export const getSecretFingerprint = (fields: RecordFields): string =>
  getTextField(getMapField(fields, "SecretID"), "fingerprint");

/** All names that exist because a record does. */
export function listNamesProvingPresence(kind: NonKeyLossKind, fields: RecordFields): string[] {
  const names = toRecordIdAndName(kind, fields);
  // The losses of 1.1.0 name a rule without its variable.
  if (kind === "acl-binding-rule") return [...names, toRecordName(kind, { ...fields, BindVars: null })];
  if (kind === "acl-token") return [...names, getSecretFingerprint(fields)].filter(Boolean);
  if (kind !== "config-entry") return names;
  const isCut = ["Sources", "Services", "Listeners"].some(
    (name) => getMapField(getMapField(fields, "Entry"), name)?.cut === true,
  );
  const routes = extractRoutes(fields).map(({ name }) => name);
  return [...names, ...listEntryItemNames(fields), ...routes, ...(isCut ? [toUnknownItemsName(fields)] : [])];
}

/** A binding rule links to a role or policy by its name. */
export const toBindingTargetId = (kind: string, name: string): string => `${kind} ${name}`;

/** The policies and roles that other records link to. Consul keeps a link after its target was deleted. */
export async function readLinkedAclIds(index: ContentsIndex): Promise<ReadonlySet<string>> {
  const ids = new Set<string>();
  for (const kind of ["acl-token", "acl-role"] as const)
    for await (const { fields } of readIndexRecords(index, kind))
      for (const link of [...getListField(fields, "Policies"), ...getListField(fields, "Roles")].filter(
        isRecordFields,
      ))
        ids.add(getTextField(link, "ID"));
  for await (const { fields } of readIndexRecords(index, "acl-binding-rule"))
    ids.add(toBindingTargetId(`acl-${getTextField(fields, "BindType")}`, getTextField(fields, "BindName")));
  return ids;
}

/** The records whose loss matters, without those of peers and of Enterprise's other namespaces and partitions. */
export async function* readNamedRecords(
  index: ContentsIndex,
  kind: NonKeyLossKind,
): AsyncGenerator<NamedRecord> {
  for await (const record of readIndexRecords(index, kind))
    if (findRecordOwner(record) !== "elsewhere" && isLastingRecord(record))
      yield { ...record, names: toRecordIdAndName(kind, record.fields) };
}

export async function readRecordNameSet(index: ContentsIndex, kind: NonKeyLossKind): Promise<NameSet> {
  const nameSet = createNameSet();
  for await (const { fields } of readNamedRecords(index, kind))
    for (const name of listNamesProvingPresence(kind, fields)) nameSet.add(Buffer.from(name));
  if (kind !== "intention") return nameSet;
  // Consul 1.9 turns intentions into config entries. An upgrade must not look like a loss.
  for await (const { fields } of readIndexRecords(index, "config-entry"))
    if (toEntryItemKind(fields) === kind)
      for (const name of listEntryItemNames(fields)) nameSet.add(Buffer.from(name));
  return nameSet;
}
