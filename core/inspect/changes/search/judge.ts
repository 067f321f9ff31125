import type { Ages } from "../age-rule.ts";
import { withLevels } from "../losses/level.ts";
import { continues, type Followed, newLoss } from "../losses/loss.ts";
import { countOfParts, partsUnder } from "../losses/lost-counts.ts";
import { type Missing, sizeOf, together } from "../losses/missing.ts";
import type { LossStore } from "../losses/store.ts";
import { toParts } from "../losses/to-parts.ts";
import { isLargeOwnFall, type Lost } from "../rule.ts";
import type { UsualCounts } from "../usual-counts.ts";
import { findExcuses } from "./excuses.ts";
import { absentWithin, type Excuses, findAbsent, isNothing, withoutKnown } from "./find-absent.ts";
import { findLostCounts } from "./large.ts";
import type { Observation } from "./observation.ts";
import { unusualOf } from "./unusual.ts";

export type JudgeDeps = { store: LossStore; usualCounts: UsualCounts };

/** `ages`: what the deletion teaches. `restoreId`: the restore that explains low counts. */
type Judged = { losses: Followed[]; ages: Ages; restoreId: string | null };

/**
 * Finds the losses that an observation shows for the first time.
 * @param known the losses so far, newest first. The result has them, too.
 */
export async function judge(
  observation: Observation,
  known: readonly Followed[],
  { store, usualCounts }: JudgeDeps,
): Promise<Judged> {
  const deletion = await findDeletion(observation, known, store);
  let losses = [...known];
  if (deletion === null && observation.snapshot === null) return { losses, ages: {}, restoreId: null };
  const { lostCounts, restoreId } = await findLostCounts(observation, usualCounts);
  const unclaimed = new Set(lostCounts);
  if (deletion !== null) {
    const { fresh, excuses } = deletion;
    losses = await Promise.all(losses.map((loss) => excuseAgain(loss, excuses, observation)));
    const missing = await unusualOf(fresh, { lostCounts, excuses }, observation, store);
    if (sizeOf(missing) > 0) {
      const next = await begin(await excuses.applyTo(missing), observation);
      losses = await add(claimCounts(next, unclaimed, observation), losses, observation);
    }
  }
  // The live check can't count everything, so a snapshot can show that its loss is large.
  losses = losses.map((loss) => claimCounts(loss, unclaimed, observation));
  if (unclaimed.size > 0) losses.unshift(await drainOf([...unclaimed], observation, usualCounts));
  return { losses, ages: deletion?.excuses.ages ?? {}, restoreId };
}

/** @returns `fresh`: what no loss has yet. A snapshot is judged even without any, because it teaches ages. */
async function findDeletion(observation: Observation, known: readonly Followed[], store: LossStore) {
  const { base, snapshot } = observation;
  if (base === null) return null;
  // After a restore, the base can have what a loss of another snapshot lacks.
  const theirs = known.flatMap(({ missing, snapshotId }) =>
    missing === null ? [] : { ...missing, shortfalls: snapshotId === base.id ? missing.shortfalls : [] },
  );
  const absent = await findAbsent(base.index, observation);
  if (isNothing(absent)) return null;
  const fresh = await withoutKnown(absent, together(theirs));
  if (snapshot === null && isNothing(fresh)) return null;
  return { fresh, excuses: await findExcuses(absent, base.index, observation, store) };
}

/** Only a snapshot shows whether the keys that the live check has missed were replaced. */
async function excuseAgain(
  loss: Followed,
  excuses: Excuses,
  { snapshot, base, at }: Observation,
): Promise<Followed> {
  const isWaiting = !loss.isSeenTwice && loss.endedAt === null && loss.snapshotId === base?.id;
  if (snapshot === null || !isWaiting || loss.missing === null) return loss;
  return withLevels({ ...loss, missing: await excuses.applyTo(loss.missing) }, at);
}

const grown = (loss: Followed, { at, seenAt, counts }: Observation): Followed =>
  withLevels({ ...loss, grewAt: at, seenAt, counts }, at);

const emptyLoss = (observation: Observation, snapshot: { id: string; takenAt: Date } | null): Followed => ({
  ...newLoss(observation, observation),
  snapshotId: snapshot?.id ?? null,
  snapshotAt: snapshot?.takenAt ?? null,
  missing: null,
});

async function begin(missing: Missing, observation: Observation): Promise<Followed> {
  const { base } = observation;
  return grown(
    { ...emptyLoss(observation, base), missing, parts: await toParts(missing, base?.index ?? null) },
    observation,
  );
}

/** Puts a new loss first, or joins it to the one that it continues. */
async function add(
  next: Followed,
  losses: readonly Followed[],
  observation: Observation,
): Promise<Followed[]> {
  const running = losses.find((loss) => loss.missing !== null && continues(loss, next));
  if (running === undefined) return [next, ...losses];
  const missing = { ...running.missing, ...together([running, next].flatMap((one) => one.missing ?? [])) };
  const lostCounts = [
    ...running.lostCounts.map((lost) => ({ ...lost, left: observation.counts[lost.name] ?? lost.left })),
    ...next.lostCounts.filter((lost) => running.lostCounts.every(({ name }) => name !== lost.name)),
  ];
  const parts = await toParts(missing, observation.base?.index ?? null);
  return [
    grown({ ...running, missing, lostCounts, parts }, observation),
    ...losses.filter((loss) => loss !== running),
  ];
}

/** Takes the counts out of `unclaimed` whose fall the records of this loss explain alone. */
function claimCounts(loss: Followed, unclaimed: Set<Lost>, observation: Observation): Followed {
  const { base, percent } = observation;
  if (base === null || loss.snapshotId !== base.id || loss.missing === null || loss.largeUntil !== null)
    return loss;
  const own = [...unclaimed].filter(
    (lost) =>
      loss.lostCounts.every(({ name }) => name !== lost.name) &&
      isLargeOwnFall(
        { ...lost, usual: lost.left + countOfParts(partsUnder(lost.name, loss.parts)) },
        percent,
      ),
  );
  if (own.length === 0) return loss;
  for (const lost of own) unclaimed.delete(lost);
  const exact = own.map((lost) =>
    lost.ofPeers === undefined ? { ...lost, usual: base.counts[lost.name] ?? lost.usual } : lost,
  );
  return grown({ ...loss, lostCounts: [...loss.lostCounts, ...exact] }, observation);
}

/** No single deletion was large, but their sum is. The loss has all that is gone since the last full snapshot. */
async function drainOf(
  lostCounts: Lost[],
  observation: Observation,
  usualCounts: UsualCounts,
): Promise<Followed> {
  const full = await usualCounts.findBefore(observation, lostCounts, observation.at);
  const loss = grown(
    { ...emptyLoss(observation, full && { id: full.id, takenAt: new Date(full.atMs) }), lostCounts },
    observation,
  );
  const index = await observation.open(loss.snapshotId);
  if (index === null) return loss;
  const missing = await absentWithin(await findAbsent(index, observation), loss, observation.watchedFolders);
  return { ...loss, missing, parts: await toParts(missing, index) };
}
