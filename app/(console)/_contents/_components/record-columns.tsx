import type { ReactNode } from "react";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { formatDuration, formatNumber, unknownText } from "#app/_ui/text/format.ts";
import { Time } from "#app/_ui/text/time.tsx";
import { KeyNameText } from "#app/_ui/values/key-name.tsx";
import { formatServicePorts } from "#core/engine/archive/contract.ts";
import type { RecordRow } from "#core/inspect/contents/contract.ts";
import {
  type BrowsedRecordFields,
  getField,
  getFieldText,
  getFieldTime,
  getVirtualIpField,
  hasNestedFields,
  listItemNamesInField,
} from "./field-values.ts";
import type { TableKind } from "./kinds.ts";

type RecordColumn = {
  head: string;
  cell: (fields: BrowsedRecordFields, row: RecordRow) => ReactNode;
  num?: boolean;
};

const nothing = <span className="t3">{unknownText}</span>;

/** A text that is safe to show whatever it contains. */
function renderKeyNameText(text: string, className = "trunc"): ReactNode {
  return text === "" ? nothing : <KeyNameText text={text} charsMax={80} className={className} />;
}
const renderTruncatedText = (text: string): ReactNode =>
  text === "" ? nothing : <bdi>{text.slice(0, 120)}</bdi>;

const createMonoColumn = (head: string, ...path: string[]): RecordColumn => ({
  head,
  cell: (fields) => renderKeyNameText(getFieldText(fields, ...path)),
});
const createMutedColumn = (head: string, ...path: string[]): RecordColumn => ({
  head,
  cell: (fields) => <span className="t2">{renderKeyNameText(getFieldText(fields, ...path))}</span>,
});
const createTextColumn = (head: string, ...path: string[]): RecordColumn => ({
  head,
  cell: (fields) => renderTruncatedText(getFieldText(fields, ...path)),
});
const createNamesColumn = (head: string, ...path: string[]): RecordColumn => ({
  head,
  cell: (fields) => renderKeyNameText(listItemNamesInField(fields, ...path).join(", ")),
});
const createTimeColumn = (head: string, ...path: string[]): RecordColumn => ({
  head,
  cell: (fields) => {
    const at = getFieldTime(fields, ...path);
    return at === null ? nothing : <Time at={at} />;
  },
});
const createYesNoColumn = (head: string, ...path: string[]): RecordColumn => ({
  head,
  cell: (fields) => (getField(fields, ...path) === true ? "yes" : <span className="t3">no</span>),
});
/** Go writes durations in nanoseconds, but some are text from users. */
const createDurationColumn = (head: string, ...path: string[]): RecordColumn => ({
  head,
  num: true,
  cell: (fields) => {
    const value = getField(fields, ...path);
    if (typeof value === "number") return value === 0 ? nothing : formatDuration(value / 1e6);
    return renderTruncatedText(getFieldText(fields, ...path));
  },
});
const createNumberColumn = (head: string, ...path: string[]): RecordColumn => ({
  head,
  num: true,
  cell: (fields) => {
    const value = getField(fields, ...path);
    return typeof value === "number" ? formatNumber(value) : nothing;
  },
});
const modified = createNumberColumn("ModifyIndex", "ModifyIndex");
const identity: RecordColumn = { head: "Record", cell: (_fields, row) => renderKeyNameText(row.identity) };

const formatServiceAddress = (fields: BrowsedRecordFields): string => {
  const address = getFieldText(fields, "Service", "Address") || getFieldText(fields, "Address");
  const service = getField(fields, "Service");
  const ports = hasNestedFields(service) ? formatServicePorts(service) : "";
  if (ports === "") return address;
  // Several ports have names: `10.1.0.1 http:8080, admin:9090`.
  if (!/^\d+$/.test(ports)) return `${address} ${ports}`;
  return `${address.includes(":") ? `[${address}]` : address}:${ports}`;
};

const statusLabels: Record<string, ReactNode> = {
  passing: <StateText state="pass" word="passing" />,
  warning: <StateText state="warning" word="warning" />,
  critical: <StateText state="critical" word="critical" />,
};

const policyColumns: RecordColumn[] = [
  createTextColumn("Name", "Name"),
  createTextColumn("Description", "Description"),
  createMutedColumn("ID", "ID"),
];

