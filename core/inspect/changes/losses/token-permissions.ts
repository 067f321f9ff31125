import { createHash } from "node:crypto";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { findRecordOwner, getListField, getTextField, isFields } from "#core/engine/archive/index.ts";
import { readNamedRecords } from "./record-names.ts";

/** A digest for each manually created token that permits anything, by its identity, and all these digests. */
export type TokenPermissions = { byToken: ReadonlyMap<string, string>; all: ReadonlySet<string> };

/** Policies and roles count by their names, because a tool that replaces a token often replaces them, too. */
export async function readTokenPermissions(index: ContentsIndex): Promise<TokenPermissions> {
  const linkNames = new Map<string, string>();
  for (const kind of ["acl-policy", "acl-role"] as const)
    for await (const { fields } of readNamedRecords(index, kind))
      linkNames.set(getTextField(fields, "ID"), `${kind} ${getTextField(fields, "Name")}`);

  const byToken = new Map<string, string>();
  for await (const token of readNamedRecords(index, "acl-token")) {
    if (findRecordOwner(token) !== null) continue;
    const getListItems = (...lists: string[]) =>
      lists.flatMap((list) => getListField(token.fields, list)).filter(isFields);
    const permissions = [
      ...getListItems("Policies", "Roles").map((link) => linkNames.get(getTextField(link, "ID")) ?? ""),
      ...getListItems("ServiceIdentities", "NodeIdentities", "TemplatedPolicies").map((item) =>
        JSON.stringify(item),
      ),
      // A token from before Consul 1.4 has its own rules.
      getTextField(token.fields, "Rules"),
    ].filter((permission) => permission !== "");
    if (permissions.length > 0)
      byToken.set(
        token.identity,
        createHash("sha256").update(permissions.sort().join("\n")).digest("base64url"),
      );
  }
  return { byToken, all: new Set(byToken.values()) };
}
