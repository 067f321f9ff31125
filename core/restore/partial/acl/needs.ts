import type { RestorableKind } from "../contract.ts";
import type { WantedRecord } from "../planning/plan-archive.ts";
import { linkIds, linkNames } from "../records/acl.ts";
import { type PlainFields, textIn } from "../records/kind.ts";
import type { AclSet } from "./acl-set.ts";
import type { LiveAcls } from "./live-acls.ts";

/** The records of the snapshot without which this one doesn't work. */
export function needsOf(kind: RestorableKind, body: PlainFields, snapshot: AclSet): WantedRecord[] {
  const named = (of: RestorableKind, names: readonly string[]) =>
    names.flatMap((name) => snapshot.named(of, name) ?? []);
  switch (kind) {
    case "acl-token":
    case "acl-role":
      return [
        ...named("acl-policy", linkNames(body, "Policies")),
        ...named("acl-role", linkNames(body, "Roles")),
      ];
    case "acl-auth-method":
      return snapshot.of("acl-binding-rule").filter(({ fields }) => fields.AuthMethod === body.Name);
    case "acl-binding-rule": {
      // A name with a placeholder is only known at the login, and matches none.
      const bound = (type: string) => (body.BindType === type ? [textIn(body, "BindName")] : []);
      return [
        ...named("acl-auth-method", [textIn(body, "AuthMethod")]),
        ...named("acl-role", bound("role")),
        ...named("acl-policy", bound("policy")),
      ];
    }
    default:
      return [];
  }
}

/** The policies that a role of the snapshot still exists without, because they were deleted. */
export function lostPoliciesOf(role: WantedRecord, snapshot: AclSet, live: LiveAcls | null): WantedRecord[] {
  const now = role.kind === "acl-role" ? live?.same(role) : undefined;
  const dead = now === undefined ? [] : (live?.deadLinksOf(now).flat() ?? []);
  return linkIds(role.fields).flatMap((id) => (dead.includes(id) && snapshot.get("acl-policy", id)) || []);
}
