import { getAclWriteRights } from "./acl.ts";
import { generateUnusedId, getModifyIndex, getOne, send } from "./ask.ts";
import { findSame } from "./find-same.ts";
import { getPlainText, type KindEndpoint, type PlainFields, pick } from "./kind.ts";
import { pickUnknownFields } from "./unknown-fields.ts";

const bodyFields = ["Name", "Description", "Rules", "Datacenters"];
const toBody = (fields: PlainFields): PlainFields => pick(fields, bodyFields);

/** A policy is looked up in the list, because a request for it gives the same error if it or the permission is missing. */
export const aclPolicy: KindEndpoint = {
  kind: "acl-policy",
  toBody,
  label: (body) => `ACL policy ${getPlainText(body, "Name")}`,
  rights: getAclWriteRights,
  find: async (reading, body, ref) => {
    const listed = await findSame(reading, "/v1/acl/policies", { kind: "acl-policy", body, ref });
    if (listed === undefined) return null;
    const id = getPlainText(listed, "ID");
    const policy = await getOne(reading, `/v1/acl/policy/${encodeURIComponent(id)}`);
    return {
      body: toBody(policy),
      index: getModifyIndex(policy),
      ref: id,
      unknown: pickUnknownFields(policy, bodyFields),
    };
  },
  tryOut: (reading, body) => {
    const ID = generateUnusedId();
    return send(reading, "PUT", `/v1/acl/policy/${ID}`, { ...body, ID });
  },
  put: (reading, body, live) =>
    live === null
      ? send(reading, "PUT", "/v1/acl/policy", body)
      : send(reading, "PUT", `/v1/acl/policy/${encodeURIComponent(live.ref)}`, {
          ...live.unknown,
          ...body,
          ID: live.ref,
        }),
  remove: (reading, live) => send(reading, "DELETE", `/v1/acl/policy/${encodeURIComponent(live.ref)}`),
  newIdText: "Update programs that store the old ID.",
};
