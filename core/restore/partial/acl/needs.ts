import type { RestorableKind } from "../contract.ts";
import type { WantedRecord } from "../planning/plan-archive.ts";
import { getAclLinkIds, getAclLinkNames } from "../records/acl.ts";
import { getPlainText, type PlainFields } from "../records/kind.ts";
import type { AclSet } from "./acl-set.ts";
import type { LiveAcls } from "./live-acls.ts";

/** The records of the snapshot without which this one doesn't work. */
export function findAclDependencies(
  kind: RestorableKind,
  body: PlainFields,
  snapshot: AclSet,
): WantedRecord[] {
  const findByNames = (of: RestorableKind, names: readonly string[]) =>
    names.flatMap((name) => snapshot.named(of, name) ?? []);
  switch (kind) {
    case "acl-token":
    case "acl-role":
      return [
        ...findByNames("acl-policy", getAclLinkNames(body, "Policies")),
        ...findByNames("acl-role", getAclLinkNames(body, "Roles")),
      ];
    case "acl-auth-method":
      return snapshot.of("acl-binding-rule").filter(({ fields }) => fields.AuthMethod === body.Name);
    case "acl-binding-rule": {
      // A name with a placeholder is only known at the login, and matches none.
      const getBoundNames = (type: string) =>
        body.BindType === type ? [getPlainText(body, "BindName")] : [];
      return [
        ...findByNames("acl-auth-method", [getPlainText(body, "AuthMethod")]),
        ...findByNames("acl-role", getBoundNames("role")),
        ...findByNames("acl-policy", getBoundNames("policy")),
      ];
    }
    default:
      return [];
  }
}

/** The policies that a role of the snapshot still exists without, because they were deleted. */
export function findLostPolicies(
  role: WantedRecord,
  snapshot: AclSet,
  live: LiveAcls | null,
): WantedRecord[] {
  const now = role.kind === "acl-role" ? live?.same(role) : undefined;
  const dead = now === undefined ? [] : (live?.findDeadLinks(now).flat() ?? []);
  return getAclLinkIds(role.fields).flatMap(
    (id) => (dead.includes(id) && snapshot.get("acl-policy", id)) || [],
  );
}
