import { aclRights } from "./acl.ts";
import { getList, getOne, indexOf, nobodysId, send } from "./ask.ts";
import { type KindEndpoint, type PlainFields, pick, textIn } from "./kind.ts";

const toBody = (fields: PlainFields): PlainFields =>
  pick(fields, ["Name", "Description", "Rules", "Datacenters"]);

/**
 * ACL policies, identified by name. Their ID comes from the list, because a request by name gives the same error for a
 * missing policy and for a missing permission.
 */
export const aclPolicy: KindEndpoint = {
  kind: "acl-policy",
  toBody,
  label: (body) => `ACL policy ${textIn(body, "Name")}`,
  rights: aclRights,
  find: async (reading, body) => {
    const [listed = {}] = await getList(reading, "/v1/acl/policies", ({ Name }) => Name === body.Name);
    const id = textIn(listed, "ID");
    if (id === "") return null;
    const found = await getOne(reading, `/v1/acl/policy/${encodeURIComponent(id)}`);
    return { body: toBody(found), index: indexOf(found), ref: id };
  },
  hasId: async (reading, id) =>
    (await getList(reading, "/v1/acl/policies", ({ ID }) => ID === id)).length > 0,
  tryOut: (reading, body) => {
    const ID = nobodysId();
    return send(reading, "PUT", `/v1/acl/policy/${ID}`, { ...body, ID });
  },
  put: (reading, body, live) =>
    live === null
      ? send(reading, "PUT", "/v1/acl/policy", body)
      : send(reading, "PUT", `/v1/acl/policy/${encodeURIComponent(live.ref)}`, { ...body, ID: live.ref }),
  remove: (reading, live) => send(reading, "DELETE", `/v1/acl/policy/${encodeURIComponent(live.ref)}`),
  newIdText: "Update programs that store the old ID.",
};
