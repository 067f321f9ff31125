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
  const findByNames = (recordKind: RestorableKind, names: readonly string[]) =>
    names.map((name) => snapshot.findByName(recordKind, name)).filter((record) => record !== undefined);
  switch (kind) {
    case "acl-token":
    case "acl-role":
      return [
        ...findByNames("acl-policy", getAclLinkNames(body, "Policies")),
        ...findByNames("acl-role", getAclLinkNames(body, "Roles")),
      ];
    case "acl-auth-method":
      return snapshot.listByKind("acl-binding-rule").filter(({ fields }) => fields.AuthMethod === body.Name);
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

/** The deleted policies that the live version of a snapshot's role still links to. */
export function findLostPolicies(
  role: WantedRecord,
  snapshot: AclSet,
  live: LiveAcls | null,
): WantedRecord[] {
  const liveRole = role.kind === "acl-role" ? live?.findSame(role) : undefined;
  const deadLinkIds = liveRole === undefined ? [] : (live?.findDeadLinks(liveRole).flat() ?? []);
  return getAclLinkIds(role.fields)
    .filter((id) => deadLinkIds.includes(id))
    .map((id) => snapshot.get("acl-policy", id))
    .filter((policy) => policy !== undefined);
}
