import { isFull, isLargeFall, type Lost } from "../rule.ts";
import { findAbsent } from "./find-absent.ts";
import { absentWithin, type Followed, type Look, levelNow } from "./look.ts";
import { endedAt, isLarge, isLater, partsUnder, rankOf } from "./loss.ts";
import { type Missing, sizeOf, stillMissing, together, toParts, without } from "./missing.ts";
import { snapshotSight } from "./sight.ts";

/** Takes the records that are back out of a loss, and ends it with the last one. It never gets other records here. */
export async function follow(loss: Followed, look: Look): Promise<Followed> {
  // A snapshot takes time, so it can be older than what the live check has seen.
  if (look.snapshotId !== null && loss.isSeenTwice && loss.missingInId === null && look.seenAt < loss.seenAt)
    return loss;
  const falls = loss.falls.map((fall) => ({
    ...fall,
    left: Math.max(fall.left, look.counts[fall.name] ?? 0),
  }));
  const before = loss.missing ?? (await findExactly(loss, look));
  if (before === null || (sizeOf(before) === 0 && loss.parts.length === 0))
    return followCounts(loss, falls, look);
  const { left, seen, hasChanged } = await missingNow(before, loss, look);
  // Parts that were unreadable are empty, and are described again.
  const isSame = loss.missing !== null && loss.parts.length > 0 && !hasChanged;
  if (loss.endedAt !== null) return isSame ? loss : { ...loss, missing: left };
  if (sizeOf(left) === 0) return { ...loss, ...endedAt(loss, look), missing: null };
  const next = { ...loss, falls };
  if (!isSame) {
    next.missing = left;
    const index = await look.open(loss.snapshotId);
    next.parts = await toParts(left, index, index === null ? loss.parts : []);
  }
  return loss.isSeenTwice ? next : lookAgain(next, seen, look);
}

/** A record that has come back stays in view until a snapshot has it, because it can be deleted again. */
async function missingNow(before: Missing, loss: Followed, look: Look) {
  const back = before.back ?? together([]);
  const still = await stillMissing(before, look.sight);
  const { seen: again } = await stillMissing(back, look.sight);
  const left = together([still.left, again]);
  const isInSnapshot = look.snapshotId !== null || look.base?.id === loss.snapshotId;
  const hasChanged = sizeOf(still.left) < sizeOf(before) || sizeOf(isInSnapshot ? back : again) > 0;
  if (hasChanged && !isInSnapshot) left.back = without(together([before, back]), left);
  return { left, seen: together([still.seen, again]), hasChanged };
}

/** Until a loss is sent, its level follows what is still missing. A second look has to see the reason for that level. */
async function lookAgain(loss: Followed, seen: Missing, look: Look): Promise<Followed> {
  const falls = loss.falls.filter(({ usual, left }) => isLargeFall(usual, left, look.percent));
  const level = levelNow({ ...loss, falls });
  const parts = await toParts(seen, null, loss.parts);
  const seenFalls = falls.filter(
    ({ name }) => look.snapshotId !== null || (name in look.counts && partsUnder(name, parts).length > 0),
  );
  const isSeen = rankOf(levelNow({ ...loss, falls: seenFalls, parts, missing: seen })) >= rankOf(level);
  return { ...loss, falls, level, isSeenTwice: isSeen && isLater(look.at, loss.startedAt) };
}

/** Without names, a large loss ends when nine tenths of the usual number are there again. */
function followCounts(loss: Followed, falls: Lost[], look: Look): Followed {
  if (!isLarge(loss) || loss.endedAt !== null) return loss;
  if (falls.every(({ left, usual }) => isFull(left, usual)))
    return { ...loss, ...endedAt(loss, look), missing: null };
  const isSeen = look.snapshotId !== null && isLater(look.at, loss.startedAt);
  return { ...loss, falls, isSeenTwice: loss.isSeenTwice || isSeen };
}

/** For a loss of an earlier version, or one that only counts have shown. What the base still has was lost later. */
async function findExactly(loss: Followed, look: Look): Promise<Missing | null> {
  const index = await look.open(loss.snapshotId, true);
  const isFirst = loss.missingInId === null || loss.missingInId === look.snapshotId;
  const then = isFirst ? look.sight : look.base && snapshotSight(look.base.index);
  if (index === null || then === null) return null;
  for (const { kind } of loss.parts) if ((await then.names(kind)) === null) return null;
  return absentWithin(await findAbsent(index, then), loss, look);
}
