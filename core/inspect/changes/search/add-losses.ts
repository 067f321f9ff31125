import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { buildMissingParts } from "../losses/build-parts.ts";
import { createStoredLoss, shouldMergeLosses, type TrackedLoss } from "../losses/loss.ts";
import { type CountFalls, selectFallsCausedByParts } from "../losses/lost-counts.ts";
import {
  excludeKeys,
  groupKeysByState,
  intersectKeys,
  joinKeys,
  type MissingRecordSet,
  mergeMissing,
} from "../losses/missing.ts";
import { isLossWaiting } from "../losses/state.ts";
import type { LossStore } from "../losses/store.ts";
import type { Lesson, NumbersByGroup } from "../rule/ages.ts";
import type { LostCount } from "../rule/counts.ts";
import { judgeDeletion } from "../rule/judge.ts";
import { updateLossLevels } from "../rule/level.ts";
import type { UsualCounts } from "../usual-counts.ts";
import { readDeletionFacts } from "./facts.ts";
import { findAbsentWithinLoss } from "./find-absent.ts";
import { findLostCounts } from "./large.ts";
import type { Observation } from "./observation.ts";

export type AddLossesDeps = {
  store: LossStore;
  usualCounts: UsualCounts;
  /** By `toScopeKey`. A restart forgets them, which costs a running cleanup one more alert at most. */
  cleanups: Map<string, { baseId: string | undefined; cleaned: NumbersByGroup }>;
};

/**
 * Gives the rule the facts of an observation, and adds its answer to the losses.
 * @param knownLosses the losses so far, newest first. The result has them, too.
 * @param earlierLosses the same before this observation
 * @returns `restoreId`: the restore that explains low counts
 */
export async function detectAndMergeNewLosses(
  observation: Observation,
  knownLosses: readonly TrackedLoss[],
  earlierLosses: readonly TrackedLoss[],
  { store, usualCounts, cleanups }: AddLossesDeps,
): Promise<{ losses: TrackedLoss[]; lesson: Lesson; restoreId: string | null }> {
  const { base, snapshot, percent, counts } = observation;
  const deletion = await readDeletionFacts(observation, knownLosses, earlierLosses, store);
  if (deletion === null && snapshot === null)
    return { losses: [...knownLosses], lesson: {}, restoreId: null };
  const { lostCounts, restoreId } = await findLostCounts(observation, usualCounts);
  const falls = { lostCounts, percent, before: base?.counts ?? {} };
  const lastCleanup = cleanups.get(toScopeKey(observation));
  const cleaned = lastCleanup && lastCleanup.baseId === base?.id ? lastCleanup.cleaned : {};
  const judgement = deletion && (await judgeDeletion({ ...deletion, cleaned }, falls));
  cleanups.set(toScopeKey(observation), { baseId: base?.id, cleaned: judgement?.cleaned ?? {} });

  // Only a snapshot shows whether the keys that the deletion check found missing were replaced.
  let losses = knownLosses.map((loss) => {
    const isWaiting = isLossWaiting(loss) && loss.snapshotId === base?.id;
    if (judgement === null || snapshot === null || !isWaiting || loss.missing === null) return loss;
    const missing = keepExcusesOfExistingKeys(judgement.markExpectedDeletions(loss.missing), loss.missing);
    return updateLossLevels({ ...loss, missing }, observation);
  });
  if (judgement?.loss) {
    const parts = await buildMissingParts(judgement.loss.missing, base?.index ?? null);
    losses = await insertOrMergeLoss(
      { ...createEmptyLoss(observation, base), ...judgement.loss, parts, counts },
      losses,
      observation,
    );
  }
  // The deletion check can't count everything, so a snapshot can show that its loss is large.
  let unclaimedCounts = excludeCountsByName(lostCounts, judgement?.loss?.lostCounts ?? []);
  losses = losses.map((loss) => {
    const claimedCounts = findNewFallsCausedByLoss(
      loss,
      { ...falls, lostCounts: unclaimedCounts },
      observation,
    );
    unclaimedCounts = excludeCountsByName(unclaimedCounts, claimedCounts);
    return claimedCounts.length === 0
      ? loss
      : markGrown({ ...loss, lostCounts: [...loss.lostCounts, ...claimedCounts] }, observation);
  });
  if (unclaimedCounts.length > 0)
    losses.unshift(await buildLossFromFallenCounts(unclaimedCounts, observation, usualCounts));
  return { losses, lesson: judgement?.lesson ?? {}, restoreId };
}

