import { formatSnapshotAuditLabel, type SnapshotService } from "#core/backup/snapshots/index.ts";
import { type AppError, createFieldError, createNotFoundError } from "#core/kernel/errors.ts";
import type { Caller, OperationTarget } from "#core/kernel/operations/operation.ts";
import { hasOnlyFolders } from "#core/kernel/operations/permission.ts";
import { pickScope, type Scope, toScopeKey } from "#core/kernel/operations/scope.ts";
import { listOwnFolders } from "#core/platform/access/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import {
  formatPartialRestoreLabel,
  listRevertedFolders,
  type PartialRestoreService,
  parseSelections,
  parseStoredPlanFacts,
} from "#core/restore/partial/index.ts";
import type { DatacenterInput, NamedDatacenter } from "./contract.ts";
import type { FolderService } from "./service.ts";

export type FolderTargetDeps = {
  folders: FolderService;
  clusters: ClusterService;
  snapshots: SnapshotService;
  partialRestores: PartialRestoreService;
};

const createRequiredFieldError = (field: string): AppError =>
  createFieldError(field, `"${field}" is required.`);

/** A caller whose only roles are for folders of one datacenter needn't name it. */
function findOnlyDatacenter(caller: Caller): Scope | undefined {
  if (caller.kind === "system" || !hasOnlyFolders(caller)) return undefined;
  return new Set(caller.grants.map(toScopeKey)).size === 1 ? caller.grants[0] : undefined;
}

/** For a snapshot, which has no folder, the folder role needs access to one of its own. */
const toScopeOfAnyFolder = (caller: Caller, dc: Scope): Scope => ({
  ...pickScope(dc),
  folder: listOwnFolders(caller, dc)[0],
});

/** Every target has a scope for each of its folders, which is what limits the folder role. */
export function createFolderTargetLoaders({
  folders,
  clusters,
  snapshots,
  partialRestores,
}: FolderTargetDeps) {
  async function resolveDatacenter(caller: Caller, input: DatacenterInput): Promise<NamedDatacenter> {
    const onlyDc = findOnlyDatacenter(caller);
    const { clusterId: cluster = onlyDc?.clusterId, datacenter = onlyDc?.datacenter } = input;
    if (!cluster) throw createRequiredFieldError("clusterId");
    if (!datacenter) throw createRequiredFieldError("datacenter");
    const clusterId = await clusters.findIdByNameOrId(cluster);
    if (clusterId === null) throw createNotFoundError("cluster");
    return { clusterId, datacenter, clusterName: (await clusters.get(clusterId)).name };
  }

  return {
    resolveDatacenter,

    async loadDatacenterTarget(
      caller: Caller,
      input: DatacenterInput,
      folderNames: readonly string[],
      formatLabel: (dc: NamedDatacenter) => string,
    ): Promise<OperationTarget> {
      const dc = await resolveDatacenter(caller, input);
      const scopes =
        folderNames.length === 0
          ? [toScopeOfAnyFolder(caller, dc)]
          : folderNames.map((folder) => ({ ...pickScope(dc), folder }));
      return { kind: "cluster", id: null, label: formatLabel(dc), scopes };
    },

    /** Other partial restores aren't found here. */
    async loadRevertTarget(id: string): Promise<OperationTarget> {
      const plan = await partialRestores.loadRecord(id);
      const selections = parseSelections(plan);
      const scopes = listRevertedFolders(selections).map((folder) => ({ ...pickScope(plan), folder }));
      if (scopes.length === 0) throw createNotFoundError("recovery");
      const label = formatPartialRestoreLabel({ ...plan, selections, writes: parseStoredPlanFacts(plan) });
      return {
        kind: "recovery",
        id,
        label,
        snapshotId: plan.snapshotId,
        scopes,
      };
    },

    async loadSnapshotTarget(caller: Caller, id: string): Promise<OperationTarget> {
      const scope = folders.findWaitingSnapshot(id) ?? (await snapshots.readScope(id));
      const label = formatSnapshotAuditLabel(scope.datacenter, id);
      return { kind: "snapshot", id, label, scopes: [toScopeOfAnyFolder(caller, scope)] };
    },
  };
}
