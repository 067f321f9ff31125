import { aclRights, permissionFields, toPermissions } from "./acl.ts";
import { getOne, indexOf, send, unusedId } from "./ask.ts";
import { findSame } from "./find-same.ts";
import { type KindEndpoint, type PlainFields, pick, textIn } from "./kind.ts";
import { unknownFields } from "./unknown-fields.ts";

const bodyFields = ["Name", "Description"];

const toBody = (fields: PlainFields, names?: ReadonlyMap<string, string>): PlainFields => ({
  ...pick(fields, bodyFields),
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
    const role = await getOne(reading, `/v1/acl/role/${encodeURIComponent(id)}`);
    const unknown = unknownFields(role, [...bodyFields, ...permissionFields]);
    return { body: toBody(role), index: indexOf(role), ref: id, unknown };
  },
  tryOut: (reading, body) => {
    const ID = unusedId();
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
