import { globalManagementId, hasAclWriteRule } from "../acl-rules.ts";
import type { ContentsIndex } from "../contents-index/open.ts";
import { getListField, getTextField } from "../records/identity.ts";
import { isRecordFields } from "../records/msgpack-reader.ts";
import type { RecordFields } from "../records/visitor.ts";
import { readIndexRecords } from "./records.ts";

const hasLinkToAny = (ids: ReadonlySet<string>, fields: RecordFields, list: string): boolean =>
  getListField(fields, list).some((link) => isRecordFields(link) && ids.has(getTextField(link, "ID")));

/**
 * Returns a test for whether a token's policies and roles give it acl = "write", which snapshots and restores require.
 * @param indexes a policy or role counts if it has that permission in any of them.
 */
export async function buildManagementTokenTest(
  ...indexes: ContentsIndex[]
): Promise<(token: RecordFields) => boolean> {
  const policyIds = new Set([globalManagementId]);
  const roleIds = new Set<string>();
  for (const index of indexes)
    for await (const { fields } of readIndexRecords(index, "acl-policy"))
      if (hasAclWriteRule(getTextField(fields, "Rules"))) policyIds.add(getTextField(fields, "ID"));
  for (const index of indexes)
    for await (const { fields } of readIndexRecords(index, "acl-role"))
      if (hasLinkToAny(policyIds, fields, "Policies")) roleIds.add(getTextField(fields, "ID"));
  return (token) => hasLinkToAny(policyIds, token, "Policies") || hasLinkToAny(roleIds, token, "Roles");
}
