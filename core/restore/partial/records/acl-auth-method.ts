import { hasConsulErrorText, sendAuthMethod } from "#core/engine/consul/index.ts";
import { aclRights, getIfExists } from "./acl.ts";
import { rulesPathOf } from "./acl-binding-rule.ts";
import { getList, indexOf } from "./ask.ts";
import { authRouteOf, sendRouted, withRouteChecks } from "./auth-writes.ts";
import { accepted, isFields, type KindEndpoint, type PlainFields, pick, textIn } from "./kind.ts";
import { unknownFields } from "./unknown-fields.ts";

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
  const body = pick(fields, bodyFields);
  if (body.TokenNameFormat === defaultNameFormat) delete body.TokenNameFormat;
  return { ...body, Config: isFields(fields.Config) ? fields.Config : {} };
}
const pathOf = (name: string): string => `/v1/acl/auth-method/${encodeURIComponent(name)}`;

/** Auth methods, by name. Their Config can contain secrets. */
export const aclAuthMethod: KindEndpoint = withRouteChecks({
  kind: "acl-auth-method",
  toBody,
  label: (body) => `Auth method ${textIn(body, "Name")}`,
  rights: aclRights,
  find: async (reading, body) => {
    const ref = textIn(body, "Name");
    const method = await getIfExists(reading, pathOf(ref));
    if (method === null) return null;
    const unknown = unknownFields(method, [...bodyFields, "Config"]);
    return { body: toBody(method), index: indexOf(method), ref, unknown };
  },
  // Consul checks the fields before the name, and creates no method without one.
  tryOut: async (reading, body) => {
    const response = await sendAuthMethod(authRouteOf(reading), { ...body, Name: "", Config: {} });
    return hasConsulErrorText("authMethodWithoutName", response.text) ? accepted : response;
  },
  put: (reading, body, live) => sendAuthMethod(authRouteOf(reading), { ...live?.unknown, ...body }),
  remove: async (reading, live) =>
    (await getList(reading, rulesPathOf(live.ref))).length === 0
      ? sendRouted(reading, "DELETE", pathOf(live.ref))
      : { status: 409, text: "It still has binding rules, which Consul would delete with it." },
  newIdText: "",
});
