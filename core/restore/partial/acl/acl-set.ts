import { allowsAclWrite, globalManagementId, ownerOf, recordName } from "#core/engine/archive/index.ts";
import { groupBy } from "#core/kernel/group-by.ts";
import type { RestorableKind } from "../contract.ts";
import type { WantedRecord } from "../planning/plan-archive.ts";
import { type PlainFields, textIn } from "../records/kind.ts";

export type AclSet = ReturnType<typeof toAclSet>;

export const nameOf = ({ fields }: { fields: PlainFields }): string => textIn(fields, "Name");

/** Looks up the ACL records of a snapshot. */
export function toAclSet(records: readonly WantedRecord[]) {
  const own = records.filter((one) => ownerOf(one) !== "elsewhere");
  const byKind = groupBy(own, ({ kind }) => kind);
  const of = (kind: RestorableKind): readonly WantedRecord[] => byKind.get(kind) ?? [];
  const linkable = [...of("acl-policy"), ...of("acl-role")];
  const byId = new Map(own.map((one) => [`${one.kind}:${one.identity}`, one]));
  const byName = new Map(
    [...linkable, ...of("acl-auth-method")].map((one) => [`${one.kind}:${nameOf(one)}`, one]),
  );
  return {
    of,
    /** The records that can have links. */
    holders: [...of("acl-role"), ...of("acl-token")],
    /** The names of policies and roles by their ID. */
    names: new Map(linkable.map((one) => [one.identity, nameOf(one)])),
    get: (kind: RestorableKind, identity: string) => byId.get(`${kind}:${identity}`),
    named: (kind: RestorableKind, name: string) => byName.get(`${kind}:${name}`),
    /** Its counterpart of a record from another time: by the ID, and then by the name. */
    same: ({ kind, identity, fields }: WantedRecord) =>
      byId.get(`${kind}:${identity}`) ?? byName.get(`${kind}:${recordName(kind, fields)}`),
  };
}

export const isManagementPolicy = ({ identity, fields }: WantedRecord): boolean =>
  identity === globalManagementId || allowsAclWrite(textIn(fields, "Rules"));
