import {
  findRecordOwner,
  globalManagementId,
  hasAclWriteRule,
  toRecordName,
} from "#core/engine/archive/index.ts";
import type { RestorableKind } from "../contract.ts";
import type { WantedRecord } from "../planning/plan-archive.ts";
import { getPlainText, type PlainFields } from "../records/kind.ts";

export type AclSet = ReturnType<typeof toAclSet>;

export const getAclName = ({ fields }: { fields: PlainFields }): string => getPlainText(fields, "Name");

/** Looks up the ACL records of a snapshot. */
export function toAclSet(records: readonly WantedRecord[]) {
  const localRecords = records.filter((record) => findRecordOwner(record) !== "elsewhere");
  const byKind = Map.groupBy(localRecords, ({ kind }) => kind);
  const listByKind = (kind: RestorableKind): readonly WantedRecord[] => byKind.get(kind) ?? [];
  const linkable = [...listByKind("acl-policy"), ...listByKind("acl-role")];
  const byId = new Map(localRecords.map((record) => [`${record.kind}:${record.identity}`, record]));
  const byName = new Map(
    [...linkable, ...listByKind("acl-auth-method")].map((record) => [
      `${record.kind}:${getAclName(record)}`,
      record,
    ]),
  );
  return {
    listByKind,
    /** The records that can have links. */
    holders: [...listByKind("acl-role"), ...listByKind("acl-token")],
    /** The names of policies and roles by their ID. */
    names: new Map(linkable.map((record) => [record.identity, getAclName(record)])),
    get: (kind: RestorableKind, identity: string) => byId.get(`${kind}:${identity}`),
    findByName: (kind: RestorableKind, name: string) => byName.get(`${kind}:${name}`),
    /** Finds the same record in this set, given its version from another snapshot: by ID, and then by name. */
    findSame: ({ kind, identity, fields }: WantedRecord) =>
      byId.get(`${kind}:${identity}`) ?? byName.get(`${kind}:${toRecordName(kind, fields)}`),
  };
}

export const isManagementPolicy = ({ identity, fields }: WantedRecord): boolean =>
  identity === globalManagementId || hasAclWriteRule(getPlainText(fields, "Rules"));
