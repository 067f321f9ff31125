// The names by which two records count as the same. Losses, the list of differences and plans all decide that here. Losses store these
// names, so they must not change.

import { getListField, getMapField, getTextField } from "./identity.ts";
import { isRecordFields } from "./msgpack-reader.ts";
import type { RecordFields, RecordKind } from "./visitor.ts";

const formatIntentionName = (source: string, destination: string): string => `${source} to ${destination}`;

/** A snapshot wraps a config entry, and Consul's API doesn't. */
const unwrapConfigEntry = (fields: RecordFields): RecordFields => getMapField(fields, "Entry") ?? fields;

/** A binding rule has no name, so its effect is used instead. The API writes its variable as `name`, and a snapshot as `Name`. */
function formatBindingRuleName(fields: RecordFields): string {
  const variables = getMapField(fields, "BindVars");
  const variable = getTextField(variables, "Name") || getTextField(variables, "name");
  const selector = getTextField(fields, "Selector");
  const name = `${getTextField(fields, "AuthMethod")}: ${getTextField(fields, "BindType")} ${getTextField(fields, "BindName")}`;
  return `${name}${variable && ` for ${variable}`}${selector && ` if ${selector}`}`;
}

/** What users call a record, from its fields in a snapshot or in Consul's API. */
export function toRecordName(kind: RecordKind, fields: RecordFields): string {
  const getText = (name: string): string => getTextField(fields, name);
  switch (kind) {
    case "prepared-query":
      return getText("Name") || `query for ${getTextField(getMapField(fields, "Service"), "Service")}`;
    case "intention":
      return formatIntentionName(getText("SourceName"), getText("DestinationName"));
    case "config-entry":
      return `${getText("Kind")}/${getText("Kind") === "mesh" ? "mesh" : getTextField(unwrapConfigEntry(fields), "Name")}`;
    // Consul ignores the case of these names. Instances come and go, so they only count once their service is gone.
    case "node":
      return getText("Node").toLowerCase();
    case "service":
      return getTextField(getMapField(fields, "Service"), "Service").toLowerCase();
    case "acl-token":
      return getText("AccessorID");
    case "acl-binding-rule":
      return formatBindingRuleName(fields);
    default:
      return getText("Name");
  }
}

/** A renamed record of these types keeps its ID, and a restored one keeps its name but gets a new ID. */
const kindsWithId: readonly RecordKind[] = ["acl-policy", "acl-role", "acl-binding-rule", "prepared-query"];

/** A record exists if one of its names does: its ID, then its name. */
export const toRecordIdAndName = (kind: RecordKind, fields: RecordFields): string[] => [
  ...(kindsWithId.includes(kind) ? [getTextField(fields, "ID")] : []),
  toRecordName(kind, fields),
];

/** The name of a source of intentions, or of a service of a gateway or an export, within its config entry. */
export function toEntryItemName(fields: RecordFields, item: RecordFields): string {
  const name = ["Peer", "SamenessGroup", "Name"]
    .map((field) => getTextField(item, field))
    .filter((part) => part !== "")
    .join("/");
  return fields.Kind === "service-intentions"
    ? formatIntentionName(name, getTextField(unwrapConfigEntry(fields), "Name"))
    : `${name} in ${toRecordName("config-entry", fields)}`;
}

/** Different teams write the items of one config entry, so each counts as a record. */
export function listEntryItemNames(fields: RecordFields): string[] {
  const entry = unwrapConfigEntry(fields);
  const items = [entry, ...getListField(entry, "Listeners").filter(isRecordFields)].flatMap((holder) => [
    ...getListField(holder, "Sources"),
    ...getListField(holder, "Services"),
  ]);
  return [...new Set(items.filter(isRecordFields).map((item) => toEntryItemName(fields, item)))];
}

export const toEntryItemKind = ({ Kind }: RecordFields): "intention" | "config-entry" =>
  Kind === "service-intentions" ? "intention" : "config-entry";
