import { memoize } from "#core/kernel/collections/once-per-key.ts";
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
  partialRestores: Pick<PartialRestoreService, "countWritesInFolders" | "loadApprovals">;
};
type Reader = Pick<LogRequest, "folder" | "ownFolders">;
type Restores = Awaited<ReturnType<typeof listRestores>>;
type PlanReader = ReturnType<typeof createPlanReader>;
type ReadPlan = Awaited<ReturnType<PlanReader>>;

const anonymous = { byName: null, reason: null };

const listRestores = async (store: FolderStore, dc: Datacenter, period: LogPeriod) => ({
  full: await store.listFullRestores(dc, period),
  applied: await store.listPartialRestores(dc, "appliedAt", period),
  undone: await store.listPartialRestores(dc, "undoneAt", period),
});

/** Reads each plan once, for all the folders that ask for it. */
const createPlanReader = ({ partialRestores }: RestoreRowDeps, folders: readonly string[]) =>
  memoize(async (plan: PartialRestoreRecord) => ({
    plan,
    facts: parseStoredPlanFacts(plan),
    selections: parseSelections(plan),
    approval: (await partialRestores.loadApprovals([plan.id]))(plan.id),
    getWrites: await partialRestores.countWritesInFolders(plan, folders),
  }));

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
function toSharedFields({ ownFolders }: Reader, { plan, facts, selections }: ReadPlan) {
  const folders = listRevertedFolders(selections);
  const isVisible =
    ownFolders === null || (folders.length > 0 && folders.every((folder) => isInFolders(folder, ownFolders)));
  const { snapshotTakenAt } = facts;
  return { type: "restore" as const, id: isVisible ? plan.id : null, snapshotTakenAt };
}

/** 0 also if it is unknown. Of many keys, only the first are named, and the others can be in another team's folder. */
function countDifferingKeys({ plan, facts, selections }: ReadPlan, folder: string): number {
  const { revert, missing } = facts;
  if (revert === null || plan.state === "applying" || plan.state === "interrupted") return 0;
  if (listRevertedFolders(selections).every((name) => name.startsWith(folder))) return missing.count;
  return missing.count > missing.names.length
    ? 0
    : missing.names.filter((name) => name.startsWith(folder)).length;
}

function toPartialRestoreRow(reader: Reader, readPlan: ReadPlan): FolderRestoreRow | null {
  const { folder, ownFolders } = reader;
  const { plan, facts, selections, approval, getWrites } = readPlan;
  const keyCount = getWrites(folder).written;
  if (keyCount === 0) return null;
  const { folderCaller, missing } = facts;
  // A restorer can request approval for a team's plan.
  const isByFolderRole =
    folderCaller !== null &&
    (approval === null || (approval.byTokenId ?? approval.byUserId) === folderCaller.id);
  const mayLackKeys = missing.count > missing.names.length || doFoldersOverlap([folder], missing.names);
  const differingKeyCount = countDifferingKeys(readPlan, folder);
  const isNamed =
    ownFolders === null ||
    (isByFolderRole && listRevertedFolders(selections).some((name) => isInFolders(name, ownFolders)));
  return {
    ...toSharedFields(reader, readPlan),
    // A revert of a subfolder or of some keys hasn't put this folder back.
    kind: isInFolders(folder, listWhollyRevertedFolders(selections)) ? "revert" : "partial",
    at: plan.appliedAt?.toISOString() ?? "",
    keyCount,
    isComplete: !mayLackKeys && plan.state !== "applying" && plan.state !== "interrupted",
    ...(differingKeyCount > 0 && { differingKeyCount }),
    ...(isNamed ? { byName: approval?.byName ?? plan.byName, reason: plan.reason } : anonymous),
  };
}

function toUndoRow(reader: Reader, readPlan: ReadPlan): FolderRestoreRow | null {
  const { plan, getWrites } = readPlan;
  const keyCount = getWrites(reader.folder).undone;
  if (keyCount === 0) return null;
  const { byName, reason } = (reader.ownFolders === null ? listUndos(plan) : []).at(-1) ?? anonymous;
  return {
    ...toSharedFields(reader, readPlan),
    kind: "undo",
    at: plan.undoneAt?.toISOString() ?? "",
    keyCount,
    isComplete: plan.state === "undone",
    byName,
    reason,
  };
}

async function readRows(readPlan: PlanReader, reader: Reader, { full, applied, undone }: Restores) {
  const rows: (FolderRestoreRow | null)[] = full.map((restore) => toFullRestoreRow(reader, restore));
  for (const plan of applied) rows.push(toPartialRestoreRow(reader, await readPlan(plan)));
  for (const plan of undone) rows.push(toUndoRow(reader, await readPlan(plan)));
  return rows.filter((row) => row !== null);
}

/** The restores that stand between the steps of a log. */
export const readRestoreRows = async (
  deps: RestoreRowDeps,
  request: LogRequest,
  period: LogPeriod,
): Promise<FolderRestoreRow[]> =>
  readRows(
    createPlanReader(deps, [request.folder]),
    request,
    await listRestores(deps.store, request.dc, period),
  );

/** Reads a datacenter's restores once for all its teams, with all their folders and the earliest time that one asks for. */
export async function createEndedRestoreReader(
  deps: RestoreRowDeps,
  dc: Datacenter,
  { folders, earliest }: { folders: readonly string[]; earliest: Date },
) {
  const restores = await listRestores(deps.store, dc, { from: earliest, until: null });
  const readPlan = createPlanReader(deps, folders);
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
      for (const row of await readRows(readPlan, { folder, ownFolders }, { full, applied, undone }))
        rows.push({ ...row, folder });
    const startTimes = [
      ...full.map(({ firstByteSentAt }) => firstByteSentAt),
      ...applied.map(({ appliedAt }) => appliedAt),
      ...undone.map(({ undoneAt }) => undoneAt),
    ];
    return { rows, until: new Date(Math.max(from.getTime(), ...startTimes.map((at) => at?.getTime() ?? 0))) };
  };
}
