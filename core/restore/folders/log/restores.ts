import { doFoldersOverlap, isInFolders } from "#core/kernel/consul/key-folders.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import {
  listRevertedFolders,
  listUndos,
  listWhollyRevertedFolders,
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
type Reader = Pick<LogRequest, "folder" | "ownFolders">;
type Restores = Awaited<ReturnType<typeof listRestores>>;

const anonymous = { byName: null, reason: null };

const listRestores = async (store: FolderStore, dc: Datacenter, period: LogPeriod) => ({
  full: await store.listFullRestores(dc, period),
  applied: await store.listPartialRestores(dc, "appliedAt", period),
  undone: await store.listPartialRestores(dc, "undoneAt", period),
});

const toFullRestoreRow = (
  { ownFolders }: Reader,
  { id, state, firstByteSentAt, snapshotTakenAt, byName, reason }: Restores["full"][number],
): FolderRestoreRow => ({
  type: "restore",
  kind: "full",
  at: firstByteSentAt?.toISOString() ?? "",
  snapshotTakenAt: snapshotTakenAt?.toISOString() ?? null,
  keyCount: null,
  isComplete: state === "succeeded",
  ...(ownFolders === null ? { id, byName, reason } : { id: null, ...anonymous }),
});

/** What the rows of a partial restore and of its undo have in common. */
function toSharedFields({ ownFolders }: Reader, plan: PartialRestoreRecord) {
  const folders = listRevertedFolders(parseSelections(plan));
  const isVisible =
    ownFolders === null || (folders.length > 0 && folders.every((folder) => isInFolders(folder, ownFolders)));
  const { snapshotTakenAt } = parseStoredPlanFacts(plan);
  return { type: "restore" as const, id: isVisible ? plan.id : null, snapshotTakenAt };
}

/** 0 also if it is unknown. Of many keys, only the first are named, and the others can be in another team's folder. */
function countDifferingKeys(plan: PartialRestoreRecord, folder: string): number {
  const { revert, missing } = parseStoredPlanFacts(plan);
  if (revert === null || plan.state === "applying" || plan.state === "interrupted") return 0;
  if (listRevertedFolders(parseSelections(plan)).every((name) => name.startsWith(folder)))
    return missing.count;
  return missing.count > missing.names.length
    ? 0
    : missing.names.filter((name) => name.startsWith(folder)).length;
}

async function readPartialRestoreRow(
  { partialRestores }: RestoreRowDeps,
  reader: Reader,
  plan: PartialRestoreRecord,
): Promise<FolderRestoreRow | null> {
  const { folder, ownFolders } = reader;
  const { written: keyCount } = await partialRestores.countWritesInFolder(plan, folder);
  if (keyCount === 0) return null;
  const { folderToken, missing } = parseStoredPlanFacts(plan);
  const selections = parseSelections(plan);
  const approval = (await partialRestores.loadApprovals([plan.id]))(plan.id);
  // A restorer can request approval for a team's plan.
  const isByFolderRole =
    folderToken !== null &&
    (approval === null || (approval.byTokenId ?? approval.byUserId) === folderToken.id);
  const mayLackKeys = missing.count > missing.names.length || doFoldersOverlap([folder], missing.names);
  const differingKeyCount = countDifferingKeys(plan, folder);
  const isNamed =
    ownFolders === null ||
    (isByFolderRole && listRevertedFolders(selections).some((name) => isInFolders(name, ownFolders)));
  return {
    ...toSharedFields(reader, plan),
    // A revert of a subfolder or of some keys hasn't put this folder back.
    kind: isInFolders(folder, listWhollyRevertedFolders(selections)) ? "revert" : "partial",
    at: plan.appliedAt?.toISOString() ?? "",
    keyCount,
    isComplete: !mayLackKeys && plan.state !== "applying" && plan.state !== "interrupted",
    ...(differingKeyCount > 0 && { differingKeyCount }),
    ...(isNamed ? { byName: approval?.byName ?? plan.byName, reason: plan.reason } : anonymous),
  };
}

async function readUndoRow(
  { partialRestores }: RestoreRowDeps,
  reader: Reader,
  plan: PartialRestoreRecord,
): Promise<FolderRestoreRow | null> {
  const { undone: keyCount } = await partialRestores.countWritesInFolder(plan, reader.folder);
  if (keyCount === 0) return null;
  const { byName, reason } = (reader.ownFolders === null ? listUndos(plan) : []).at(-1) ?? anonymous;
  return {
    ...toSharedFields(reader, plan),
    kind: "undo",
    at: plan.undoneAt?.toISOString() ?? "",
    keyCount,
    isComplete: plan.state === "undone",
    byName,
    reason,
  };
}

async function readRows(deps: RestoreRowDeps, reader: Reader, { full, applied, undone }: Restores) {
  const rows: (FolderRestoreRow | null)[] = full.map((restore) => toFullRestoreRow(reader, restore));
  for (const plan of applied) rows.push(await readPartialRestoreRow(deps, reader, plan));
  for (const plan of undone) rows.push(await readUndoRow(deps, reader, plan));
  return rows.filter((row) => row !== null);
}

/** The restores that stand between the steps of a log. */
export const readRestoreRows = async (
  deps: RestoreRowDeps,
  request: LogRequest,
  period: LogPeriod,
): Promise<FolderRestoreRow[]> => readRows(deps, request, await listRestores(deps.store, request.dc, period));

/** Lists a datacenter's restores once for all its teams. @param earliest the earliest time that one of them asks for. */
export async function createEndedRestoreReader(deps: RestoreRowDeps, dc: Datacenter, earliest: Date) {
  const restores = await listRestores(deps.store, dc, { from: earliest, until: null });
  /**
   * The restores that began after a time, as the members of these folders see them. One restore writes to a datacenter
   * at a time, so none is skipped if the next check continues with `until`. While one is running, there are none.
   */
  return async function readEndedRestores(ownFolders: readonly string[], from: Date) {
    const isLater = (at: Date | null): boolean => at !== null && at > from;
    const full = restores.full.filter(({ firstByteSentAt }) => isLater(firstByteSentAt));
    const applied = restores.applied.filter(({ appliedAt }) => isLater(appliedAt));
    const undone = restores.undone.filter(({ undoneAt }) => isLater(undoneAt));
    const rows: (FolderRestoreRow & { folder: string })[] = [];
    if (
      [...full, ...applied, ...undone].some(({ state }) => ["running", "applying", "undoing"].includes(state))
    )
      return { rows, until: from };
    for (const folder of ownFolders)
      for (const row of await readRows(deps, { folder, ownFolders }, { full, applied, undone }))
        rows.push({ ...row, folder });
    const startTimes = [
      ...full.map(({ firstByteSentAt }) => firstByteSentAt),
      ...applied.map(({ appliedAt }) => appliedAt),
      ...undone.map(({ undoneAt }) => undoneAt),
    ];
    return { rows, until: new Date(Math.max(from.getTime(), ...startTimes.map((at) => at?.getTime() ?? 0))) };
  };
}
