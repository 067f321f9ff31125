import type { z } from "zod";
import { ignoreDamagedIndex } from "#core/engine/archive/contents-index/index.ts";
import { parseSince } from "#core/inspect/changes/index.ts";
import { historySnapshotsMax, readHistorySteps } from "#core/inspect/contents/index.ts";
import { createPublicError } from "#core/kernel/errors.ts";
import { formatTimeCursor, type TimeCursor } from "#core/kernel/operations/time-pages.ts";
import type {
  FolderLog,
  FolderNowStep,
  FolderSnapshotRow,
  FolderUnreadRow,
  folderLogInput,
} from "../contract.ts";
import { countChangedKeys, keysPerStep, nowStepId, stepsWithValuesMax } from "../names.ts";
import type { LoggedSnapshot } from "../store.ts";
import { requireKeysCursor, requirePageCursor } from "./cursors.ts";
import { type NowDeps, readNowStep } from "./now.ts";
import { findEarlierFolderSnapshot } from "./origins.ts";
import { type LogRequest, openLoggedIndex } from "./request.ts";
import { type RestoreRowDeps, readRestoreRows } from "./restores.ts";
import { createStepReader, type ReadSnapshot, type StepDeps, type StepReader } from "./steps.ts";

export type FolderLogDeps = NowDeps & StepDeps & RestoreRowDeps;
type LogInput = z.output<typeof folderLogInput>;
type ReadLog = Omit<FolderLog, "waitingRevertIds">;
type LogPage = Omit<ReadLog, "folder" | "clusterName" | "datacenter">;
/** `readable` is newest first. `changedIds`: the folder may differ from the readable snapshot before. */
type History = { readable: ReadSnapshot[]; changedIds: ReadonlySet<string>; unchecked: number };

/** How many earlier snapshots are tried as the one that a step is compared with. */
const baseCandidatesMax = 20;
const firstKeys = { cursor: null, limit: keysPerStep.inLog };

const toCursor = ({ id, takenAt }: LoggedSnapshot): TimeCursor => ({ id, at: takenAt });

/** @param period newest first. @param readIds those that could be read. */
function toUnreadRows(period: readonly LoggedSnapshot[], readIds: ReadonlySet<string>): FolderUnreadRow[] {
  const rows: FolderUnreadRow[] = [];
  let gap: FolderUnreadRow | null = null;
  for (const { id, takenAt } of period) {
    const time = takenAt.toISOString();
    if (readIds.has(id)) gap = null;
    else if (gap === null) {
      gap = { type: "unread", at: time, from: time, count: 1 };
      rows.push(gap);
    } else Object.assign(gap, { from: time, count: gap.count + 1 });
  }
  return rows;
}

