import { hasConsulErrorText, tryCreateAuthMethod } from "#core/engine/consul/index.ts";
import { fetchRecordIfExists, getAclWriteRights } from "./acl.ts";
import { buildBindingRulesPath } from "./acl-binding-rule.ts";
import { getOrCreateAuthRoute, sendViaAuthRoute, withRouteChecks } from "./auth-writes.ts";
import { fetchRecordList, getModifyIndex } from "./consul-requests.ts";
import {
  acceptedResponse,
  getPlainText,
  isPlainFields,
  type KindEndpoint,
  type PlainFields,
  pickSetFields,
} from "./kind.ts";
import { pickUnknownFields } from "./unknown-fields.ts";

const bodyFields = [
  "Name",
  "Type",
  "DisplayName",
  "Description",
  "MaxTokenTTL",
  "TokenLocality",
  "TokenNameFormat",
];
/** The versions that have this field fill it in, and the others reject it. */
// biome-ignore lint/suspicious/noTemplateCurlyInString: these are Consul's placeholders.
const defaultNameFormat = "${auth_method_type}-${auth_method_name}";

function toBody(fields: PlainFields): PlainFields {
  const body = pickSetFields(fields, bodyFields);
  if (body.TokenNameFormat === defaultNameFormat) delete body.TokenNameFormat;
  return { ...body, Config: isPlainFields(fields.Config) ? fields.Config : {} };
}
const buildAuthMethodPath = (name: string): string => `/v1/acl/auth-method/${encodeURIComponent(name)}`;

/** Auth methods, by name. Their Config can contain secrets. */
export const aclAuthMethod: KindEndpoint = withRouteChecks({
  kind: "acl-auth-method",
  toBody,
  formatLabel: (body) => `Auth method ${getPlainText(body, "Name")}`,
  listWriteRights: getAclWriteRights,
  find: async (reading, body) => {
    const ref = getPlainText(body, "Name");
    const method = await fetchRecordIfExists(reading, buildAuthMethodPath(ref));
    if (method === null) return null;
    const unknown = pickUnknownFields(method, [...bodyFields, "Config"]);
    return { body: toBody(method), index: getModifyIndex(method), ref, unknown };
  },
  // Consul checks the fields before the name, and creates no method without one.
  testWrite: async (reading, body) => {
    const response = await tryCreateAuthMethod(getOrCreateAuthRoute(reading), {
      ...body,
      Name: "",
      Config: {},
    });
    return hasConsulErrorText("authMethodWithoutName", response.text) ? acceptedResponse : response;
  },
  put: (reading, body, live) =>
    tryCreateAuthMethod(getOrCreateAuthRoute(reading), { ...live?.unknown, ...body }),
  remove: async (reading, live) =>
    (await fetchRecordList(reading, buildBindingRulesPath(live.ref))).length === 0
      ? sendViaAuthRoute(reading, "DELETE", buildAuthMethodPath(live.ref))
      : { status: 409, text: "It still has binding rules, which Consul would delete with it." },
  newIdText: "",
});
