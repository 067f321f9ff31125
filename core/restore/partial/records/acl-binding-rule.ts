import type { Reading } from "../read-keys.ts";
import { aclRights, toVariables, unknownFields } from "./acl.ts";
import { getList, indexOf, nobodysId, send } from "./ask.ts";
import { type KindEndpoint, type PlainFields, pick, textIn } from "./kind.ts";

const effect = ["AuthMethod", "Selector", "BindType", "BindName"];
const own = [...effect, "Description"];

const toBody = (fields: PlainFields): PlainFields => ({
  ...pick(fields, own),
  ...toVariables(fields, "BindVars"),
});
const pathOf = (id: string): string => `/v1/acl/binding-rule/${encodeURIComponent(id)}`;

/** The same for two rules that do the same. */
export const effectOf = (fields: PlainFields): string =>
  JSON.stringify([pick(fields, effect), toVariables(fields, "BindVars")]);

export const rulesOf = (reading: Reading, method: string): Promise<PlainFields[]> =>
  getList(reading, `/v1/acl/binding-rules?authmethod=${encodeURIComponent(method)}`);

/** Binding rules, by ID and then by their effect: a recreated one has a new ID, and Consul accepts duplicates. */
export const aclBindingRule: KindEndpoint = {
  kind: "acl-binding-rule",
  toBody,
  label: (body) =>
    `Binding rule of ${textIn(body, "AuthMethod")} for ${textIn(body, "BindType")} ${textIn(body, "BindName")}`,
  rights: aclRights,
  find: async (reading, body, ref) => {
    const all = await rulesOf(reading, textIn(body, "AuthMethod"));
    const found =
      all.find((one) => textIn(one, "ID") === ref) ?? all.find((one) => effectOf(one) === effectOf(body));
    if (found === undefined) return null;
    const unknown = unknownFields(found, [...own, "BindVars"]);
    return { body: toBody(found), index: indexOf(found), ref: textIn(found, "ID"), unknown };
  },
  tryOut: (reading, body) => {
    const ID = nobodysId();
    return send(reading, "PUT", pathOf(ID), { ...body, ID });
  },
  put: (reading, body, live) =>
    live === null
      ? send(reading, "PUT", "/v1/acl/binding-rule", body)
      : send(reading, "PUT", pathOf(live.ref), { ...live.unknown, ...body, ID: live.ref }),
  remove: (reading, live) => send(reading, "DELETE", pathOf(live.ref)),
  newIdText: "",
};
