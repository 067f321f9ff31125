import { findLost, type Lost, type Reason, referencesAt } from "../rule.ts";
import type { UsualCounts } from "../usual-counts.ts";
import { findAbsent } from "./find-absent.ts";
import { absentWithin, type Followed, type Look, levelNow } from "./look.ts";
import { continues, explains, isNotice, newLoss, rankOf } from "./loss.ts";
import { sizeOf, together, toParts } from "./missing.ts";
import type { LossStore } from "./store.ts";
import { unusualOf } from "./unusual.ts";

export type JudgeDeps = { store: LossStore; usualCounts: UsualCounts };

/** Finds the losses that a look shows for the first time. */
export function createJudge({ store, usualCounts }: JudgeDeps) {
  /** The types of which a large part is gone. `restoreId`: a restore by Snapkeep explains such a fall. */
  async function fallsIn(look: Look) {
    const until = new Date(look.at.getTime() + 1);
    const { history, reasons, explained, restoreId } = await usualCounts.usualBefore(
      look,
      until,
      look.counts,
    );
    const earlier = history.filter(({ id }) => id !== look.snapshotId);
    const referencesWith = (all: readonly Reason[]) => referencesAt(look.at.getTime(), earlier, all);
    const references = referencesWith(explained);
    const isExplained =
      restoreId !== null && findLost(look.counts, referencesWith(reasons), look.percent).length > 0;
    return {
      falls: findLost(look.counts, references, look.percent),
      restoreId: isExplained ? restoreId : null,
    };
  }

  /** No single removal was large, but their sum is. The loss has all that is gone since the last full snapshot. */
  async function drainOf(falls: Lost[], look: Look): Promise<Followed> {
    const full = await usualCounts.findBefore(look, falls, look.at);
    const loss = { ...begin(look, full && { id: full.id, takenAt: new Date(full.atMs) }), falls };
    const index = await look.open(loss.snapshotId);
    const missing = index && (await absentWithin(await findAbsent(index, look.sight), loss, look));
    return {
      ...loss,
      level: "critical",
      missing,
      parts: missing === null ? [] : await toParts(missing, index),
    };
  }

  /** @param known the losses so far, newest first. @returns them with the new ones */
  return async (
    look: Look,
    known: readonly Followed[],
  ): Promise<{ losses: Followed[]; restoreId: string | null }> => {
    const { base } = look;
    // After a restore, the base can have what a loss of another snapshot lacks.
    const theirs = known.flatMap(({ missing, snapshotId }) =>
      missing === null ? [] : { ...missing, shortfalls: snapshotId === base?.id ? missing.shortfalls : [] },
    );
    const absent = base && (await findAbsent(base.index, look.sight, together(theirs), look.deleted));
    let losses = [...known];
    const isQuiet = !absent?.keyPaths.length && !absent?.records.length && !absent?.shortfalls.length;
    if (look.snapshotId === null && isQuiet) return { losses, restoreId: null };
    const { falls, restoreId } = await fallsIn(look);
    const unexplained = new Set(falls);
    /** Gives a loss the falls that its own records explain. */
    const withFalls = (loss: Followed): Followed => {
      const own = [...unexplained].filter(
        (fall) =>
          loss.falls.every(({ name }) => name !== fall.name) && explains(loss.parts, fall, look.percent),
      );
      for (const fall of own) unexplained.delete(fall);
      const exact = own.map((fall) => ({ ...fall, usual: base?.counts[fall.name] ?? fall.usual }));
      return own.length === 0 ? loss : grown({ ...loss, falls: [...loss.falls, ...exact] }, look);
    };
    const missing = absent && (await unusualOf(absent, falls, look, store));
    if (base !== null && missing !== null && sizeOf(missing) > 0) {
      const next = withFalls(
        grown({ ...begin(look, base), missing, parts: await toParts(missing, base.index) }, look),
      );
      const running = losses.find((loss) => loss.missing !== null && continues(loss, next));
      losses = [
        running === undefined ? next : await join(running, next, look),
        ...losses.filter((loss) => loss !== running),
      ];
    }
    // The live check can't count everything, so a snapshot can show that its loss is large.
    losses = losses.map((loss) =>
      loss.snapshotId === base?.id && loss.missing !== null && !isSentWarning(loss) ? withFalls(loss) : loss,
    );
    if (unexplained.size > 0) losses.unshift(await drainOf([...unexplained], look));
    return { losses, restoreId };
  };
}

/** Channels wouldn't get it again if it turned critical, so its large fall becomes a loss of its own. */
const isSentWarning = ({ level, isSeenTwice, endedAt }: Followed): boolean =>
  level === "warning" && isSeenTwice && endedAt === null;

const begin = (look: Look, snapshot: { id: string; takenAt: Date } | null): Followed => ({
  ...newLoss(look, look),
  snapshotId: snapshot?.id ?? null,
  snapshotAt: snapshot?.takenAt ?? null,
  counts: look.counts,
  missing: null,
});

/** A loss that has become worse than a notice needs a second look of its own. */
function grown(loss: Followed, look: Look): Followed {
  const level = levelNow(loss);
  const next = { ...loss, grewAt: look.at, seenAt: look.seenAt, counts: look.counts };
  if (rankOf(level) <= rankOf(loss.level)) return next;
  return isNotice(loss) || !loss.isSeenTwice
    ? { ...next, level, startedAt: look.at, isSeenTwice: false }
    : { ...next, level };
}

async function join(loss: Followed, next: Followed, look: Look): Promise<Followed> {
  const missing = together([loss, next].flatMap((one) => one.missing ?? []));
  const falls = [
    ...loss.falls.map((fall) => ({ ...fall, left: look.counts[fall.name] ?? fall.left })),
    ...next.falls.filter((fall) => loss.falls.every(({ name }) => name !== fall.name)),
  ];
  return grown({ ...loss, missing, falls, parts: await toParts(missing, look.base?.index ?? null) }, look);
}
