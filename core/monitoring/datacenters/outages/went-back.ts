import { compareHistories } from "#core/engine/archive/changes/index.ts";
import { type IndexDeps, isFull, openIndex } from "#core/inspect/changes/index.ts";
import type { Datacenter } from "#core/kernel/scope.ts";
import type { TakenSnapshot } from "./history-store.ts";
import type { Sighting } from "./proofs.ts";
import { findComplete, isRefilled, type WreckDeps } from "./wrecks.ts";

export type HistoryDeps = IndexDeps & WreckDeps;
type Prove = (dc: Datacenter, snapshot: TakenSnapshot, later: Sighting) => Promise<void>;

/** @returns null if an index can't be read */
async function compare(deps: IndexDeps, earlier: TakenSnapshot, later: TakenSnapshot) {
  const [before, after] = [await openIndex(deps, earlier.id), await openIndex(deps, later.id)];
  if (before === null || after === null) return null;
  const { contradictions, highestFork } = await compareHistories(
    { ...earlier, index: before },
    { ...later, index: after },
  );
  return { wentBack: later.raftIndex < earlier.raftIndex || contradictions > 0, highestFork };
}

/**
 * Compares a new snapshot with the latest one that had ended before it began, and calls `prove` if the datacenter went
 * back between them.
 *
 * A repair goes back on purpose. If a script wipes the datacenter at 02:00, and a user restores the file of 01:00 with
 * `consul`, the wreck of 02:01 has nothing that anyone misses. So the last complete snapshot takes its place.
 * @throws ContentsIndexError if an index is damaged
 */
export async function judgeHistory(
  deps: HistoryDeps,
  dc: Datacenter,
  snapshotId: string,
  prove: Prove,
): Promise<void> {
  const { store } = deps;
  const later = await store.taken(dc, snapshotId);
  const previous = later && (await store.endedBefore(dc, later.seenMs));
  if (later === undefined || previous === undefined) return;
  const countsOf = async ({ id }: TakenSnapshot) => (await deps.countsOf(id)) ?? {};
  const [before, now] = [await countsOf(previous), await countsOf(later)];
  const direct = await compare(deps, previous, later);
  // Finding a wreck reads the counts of a month, which an ordinary snapshot doesn't need.
  if (!direct?.wentBack && !isRefilled(before, now)) return;

  const isWreck = (await findComplete(deps, dc, later)) !== null;
  const sighting = { ...later, hasData: !isWreck && now.keys !== 0 };
  // After a cleanup, both can be depleted, and the previous one still has writes that are worth offering.
  const isAsDepleted = isWreck && before.keys !== 0 && !isRefilled(before, now);
  const completeId = isAsDepleted ? null : await findComplete(deps, dc, previous);
  if (completeId === null) {
    if (direct?.wentBack) await prove(dc, previous, { ...sighting, highestFork: direct.highestFork });
    return;
  }

  await store.withdraw(dc, previous.id);
  // The index of empty servers says nothing about the data that they got afterwards.
  if (before.keys === 0) await store.forgetFork(dc, completeId);
  const complete = await store.taken(dc, completeId);
  const found = complete && (await compare(deps, complete, later));
  if (!complete || !found) return;
  if (found.wentBack) await prove(dc, complete, { ...sighting, highestFork: found.highestFork });
  else if (!isWreck && isFull(now.keys ?? 0, (await countsOf(complete)).keys ?? 0))
    await store.withdraw(dc, complete.id);
}
