import type { SelectedSnapshotData, WantedRecord } from "../planning/plan-archive.ts";
import { getKindEndpoint } from "../records/index.ts";
import type { PlanChoice } from "../selection/selection.ts";
import { toAclSet } from "./acl-set.ts";
import { listDeadLinks } from "./dead-links.ts";
import { findAclDependencies } from "./dependencies.ts";
import type { LiveAcls } from "./live-acls.ts";

/**
 * Takes the policies and roles whose deletion was marked as intended out of a snapshot, unless they are selected or exist
 * again. A link to them is then like any other link to a deleted record, and isn't restored.
 */
export function excludeAclsDeletedOnPurpose(
  { acls, records }: Pick<SelectedSnapshotData, "acls" | "records">,
  choice: PlanChoice,
  live: LiveAcls | null,
) {
  const withOldIds = (id: string): string[] => live?.listIdHistory(id) ?? [id];
  const intendedIds = new Set(choice.intendedAclIds.flatMap(withOldIds));
  for (const id of [...(live?.names.keys() ?? [])].flatMap(withOldIds)) intendedIds.delete(id);
  for (const { identity } of records) intendedIds.delete(identity);
  const allAcls = toAclSet(acls);
  const wasDeletedOnPurpose = ({ identity }: WantedRecord): boolean => intendedIds.has(identity);
  return {
    snapshot:
      intendedIds.size === 0 ? allAcls : toAclSet(acls.filter((record) => !wasDeletedOnPurpose(record))),
    intendedIds,
    /** The labels of the intended policies and roles that a record had in the snapshot. */
    findIntendedDependencies: (record: WantedRecord): string[] => [
      ...findAclDependencies(
        record.kind,
        getKindEndpoint(record.kind).toBody(record.fields, allAcls.names),
        allAcls,
      )
        .filter(wasDeletedOnPurpose)
        .map((dependency) => getKindEndpoint(dependency.kind).formatLabel(dependency.fields)),
      ...listDeadLinks(record, allAcls)
        .filter(({ id }) => intendedIds.has(id))
        .map(({ label }) => label),
    ],
  };
}
