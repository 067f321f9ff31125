import { getAclWriteRights, permissionFields, toPermissions } from "./acl.ts";
import { generateUnusedId, getModifyIndex, getOne, send } from "./ask.ts";
import { findSame } from "./find-same.ts";
import { getPlainText, type KindEndpoint, type PlainFields, pick } from "./kind.ts";
import { pickUnknownFields } from "./unknown-fields.ts";

const bodyFields = ["Name", "Description"];

const toBody = (fields: PlainFields, names?: ReadonlyMap<string, string>): PlainFields => ({
  ...pick(fields, bodyFields),
  ...toPermissions(fields, names),
});

export const aclRole: KindEndpoint = {
  kind: "acl-role",
  toBody,
  label: (body) => `ACL role ${getPlainText(body, "Name")}`,
  rights: getAclWriteRights,
  find: async (reading, body, ref) => {
    const listed = await findSame(reading, "/v1/acl/roles", { kind: "acl-role", body, ref });
    if (listed === undefined) return null;
    const id = getPlainText(listed, "ID");
    const role = await getOne(reading, `/v1/acl/role/${encodeURIComponent(id)}`);
    const unknown = pickUnknownFields(role, [...bodyFields, ...permissionFields]);
    return { body: toBody(role), index: getModifyIndex(role), ref: id, unknown };
  },
  tryOut: (reading, body) => {
    const ID = generateUnusedId();
    return send(reading, "PUT", `/v1/acl/role/${ID}`, { ...body, ID });
  },
  put: (reading, body, live) =>
    live === null
      ? send(reading, "PUT", "/v1/acl/role", body)
      : send(reading, "PUT", `/v1/acl/role/${encodeURIComponent(live.ref)}`, {
          ...live.unknown,
          ...body,
          ID: live.ref,
        }),
  remove: (reading, live) => send(reading, "DELETE", `/v1/acl/role/${encodeURIComponent(live.ref)}`),
  newIdText: "Update programs that store the old ID.",
};
