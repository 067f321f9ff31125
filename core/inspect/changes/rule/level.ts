import { hashBytes } from "#core/engine/archive/changes/index.ts";
import { isLargeLoss, isNoticeOrSmaller, rankLossLevel, type TrackedLoss } from "../losses/loss.ts";
import {
  countMissingItems,
  listExistingKeys,
  type MissingRecordSet,
  mergeMissing,
  selectShownRecords,
  subtractMissing,
  toKeySet,
  toNameSet,
} from "../losses/missing.ts";
import type { LossLevel } from "../names.ts";
import { lostRecordsMin } from "./counts.ts";

/** It is normal to delete one or two big keys with each retired host, certificate or application. */
const bigKeysMin = 3;

const pickHighestLevel = (...levels: LossLevel[]): LossLevel =>
  levels.reduce((a, b) => (rankLossLevel(b) > rankLossLevel(a) ? b : a));

/**
 * How severe a loss is by what it lacks. Ten keys, three big keys or one essential record without an excuse are a warning.
 * Excuses only lower `currentLevel`, which is shown and sent. `level` decides what is kept: a young config entry is a
 * notice, but its snapshot stays as long as that of an old one.
 */
export function judgeLossLevels(
  missing: MissingRecordSet,
  hasFallen: boolean,
): { currentLevel: LossLevel; level: LossLevel } {
  const { keys, watchedKeys, excusedKeys, bigKeys, records } = missing;
  const essentialRecords = records.filter(({ isNeeded }) => isNeeded);
  const unexcusedKeys = (keys.length - excusedKeys.length) / hashBytes;
  const unexcusedBigKeys = toNameSet(excusedKeys).findMissingHashes(bigKeys).length / hashBytes;
  const currentLevel = pickHighestLevel(
    hasFallen || watchedKeys.length > 0 ? "critical" : "small",
    unexcusedKeys >= lostRecordsMin || essentialRecords.some(({ isExcused }) => !isExcused)
      ? "warning"
      : "small",
    unexcusedBigKeys >= bigKeysMin ? "warning" : "small",
    unexcusedBigKeys > 0 ? "notice" : "small",
    countMissingItems({ ...missing, records: selectShownRecords(records) }) >= lostRecordsMin
      ? "notice"
      : "small",
  );
  return {
    currentLevel,
    level: pickHighestLevel(currentLevel, essentialRecords.length > 0 ? "warning" : "small"),
  };
}

/**
 * Whether so many names exist again that the rest needs no alert. Before the second look, that is what a deploy does. If a
 * snapshot has caught it, the status shows its other values, but the loss stays unconfirmed, and no channel gets it.
 */
export function wasRewrittenInTime(loss: TrackedLoss): boolean {
  const missing = loss.missing ?? mergeMissing([]);
  const existingKeys = listExistingKeys(missing);
  if (existingKeys.length === 0) return false;
  const absent = subtractMissing(missing, toKeySet(existingKeys));
  return isNoticeOrSmaller(judgeLossLevels(absent, isLargeLoss(loss)).currentLevel);
}

/** Sets the levels of a loss again. One that gets worse needs a second look, unless channels have it already. */
export function updateLossLevels(loss: TrackedLoss, now: Date): TrackedLoss {
  const { currentLevel, level } = judgeLossLevels(loss.missing ?? mergeMissing([]), isLargeLoss(loss));
  const next = {
    ...loss,
    currentLevel,
    level: loss.isSeenTwice ? pickHighestLevel(level, loss.level) : level,
  };
  if (rankLossLevel(currentLevel) <= rankLossLevel(loss.currentLevel)) return next;
  if (loss.alertedAt === null) return { ...next, startedAt: now, isSeenTwice: false };
  return isNoticeOrSmaller(currentLevel) ? next : { ...next, alertedAt: now };
}
