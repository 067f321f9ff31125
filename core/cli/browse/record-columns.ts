import { isCutValue } from "#core/engine/archive/contents-index/index.ts";
import {
  type DecodedFieldValue,
  formatServicePorts,
  formatVirtualIp,
  isRecordFields,
  type RecordFields,
  type RecordKind,
  toPlainJson,
} from "#core/engine/archive/index.ts";
import { isRedactedValue } from "#core/engine/archive/redaction/index.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { formatBinaryBytes } from "../terminal/numbers.ts";
import type { TerminalRow } from "../terminal/table.ts";

/** A record with redacted secrets, unless they were revealed. */
export type ShownRecord = {
  readonly identity: string;
  readonly typeName: string;
  readonly bytes: number;
  readonly fields: RecordFields;
};

/** The most useful fields as paths. The heading is the last name of the path. */
const columns: { readonly [kind in RecordKind]?: readonly string[] } = {
  node: ["Address", "ID", "Datacenter"],
  service: ["Service.Service", "Service.Address", "Service.Port", "Service.Kind", "Service.Tags"],
  check: ["Check.Status", "Check.Name", "Check.ServiceName", "Check.Type"],
  session: ["Node", "Behavior", "TTL", "Name"],
  "acl-token": ["SecretID", "Local", "Policies", "Roles", "Description"],
  "acl-policy": ["Name", "Datacenters", "Description"],
  "acl-role": ["Name", "Policies", "Description"],
  "acl-binding-rule": ["AuthMethod", "BindType", "BindName", "Selector"],
  "acl-auth-method": ["Type", "DisplayName", "Description"],
  "prepared-query": ["Name", "Service.Service", "Token"],
  intention: ["SourceName", "DestinationName", "Action"],
  "ca-root": ["Name", "Active", "NotBefore", "NotAfter"],
  peering: ["Name", "State", "PeerID"],
  "service-virtual-ip": ["IP", "ManualIPs"],
  "free-virtual-ip": ["IP", "IsCounter"],
  "system-metadata": ["Value"],
  index: ["Value"],
};

const cellCharsMax = 60;

export function toColumnHeadings(kind: RecordKind): TerminalRow {
  const headings = columns[kind]?.map((path) => (path.split(".").at(-1) ?? "").toUpperCase());
  return ["IDENTITY", ...(headings ?? ["FIELDS"])];
}

/** A record as cells: the columns of its kind, or otherwise all fields in one cell. */
export function toRecordCells(kind: RecordKind, { identity, fields }: ShownRecord): TerminalRow {
  const paths = columns[kind];
  const cells = paths?.map((path) => toCell(getColumnValue(fields, path))) ?? [toCell(fields, 200)];
  return [escapeForTerminal(identity), ...cells];
}

function getColumnValue(fields: DecodedFieldValue, path: string): DecodedFieldValue | undefined {
  const service = getNestedField(fields, ["Service"]);
  // For a service with several ports, the original field is 0.
  if (path === "Service.Port" && isRecordFields(service)) return formatServicePorts(service);
  return getNestedField(fields, path.split("."));
}

export function getNestedField(
  fields: DecodedFieldValue,
  path: readonly string[],
): DecodedFieldValue | undefined {
  let value: DecodedFieldValue | undefined = fields;
  for (const name of path) value = isRecordFields(value) ? value[name] : undefined;
  return value;
}

function toCell(value: DecodedFieldValue | undefined, charsMax = cellCharsMax): string {
  if (value === undefined || value === null || value === "") return "-";
  if (isRedactedValue(value)) return `redacted ${value.fingerprint}`;
  if (isCutValue(value)) return `(${formatBinaryBytes(value.bytes)})`;
  const text = escapeForTerminal(toText(value));
  return text.length <= charsMax ? text : `${text.slice(0, charsMax - 1)}…`;
}

/** Lists of policies and tags as their names. */
function toText(value: DecodedFieldValue): string {
  if (typeof value === "string") return value;
  if (value instanceof Uint8Array) return formatVirtualIp(value) ?? JSON.stringify(toPlainJson(value));
  if (Array.isArray(value) && value.length > 0) {
    const items = value.map((item: DecodedFieldValue) =>
      isRecordFields(item) ? (item.Name ?? item.ID) : item,
    );
    if (items.every((item) => typeof item === "string")) return items.join(", ");
  }
  if (Array.isArray(value) && value.length === 0) return "-";
  return JSON.stringify(toPlainJson(value));
}
