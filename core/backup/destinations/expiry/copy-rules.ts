import {
  type ClockReadings,
  findGuaranteedKeepTime,
  planRetention,
  type RetentionCandidate,
  type RetentionRules,
  withSnapshotClocks,
} from "#core/backup/retention/index.ts";
import { noRules } from "#core/backup/retention/names.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import type { RetainedCopy } from "../queries/retained-copies-sql.ts";

/** How long copies stay in a destination. `rules` null: as long as their snapshots, plus `outliveDays`. */
export type CopyRetentionRules = { rules: RetentionRules | null; outliveDays: number };

/** Selects the expired copies of a datacenter. A copy that doesn't exist yet doesn't replace any. */
export function selectCopiesToDelete(
  copies: readonly RetainedCopy[],
  { rules, outliveDays }: CopyRetentionRules,
  now: number,
): RetainedCopy[] {
  const goodCopies = copies.filter(({ state }) => state === "good");
  // Without rules, the plan still keeps the latest good copy and those that are needed.
  const getKeepReasons = createKeepReasonLookup(goodCopies, rules ?? noRules, now);
  const isPastDaysAfterDeletion = ({ leftAt }: RetainedCopy) =>
    leftAt !== null && leftAt + outliveDays * dayMs <= now;
  const unneededCopies = goodCopies.filter((copy) => getKeepReasons(copy).length === 0);
  if (rules === null) {
    const outlivedCopies = new Set(unneededCopies.filter(isPastDaysAfterDeletion));
    const surplusCopies = selectSurplusFolderCopies(goodCopies.filter((copy) => !outlivedCopies.has(copy)));
    return unneededCopies.filter((copy) => outlivedCopies.has(copy) || surplusCopies.has(copy));
  }
  // A bad copy that won't be written again displaces none, but stays as long as a good one would. It may come back.
  const badCopies = copies.filter(
    ({ state, leftAt }) =>
      state === "unreadable" || (leftAt !== null && (state === "gone" || state === "damaged")),
  );
  if (badCopies.length === 0) return unneededCopies;
  const getKeepReasonsIfGood = createKeepReasonLookup([...goodCopies, ...badCopies], rules, now);
  return [...unneededCopies, ...badCopies.filter((copy) => getKeepReasonsIfGood(copy).length === 0)];
}

/**
 * Pipelines take hundreds of snapshots a day. Once retention has deleted one, its copy only stays if its hour would
 * otherwise have no copy. That is then the latest one.
 */
function selectSurplusFolderCopies(goodCopies: readonly RetainedCopy[]): ReadonlySet<RetainedCopy> {
  const ownCopies = goodCopies.filter(({ isStale, isUpload }) => !isStale && !isUpload);
  const hours = Map.groupBy(ownCopies, ({ takenAt }) => Math.floor(takenAt / hourMs));
  return new Set(
    [...hours.values()].flatMap((copies) => {
      const folderCopies = copies.filter(({ isOfExpiredFolderSnapshot }) => isOfExpiredFolderSnapshot);
      if (folderCopies.length < copies.length) return folderCopies;
      return folderCopies.sort((a, b) => b.takenAt - a.takenAt || (a.id < b.id ? 1 : -1)).slice(1);
    }),
  );
}

/**
 * Applies a destination's own rules to the missing copies of a datacenter. `spared`: waiting ones that would be deleted
 * immediately. `wanted`: deleted ones that a rule wants again.
 */
export function planMissingCopies(
  copies: readonly RetainedCopy[],
  rules: RetentionRules,
  now: number,
): { spared: RetainedCopy[]; wanted: RetainedCopy[] } {
  // A copy that failed may never succeed, so it must not displace others.
  const waiting = copies.filter(({ state, hasFailed }) => state === "waiting" && !hasFailed);
  const expired = copies.filter(({ state, hasSource }) => state === "expired" && hasSource);
  const goodCopies = copies.filter(({ state }) => state === "good");
  const getKeepReasons = createKeepReasonLookup([...goodCopies, ...waiting, ...expired], rules, now);
  return {
    // A file is read first, and then deleted under the same conditions as any other.
    spared: waiting.filter((copy) => !copy.hasFile && getKeepReasons(copy).length === 0),
    wanted: expired.filter((copy) => getKeepReasons(copy).length > 0),
  };
}

/** Until when the destination's rules will certainly keep each copy. Future copies can replace the others. */
export function computeGuaranteedKeepTimes(
  copies: readonly RetainedCopy[],
  rules: RetentionRules,
  now: number,
): ReadonlyMap<string, number> {
  const goodOrWaitingCopies = copies.filter(({ state }) => state === "good" || state === "waiting");
  const getKeepReasons = createKeepReasonLookup(goodOrWaitingCopies, rules, now);
  return new Map(
    goodOrWaitingCopies.map((copy) => [copy.id, findGuaranteedKeepTime(getKeepReasons(copy)) ?? 0]),
  );
}

/** Judges copies as the plan judges snapshots. */
function createKeepReasonLookup(copies: readonly RetainedCopy[], rules: RetentionRules, now: number) {
  const getKeepReasons = planRetention(copies.map(toCandidate), rules, now);
  return ({ id }: RetainedCopy) => getKeepReasons.get(id) ?? [];
}

const toCandidate = (copy: RetainedCopy): RetentionCandidate => ({
  id: copy.id,
  state: copy.isStale ? "stale" : "verified",
  takenAt: copy.takenAt,
  receivedAt: copy.receivedAt,
  pinned: copy.isNeeded,
  isScripted: copy.isScripted,
  isAfterRestore: copy.isAfterRestore,
  completeness: copy.completeness,
  isUpload: copy.isUpload,
  isProven: copy.isProven,
  nowByItsClock: copy.nowByItsClock,
  clockSetBacks: copy.clockSetBacks,
});

/**
 * Adds to each copy of a datacenter the clock that dated it, and converts the time since its snapshot was deleted to
 * the current clock.
 */
export function withCopyClocks(copies: readonly RetainedCopy[], now: ClockReadings): RetainedCopy[] {
  const copyTimes = copies.map(({ id, takenAt, startedAt, seenAt }) => {
    const isFile = startedAt - takenAt > hourMs;
    return { id, takenAt, receivedAt: startedAt, seenAt, isFile };
  });
  const clocks = withSnapshotClocks(copyTimes, now);
  return copies.map((copy, at) => {
    const { leftAt, leftSeenAt } = copy;
    const leftAtByCurrentClock = leftSeenAt === null ? leftAt : now.wallMs - (now.seenMs - leftSeenAt);
    const { nowByItsClock, clockSetBacks } = clocks[at] ?? copy;
    return { ...copy, leftAt: leftAtByCurrentClock, nowByItsClock, clockSetBacks };
  });
}
