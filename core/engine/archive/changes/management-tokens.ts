import { allowsAclWrite, globalManagementId } from "../acl-rules.ts";
import type { ContentsIndex } from "../contents-index/open.ts";
import { listIn, textOf } from "../records/identity.ts";
import { isFields } from "../records/msgpack-reader.ts";
import type { RecordFields } from "../records/visitor.ts";
import { recordsOf } from "./records.ts";

const linksTo = (ids: ReadonlySet<string>, fields: RecordFields, list: string): boolean =>
  listIn(fields, list).some((link) => isFields(link) && ids.has(textOf(link, "ID")));

/**
 * Returns a test for whether a token's policies and roles give it acl = "write", which snapshots and restores require.
 * @param indexes a policy or role counts if it has that permission in any of them.
 */
export async function readManagementLinks(
  ...indexes: ContentsIndex[]
): Promise<(token: RecordFields) => boolean> {
  const policyIds = new Set([globalManagementId]);
  const roleIds = new Set<string>();
  for (const index of indexes)
    for await (const { fields } of recordsOf(index, "acl-policy"))
      if (allowsAclWrite(textOf(fields, "Rules"))) policyIds.add(textOf(fields, "ID"));
  for (const index of indexes)
    for await (const { fields } of recordsOf(index, "acl-role"))
      if (linksTo(policyIds, fields, "Policies")) roleIds.add(textOf(fields, "ID"));
  return (token) => linksTo(policyIds, token, "Policies") || linksTo(roleIds, token, "Roles");
}