/** Reads a page of a folder's log, or one of its steps. */
export function createFolderLogReader(deps: FolderLogDeps) {
  const { store, clock } = deps;

  /** @param snapshots newest first */
  async function readHistory(folder: string, snapshots: readonly LoggedSnapshot[]): Promise<History> {
    const searched = snapshots.map((snapshot) => ({
      ...snapshot,
      open: () => openLoggedIndex(deps, snapshot),
    }));
    // An index takes more keys for locks than a revert does, so the steps decide which ones to leave out.
    const { steps, states, unchecked } = await readHistorySteps(folder, searched.reverse(), {
      countsLocks: true,
    });
    const totalsById = new Map(states.map(({ snapshot, below }) => [snapshot.snapshotId, below]));
    const readable = snapshots.flatMap((snapshot) => {
      const totals = totalsById.get(snapshot.id);
      return totals === undefined ? [] : { ...snapshot, ...totals };
    });
    return { readable, changedIds: new Set(steps.map(({ snapshotId }) => snapshotId)), unchecked };
  }

  /** The latest readable snapshot up to a position, apart from the one at that position. */
  async function findBase({ dc }: LogRequest, newest: TimeCursor | null): Promise<LoggedSnapshot | null> {
    for (const snapshot of await store.listSnapshots(dc, { newest, since: null, limit: baseCandidatesMax }))
      if (snapshot.id !== newest?.id && (await openLoggedIndex(deps, snapshot)) !== null) return snapshot;
    return null;
  }

  /** @throws AppError `conflict` if the snapshot of a cursor is gone. */
  async function requireCursorBase({ dc }: LogRequest, beforeId: string): Promise<LoggedSnapshot> {
    const base = await store.findSnapshot(dc, beforeId);
    if (base !== null) return base;
    throw createPublicError(
      "conflict",
      `Snapshot ${beforeId} can't be read any more. Start with the first page.`,
    );
  }

  async function readSingleStep(request: LogRequest, id: string, cursorText = ""): Promise<LogPage> {
    const cursor = cursorText === "" ? null : requireKeysCursor(cursorText, id, request.folder);
    const query = { cursor, limit: keysPerStep.alone };
    const findStepBase = (newest: TimeCursor | null) =>
      cursor === null ? findBase(request, newest) : requireCursorBase(request, cursor.beforeId);
    const page = { now: null, rows: [], nextCursor: null, snapshots: 0, unchecked: 0, hasEarlier: false };
    if (id === nowStepId) {
      const { step } = await readNowStep(deps, request, await findStepBase(null), query);
      return { ...page, now: step, nextCursor: step.keysCursor };
    }
    const stored = await store.findSnapshot(request.dc, id);
    const [snapshot] = stored === null ? [] : (await readHistory(request.folder, [stored])).readable;
    if (snapshot === undefined)
      throw createPublicError("not_found", "The log has no such step, or it can't be read.");
    const before = (await findStepBase(toCursor(snapshot))) ?? undefined;
    const steps = await createStepReader(deps, request, [snapshot], null);
    const row = await steps.toRow(snapshot, before, before && (await steps.compare(before, snapshot, query)));
    return { ...page, rows: [row], nextCursor: row.keysCursor, snapshots: 1 };
  }

  /**
   * Also sets what each step follows, including `changedNow`.
   * @returns `next`: the snapshot that the next page starts with, because this one is full.
   */
  async function readSteps(
    steps: StepReader,
    { readable, changedIds }: History,
    page: { periodIds: ReadonlySet<string>; limit: number; changedNow: FolderNowStep | null },
  ) {
    const rows: FolderSnapshotRow[] = [];
    let stepCount = 0;
    let isBeforeStep = page.changedNow !== null;
    let follower: FolderNowStep | FolderSnapshotRow | null = page.changedNow;
    for (const [at, snapshot] of readable.entries()) {
      const { isForFolder, note } = steps.findOrigin(snapshot);
      const isFollowed = isForFolder && follower !== null;
      if (isForFolder && follower !== null) {
        follower.follows = {
          snapshotId: snapshot.id,
          takenAt: snapshot.takenAt.toISOString(),
          note: note ?? "",
        };
        follower = null;
      }
      const isInPeriod = page.periodIds.has(snapshot.id);
      if (!isInPeriod && follower === null) break;
      const before = readable[at + 1];
      const mayDiffer = changedIds.has(snapshot.id);
      const keys =
        mayDiffer && before !== undefined ? await steps.compare(before, snapshot, firstKeys) : undefined;
      const isStep = keys === undefined ? mayDiffer : countChangedKeys(keys) > 0;
      if (isStep && !isInPeriod) break;
      if (isStep && stepCount >= page.limit) return { rows, next: snapshot };
      if (isInPeriod && (isStep || isFollowed || (isBeforeStep && note))) {
        const row = await steps.toRow(snapshot, before, keys);
        rows.push(row);
        if (isStep) follower = row;
      }
      if (isStep) stepCount += 1;
      isBeforeStep = isStep;
    }
    return { rows, next: null };
  }

  /** The snapshot that the oldest one of a period is compared with, and the one that its step may follow. */
  async function listEarlierSnapshots(
    request: LogRequest,
    oldest: TimeCursor | null,
  ): Promise<LoggedSnapshot[]> {
    const base = await findBase(request, oldest);
    return [base, base && (await findEarlierFolderSnapshot(store, request, base))].filter(
      (row) => row !== null,
    );
  }

  /** @throws AppError `not_found` if no snapshot has a key in the folder. One that isn't read may have one. */
  async function assertFolderMayHaveExisted({ dc, folder }: LogRequest): Promise<void> {
    const snapshots = await store.listSnapshots(dc, {
      newest: null,
      since: null,
      limit: historySnapshotsMax + 1,
    });
    if (snapshots.length > historySnapshotsMax) return;
    for (const snapshot of snapshots) {
      const index = await openLoggedIndex(deps, snapshot);
      if ((await index?.kv.readTotals(folder).catch(ignoreDamagedIndex))?.keys !== 0) return;
    }
    throw createPublicError("not_found", `No such folder: ${folder} has no keys, now or in any snapshot.`);
  }

  async function readPage(request: LogRequest, input: LogInput): Promise<LogPage> {
    const { dc, folder } = request;
    const newest = input.cursor ? requirePageCursor(input.cursor) : null;
    const since = input.since === undefined ? null : parseSince(input.since, clock.nowMs());
    const listed = await store.listSnapshots(dc, { newest, since, limit: historySnapshotsMax + 1 });
    const period = listed.slice(0, historySnapshotsMax);
    const oldest = period.at(-1);
    const earlier = await listEarlierSnapshots(request, oldest === undefined ? newest : toCursor(oldest));
    const history = await readHistory(folder, [...period, ...earlier]);
    const now =
      newest === null ? await readNowStep(deps, request, history.readable[0] ?? null, firstKeys) : null;
    const changedNow = now !== null && countChangedKeys(now.step) > 0 ? now.step : null;
    const stepsWithValues = stepsWithValuesMax - Number(changedNow !== null);
    const stepReader = await createStepReader(deps, request, history.readable, now?.live ?? null);
    const steps = await readSteps(stepReader, history, {
      periodIds: new Set(period.map(({ id }) => id)),
      limit: input.values ? Math.min(input.limit, stepsWithValues) : input.limit,
      changedNow,
    });
    const next = steps.next ?? listed[historySnapshotsMax] ?? null;
    const covered = period.slice(
      0,
      steps.next === null ? undefined : period.findIndex(({ id }) => id === next?.id),
    );
    const rows = [
      ...steps.rows,
      ...toUnreadRows(covered, new Set(history.readable.map(({ id }) => id))),
      ...(await readRestoreRows(deps, request, { from: next?.takenAt ?? since, until: newest?.at ?? null })),
    ];
    if (rows.length === 0 && now?.live?.size === 0) await assertFolderMayHaveExisted(request);
    return {
      now: now?.step ?? null,
      rows: rows.sort((a, b) => Date.parse(b.at) - Date.parse(a.at)),
      nextCursor: next && formatTimeCursor(toCursor(next)),
      snapshots: covered.length,
      unchecked: history.unchecked,
      hasEarlier: since !== null && (await store.hasSnapshotUpTo(dc, since)),
    };
  }

  return async function readFolderLog(request: LogRequest, input: LogInput): Promise<ReadLog> {
    const page = await (input.step === undefined
      ? readPage(request, input)
      : readSingleStep(request, input.step, input.cursor));
    const { clusterName, datacenter } = request.dc;
    return { folder: request.folder, clusterName, datacenter, ...page };
  };
}
