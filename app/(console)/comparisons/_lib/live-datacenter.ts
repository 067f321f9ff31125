import type { Comparison } from "#core/inspect/comparisons/contract.ts";
import type { Datacenter, Scope } from "#core/kernel/operations/scope.ts";
import type { CompareParams } from "./params.ts";

const toDatacenter = ({ clusterId, datacenter }: Scope): Datacenter | null =>
  clusterId === null || datacenter === null ? null : { clusterId, datacenter };

/**
 * The datacenter to compare a snapshot with: the one in the URL, the snapshot's own, or the only one that the user can
 * read. null: the user has to choose.
 */
export function chooseLiveDatacenter(
  { cluster, datacenter }: Pick<CompareParams, "cluster" | "datacenter">,
  snapshot: Scope,
  [first, ...others]: readonly Datacenter[],
): Datacenter | null {
  const soleDatacenter = first !== undefined && others.length === 0 ? toDatacenter(first) : null;
  return toDatacenter({ clusterId: cluster, datacenter }) ?? toDatacenter(snapshot) ?? soleDatacenter;
}

/** Where a restore from this page goes by default: to the live side that it shows, otherwise to the datacenter of A. */
export const getDefaultRestoreTarget = ({ a, b }: Comparison): Datacenter | null =>
  toDatacenter(b.snapshotId === null ? b : a);

/** The target that the user has chosen instead. */
export const findChosenRestoreTarget = (params: CompareParams): Datacenter | null =>
  toDatacenter({ clusterId: params.targetCluster, datacenter: params.targetDatacenter });
