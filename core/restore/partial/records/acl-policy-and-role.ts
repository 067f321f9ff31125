import { getAclWriteRights, permissionFields, toPermissions } from "./acl.ts";
import { fetchRecord, generateUnusedId, getModifyIndex, sendRecordRequest } from "./consul-requests.ts";
import { fetchMatchingRecord } from "./find-same.ts";
import { getPlainText, type KindEndpoint, type PlainFields, pickSetFields } from "./kind.ts";
import { pickUnknownFields } from "./unknown-fields.ts";

const policyFields = ["Name", "Description", "Rules", "Datacenters"];
const roleFields = ["Name", "Description"];

/** A record is looked up in the list, because a request for it gives the same error if it or the permission is missing. */
function createEndpoint(
  noun: "policy" | "role",
  listPath: string,
  knownFields: readonly string[],
  toBody: (fields: PlainFields, names?: ReadonlyMap<string, string>) => PlainFields,
): KindEndpoint {
  const kind = `acl-${noun}` as const;
  const path = `/v1/acl/${noun}`;
  const buildRecordPath = (id: string): string => `${path}/${encodeURIComponent(id)}`;
  return {
    kind,
    toBody,
    formatLabel: (body) => `ACL ${noun} ${getPlainText(body, "Name")}`,
    listWriteRights: getAclWriteRights,
    find: async (reading, body, ref) => {
      const listed = await fetchMatchingRecord(reading, listPath, { kind, body, ref });
      if (listed === undefined) return null;
      const id = getPlainText(listed, "ID");
      const record = await fetchRecord(reading, buildRecordPath(id));
      const unknown = pickUnknownFields(record, knownFields);
      return { body: toBody(record), index: getModifyIndex(record), ref: id, unknown };
    },
    testWrite: (reading, body) => {
      const ID = generateUnusedId();
      return sendRecordRequest(reading, "PUT", buildRecordPath(ID), { ...body, ID });
    },
    put: (reading, body, live) =>
      live === null
        ? sendRecordRequest(reading, "PUT", path, body)
        : sendRecordRequest(reading, "PUT", buildRecordPath(live.ref), {
            ...live.unknown,
            ...body,
            ID: live.ref,
          }),
    remove: (reading, live) => sendRecordRequest(reading, "DELETE", buildRecordPath(live.ref)),
    newIdText: "Update programs that store the old ID.",
  };
}

export const aclPolicy = createEndpoint("policy", "/v1/acl/policies", policyFields, (fields) =>
  pickSetFields(fields, policyFields),
);

export const aclRole = createEndpoint(
  "role",
  "/v1/acl/roles",
  [...roleFields, ...permissionFields],
  (fields, names) => ({
    ...pickSetFields(fields, roleFields),
    ...toPermissions(fields, names),
  }),
);
