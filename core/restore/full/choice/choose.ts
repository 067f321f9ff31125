import {
  findLastCompleteSnapshot,
  isLargeFall,
  type LowerCountExplanation,
  lowerCountsByExplanations,
  type TimedCounts,
} from "#core/inspect/changes/index.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { type DepletedCount, findDepletedCounts } from "./lacks.ts";

/** A snapshot with its counts. One that can't be restored still shows what the datacenter had. */
export type RestoreCandidate = TimedCounts & { id: string; isRestorable: boolean };

/** `pick` names the snapshot to restore. With `none`, each of the two lacks much data, so the user decides. */
export type RestoreCandidateChoice =
  | { pick: "latest"; latest: RestoreCandidate }
  | {
      pick: "complete" | "none";
      latest: RestoreCandidate;
      complete: RestoreCandidate;
      lacks: DepletedCount[];
    };

export type CandidateChoiceOptions = {
  explanations?: readonly LowerCountExplanation[];
  /** How many records each restore by Snapkeep has written, at most. */
  refills?: readonly TimedCounts[];
  sinceMs?: number;
};

/** How long deleted records still count as missing. An open loss makes the caller look further back. */
export const missedForMs = 31 * dayMs;
/** After this time, the writes since an accident may be worth more than what it has removed. */
const recentMs = 3 * dayMs;

/**
 * Chooses the snapshot for a full restore. All times are those of snapshots, so waiting never changes the answer.
 * @param earlier newest first
 */
export function chooseSnapshot(
  latest: RestoreCandidate,
  earlier: readonly RestoreCandidate[],
  options: CandidateChoiceOptions = {},
): RestoreCandidateChoice {
  const { explanations = [], refills = [], sinceMs = latest.atMs - missedForMs } = options;
  const history = [latest, ...earlier.map((candidate) => lowerCountsByExplanations(candidate, explanations))];
  const allLacks = findDepletedCounts(history, refills, sinceMs);
  const fixableLacks = allLacks.filter((lack) => pickRestorable(earlier, [lack]) !== undefined);
  const urgentLacks = fixableLacks.filter(isUrgent);
  const lacks = urgentLacks.length > 0 ? urgentLacks : fixableLacks;
  const lastComplete = pickRestorable(earlier, lacks) ?? pickRestorable(earlier, lacks.slice(0, 1));
  if (lacks.length === 0 || lastComplete === undefined) return { pick: "latest", latest };
  // That snapshot may itself be from after an earlier accident, so it is checked in the same way.
  const earlierChoice = chooseSnapshot(lastComplete, earlier.slice(earlier.indexOf(lastComplete) + 1), {
    ...options,
    sinceMs,
  });
  const isStillUrgent = (lack: DepletedCount) =>
    isUrgent({ ...lack, forMs: lack.forMs + latest.atMs - lastComplete.atMs });
  const goesBack =
    earlierChoice.pick === "complete" &&
    (urgentLacks.length === 0 || earlierChoice.lacks.some(isStillUrgent));
  const complete = goesBack ? earlierChoice.complete : lastComplete;
  return { pick: urgentLacks.length > 0 ? "complete" : "none", latest, complete, lacks };
}

const isUrgent = ({ name, usual, left, forMs }: DepletedCount): boolean =>
  forMs < recentMs || (name === "keys" && left * 10 <= usual);

/**
 * The latest snapshot that has nearly all missing records. If retention has deleted all such snapshots, the latest one
 * that has far more records than are left now.
 */
function pickRestorable(
  earlier: readonly RestoreCandidate[],
  lacks: readonly DepletedCount[],
): RestoreCandidate | undefined {
  // A copy that is only in its destination has only counted its keys.
  const candidates = earlier.filter(
    ({ isRestorable, counts }) => isRestorable && lacks.every(({ name }) => name in counts),
  );
  const toCounts = (side: "usual" | "left") =>
    Object.fromEntries(lacks.map((lack) => [lack.name, lack[side]]));
  return (
    findLastCompleteSnapshot(candidates, toCounts("usual")) ??
    findLastCompleteSnapshot(candidates, toCounts("left"), isLargeFall)
  );
}
