import { formatSnapshotAuditLabel, type SnapshotService } from "#core/backup/snapshots/index.ts";
import { AppError, createNotFoundError } from "#core/kernel/errors.ts";
import { type Caller, findFolderToken, type OperationTarget } from "#core/kernel/operations/operation.ts";
import { pickScope } from "#core/kernel/operations/scope.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import {
  findRevertedFolder,
  formatPartialRestoreLabel,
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
  new AppError({ code: "invalid_input", field, userMessage: `"${field}" is required.` });

/** Every target has a scope with its folder, which is what limits a folder's token. */
export function createFolderTargetLoaders({
  folders,
  clusters,
  snapshots,
  partialRestores,
}: FolderTargetDeps) {
  /** A folder's token can't tell another cluster from an unknown one. */
  async function resolveDatacenter(caller: Caller, input: DatacenterInput): Promise<NamedDatacenter> {
    const token = findFolderToken(caller);
    const { clusterId: cluster = token?.clusterId, datacenter = token?.datacenter } = input;
    if (cluster === undefined) throw createRequiredFieldError("clusterId");
    if (datacenter === undefined) throw createRequiredFieldError("datacenter");
    const clusterId = await clusters.findIdByNameOrId(cluster);
    if (clusterId === null || (token !== null && clusterId !== token.clusterId))
      throw createNotFoundError("cluster");
    return { clusterId, datacenter, clusterName: (await clusters.get(clusterId)).name };
  }

  return {
    resolveDatacenter,

    /** Without a folder in the input, as for a snapshot, a folder's token needs access to one of its own. */
    async loadDatacenterTarget(
      caller: Caller,
      input: DatacenterInput & { folder?: string },
      formatLabel: (dc: NamedDatacenter) => string,
    ): Promise<OperationTarget> {
      const dc = await resolveDatacenter(caller, input);
      const folder = input.folder ?? findFolderToken(caller)?.folders[0];
      return { kind: "cluster", id: null, label: formatLabel(dc), scopes: [{ ...pickScope(dc), folder }] };
    },

    /** Other partial restores aren't found here. */
    async loadRevertTarget(id: string): Promise<OperationTarget> {
      const plan = await partialRestores.loadRecord(id);
      const selections = parseSelections(plan);
      const folder = findRevertedFolder(selections);
      if (folder === null) throw createNotFoundError("recovery");
      const label = formatPartialRestoreLabel({ ...plan, selections, writes: parseStoredPlanFacts(plan) });
      return {
        kind: "recovery",
        id,
        label,
        snapshotId: plan.snapshotId,
        scopes: [{ ...pickScope(plan), folder }],
      };
    },

    async loadSnapshotTarget(caller: Caller, id: string): Promise<OperationTarget> {
      const scope = folders.findWaitingSnapshot(id) ?? (await snapshots.readScope(id));
      const label = formatSnapshotAuditLabel(scope.datacenter, id);
      const folder = findFolderToken(caller)?.folders[0];
      return { kind: "snapshot", id, label, scopes: [{ ...scope, folder }] };
    },
  };
}
