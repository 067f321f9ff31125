import { findFolderToken } from "#core/kernel/operations/operation.ts";
import {
  findRevertedFolder,
  findWhollyRevertedFolder,
  listUndos,
  type PartialRestoreRecord,
  type PartialRestoreService,
  parseSelections,
  parseStoredPlanFacts,
} from "#core/restore/partial/index.ts";
import type { FolderRestoreRow } from "../contract.ts";
import type { FolderStore, LogPeriod } from "../store.ts";
import type { LogRequest } from "./request.ts";

export type RestoreRowDeps = {
  store: FolderStore;
  partialRestores: Pick<PartialRestoreService, "countWritesInFolder" | "loadApprovals">;
};

const anonymous = { byName: null, reason: null };

async function readFullRestoreRows({ store }: RestoreRowDeps, { dc, caller }: LogRequest, period: LogPeriod) {
  const isToken = findFolderToken(caller) !== null;
  return (await store.listFullRestores(dc, period)).map(
    ({ id, state, firstByteSentAt, snapshotTakenAt, byName, reason }): FolderRestoreRow => ({
      type: "restore",
      kind: "full",
      at: firstByteSentAt?.toISOString() ?? "",
      snapshotTakenAt: snapshotTakenAt?.toISOString() ?? null,
      keyCount: null,
      isComplete: state === "succeeded",
      ...(isToken ? { id: null, ...anonymous } : { id, byName, reason }),
    }),
  );
}

/** What the rows of a partial restore and of its undo have in common. */
function toSharedFields({ caller }: LogRequest, plan: PartialRestoreRecord) {
  const token = findFolderToken(caller);
  const revertedFolder = token && findRevertedFolder(parseSelections(plan));
  const isVisible = token === null || token.folders.some((folder) => revertedFolder?.startsWith(folder));
  const { snapshotTakenAt } = parseStoredPlanFacts(plan);
  return { type: "restore" as const, id: isVisible ? plan.id : null, snapshotTakenAt };
}

async function readPartialRestoreRows(deps: RestoreRowDeps, request: LogRequest, period: LogPeriod) {
  const { dc, folder, caller } = request;
  const token = findFolderToken(caller);
  const rows: FolderRestoreRow[] = [];
  for (const plan of await deps.store.listPartialRestores(dc, "appliedAt", period)) {
    const { written: keyCount } = await deps.partialRestores.countWritesInFolder(plan, folder);
    if (keyCount === 0) continue;
    const { folderToken, missing } = parseStoredPlanFacts(plan);
    const approval = (await deps.partialRestores.loadApprovals([plan.id]))(plan.id);
    const byName = approval?.byName ?? plan.byName;
    // Someone else can request approval for a token's plan.
    const isNamed = token === null || (folderToken?.id === token.tokenId && byName === caller.name);
    const revertedFolder = findWhollyRevertedFolder(parseSelections(plan));
    rows.push({
      ...toSharedFields(request, plan),
      // A revert of a subfolder or of some keys hasn't put this folder back.
      kind: revertedFolder !== null && folder.startsWith(revertedFolder) ? "revert" : "partial",
      at: plan.appliedAt?.toISOString() ?? "",
      keyCount,
      isComplete: missing.count === 0 && plan.state !== "applying" && plan.state !== "interrupted",
      ...(isNamed ? { byName, reason: plan.reason } : anonymous),
    });
  }
  return rows;
}

async function readUndoRows(deps: RestoreRowDeps, request: LogRequest, period: LogPeriod) {
  const rows: FolderRestoreRow[] = [];
  for (const plan of await deps.store.listPartialRestores(request.dc, "undoneAt", period)) {
    const { undone: keyCount } = await deps.partialRestores.countWritesInFolder(plan, request.folder);
    if (keyCount === 0) continue;
    const undos = findFolderToken(request.caller) === null ? listUndos(plan) : [];
    const { byName, reason } = undos.at(-1) ?? anonymous;
    const at = plan.undoneAt?.toISOString() ?? "";
    rows.push({
      ...toSharedFields(request, plan),
      kind: "undo",
      at,
      keyCount,
      isComplete: plan.state === "undone",
      byName,
      reason,
    });
  }
  return rows;
}

/** The restores that stand between the steps of a log. */
export const readRestoreRows = async (
  deps: RestoreRowDeps,
  request: LogRequest,
  period: LogPeriod,
): Promise<FolderRestoreRow[]> => [
  ...(await readFullRestoreRows(deps, request, period)),
  ...(await readPartialRestoreRows(deps, request, period)),
  ...(await readUndoRows(deps, request, period)),
];
