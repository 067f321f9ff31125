import { aclRights, toVariables } from "./acl.ts";
import { indexOf, unusedId } from "./ask.ts";
import { sendRouted, withRouteChecks } from "./auth-writes.ts";
import { findSame } from "./find-same.ts";
import { type KindEndpoint, type PlainFields, pick, textIn } from "./kind.ts";
import { unknownFields } from "./unknown-fields.ts";

const bodyFields = ["AuthMethod", "Selector", "BindType", "BindName", "Description"];

const toBody = (fields: PlainFields): PlainFields => ({
  ...pick(fields, bodyFields),
  ...toVariables(fields, "BindVars"),
});
const pathOf = (id: string): string => `/v1/acl/binding-rule/${encodeURIComponent(id)}`;

export const rulesPathOf = (method: string): string =>
  `/v1/acl/binding-rules?authmethod=${encodeURIComponent(method)}`;

/** Binding rules, by ID and then by their effect: a recreated one has a new ID, and Consul accepts duplicates. */
export const aclBindingRule: KindEndpoint = withRouteChecks({
  kind: "acl-binding-rule",
  toBody,
  label: (body) =>
    `Binding rule of ${textIn(body, "AuthMethod")} for ${textIn(body, "BindType")} ${textIn(body, "BindName")}`,
  rights: aclRights,
  find: async (reading, body, ref) => {
    const path = rulesPathOf(textIn(body, "AuthMethod"));
    const rule = await findSame(reading, path, { kind: "acl-binding-rule", body, ref });
    if (rule === undefined) return null;
    const unknown = unknownFields(rule, [...bodyFields, "BindVars"]);
    return { body: toBody(rule), index: indexOf(rule), ref: textIn(rule, "ID"), unknown };
  },
  tryOut: (reading, body) => {
    const ID = unusedId();
    return sendRouted(reading, "PUT", pathOf(ID), { ...body, ID });
  },
  put: (reading, body, live) =>
    live === null
      ? sendRouted(reading, "PUT", "/v1/acl/binding-rule", body)
      : sendRouted(reading, "PUT", pathOf(live.ref), { ...live.unknown, ...body, ID: live.ref }),
  remove: (reading, live) => sendRouted(reading, "DELETE", pathOf(live.ref)),
  newIdText: "",
});
