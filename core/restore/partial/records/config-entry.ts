import { type AclPermission, hasConsulErrorText } from "#core/engine/consul/index.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import { fetchRecord, getModifyIndex, sendRecordRequest } from "./consul-requests.ts";
import {
  type ConsulResponse,
  getPlainList,
  getPlainText,
  hashRecordAsVersion,
  isPlainFields,
  type KindEndpoint,
  omitFields,
  type PlainFields,
  type PlainJsonValue,
  withoutNulls,
} from "./kind.ts";
import {
  extractOldApiFacts,
  moveLegacyMetaToEntry,
  putIntentionsViaLegacyApi,
  shouldUseOldApi,
  stripLegacyIntentionFields,
  toWritableEntry,
} from "./old-intentions.ts";

/** Set by Consul, and refused or pointless when sent. */
const consulFields = new Set(["CreateIndex", "ModifyIndex", "RaftIndex", "EnterpriseMeta", "Hash", "Status"]);
/** Embedded in structures of Consul, which its API doesn't show. */
const embeddedFields = new Set(["EnterpriseMeta", "RaftIndex"]);
const consulSourceFields = new Set(["LegacyID", "LegacyCreateTime", "LegacyUpdateTime", "Precedence"]);

function toIntentionSourceBody(fields: PlainFields): PlainFields {
  const { LegacyMeta, ...source } = omitFields(fields, consulSourceFields);
  return isPlainFields(LegacyMeta) && Object.keys(LegacyMeta).length > 0 ? { ...source, LegacyMeta } : source;
}

/** A snapshot wraps the entry. */
export const unwrapSnapshotEntry = (fields: PlainFields): PlainFields => ({
  ...(isPlainFields(fields.Entry) ? fields.Entry : {}),
  Kind: getPlainText(fields, "Kind"),
});

function toEntry(kind: string, fields: PlainFields): PlainFields {
  const entry = withoutNulls(omitFields(fields, consulFields), embeddedFields);
  const body: PlainFields = isPlainFields(entry) ? { ...entry, Kind: kind } : { Kind: kind };
  if (kind === "service-intentions") body.Sources = getPlainList(body, "Sources").map(toIntentionSourceBody);
  if (kind === "mesh") body.Name = "mesh";
  // Consul reads it from Config, and its API doesn't accept it.
  if (kind === "proxy-defaults") delete body.Protocol;
  return body;
}

const buildEntryPath = (body: PlainFields): string =>
  `/v1/config/${encodeURIComponent(getPlainText(body, "Kind"))}/${encodeURIComponent(getPlainText(body, "Name"))}`;

const highestIndex = "18446744073709551615";

function putEntry(reading: PlanConnection, body: PlainFields, cas: string): Promise<ConsulResponse> {
  // The `mesh` entry is sent without its name, which Consul rejects.
  const requestBody =
    getPlainText(body, "Kind") === "mesh"
      ? omitFields(body, new Set(["Name"]))
      : stripLegacyIntentionFields(body);
  return sendRecordRequest(reading, "PUT", `/v1/config?cas=${cas}`, requestBody);
}

const collectServiceNames = (value: PlainJsonValue): string[] =>
  typeof value === "object" && value !== null
    ? Object.entries(value).flatMap(([name, inner]) =>
        name === "Service" && typeof inner === "string" && inner !== ""
          ? [inner]
          : collectServiceNames(inner),
      )
    : [];

/** As of Consul 1.11. Later versions name the missing permission themselves. */
function listEntryWriteRights(body: PlainFields): AclPermission[] {
  const kind = getPlainText(body, "Kind");
  const Segment = getPlainText(body, "Name");
  if (kind === "service-intentions") return [{ Resource: "intention", Segment, Access: "write" }];
  const toServiceReadPermission = (name: string): AclPermission => ({
    Resource: "service",
    Segment: name,
    Access: "read",
  });
  if (kind.startsWith("service-"))
    return [
      { Resource: "service", Segment, Access: "write" },
      ...collectServiceNames(body).map(toServiceReadPermission),
    ];
  return [
    { Resource: "operator", Access: "write" },
    ...(kind.endsWith("-gateway") ? [toServiceReadPermission(Segment)] : []),
  ];
}

/** Config entries, identified by kind and name. They support check-and-set. */
export const configEntry: KindEndpoint = {
  kind: "config-entry",
  toBody: (fields) => toEntry(getPlainText(fields, "Kind"), unwrapSnapshotEntry(fields)),
  getCreationFields: (fields) => extractOldApiFacts(unwrapSnapshotEntry(fields)).atCreation ?? {},
  formatLabel: (body) => `Config entry ${getPlainText(body, "Kind")}/${getPlainText(body, "Name")}`,
  listWriteRights: listEntryWriteRights,
  find: async (reading, body) => {
    try {
      const stored = await fetchRecord(reading, buildEntryPath(body));
      const entry = toEntry(getPlainText(body, "Kind"), stored);
      const live = {
        body: entry,
        index: getModifyIndex(stored),
        ref: buildEntryPath(body),
        ...extractOldApiFacts(stored),
      };
      // Consul updates the status of gateways and routes whenever another one changes.
      return "Status" in stored ? { ...live, mark: hashRecordAsVersion(entry) } : live;
    } catch (error) {
      if (hasConsulErrorText("configEntryNotFound", error)) return null;
      throw error;
    }
  },
  toWritable: async (_, body, live) => toWritableEntry(moveLegacyMetaToEntry(body, live), live),
  testWrite: (reading, body) => putEntry(reading, body, highestIndex),
  put: (reading, body, live) =>
    shouldUseOldApi(body, live)
      ? putIntentionsViaLegacyApi(reading, body, live)
      : putEntry(reading, body, String(live?.index ?? 0)),
  // Consul supports check-and-set for deletions since 1.12. Older versions ignore the parameter.
  remove: (reading, live) => sendRecordRequest(reading, "DELETE", `${live.ref}?cas=${live.index}`),
  newIdText: "",
};
