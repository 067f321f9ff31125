import { aclRights, permissionFields, toPermissions, unknownFields } from "./acl.ts";
import { getList, getOne, indexOf, nobodysId, send } from "./ask.ts";
import { type KindEndpoint, type PlainFields, pick, textIn } from "./kind.ts";

const own = ["Name", "Description"];

const toBody = (fields: PlainFields, names?: ReadonlyMap<string, string>): PlainFields => ({
  ...pick(fields, own),
  ...toPermissions(fields, names),
});

/** ACL roles, by name. */
export const aclRole: KindEndpoint = {
  kind: "acl-role",
  toBody,
  label: (body) => `ACL role ${textIn(body, "Name")}`,
  rights: aclRights,
  find: async (reading, body) => {
    const [listed = {}] = await getList(reading, "/v1/acl/roles", ({ Name }) => Name === body.Name);
    const id = textIn(listed, "ID");
    if (id === "") return null;
    const found = await getOne(reading, `/v1/acl/role/${encodeURIComponent(id)}`);
    const unknown = unknownFields(found, [...own, ...permissionFields]);
    return { body: toBody(found), index: indexOf(found), ref: id, unknown };
  },
  hasId: async (reading, id) => (await getList(reading, "/v1/acl/roles", ({ ID }) => ID === id)).length > 0,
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