/** The most useful fields of each kind. A record's page shows all others. */
const columns: Partial<Record<TableKind, readonly RecordColumn[]>> = {
  node: [
    createMonoColumn("Node", "Node"),
    createMonoColumn("Address", "Address"),
    createMutedColumn("ID", "ID"),
    { head: "Meta", cell: (fields) => renderKeyNameText(formatKeyValuePairs(fields, "NodeMeta")) },
    modified,
  ],
  service: [
    createMonoColumn("Service", "Service", "Service"),
    createMonoColumn("ID", "Service", "ID"),
    createMonoColumn("Node", "Node"),
    { head: "Address", cell: (fields) => renderKeyNameText(formatServiceAddress(fields)) },
    createTextColumn("Kind", "Service", "Kind"),
    createNamesColumn("Tags", "Service", "Tags"),
    createNumberColumn("ModifyIndex", "Service", "ModifyIndex"),
  ],
  check: [
    {
      head: "Status",
      cell: (fields) => {
        const status = getFieldText(fields, "Check", "Status");
        return statusLabels[status] ?? renderTruncatedText(status);
      },
    },
    createTextColumn("Name", "Check", "Name"),
    createMonoColumn("Check", "Check", "CheckID"),
    createMonoColumn("Node", "Node"),
    createMonoColumn("Service", "Check", "ServiceID"),
    createNumberColumn("ModifyIndex", "Check", "ModifyIndex"),
  ],
  session: [
    createTextColumn("Name", "Name"),
    createMonoColumn("ID", "ID"),
    createMonoColumn("Node", "Node"),
    createTextColumn("Behavior", "Behavior"),
    createDurationColumn("TTL", "TTL"),
    createDurationColumn("Lock delay", "LockDelay"),
    createNumberColumn("CreateIndex", "CreateIndex"),
  ],
  "acl-token": [
    createTextColumn("Description", "Description"),
    createMonoColumn("Accessor", "AccessorID"),
    createNamesColumn("Policies", "Policies"),
    createNamesColumn("Roles", "Roles"),
    createYesNoColumn("Local", "Local"),
    createTimeColumn("Expires", "ExpirationTime"),
    createTimeColumn("Created", "CreateTime"),
  ],
  "acl-policy": [...policyColumns, createNamesColumn("Datacenters", "Datacenters"), modified],
  "acl-role": [
    ...policyColumns,
    createNamesColumn("Policies", "Policies"),
    createNamesColumn("Services", "ServiceIdentities"),
    modified,
  ],
  "acl-binding-rule": [
    createTextColumn("Auth method", "AuthMethod"),
    createTextColumn("Binds", "BindType"),
    createMonoColumn("To", "BindName"),
    createMonoColumn("Selector", "Selector"),
    createTextColumn("Description", "Description"),
    modified,
  ],
  "acl-auth-method": [
    createTextColumn("Name", "Name"),
    createTextColumn("Type", "Type"),
    createTextColumn("Description", "Description"),
    createDurationColumn("Max token TTL", "MaxTokenTTL"),
    createTextColumn("Locality", "TokenLocality"),
    modified,
  ],
  "acl-legacy": [createTextColumn("Name", "Name"), createTextColumn("Type", "Type"), modified],
  "prepared-query": [
    createTextColumn("Name", "Name"),
    createMonoColumn("ID", "ID"),
    createMonoColumn("Service", "Service", "Service"),
    createYesNoColumn("Only passing", "Service", "OnlyPassing"),
    createMonoColumn("Near", "Service", "Near"),
    createTextColumn("DNS TTL", "DNS", "TTL"),
    modified,
  ],
  "config-entry": [
    createMonoColumn("Kind", "Kind"),
    createMonoColumn("Name", "Entry", "Name"),
    createTextColumn("Protocol", "Entry", "Protocol"),
    createMonoColumn("Namespace", "Entry", "Namespace"),
    createNumberColumn("ModifyIndex", "Entry", "ModifyIndex"),
  ],
  intention: [
    createMonoColumn("Source", "SourceName"),
    createMonoColumn("Destination", "DestinationName"),
    createTextColumn("Action", "Action"),
    createTextColumn("Description", "Description"),
    createTimeColumn("Changed", "UpdatedAt"),
  ],
  "ca-root": [
    createTextColumn("Name", "Name"),
    createMonoColumn("ID", "ID"),
    createYesNoColumn("Active", "Active"),
    createTimeColumn("Not before", "NotBefore"),
    createTimeColumn("Not after", "NotAfter"),
    createTimeColumn("Rotated out", "RotatedOutAt"),
  ],
  "ca-config": [createTextColumn("Provider", "Provider"), createMonoColumn("Cluster", "ClusterID"), modified],
  "ca-provider-state": [createMonoColumn("ID", "ID"), modified],
  peering: [
    createMonoColumn("Name", "Name"),
    createMonoColumn("ID", "ID"),
    { head: "State", cell: (fields) => renderTruncatedText(describePeeringState(fields)) },
    createMonoColumn("Peer ID", "PeerID"),
    createNamesColumn("Servers", "PeerServerAddresses"),
    createNumberColumn("ModifyIndex", "ModifyIndex"),
  ],
  "peering-trust-bundle": [
    createMonoColumn("Peer", "PeerName"),
    createMonoColumn("Trust domain", "TrustDomain"),
    modified,
  ],
  "service-virtual-ip": [
    identity,
    { head: "Position in the range", cell: (fields) => renderKeyNameText(getVirtualIpField(fields, "IP")) },
    createNamesColumn("Manual", "ManualIPs"),
    modified,
  ],
  "free-virtual-ip": [
    { head: "Position in the range", cell: (fields) => renderKeyNameText(getVirtualIpField(fields, "IP")) },
    createYesNoColumn("Next to assign", "IsCounter"),
  ],
  tombstone: [createMonoColumn("Key", "Key"), modified],
  index: [createMonoColumn("Table", "Key"), createNumberColumn("Index", "Value")],
  "system-metadata": [createMonoColumn("Key", "Key"), createMonoColumn("Value", "Value"), modified],
};

export function getRecordColumns(kind: TableKind): readonly RecordColumn[] {
  return columns[kind] ?? [identity];
}

function formatKeyValuePairs(fields: BrowsedRecordFields, name: string): string {
  const value = getField(fields, name);
  if (typeof value !== "object" || value === null || Array.isArray(value)) return "";
  return Object.entries(value)
    .map(([key, fieldValue]) => `${key}=${typeof fieldValue === "object" ? "…" : String(fieldValue)}`)
    .join(" ");
}

const peeringStates = ["undefined", "pending", "establishing", "active", "failing", "deleting", "terminated"];

function describePeeringState(fields: BrowsedRecordFields): string {
  const state = getField(fields, "State");
  return typeof state === "number" ? (peeringStates[state] ?? String(state)) : "";
}
