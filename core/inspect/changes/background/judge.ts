import type { RecordKind } from "#core/engine/archive/contract.ts";
import { lossKinds } from "../names.ts";
import { recurringWindowMs } from "../rule/amounts.ts";
import type { CountedChange, SummaryChanges } from "./counted-changes.ts";

/** Stored verdicts carry it. Raise it with each change to the rule, so that summaries are judged again. */
export const backgroundRuleVersion = 2;

/** More than the deploys of a week, if each has a snapshot before or after it. */
const occurrencesMin = 12;
const shareMin = 1 / 2;
/** Less than the office hours' share of a week, in which many jobs run. */
const shareOfJobsMin = 1 / 5;
/** Bounds the work for a datacenter with a snapshot every minute. */
export const earlierSummariesMax = 1_000;

/** These records come and go like jobs. */
const kindsLikeJobs: readonly RecordKind[] = ["node", "service", "acl-token"];

/** undefined: these keys are never background. */
const toGroupId = ({ scope, change, kind, group }: CountedChange): string | undefined =>
  scope === "kind" ? `${change} ${kind}` : group?.id;

/** How many changes a group had in each of the week's summaries that has it, oldest first. */
type GroupHistory = { group: string; counts: number[] };

/** The summaries of the past week. */
function createWeek() {
  const summaries: { atMs: number; histories: GroupHistory[] }[] = [];
  const historiesByGroup = new Map<string, GroupHistory>();

  function addToHistory([group, count]: [string, number]): GroupHistory {
    const history = historiesByGroup.getOrInsertComputed(group, () => ({ group, counts: [] }));
    history.counts.push(count);
    return history;
  }

  return {
    add(atMs: number, countsByGroup: ReadonlyMap<string, number>): void {
      summaries.push({ atMs, histories: Array.from(countsByGroup, addToHistory) });
    },
    moveTo(atMs: number): void {
      while (
        (summaries[0]?.atMs ?? atMs) < atMs - recurringWindowMs ||
        summaries.length > earlierSummariesMax
      )
        for (const { group, counts } of summaries.shift()?.histories ?? []) {
          counts.shift();
          if (counts.length === 0) historiesByGroup.delete(group);
        }
    },
    isUsual(group: string, count: number, share: number): boolean {
      let needed = Math.max(occurrencesMin, Math.floor(share * summaries.length) + 1);
      return (
        historiesByGroup.get(group)?.counts.some((earlier) => earlier * 2 >= count && --needed === 0) ?? false
      );
    },
  };
}

/**
 * Tells background writes, such as heartbeats, from all other changes. A group is background if most of the week's
 * earlier summaries, and at least twelve, had at least half as many changes in it. For subfolders, such as those of jobs,
 * more than a fifth is enough.
 * Both functions take the summaries of one datacenter, oldest first.
 */
export function createBackgroundJudge() {
  const week = createWeek();

  function isBackground(counted: CountedChange): boolean {
    const { scope, kind, count, group } = counted;
    if (scope === "kind" && !lossKinds.some((lossKind) => lossKind === kind)) return true;
    const groupId = toGroupId(counted);
    const share = group?.isInSubfolders || kindsLikeJobs.includes(kind) ? shareOfJobsMin : shareMin;
    return groupId !== undefined && week.isUsual(groupId, count, share);
  }

  return {
    /** The positions of the changes outside the background. */
    listForegroundPositions({ takenAt, changes }: SummaryChanges): number[] {
      week.moveTo(Date.parse(takenAt));
      const positions: number[] = [];
      for (const [position, counted] of changes.entries())
        if (!isBackground(counted)) positions.push(position);
      return positions;
    },
    /** Later summaries are compared with this one. Without groups, it would make every heartbeat look rare. */
    learn({ takenAt, hasGroups, changes }: SummaryChanges): void {
      if (!hasGroups) return;
      const countsByGroup = new Map<string, number>();
      for (const counted of changes) {
        const groupId = toGroupId(counted);
        if (groupId !== undefined) countsByGroup.set(groupId, counted.count);
      }
      week.moveTo(Date.parse(takenAt));
      week.add(Date.parse(takenAt), countsByGroup);
    },
  };
}
