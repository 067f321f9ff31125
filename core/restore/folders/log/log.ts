import type { z } from "zod";
import { parseSince } from "#core/inspect/changes/index.ts";
import { historySnapshotsMax, readHistorySteps } from "#core/inspect/contents/index.ts";
import { AppError, createPublicError } from "#core/kernel/errors.ts";
import { formatTimeCursor, parseTimeCursor, type TimeCursor } from "#core/kernel/operations/time-pages.ts";
import { keyToLatin1 } from "#core/restore/partial/index.ts";
import type { FolderLog, FolderSnapshotRow, FolderUnreadRow, folderLogInput } from "../contract.ts";
import { keysPerStep, nowStepId, stepsWithValuesMax } from "../names.ts";
import type { LoggedSnapshot } from "../store.ts";
import { countDifferences } from "./key-changes.ts";
import { type NowDeps, readNowStep } from "./now.ts";
import { type LogRequest, openLoggedIndex } from "./request.ts";
import { type RestoreRowDeps, readRestoreRows } from "./restores.ts";
import { createStepReader, type ReadSnapshot, type StepDeps } from "./steps.ts";

export type FolderLogDeps = NowDeps & StepDeps & RestoreRowDeps;
type LogInput = z.output<typeof folderLogInput>;
type LogPage = Omit<FolderLog, "folder" | "clusterName" | "datacenter">;
/** `readable` is newest first. `changedIds`: the folder may differ from the readable snapshot before. */
type History = { readable: ReadSnapshot[]; changedIds: ReadonlySet<string>; unchecked: number };

/** How many earlier snapshots are tried as the one that a step is compared with. */
const baseCandidatesMax = 20;
const firstKeys = { after: "", limit: keysPerStep.inLog };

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

  async function readSingleStep(request: LogRequest, id: string, cursor = ""): Promise<LogPage> {
    const query = { after: keyToLatin1(Buffer.from(cursor, "base64url")), limit: keysPerStep.alone };
    const page = { now: null, rows: [], nextCursor: null, snapshots: 0, unchecked: 0, hasEarlier: false };
    if (id === nowStepId) {
      const { step } = await readNowStep(deps, request, await findBase(request, null), query);
      return { ...page, now: step, nextCursor: step.keysCursor };
    }
    const stored = await store.findSnapshot(request.dc, id);
    const [snapshot] = stored === null ? [] : (await readHistory(request.folder, [stored])).readable;
    if (snapshot === undefined)
      throw createPublicError("not_found", "The log has no such step, or it can't be read.");
    const before = (await findBase(request, toCursor(snapshot))) ?? undefined;
    const steps = await createStepReader(deps, request, null);
    const row = await steps.toRow(
      snapshot,
      before,
      before && (await steps.readChanges(before, snapshot, query)),
    );
    return { ...page, rows: [row], nextCursor: row.keysCursor, snapshots: 1 };
  }

  /** @returns `next`: the snapshot that the next page starts with, because this one is full. */
  async function readSteps(
    steps: Awaited<ReturnType<typeof createStepReader>>,
    { readable, changedIds }: History,
    page: { periodIds: ReadonlySet<string>; limit: number; hasNowChanged: boolean },
  ) {
    const rows: FolderSnapshotRow[] = [];
    let stepCount = 0;
    let isBeforeStep = page.hasNowChanged;
    for (const [at, snapshot] of readable.entries()) {
      if (!page.periodIds.has(snapshot.id)) break;
      const before = readable[at + 1];
      const mayDiffer = changedIds.has(snapshot.id);
      if (mayDiffer && stepCount >= page.limit) return { rows, next: snapshot };
      const changes =
        mayDiffer && before !== undefined ? await steps.readChanges(before, snapshot, firstKeys) : undefined;
      const isStep: boolean = changes === undefined ? mayDiffer : countDifferences(changes) > 0;
      if (isStep || (isBeforeStep && steps.hasReadableNote(snapshot)))
        rows.push(await steps.toRow(snapshot, before, changes));
      if (isStep) stepCount += 1;
      isBeforeStep = isStep;
    }
    return { rows, next: null };
  }

  async function readPage(request: LogRequest, input: LogInput): Promise<LogPage> {
    const { dc, folder } = request;
    const newest = parseTimeCursor(input.cursor);
    if (newest === null && input.cursor)
      throw new AppError({
        code: "invalid_input",
        field: "cursor",
        userMessage: "Invalid page.",
        isPublic: true,
      });
    const since = input.since === undefined ? null : parseSince(input.since, clock.nowMs());
    const listed = await store.listSnapshots(dc, { newest, since, limit: historySnapshotsMax + 1 });
    const period = listed.slice(0, historySnapshotsMax);
    const oldest = period.at(-1);
    const base = await findBase(request, oldest === undefined ? newest : toCursor(oldest));
    const history = await readHistory(folder, base === null ? period : [...period, base]);
    const now =
      newest === null ? await readNowStep(deps, request, history.readable[0] ?? null, firstKeys) : null;
    const hasNowChanged = now !== null && countDifferences(now.step) > 0;
    const steps = await readSteps(await createStepReader(deps, request, now?.live ?? null), history, {
      periodIds: new Set(period.map(({ id }) => id)),
      limit: input.values ? Math.min(input.limit, stepsWithValuesMax - Number(hasNowChanged)) : input.limit,
      hasNowChanged,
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
    return {
      now: now?.step ?? null,
      rows: rows.sort((a, b) => Date.parse(b.at) - Date.parse(a.at)),
      nextCursor: next && formatTimeCursor(toCursor(next)),
      snapshots: covered.length,
      unchecked: history.unchecked,
      hasEarlier: since !== null && (await store.hasSnapshotUpTo(dc, since)),
    };
  }

  return async function readFolderLog(request: LogRequest, input: LogInput): Promise<FolderLog> {
    const page = await (input.step === undefined
      ? readPage(request, input)
      : readSingleStep(request, input.step, input.cursor));
    const { clusterName, datacenter } = request.dc;
    return { folder: request.folder, clusterName, datacenter, ...page };
  };
}
