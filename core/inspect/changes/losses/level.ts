import { hashBytes } from "#core/engine/archive/changes/index.ts";
import { isWorthSending } from "../age-rule.ts";
import type { LossLevel } from "../names.ts";
import { fewerLeast } from "../rule.ts";
import { type Followed, isLarge, isNotice, rankOf } from "./loss.ts";
import { countOfParts } from "./lost-counts.ts";
import { together } from "./missing.ts";

const highest = (...levels: LossLevel[]): LossLevel =>
  levels.reduce((a, b) => (rankOf(b) > rankOf(a) ? b : a));

function currentLevelOf(loss: Followed): LossLevel {
  const { keys, watchedKeys, excusedKeys, records } = loss.missing ?? together([]);
  if (isLarge(loss) || watchedKeys.length > 0) return "critical";
  const needed = records.filter(({ isNeeded, isExcused }) => isNeeded && !isExcused);
  if (isWorthSending((keys.length - excusedKeys.length) / hashBytes, needed.length)) return "warning";
  return countOfParts(loss.parts) >= fewerLeast ? "notice" : "small";
}

/**
 * Sets the levels of a loss by what it lacks now. Age only lowers the current one, so it never shortens a hold. A
 * loss that gets worse needs a second look, unless channels have it already.
 */
export function withLevels(loss: Followed, now: Date): Followed {
  const currentLevel = currentLevelOf(loss);
  const level = highest(
    currentLevel,
    loss.missing?.records.some(({ isNeeded }) => isNeeded) ? "warning" : "small",
    loss.isSeenTwice ? loss.level : "small",
  );
  const next = { ...loss, level, currentLevel };
  if (rankOf(currentLevel) <= rankOf(loss.currentLevel)) return next;
  if (loss.alertedAt === null) return { ...next, startedAt: now, isSeenTwice: false };
  return isNotice(currentLevel) ? next : { ...next, alertedAt: now };
}
