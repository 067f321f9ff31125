import { loadSnapshotAuditTarget, type SnapshotService } from "#core/backup/snapshots/index.ts";
import { defineOperation } from "#core/engine/db/index.ts";
import {
  changeAnswer,
  changeInput,
  changesInput,
  changesPage,
  findKeysInput,
  folderCheck,
  folderCheckInput,
  folderSuggestions,
  foundKeys,
  suggestFoldersInput,
} from "./contract.ts";
import type { ChangeService } from "./service.ts";

/** The results contain names of keys, so they need the same permission as the contents of a snapshot. */
const reading = { permission: "snapshot.read", audit: "none", auditAction: "snapshot.changes" } as const;
const listing = {
  ...reading,
  uses: "contents",
  target: () => ({ kind: "snapshot", id: null, label: "snapshots" }) as const,
} as const;

export function createChangeOperations(deps: {
  changes: ChangeService;
  snapshots: Pick<SnapshotService, "readScope">;
}) {
  const { changes, snapshots } = deps;
  return {
    "changes.get": defineOperation({
      api: ["GET /snapshots/{id}/changes", "Get what changed since the snapshot before"],
      input: changeInput,
      output: changeAnswer,
      ...reading,
      seenWith: "snapshot.read",
      target: (_, { id }) => loadSnapshotAuditTarget(snapshots, id),
      run: async (_, { id }) => ({ change: await changes.get(id) }),
    }),
    "changes.list": defineOperation({
      api: ["GET /changes", "List what changed from snapshot to snapshot, newest first"],
      input: changesInput,
      output: changesPage,
      ...listing,
      run: (context, input) => changes.listPage(input, context.reach),
    }),
    "changes.suggestFolders": defineOperation({
      api: ["GET /suggested-folders", "List the folders of a cluster whose loss a larger folder would hide"],
      input: suggestFoldersInput,
      output: folderSuggestions,
      ...listing,
      run: (context, { clusterId }) => changes.suggestFolders(clusterId, context.reach),
    }),
    "changes.findEmptyFolders": defineOperation({
      api: [
        "GET /empty-folders",
        "Find out which of these folders have no keys in a cluster, or have Vault's",
      ],
      input: folderCheckInput,
      output: folderCheck,
      ...listing,
      run: ({ reach }, { clusterId, folders }) =>
        changes.checkFolders(clusterId, folders.split("\n").filter(Boolean), reach),
    }),
    "changes.findKeys": defineOperation({
      api: ["GET /keys", "Find keys in the latest snapshots, removed ones included"],
      input: findKeysInput,
      output: foundKeys,
      ...listing,
      run: (context, input) => changes.findKeys(input, context.reach),
    }),
  };
}
