import type { AuditToken } from "../contract.ts";
import type { AuditStore } from "../store.ts";
import { auditSql } from "./filter-sql.ts";

/** Every API token that entries can be by. Its row stays when it is revoked, and when its creator is removed. */
export function listAuditTokens({
  queryJson,
  dialect,
}: Pick<AuditStore, "queryJson" | "dialect">): Promise<AuditToken[]> {
  const { jsonText, jsonList, jsonObject } = dialect;
  const creator = `CASE WHEN "makerId" IS NOT NULL THEN "makerName" END`;
  const token = jsonObject({ id: `"id"`, name: `"name"`, creator });
  return queryJson(auditSql(`SELECT ${jsonText(jsonList(token))} AS "json" FROM "ApiToken"`));
}
