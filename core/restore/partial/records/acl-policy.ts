import { getAclWriteRights } from "./acl.ts";
import { fetchRecord, generateUnusedId, getModifyIndex, sendRecordRequest } from "./consul-requests.ts";
import { fetchMatchingRecord } from "./find-same.ts";
import { getPlainText, type KindEndpoint, type PlainFields, pickSetFields } from "./kind.ts";
import { pickUnknownFields } from "./unknown-fields.ts";

const bodyFields = ["Name", "Description", "Rules", "Datacenters"];
const toBody = (fields: PlainFields): PlainFields => pickSetFields(fields, bodyFields);

/** A policy is looked up in the list, because a request for it gives the same error if it or the permission is missing. */
export const aclPolicy: KindEndpoint = {
  kind: "acl-policy",
  toBody,
  formatLabel: (body) => `ACL policy ${getPlainText(body, "Name")}`,
  listWriteRights: getAclWriteRights,
  find: async (reading, body, ref) => {
    const listed = await fetchMatchingRecord(reading, "/v1/acl/policies", { kind: "acl-policy", body, ref });
    if (listed === undefined) return null;
    const id = getPlainText(listed, "ID");
    const policy = await fetchRecord(reading, `/v1/acl/policy/${encodeURIComponent(id)}`);
    return {
      body: toBody(policy),
      index: getModifyIndex(policy),
      ref: id,
      unknown: pickUnknownFields(policy, bodyFields),
    };
  },
  testWrite: (reading, body) => {
    const ID = generateUnusedId();
    return sendRecordRequest(reading, "PUT", `/v1/acl/policy/${ID}`, { ...body, ID });
  },
  put: (reading, body, live) =>
    live === null
      ? sendRecordRequest(reading, "PUT", "/v1/acl/policy", body)
      : sendRecordRequest(reading, "PUT", `/v1/acl/policy/${encodeURIComponent(live.ref)}`, {
          ...live.unknown,
          ...body,
          ID: live.ref,
        }),
  remove: (reading, live) =>
    sendRecordRequest(reading, "DELETE", `/v1/acl/policy/${encodeURIComponent(live.ref)}`),
  newIdText: "Update programs that store the old ID.",
};