/** The rule only sees absent keys, so it can't excuse one whose name exists again. */
function keepExcusesOfExistingKeys(judged: MissingRecordSet, before: MissingRecordSet): MissingRecordSet {
  const { absent } = groupKeysByState(before);
  const excusedKeys = joinKeys(
    intersectKeys(judged.excusedKeys, absent),
    excludeKeys(before.excusedKeys, absent),
  );
  return { ...judged, excusedKeys };
}

const excludeCountsByName = (lostCounts: readonly LostCount[], others: readonly LostCount[]): LostCount[] =>
  lostCounts.filter((lost) => others.every(({ name }) => name !== lost.name));

const findNewFallsCausedByLoss = (
  loss: TrackedLoss,
  falls: CountFalls,
  { base }: Observation,
): LostCount[] =>
  loss.snapshotId === base?.id && loss.missing !== null && loss.largeUntil === null
    ? excludeCountsByName(selectFallsCausedByParts(loss.parts, falls), loss.lostCounts)
    : [];

const markGrown = (loss: TrackedLoss, { at, seenAt, counts }: Observation): TrackedLoss =>
  updateLossLevels({ ...loss, grewAt: at, seenAt, counts }, { at, seenAt });

export const createEmptyLoss = (
  observation: Observation,
  snapshot: { id: string; takenAt: Date } | null,
): TrackedLoss => ({
  ...createStoredLoss(observation, observation),
  snapshotId: snapshot?.id ?? null,
  snapshotAt: snapshot?.takenAt ?? null,
  missing: null,
});

/** Puts a new loss first, or joins it to the one that it continues. */
async function insertOrMergeLoss(
  next: TrackedLoss,
  losses: readonly TrackedLoss[],
  observation: Observation,
): Promise<TrackedLoss[]> {
  const continuedLoss = losses.find((loss) => loss.missing !== null && shouldMergeLosses(loss, next));
  if (continuedLoss === undefined) return [next, ...losses];
  const missing = {
    ...continuedLoss.missing,
    ...mergeMissing(continuedLoss.missing, next.missing),
  };
  const lostCounts = [
    ...continuedLoss.lostCounts.map((lost) => ({
      ...lost,
      left: observation.counts[lost.name] ?? lost.left,
    })),
    ...excludeCountsByName(next.lostCounts, continuedLoss.lostCounts),
  ];
  const parts = await buildMissingParts(missing, observation.base?.index ?? null);
  return [
    markGrown({ ...continuedLoss, missing, lostCounts, parts }, observation),
    ...losses.filter((loss) => loss !== continuedLoss),
  ];
}

/** No single deletion was large, but their sum is. The loss has all that is gone since the last full snapshot. */
async function buildLossFromFallenCounts(
  lostCounts: LostCount[],
  observation: Observation,
  usualCounts: UsualCounts,
): Promise<TrackedLoss> {
  const lastFullSnapshot = await usualCounts.findSnapshotBeforeFall(observation, lostCounts, observation.at);
  const loss = markGrown(
    {
      ...createEmptyLoss(
        observation,
        lastFullSnapshot && { id: lastFullSnapshot.id, takenAt: new Date(lastFullSnapshot.atMs) },
      ),
      lostCounts,
    },
    observation,
  );
  const index = await observation.open(loss.snapshotId);
  if (index === null) return loss;
  const missing = await findAbsentWithinLoss(loss, index, observation, observation.watchedFolders);
  return { ...loss, missing, parts: await buildMissingParts(missing, index) };
}
