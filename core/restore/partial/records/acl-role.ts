import { aclRights, permissionFields, toPermissions } from "./acl.ts";
import { getOne, indexOf, nobodysId, send } from "./ask.ts";
import { findSame } from "./find-same.ts";
import { type KindEndpoint, type PlainFields, pick, textIn } from "./kind.ts";
import { unknownFields } from "./unknown-fields.ts";

const own = ["Name", "Description"];

const toBody = (fields: PlainFields, names?: ReadonlyMap<string, string>): PlainFields => ({
  ...pick(fields, own),
  ...toPermissions(fields, names),
});

export const aclRole: KindEndpoint = {
  kind: "acl-role",
  toBody,
  label: (body) => `ACL role ${textIn(body, "Name")}`,
  rights: aclRights,
  find: async (reading, body, ref) => {
    const listed = await findSame(reading, "/v1/acl/roles", { kind: "acl-role", body, ref });
    if (listed === undefined) return null;
    const id = textIn(listed, "ID");
    const found = await getOne(reading, `/v1/acl/role/${encodeURIComponent(id)}`);
    const unknown = unknownFields(found, [...own, ...permissionFields]);
    return { body: toBody(found), index: indexOf(found), ref: id, unknown };
  },
  tryOut: (reading, body) => {
    const ID = nobodysId();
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
