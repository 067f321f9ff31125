import {
  type Counted,
  type Explanation,
  isFull,
  isLargeFall,
  withoutExplained,
} from "#core/inspect/changes/index.ts";
import { dayMs } from "#core/kernel/durations.ts";
import { findLacks, type Lack } from "./lacks.ts";

/** A snapshot with its counts. One that can't be restored still shows what the datacenter had. */
export type Candidate = Counted & { id: string; isRestorable: boolean };

/** `pick` names the one to restore. With `none`, either would lose much, so the user decides. */
export type Choice =
  | { pick: "latest"; latest: Candidate }
  | { pick: "complete" | "none"; latest: Candidate; complete: Candidate; lacks: Lack[] };

export type ChoiceOptions = {
  explanations?: readonly Explanation[];
  /** How many records each restore by Snapkeep has written, at most. */
  refills?: readonly Counted[];
  sinceMs?: number;
};

/** How long records are missed, unless the caller knows a reason to look further back. */
export const missedForMs = 31 * dayMs;
/** After this time, the writes since an accident may be worth more than what it has removed. */
const recentMs = 3 * dayMs;

/**
 * Chooses the snapshot for a full restore. All times are those of snapshots, so waiting never changes the answer.
 * @param earlier newest first
 */
export function chooseSnapshot(
  latest: Candidate,
  earlier: readonly Candidate[],
  options: ChoiceOptions = {},
): Choice {
  const { explanations = [], refills = [], sinceMs = latest.atMs - missedForMs } = options;
  const history = [latest, ...earlier.map((candidate) => withoutExplained(candidate, explanations))];
  const all = findLacks(history, refills, sinceMs);
  const curable = all.filter((lack) => findComplete(earlier, [lack]) !== undefined);
  const urgent = curable.filter(isUrgent);
  const lacks = urgent.length > 0 ? urgent : curable;
  const found = findComplete(earlier, lacks) ?? findComplete(earlier, lacks.slice(0, 1));
  if (lacks.length === 0 || found === undefined) return { pick: "latest", latest };
  // That one can itself be from between two accidents.
  const before = chooseSnapshot(found, earlier.slice(earlier.indexOf(found) + 1), { ...options, sinceMs });
  const isStillUrgent = (lack: Lack) => isUrgent({ ...lack, forMs: lack.forMs + latest.atMs - found.atMs });
  const goesBack = before.pick === "complete" && (urgent.length === 0 || before.lacks.some(isStillUrgent));
  const complete = goesBack ? before.complete : found;
  return { pick: urgent.length > 0 ? "complete" : "none", latest, complete, lacks };
}

const isUrgent = ({ name, usual, left, forMs }: Lack): boolean =>
  forMs < recentMs || (name === "keys" && left * 10 <= usual);

/** The newest one with nearly all that is lacking. If those are gone, the newest one with much more than is left. */
function findComplete(earlier: readonly Candidate[], lacks: readonly Lack[]): Candidate | undefined {
  const newest = (has: (count: number, lack: Lack) => boolean) =>
    earlier.find((one) => one.isRestorable && lacks.every((lack) => has(one.counts[lack.name] ?? 0, lack)));
  return (
    newest((count, { usual }) => isFull(count, usual)) ??
    newest((count, { left }) => isLargeFall(count, left))
  );
}
