import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import type { Clock } from "#core/kernel/clock.ts";
import { dayMs } from "#core/kernel/durations.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import { lossKinds } from "../names.ts";
import type { Removals } from "../removals.ts";
import { createRoutine, isLeading, routineMs } from "../routine.ts";
import { findPieces } from "./find-pieces.ts";
import type { LiveNames } from "./missing-parts.ts";
import { type Found, followPieces, hasEnded, type NewPiece } from "./pieces.ts";
import { countedAs, historyOf, type Source } from "./sources.ts";
import type { LossStore } from "./store.ts";

export type JudgeDeps = {
  store: LossStore;
  contents: Pick<ContentsService, "openWhole">;
  removals: Pick<Removals, "wouldRaise">;
  clock: Clock;
};
type Basis = { latestId: string; sources: readonly Source[] };
/** Updates what was stored. It runs in the transaction, so that a user's mark from the meantime stays. */
export type Update = (before: Found | null) => Found;

export const openIndex = (
  { contents }: Pick<JudgeDeps, "contents">,
  id: string,
  making: AbortSignal | null = null,
): Promise<ContentsIndex | null> => contents.openWhole(id, making).catch(() => null);

export const unreadableIndex = (): AppError =>
  new AppError({ code: "storage_failed", userMessage: "The contents of the latest snapshot can't be read." });

/** Finds what a datacenter has lost. */
export function createJudge(deps: JudgeDeps, signal: AbortSignal) {
  const { store, removals, clock } = deps;

  /** @param keysLeft with none, the loss of the last keys is large, also before any number is usual */
  async function withSizes(dc: Datacenter, pieces: NewPiece[], keysLeft: number): Promise<NewPiece[]> {
    const recent = pieces.filter(({ missingIn }) => missingIn === null);
    const fewer: Record<string, number> = {};
    for (const { kind, count } of recent) {
      const name = countedAs(kind);
      if (name !== null) fewer[name] = (fewer[name] ?? 0) + count;
    }
    const large = isLeading(recent) ? await removals.wouldRaise(dc, fewer) : [];
    const lastKeys = keysLeft === 0 ? pieces.find(({ kind }) => kind === "kv") : undefined;
    const isLarge = (piece: NewPiece) =>
      piece.afterId === lastKeys?.afterId ||
      (recent.includes(piece) && large.includes(countedAs(piece.kind) ?? ""));
    return pieces.map((piece) => (isLarge(piece) ? { ...piece, isLarge: true } : piece));
  }

  /**
   * @param live null: the live check is off
   * @throws AppError if the index of the latest snapshot can't be read
   */
  return async (dc: Datacenter, { latestId, sources }: Basis, live: LiveNames | null): Promise<Update> => {
    const latest = await openIndex(deps, latestId);
    if (latest === null) throw unreadableIndex();
    const nowMs = clock.nowMs();
    // A restore of Snapkeep brings back no indexes, and an open loss can't end without that of its snapshot.
    const open = (await store.report(dc)).found?.pieces.filter((piece) => !hasEnded(piece, nowMs)) ?? [];
    const makingOf = (id: string) =>
      open.some(({ snapshot }) => snapshot.snapshotId === id) ? signal : null;
    let routine: ReturnType<typeof createRoutine> | undefined;
    const { pieces: found, unread } = await findPieces({
      sources,
      latest,
      live: live ?? new Map(),
      open: async (id) => (id === latestId ? latest : openIndex(deps, id, makingOf(id))),
      lostIn: async (removed, takenAt = new Date(nowMs + 1).toISOString()) => {
        routine ??= createRoutine(await historyOf(store, dc, new Date(nowMs - dayMs - routineMs)));
        return routine.lostIn({ ...removed, takenAt });
      },
    });
    if (unread.includes(latestId)) throw unreadableIndex();
    const keysLeft = live?.get("kv")?.size() ?? latest.kinds().find(({ kind }) => kind === "kv")?.count ?? 0;
    const pieces = await withSizes(dc, found, keysLeft);
    const removal = sources.find(({ removalId, afterId }) => removalId !== null && !unread.includes(afterId));
    return (before) => {
      // What an earlier check saw is newer than the snapshot, so a failed check changes nothing about it.
      const seen = live !== null && before?.latestId === latestId ? before.liveKinds : [];
      const isAsBefore = (kind: NewPiece["kind"]) => seen.includes(kind) && live?.has(kind) !== true;
      const old = before?.pieces ?? [];
      const kept = old.filter(({ kind, afterId }) => isAsBefore(kind) || unread.includes(afterId));
      const current = pieces.filter(({ kind }) => !isAsBefore(kind));
      return {
        latestId,
        removalId: isAsBefore("kv") ? (before?.removalId ?? null) : (removal?.removalId ?? null),
        liveKinds: lossKinds.filter((kind) => seen.includes(kind) || live?.has(kind)),
        pieces: [...kept, ...followPieces(old, current, nowMs)],
      };
    };
  };
}
