import { hashBytes } from "#core/engine/archive/changes/index.ts";
import {
  isLargeLoss,
  isNoticeOrSmaller,
  needsAlert,
  rankLossLevel,
  type TrackedLoss,
} from "../losses/loss.ts";
import { sumPartCounts } from "../losses/lost-counts.ts";
import {
  countMissingItems,
  excludeKeys,
  type MissingRecordSet,
  mergeMissing,
  selectShownRecords,
} from "../losses/missing.ts";
import { applyLossEvent, getLossState, isLossWaiting, type LossMoment } from "../losses/state.ts";
import { type LossLevel, selectAbsentParts } from "../names.ts";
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
  const unexcusedBigKeys = excludeKeys(bigKeys, excusedKeys).length / hashBytes;
  const currentLevel = pickHighestLevel(
    hasFallen || watchedKeys.length > 0 ? "critical" : "small",
    unexcusedKeys >= lostRecordsMin ||
      unexcusedBigKeys >= bigKeysMin ||
      essentialRecords.some(({ isExcused }) => !isExcused)
      ? "warning"
      : "small",
    unexcusedBigKeys > 0 ||
      countMissingItems({ ...missing, records: selectShownRecords(records) }) >= lostRecordsMin
      ? "notice"
      : "small",
  );
  return {
    currentLevel,
    level: pickHighestLevel(currentLevel, essentialRecords.length > 0 ? "warning" : "small"),
  };
}

/** Until its second look, a warning stays one while most of its records are absent: some defaults equal the old values. */
function judgeCurrentLevels(
  missing: MissingRecordSet,
  loss: TrackedLoss,
): ReturnType<typeof judgeLossLevels> {
  const levels = judgeLossLevels(missing, isLargeLoss(loss));
  if (!isLossWaiting(loss) || !isNoticeOrSmaller(levels.currentLevel) || missing.back === undefined)
    return levels;
  const whole = mergeMissing(missing, missing.back);
  const isMostlyAbsent = 2 * sumPartCounts(selectAbsentParts(loss.parts)) > countMissingItems(whole);
  return isMostlyAbsent && !isNoticeOrSmaller(judgeLossLevels(whole, false).currentLevel)
    ? { currentLevel: "warning", level: "warning" }
    : levels;
}

/** Sets the levels of a loss again, and the state that follows from them. */
export function updateLossLevels(loss: TrackedLoss, moment: LossMoment): TrackedLoss {
  const { currentLevel, level } = judgeCurrentLevels(loss.missing ?? mergeMissing(), loss);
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
