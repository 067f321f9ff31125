import { snapshotInventory } from "../losses/inventory.ts";
import { endedAt, type Followed, isLarge, isNotice, originalPartsOf, wasLarge } from "../losses/loss.ts";
import { countOfParts, partsUnder } from "../losses/lost-counts.ts";
import { allExcused, type Missing, sizeOf, stillMissing, together, without } from "../losses/missing.ts";
import { toParts } from "../losses/to-parts.ts";
import { isFull, isLargeOwnFall, type Lost } from "../rule/counts.ts";
import { withLevels } from "../rule/level.ts";
import { absentWithin, findAbsent } from "./find-absent.ts";
import type { Observation } from "./observation.ts";
import { findRemovedAgain } from "./removed-again.ts";

/** Takes the records that are back out of a loss, and ends it with the last one. It never gets other records here. */
export async function follow(stored: Followed, observation: Observation): Promise<Followed> {
  const { snapshot, seenAt } = observation;
  // A snapshot takes time, so it can be older than what the live check has seen.
  if (snapshot !== null && stored.isSeenTwice && stored.missingInId === null && seenAt < stored.seenAt)
    return stored;
  const loss = await afterRestore(stored, observation);
  if (loss.endedAt !== null && loss.markedBy === null) return stored;
  const before = loss.missing ?? (await findExactly(loss, observation));
  if (before === null || (sizeOf(before) === 0 && loss.parts.length === 0))
    return followCounts(loss, observation);

  const left = await missingNow(before, loss, observation);
  if (loss.endedAt !== null) return { ...loss, missing: left };
  // A snapshot that began with the rollback can still have the records.
  if (stored.endedAt !== null && sizeOf(left) === 0) return stored;
  const next = noteRestore({ ...loss, missing: left }, before, observation);
  if (sizeOf(left) === 0)
    return {
      ...next,
      ...endedAt(loss, observation),
      missing: next.restoredBy === null ? null : next.missing,
    };
  next.lostCounts = countsNow(loss, observation);
  // Parts that were unreadable are empty, and are described again.
  const described =
    left === loss.missing && loss.parts.length > 0 ? next : await withParts(next, observation);
  const hasRecovered = lowCounts(next, observation).length < lowCounts(loss, observation).length;
  const mayChangeLevel = !loss.isSeenTwice || hasRecovered || weightOf(left) !== weightOf(before);
  return mayChangeLevel ? withLevels(resize(described, observation), observation.at) : described;
}

/** Changes with everything that the level of a loss depends on. */
const weightOf = (missing: Missing): string =>
  [
    sizeOf(missing),
    missing.watchedKeys.length,
    missing.excusedKeys.length,
    missing.bigKeys.length,
    missing.records.filter(({ isNeeded }) => isNeeded).length,
  ].join();

/**
 * A record that has come back stays in view until a snapshot has it, because it can be deleted again.
 * @returns `before` itself if nothing has changed
 */
async function missingNow(
  before: Missing,
  loss: Followed,
  { inventory, snapshot, base }: Observation,
): Promise<Missing> {
  const { back = together([]), ...rest } = before;
  const still = (await stillMissing(before, inventory)).left;
  const again = (await stillMissing(back, inventory)).seen;
  const isInSnapshot = snapshot !== null || base?.id === loss.snapshotId;
  if (weightOf(still) === weightOf(before) && sizeOf(isInSnapshot ? back : again) === 0) return before;
  const left = { ...rest, ...together([still, again]) };
  return isInSnapshot ? left : { ...left, back: without(together([before, back]), left) };
}

const countsNow = ({ lostCounts }: Followed, { counts }: Observation): Lost[] =>
  lostCounts.map((lost) => ({ ...lost, left: Math.max(lost.left, counts[lost.name] ?? 0) }));

const lowCounts = ({ lostCounts }: Followed, { percent }: Observation): Lost[] =>
  lostCounts.filter((lost) => isLargeOwnFall(lost, percent));

