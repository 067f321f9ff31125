import { hashBytes } from "#core/engine/archive/changes/index.ts";
import { isLargeLoss, needsAlert, rankLossLevel, type TrackedLoss } from "../losses/loss.ts";
import {
  countMissingItems,
  type MissingRecordSet,
  mergeMissing,
  selectShownRecords,
  toNameSet,
} from "../losses/missing.ts";
import { applyLossEvent, getLossState, isLossWaiting, type LossMoment } from "../losses/state.ts";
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

/** Sets the levels of a loss again, and the state that follows from them. */
export function updateLossLevels(loss: TrackedLoss, moment: LossMoment): TrackedLoss {
  const { currentLevel, level } = judgeLossLevels(loss.missing ?? mergeMissing([]), isLargeLoss(loss));
  const next = {
    ...loss,
    currentLevel,
    level: isLossWaiting(loss) ? level : pickHighestLevel(level, loss.level),
  };
  const isWorse =
    getLossState(loss) === "quiet"
      ? needsAlert(next)
      : rankLossLevel(currentLevel) > rankLossLevel(loss.currentLevel);
  if (isWorse) return applyLossEvent(next, "worsened", moment);
  const isEased = loss.currentLevel === "critical" && currentLevel !== "critical";
  return isEased ? applyLossEvent(next, "eased", moment) : next;
}
