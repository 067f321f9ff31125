import { isRecordFields } from "./msgpack-reader.ts";
import type { DecodedFieldValue, RecordFields } from "./visitor.ts";

/** The text of a field: empty if it is missing, and in hex if it isn't UTF-8. */
export function getTextField(fields: RecordFields | null, name: string): string {
  const value = fields?.[name];
  if (typeof value === "string") {
    return value;
  }
  return value instanceof Uint8Array ? `0x${Buffer.from(value).toString("hex")}` : "";
}

export function getMapField(fields: RecordFields | null, name: string): RecordFields | null {
  const value: DecodedFieldValue | undefined = fields?.[name];
  return isRecordFields(value) ? value : null;
}

export function getListField(fields: RecordFields | null, name: string): readonly DecodedFieldValue[] {
  const value: DecodedFieldValue | undefined = fields?.[name];
  return Array.isArray(value) ? value : [];
}

/**
 * The name of a record: its parts, after its partition, namespace and peer. `sources` are searched in turn for them.
 * Default values are left out.
 */
export function toIdentity(parts: readonly string[], ...sources: readonly (RecordFields | null)[]): string {
  let name = "";
  for (let at = 0; at < parts.length; at++) {
    const part = parts[at] ?? "";
    name += at === parts.length - 1 ? part : `${percentEncode(part, /[%/]/g)}/`;
  }
  let qualifiers = "";
  for (const { key, field, common } of qualifierFields) {
    const text = findFirstText(sources, field);
    if (text !== "" && text !== common) {
      qualifiers += `${qualifiers === "" ? "" : " "}${key}=${percentEncode(text, /[% \]]/g)}`;
    }
  }
  if (qualifiers !== "") {
    return `[${qualifiers}] ${name}`;
  }
  return name.startsWith("[") ? `%5B${name.slice(1)}` : name;
}

const qualifierFields = [
  { key: "partition", field: "Partition", common: "default" },
  { key: "namespace", field: "Namespace", common: "default" },
  { key: "peer", field: "PeerName", common: "" },
];

function findFirstText(namespaces: readonly (RecordFields | null)[], field: string): string {
  for (const ns of namespaces) {
    const text = getTextField(ns, field);
    if (text !== "") {
      return text;
    }
  }
  return "";
}

function percentEncode(text: string, characters: RegExp): string {
  return text.replace(characters, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`);
}
