// When two records are the same one. Losses, the list of differences and plans all decide that here. Losses store these
// names, so they must not change.

import { fieldsOf, listIn, textOf } from "./identity.ts";
import { isFields } from "./msgpack-reader.ts";
import type { RecordFields, RecordKind } from "./visitor.ts";

const intentionName = (source: string, destination: string): string => `${source} to ${destination}`;

/** A snapshot wraps a config entry, and Consul's API doesn't. */
const entryOf = (fields: RecordFields): RecordFields => fieldsOf(fields, "Entry") ?? fields;

/** A rule has no name, so its effect stands for one. The API writes its variable as `name`, and a snapshot as `Name`. */
function bindingRuleName(fields: RecordFields): string {
  const variables = fieldsOf(fields, "BindVars");
  const variable = textOf(variables, "Name") || textOf(variables, "name");
  const selector = textOf(fields, "Selector");
  const name = `${textOf(fields, "AuthMethod")}: ${textOf(fields, "BindType")} ${textOf(fields, "BindName")}`;
  return `${name}${variable && ` for ${variable}`}${selector && ` if ${selector}`}`;
}

/** What users call a record, from its fields in a snapshot or in Consul's API. */
export function recordName(kind: RecordKind, fields: RecordFields): string {
  const text = (name: string): string => textOf(fields, name);
  switch (kind) {
    case "prepared-query":
      return text("Name") || `query for ${textOf(fieldsOf(fields, "Service"), "Service")}`;
    case "intention":
      return intentionName(text("SourceName"), text("DestinationName"));
    case "config-entry":
      return `${text("Kind")}/${text("Kind") === "mesh" ? "mesh" : textOf(entryOf(fields), "Name")}`;
    // Consul ignores the case of these names. Instances come and go, so they only count once their service is gone.
    case "node":
      return text("Node").toLowerCase();
    case "service":
      return textOf(fieldsOf(fields, "Service"), "Service").toLowerCase();
    case "acl-token":
      return text("AccessorID");
    case "acl-binding-rule":
      return bindingRuleName(fields);
    default:
      return text("Name");
  }
}

/** A renamed record of these types keeps its ID, and a restored one keeps its name but gets a new ID. */
const kindsWithId: readonly RecordKind[] = ["acl-policy", "acl-role", "acl-binding-rule", "prepared-query"];

/** A record exists if one of its names does: its ID, then its name. */
export const namesOf = (kind: RecordKind, fields: RecordFields): string[] => [
  ...(kindsWithId.includes(kind) ? [textOf(fields, "ID")] : []),
  recordName(kind, fields),
];

/** The name of a source of intentions, or of a service of a gateway or an export, within its config entry. */
export function entryItemName(fields: RecordFields, item: RecordFields): string {
  const name = ["Peer", "SamenessGroup", "Name"]
    .map((field) => textOf(item, field))
    .filter((part) => part !== "")
    .join("/");
  return fields.Kind === "service-intentions"
    ? intentionName(name, textOf(entryOf(fields), "Name"))
    : `${name} in ${recordName("config-entry", fields)}`;
}

/** Different teams write the items of one config entry, so each counts as a record. */
export function entryItemNames(fields: RecordFields): string[] {
  const entry = entryOf(fields);
  const items = [entry, ...listIn(entry, "Listeners").filter(isFields)].flatMap((holder) => [
    ...listIn(holder, "Sources"),
    ...listIn(holder, "Services"),
  ]);
  return [...new Set(items.filter(isFields).map((item) => entryItemName(fields, item)))];
}

export const entryItemKind = ({ Kind }: RecordFields): "intention" | "config-entry" =>
  Kind === "service-intentions" ? "intention" : "config-entry";
