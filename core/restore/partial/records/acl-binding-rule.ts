import { getAclWriteRights, toVariables } from "./acl.ts";
import { sendViaAuthRoute, withRouteChecks } from "./auth-writes.ts";
import { generateUnusedId, getModifyIndex } from "./consul-requests.ts";
import { fetchMatchingRecord } from "./find-same.ts";
import { getPlainText, type KindEndpoint, type PlainFields, pickSetFields } from "./kind.ts";
import { pickUnknownFields } from "./unknown-fields.ts";

const bodyFields = ["AuthMethod", "Selector", "BindType", "BindName", "Description"];

const toBody = (fields: PlainFields): PlainFields => ({
  ...pickSetFields(fields, bodyFields),
  ...toVariables(fields, "BindVars"),
});
const buildRulePath = (id: string): string => `/v1/acl/binding-rule/${encodeURIComponent(id)}`;

export const buildBindingRulesPath = (method: string): string =>
  `/v1/acl/binding-rules?authmethod=${encodeURIComponent(method)}`;

/** Binding rules, by ID and then by their effect: a recreated one has a new ID, and Consul accepts duplicates. */
export const aclBindingRule: KindEndpoint = withRouteChecks({
  kind: "acl-binding-rule",
  toBody,
  formatLabel: (body) =>
    `Binding rule of ${getPlainText(body, "AuthMethod")} for ${getPlainText(body, "BindType")} ${getPlainText(body, "BindName")}`,
  listWriteRights: getAclWriteRights,
  find: async (reading, body, ref) => {
    const path = buildBindingRulesPath(getPlainText(body, "AuthMethod"));
    const rule = await fetchMatchingRecord(reading, path, { kind: "acl-binding-rule", body, ref });
    if (rule === undefined) return null;
    const unknown = pickUnknownFields(rule, [...bodyFields, "BindVars"]);
    return { body: toBody(rule), index: getModifyIndex(rule), ref: getPlainText(rule, "ID"), unknown };
  },
  testWrite: (reading, body) => {
    const ID = generateUnusedId();
    return sendViaAuthRoute(reading, "PUT", buildRulePath(ID), { ...body, ID });
  },
  put: (reading, body, live) =>
    live === null
      ? sendViaAuthRoute(reading, "PUT", "/v1/acl/binding-rule", body)
      : sendViaAuthRoute(reading, "PUT", buildRulePath(live.ref), { ...live.unknown, ...body, ID: live.ref }),
  remove: (reading, live) => sendViaAuthRoute(reading, "DELETE", buildRulePath(live.ref)),
  newIdText: "",
});
