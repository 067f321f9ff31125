import { getAclWriteRights, permissionFields, toPermissions } from "./acl.ts";
import { fetchRecord, generateUnusedId, getModifyIndex, sendRecordRequest } from "./consul-requests.ts";
import { fetchMatchingRecord } from "./find-same.ts";
import { getPlainText, type KindEndpoint, type PlainFields, pickSetFields } from "./kind.ts";
import { pickUnknownFields } from "./unknown-fields.ts";

const bodyFields = ["Name", "Description"];

const toBody = (fields: PlainFields, names?: ReadonlyMap<string, string>): PlainFields => ({
  ...pickSetFields(fields, bodyFields),
  ...toPermissions(fields, names),
});

export const aclRole: KindEndpoint = {
  kind: "acl-role",
  toBody,
  formatLabel: (body) => `ACL role ${getPlainText(body, "Name")}`,
  listWriteRights: getAclWriteRights,
  find: async (reading, body, ref) => {
    const listed = await fetchMatchingRecord(reading, "/v1/acl/roles", { kind: "acl-role", body, ref });
    if (listed === undefined) return null;
    const id = getPlainText(listed, "ID");
    const role = await fetchRecord(reading, `/v1/acl/role/${encodeURIComponent(id)}`);
    const unknown = pickUnknownFields(role, [...bodyFields, ...permissionFields]);
    return { body: toBody(role), index: getModifyIndex(role), ref: id, unknown };
  },
  testWrite: (reading, body) => {
    const ID = generateUnusedId();
    return sendRecordRequest(reading, "PUT", `/v1/acl/role/${ID}`, { ...body, ID });
  },
  put: (reading, body, live) =>
    live === null
      ? sendRecordRequest(reading, "PUT", "/v1/acl/role", body)
      : sendRecordRequest(reading, "PUT", `/v1/acl/role/${encodeURIComponent(live.ref)}`, {
          ...live.unknown,
          ...body,
          ID: live.ref,
        }),
  remove: (reading, live) =>
    sendRecordRequest(reading, "DELETE", `/v1/acl/role/${encodeURIComponent(live.ref)}`),
  newIdText: "Update programs that store the old ID.",
};
