// A snapshot from between two deletions has a token or role, but no longer the policy or role that it links to.
import { isDeepStrictEqual } from "node:util";
import { isAclKind, type RestorableKind } from "../contract.ts";
import type { SelectedSnapshotData, WantedRecord } from "../planning/plan-archive.ts";
import { getAclLinkIds, linkedKinds, linkFields, toPermissions } from "../records/acl.ts";
import { getKindEndpoint } from "../records/index.ts";
import { getPlainList, getPlainText, type PlainFields, pickSetFields } from "../records/kind.ts";
import { type AclSet, toAclSet } from "./acl-set.ts";
import { findAclDependencies } from "./dependencies.ts";
import type { LiveAcls } from "./live-acls.ts";

/** Finds a policy or role in the losses that nobody has marked as intended. */
export type FindLostAclInCluster = (
  clusterId: string,
  id: string,
) => Promise<{ name: string; snapshotId: string | null } | null>;
export type LostAclSources = {
  findLostAcl: (id: string) => ReturnType<FindLostAclInCluster>;
  /** null: that snapshot can't be read. */
  readSnapshotAcls: (snapshotId: string) => Promise<AclSet | null>;
};
type AclLink = { kind: RestorableKind; id: string; label: string };

/** The links of a token or role to records that a set lacks. A link keeps the name that its target had when it was written. */
export const listDeadLinks = ({ fields }: WantedRecord, acls: AclSet): AclLink[] =>
  linkFields
    .flatMap((field) =>
      getPlainList(fields, field).map((link) => {
        const kind = linkedKinds[field];
        return { kind, id: getPlainText(link, "ID"), label: getKindEndpoint(kind).formatLabel(link) };
      }),
    )
    .filter(({ id }) => !acls.names.has(id));

/** What a policy or role allows. */
const toRights = (fields: PlainFields, names?: ReadonlyMap<string, string>): PlainFields => ({
  ...pickSetFields(fields, ["Datacenters"]),
  Rules: getPlainText(fields, "Rules").replace(/\s+/g, " ").trim(),
  ...toPermissions(fields, names),
});

/**
 * Finds the targets of the dead links that the selected records depend on, so that the plan can treat them as records of
 * its snapshot. A target is the live record that has replaced it, or else is read from the snapshot of its loss. A live
 * record with its name only counts if it allows the same, because an unrelated policy can have that name today.
 * @returns the targets, each with the ID of its link
 */
export async function followDeadLinks(
  { acls, records }: SelectedSnapshotData,
  live: LiveAcls | null,
  { findLostAcl, readSnapshotAcls }: LostAclSources,
): Promise<WantedRecord[]> {
  async function findTarget({ kind, id }: AclLink): Promise<WantedRecord | undefined> {
    const successor = live?.findSuccessor(id);
    if (successor !== undefined) return successor;
    const lostAcl = await findLostAcl(id);
    if (lostAcl === null) return undefined;
    const lostAcls = lostAcl.snapshotId === null ? null : await readSnapshotAcls(lostAcl.snapshotId);
    const lost = lostAcls?.get(kind, id);
    const namesake = live?.findByName(kind, lostAcl.name);
    if (namesake === undefined || lost === undefined) return lost;
    return isDeepStrictEqual(toRights(namesake.fields), toRights(lost.fields, lostAcls?.names))
      ? namesake
      : undefined;
  }

  const snapshot = toAclSet(acls);
  const targets: WantedRecord[] = [];
  const followedIds = new Set<string>();
  const queue = new Set(records.filter(({ kind }) => isAclKind(kind)));
  for (const record of queue) {
    const body = getKindEndpoint(record.kind).toBody(record.fields, snapshot.names);
    for (const dependency of findAclDependencies(record.kind, body, snapshot)) queue.add(dependency);
    for (const link of listDeadLinks(record, snapshot)) {
      if (followedIds.has(link.id)) continue;
      followedIds.add(link.id);
      const target = await findTarget(link);
      if (target === undefined) continue;
      targets.push({ ...target, identity: link.id });
      queue.add(target);
    }
  }
  return targets;
}

/** The dead links that a written token or role doesn't get back, also those that a token's existing roles still have. */
export function listUnfollowedLinks(
  record: WantedRecord,
  snapshot: AclSet,
  live: LiveAcls | null,
): AclLink[] {
  const linksOfRoles = getAclLinkIds(record.fields)
    .map((id) => snapshot.get("acl-role", id))
    .filter((role) => role !== undefined)
    .flatMap((role) => {
      const liveRole = live?.findSame(role);
      const deadIds = liveRole === undefined ? [] : (live?.findDeadLinks(liveRole).flat() ?? []);
      return listDeadLinks(role, snapshot).filter(({ id }) => deadIds.includes(id));
    });
  return [...listDeadLinks(record, snapshot), ...linksOfRoles];
}
