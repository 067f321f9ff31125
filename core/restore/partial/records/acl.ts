import { globalManagementId } from "#core/engine/archive/index.ts";
import { type AclPermission, hasConsulErrorText, isBareStatus } from "#core/engine/consul/index.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import { fetchRecord } from "./consul-requests.ts";
import { getPlainList, getPlainText, isPlainFields, type PlainFields, pickSetFields } from "./kind.ts";

// What the endpoints of ACL records have in common.

export const getAclWriteRights = (): AclPermission[] => [{ Resource: "acl", Access: "write" }];

export const linkFields = ["Policies", "Roles"] as const;
export const linkedKinds = { Policies: "acl-policy", Roles: "acl-role" } as const;
export const permissionFields = [...linkFields, "ServiceIdentities", "NodeIdentities", "TemplatedPolicies"];

/** The IDs that a token or role of a snapshot links to, also those of deleted policies and roles. */
export const getAclLinkIds = (fields: PlainFields): string[] =>
  linkFields.flatMap((field) => getPlainList(fields, field).map((link) => getPlainText(link, "ID")));

export const getAclLinkNames = (body: PlainFields, field: (typeof linkFields)[number]): string[] =>
  getPlainList(body, field).map((link) => getPlainText(link, "Name"));

export const toLinks = (names: readonly string[]): PlainFields[] =>
  [...new Set(names)].sort().map((Name) => ({ Name }));

/**
 * The permissions of a token or role. A recreated policy or role has a new ID, so links are by name.
 * @param names for a record of a snapshot. Its links can have an outdated name, or point to a deleted record.
 */
export function toPermissions(fields: PlainFields, names?: ReadonlyMap<string, string>): PlainFields {
  const links = linkFields.map((field) => {
    const linkedNames = getPlainList(fields, field)
      .map((link) => (names === undefined ? getPlainText(link, "Name") : names.get(getPlainText(link, "ID"))))
      .filter((name) => name !== undefined);
    return [field, toLinks(linkedNames)];
  });
  const TemplatedPolicies = getPlainList(fields, "TemplatedPolicies").map(toTemplatedPolicyBody);
  return pickSetFields({ ...fields, ...Object.fromEntries(links), TemplatedPolicies }, permissionFields);
}

/** The API writes the variable as `name`, a snapshot as `Name`. */
export function toVariables(fields: PlainFields, field: string): PlainFields {
  const variables = fields[field];
  const name = isPlainFields(variables)
    ? getPlainText(variables, "Name") || getPlainText(variables, "name")
    : "";
  return name === "" ? {} : { [field]: { name } };
}

function toTemplatedPolicyBody(fields: PlainFields): PlainFields {
  const { TemplateVariables: _, ...rest } = pickSetFields(fields, Object.keys(fields));
  return { ...rest, ...toVariables(fields, "TemplateVariables") };
}

/**
 * Reads one record, or returns null if it doesn't exist. Consul has the same words for a missing record and for a
 * rejected token, so a record that always exists tells them apart.
 */
export async function fetchRecordIfExists(
  reading: PlanConnection,
  path: string,
): Promise<PlainFields | null> {
  try {
    return await fetchRecord(reading, path);
  } catch (error) {
    if (!isBareStatus(error, 404) && !hasConsulErrorText("aclNotFound", error)) throw error;
    await fetchRecord(reading, `/v1/acl/policy/${globalManagementId}`);
    return null;
  }
}
