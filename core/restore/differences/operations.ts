import { createRestoreAuditTargetLoader, type SnapshotService } from "#core/backup/snapshots/index.ts";
import { defineOperation } from "#core/engine/db/index.ts";
import { type ComparisonService, toComparisonTarget } from "#core/inspect/comparisons/index.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import { evaluateAccess } from "#core/platform/access/contract.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { startJobAfterCommit, toStartedBy } from "#core/platform/jobs/index.ts";
import { partialRestoreRef } from "#core/restore/partial/contract.ts";
import { formatPartialRestoreLabel, type PartialRestoreService } from "#core/restore/partial/index.ts";
import {
  differenceList,
  differenceListInput,
  differenceOutline,
  folderRows,
  folderRowsInput,
  matchedItems,
  matchItemsInput,
  outlineInput,
  planDifferencesInput,
} from "./contract.ts";
import type { DifferenceService } from "./service.ts";

export function createDifferenceOperations(deps: {
  differences: DifferenceService;
  comparisons: ComparisonService;
  partialRestores: PartialRestoreService;
  clusters: ClusterService;
  snapshots: SnapshotService;
}) {
  const { differences, comparisons, partialRestores, snapshots } = deps;
  const restoreTarget = createRestoreAuditTargetLoader(deps, (aim) =>
    formatPartialRestoreLabel({ ...aim, selections: [{ differences: "what differs" }] }),
  );

  function requireSideASnapshotId(id: string): string {
    const { snapshotId } = comparisons.get(id).a;
    if (snapshotId === null)
      throw createConflictError("A plan restores side A. Compare again with a snapshot on that side.");
    return snapshotId;
  }

  const reading = {
    uses: "contents",
    permission: "snapshot.read",
    audit: "none",
    auditAction: "snapshot.compare",
    seenWith: "snapshot.read",
  } as const;

  return {
    "comparisons.restorable": defineOperation({
      api: ["GET /comparisons/{id}/restorable", "List what differs, by folder and record type"],
      input: differenceListInput,
      output: differenceList,
      ...reading,
      target: (_, input) => toComparisonTarget(comparisons.get(input.id)),
      run: ({ caller }, input) => differences.list(input, caller),
    }),
    "comparisons.outline": defineOperation({
      api: ["GET /comparisons/{id}/outline", "Count the differences by folder, with the first rows of each"],
      input: outlineInput,
      output: differenceOutline,
      ...reading,
      target: (_, input) => toComparisonTarget(comparisons.get(input.id)),
      run: ({ caller }, input) => differences.readOutline(input, caller),
    }),
    "comparisons.folderRows": defineOperation({
      api: ["GET /comparisons/{id}/outline/rows", "List up to 500 differences in a folder of the outline"],
      input: folderRowsInput,
      output: folderRows,
      ...reading,
      target: (_, input) => toComparisonTarget(comparisons.get(input.id)),
      run: ({ caller }, input) => differences.readFolderRows(input, caller),
    }),
    "comparisons.matchItems": defineOperation({
      input: matchItemsInput,
      output: matchedItems,
      ...reading,
      target: (_, input) => {
        const target = toComparisonTarget(comparisons.get(input.id));
        // The answer also reveals what differs in the earlier comparison.
        const { scopes } = toComparisonTarget(comparisons.get(input.earlierId));
        return { ...target, scopes: [...target.scopes, ...scopes] };
      },
      run: ({ caller }, input) => differences.matchItems(input, caller),
    }),
    "recoveries.planDifferences": defineOperation({
      api: [
        "POST /comparisons/{id}/plan",
        "Plan a partial restore of what differs; nothing is written",
        { status: 202 },
      ],
      uses: "restore",
      input: planDifferencesInput,
      output: partialRestoreRef,
      permission: "restore.run",
      audit: "long-act",
      auditAction: "recovery.plan",
      seenWith: "cluster.read",
      target: async (context, input) => {
        const { caller } = context;
        const compared = toComparisonTarget(comparisons.get(input.id));
        // A comparison that the caller can't see must get the same error as an unknown one.
        if (caller.kind !== "system" && !evaluateAccess(caller, "snapshot.read", compared.scopes).allowed)
          return compared;
        const target = await restoreTarget(context, {
          ...input,
          snapshotId: requireSideASnapshotId(input.id),
        });
        // The plan also reveals what side B contains.
        return { ...target, scopes: [...target.scopes, ...compared.scopes] };
      },
      before: async (input, caller) => {
        await snapshots.refreshArchiveState(requireSideASnapshotId(input.id));
        // Creating the list inside the transaction would block other writers.
        await differences.list(input, caller);
      },
      run: async (context, input) => {
        const selected = await differences.resolveSelection(input, context.caller);
        const request = { ...input, ...selected, snapshotId: requireSideASnapshotId(input.id) };
        return startJobAfterCommit(
          context,
          await partialRestores.preparePlan(request, toStartedBy(context), context.tx),
        );
      },
    }),
  };
}
