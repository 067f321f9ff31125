import type { TrackedLoss } from "../losses/loss.ts";
import {
  countMissingItems,
  findStillMissing,
  intersectMissing,
  joinKeys,
  listExistingKeys,
  type MissingRecordSet,
  mergeMissing,
  noKeys,
  subtractMissing,
  toKeySet,
} from "../losses/missing.ts";
import type { Observation } from "./observation.ts";
import { excludeRestored } from "./own-writes.ts";
import { findRemovedAgain } from "./removed-again.ts";
import { judgeReturnedKeys, type ValueStore } from "./returned-values.ts";

/** Changes with everything that the level and the parts of a loss depend on. */
export const toLevelSignature = (missing: MissingRecordSet): string =>
  [
    countMissingItems(missing),
    missing.watchedKeys.length,
    missing.excusedKeys.length,
    missing.bigKeys.length,
    missing.uncomparedKeys?.length ?? 0,
    missing.rewrittenKeys?.length ?? 0,
    missing.records.filter(({ isNeeded }) => isNeeded).length,
  ].join();

/**
 * Moves the records of a loss between those that are missing and those that are back.
 * @returns `missing`: that of the loss itself if nothing has changed. `isLostAgain`: some records had been back.
 * `isRestored`: Snapkeep has brought some back.
 */
export async function refreshMissing(
  loss: TrackedLoss & { missing: MissingRecordSet },
  otherLosses: readonly TrackedLoss[],
  observation: Observation,
  store: ValueStore,
): Promise<{ missing: MissingRecordSet; isLostAgain: boolean; isRestored: boolean }> {
  const { inventory, snapshot, at, seenAt } = observation;
  const { missing: before } = loss;
  const { lostAgain, deleted } = await findRemovedAgain(before, otherLosses, observation);
  const candidates = mergeMissing(before, lostAgain);
  const { left, seen } = await findStillMissing(candidates, inventory);
  // A check that can't list keys leaves them as they were.
  const absent = subtractMissing(left, subtractMissing(toKeySet(listExistingKeys(before)), seen));
  const unrestored = await excludeRestored(subtractMissing(candidates, absent), before, observation);
  const { isByName, ...existing } = await judgeReturnedKeys(unrestored.keys, loss, observation, store);
  const existingKeys = toKeySet(joinKeys(existing.uncomparedKeys, existing.rewrittenKeys));
  const stillMissing = { ...mergeMissing(absent, intersectMissing(candidates, existingKeys)), ...existing };

  const returned = subtractMissing(before, stillMissing);
  const forgotten = snapshot === null ? mergeMissing() : deleted;
  const isLostAgain = countMissingItems(intersectMissing(lostAgain, stillMissing)) > 0;
  const hasRewrittenKeys = snapshot !== null && existing.rewrittenKeys.length > 0;
  if (
    !isLostAgain &&
    !hasRewrittenKeys &&
    countMissingItems(forgotten) === 0 &&
    toLevelSignature(stillMissing) === toLevelSignature(before) &&
    existing.uncomparedKeys.equals(before.uncomparedKeys ?? noKeys)
  )
    return { missing: before, isLostAgain, isRestored: false };

  const stillBack = subtractMissing(mergeMissing(before.back), mergeMissing(stillMissing, forgotten));
  const hasUnknownValues = isByName || countMissingItems({ ...unrestored, keys: noKeys }) > 0;
  const rewrittenPeriod = { fromMs: before.rewrittenPeriod?.fromMs ?? at.getTime(), untilMs: at.getTime() };
  const missing = {
    ...before,
    ...stillMissing,
    back: mergeMissing(stillBack, toBackRecords(returned, unrestored)),
    isBackByName: hasUnknownValues || (before.isBackByName === true && countMissingItems(stillBack) > 0),
    ...(hasRewrittenKeys && { rewrittenPeriod }),
    ...(snapshot === null && { checkedAt: { atMs: at.getTime(), seenMs: seenAt.getTime() } }),
  };
  return { missing, isLostAgain, isRestored: countMissingItems(subtractMissing(returned, unrestored)) > 0 };
}

/** A fleet that came back without a restore was only scaled down, so its next fall is another matter. */
const toBackRecords = (returned: MissingRecordSet, unrestored: MissingRecordSet): MissingRecordSet => ({
  ...returned,
  shortfalls: subtractMissing(returned, unrestored).shortfalls.map((shortfall) => ({
    ...shortfall,
    count: shortfall.of,
  })),
});