async function withParts(loss: Followed, observation: Observation): Promise<Followed> {
  const { missing } = loss;
  if (missing === null) return loss;
  const index = await observation.open(loss.snapshotId);
  const exact = index && (await toParts(missing, index).catch(() => null));
  return {
    ...loss,
    parts: exact ?? (await toParts(missing, null, loss.parts)),
    originalParts: originalPartsOf(loss),
  };
}

/** Until its second look, a loss is only as large as the counts say. After that, other keys don't make up for its own. */
function resize(loss: Followed, observation: Observation): Followed {
  const { percent, at } = observation;
  if (!loss.isSeenTwice) return { ...loss, lostCounts: lowCounts(loss, observation) };
  if (!wasLarge(loss)) return loss;
  const isStillLarge = loss.lostCounts.some((lost) => {
    const left = Math.min(lost.left, lost.usual - countOfParts(partsUnder(lost.name, loss.parts)));
    return isLargeOwnFall({ ...lost, left }, percent);
  });
  return { ...loss, largeUntil: isStillLarge ? null : (loss.largeUntil ?? at) };
}

/** Remembers what was missing before a full restore, for its rollback. */
function noteRestore(
  loss: Followed & { missing: Missing },
  before: Missing,
  { restore }: Observation,
): Followed {
  if (restore === null || restore.id === loss.restoredBy || sizeOf(loss.missing) >= sizeOf(before))
    return loss;
  return { ...loss, restoredBy: restore.id, missing: { ...loss.missing, beforeRestore: together([before]) } };
}

/** A rollback, or a full restore of a snapshot from the time of a loss, takes away the records that had come back. */
async function afterRestore(loss: Followed, observation: Observation): Promise<Followed> {
  const { markedBy, restoredBy, missing } = loss;
  if (markedBy === null && restoredBy !== null && restoredBy === observation.restore?.returnOf)
    return reopen(loss, missing?.beforeRestore ?? null, observation);
  const removed = await findRemovedAgain(loss, observation);
  if (removed === null) return loss;
  return reopen(loss, { ...missing, ...together([missing ?? together([]), removed]) }, observation);
}

/** A restore is no deploy that will write the records again, so it needs no second look. */
async function reopen(loss: Followed, missing: Missing | null, observation: Observation): Promise<Followed> {
  const { at, seenAt, counts } = observation;
  const lostCounts = loss.lostCounts.map((lost) => ({ ...lost, left: counts[lost.name] ?? lost.left }));
  const open = { ...loss, lostCounts, missing, endedAt: null, restoredBy: null, grewAt: at, seenAt };
  const next = withLevels(resize(await withParts(open, observation), observation), at);
  return { ...next, isSeenTwice: true, alertedAt: isNotice(next.currentLevel) ? loss.alertedAt : at };
}

/** Without names, a large loss ends when nine tenths of the usual number are there again. */
function followCounts(loss: Followed, observation: Observation): Followed {
  if (!isLarge(loss) || loss.endedAt !== null) return loss;
  const lostCounts = countsNow(loss, observation);
  if (lostCounts.some(({ left, usual }) => !isFull(left, usual))) return { ...loss, lostCounts };
  return {
    ...loss,
    ...endedAt(loss, observation),
    missing: null,
    restoredBy: observation.restore?.id ?? null,
  };
}

/** For a loss of an earlier version, or one that only counts have shown. What the base still has was lost later. */
async function findExactly(loss: Followed, observation: Observation): Promise<Missing | null> {
  const { snapshot, base, watchedFolders } = observation;
  const index = await observation.open(loss.snapshotId, true);
  const isFirst = loss.missingInId === null || loss.missingInId === snapshot?.id;
  const inventory = isFirst ? observation.inventory : base && snapshotInventory(base.index);
  if (index === null || inventory === null) return null;
  for (const { kind } of loss.parts) if ((await inventory.names(kind)) === null) return null;
  const missing = await absentWithin(
    await findAbsent(index, { inventory, primary: null, deleted: null }),
    loss,
    watchedFolders,
  );
  return isNotice(loss.currentLevel) ? allExcused(missing) : missing;
}
