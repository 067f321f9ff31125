// The rule for background writes. Its verdicts are stored, so a change to it needs a migration that deletes them.
import type { RecordKind } from "#core/engine/archive/contract.ts";
import { memoize } from "#core/kernel/collections/once-per-key.ts";
import { lossKinds } from "../names.ts";
import { recurringWindowMs, toTwoLevelFolder } from "../rule/amounts.ts";
import type { CountedChange, SummaryChanges } from "./counted-changes.ts";

/** More than the deploys of a week, if each has a snapshot before or after it. */
const occurrencesMin = 12;
const shareMin = 1 / 2;
/** Less than the office hours' share of a week, in which many jobs run. */
const shareWithIdMin = 1 / 5;
/** Bounds the work for a datacenter with a snapshot every minute. */
export const earlierSummariesMax = 1_000;

/** Names have one character for each byte, so none contains this one. */
const idMark = "\u0100";
/** A part below the first level with two digits, or with a number beside no letter: `3fa85f64` and `web-7`, but not `k8s`. */
const idPart = /\/(?=[^/\d]*(?:\d[^/\d]*\d|(?<![A-Za-z\x80-\xff])\d(?![A-Za-z\x80-\xff])))[^/]*/g;

/** These records have IDs, and come and go like jobs. */
const kindsWithIds: readonly RecordKind[] = ["node", "service", "acl-token"];

/** A sort of change in a two-level folder, at a key or of a record type. All `jobs/ID/status` are one group. */
const toGroup = ({ change, kind }: CountedChange, path: string): string =>
  `${change} ${kind} ${kindsWithIds.includes(kind) ? idMark : path.replace(idPart, `/${idMark}`)}`;

/** The older formats name paths of any depth, and several keys of one folder. */
function toGroupOfPath(counted: CountedChange, changes: readonly CountedChange[]): string {
  const folder = toTwoLevelFolder(counted.name);
  const isNeighbour = (other: CountedChange) =>
    other !== counted && other.change === counted.change && toTwoLevelFolder(other.name) === folder;
  const isAlone = counted.scope === "key" && (folder === "" || !changes.some(isNeighbour));
  return toGroup(counted, isAlone ? counted.name : folder);
}

/** The group of each change, and how many keys or records each group has. */
type GroupedChanges = { groups: string[]; countsByGroup: Map<string, number> };

function groupChanges({ format, changes, deletedPaths }: SummaryChanges): GroupedChanges {
  const countsByGroup = new Map<string, number>();
  const groups = changes.map((counted) => {
    const isByFolder = format === 3 || (format === 2 && counted.change !== "removed");
    const group = isByFolder
      ? toGroup(counted, counted.name)
      : toGroupOfPath(counted, format === 1 ? changes : deletedPaths);
    countsByGroup.set(group, (countsByGroup.get(group) ?? 0) + counted.count);
    return group;
  });
  return { groups, countsByGroup };
}

/** How many changes a group had in each of the week's summaries that has it, oldest first. */
type GroupHistory = { group: string; counts: number[] };

/** The summaries of one format in the past week. */
function createWeek() {
  const summaries: { atMs: number; histories: GroupHistory[] }[] = [];
  const historiesByGroup = new Map<string, GroupHistory>();

  function addToHistory([group, count]: [string, number]): GroupHistory {
    const history = historiesByGroup.get(group);
    if (history !== undefined) {
      history.counts.push(count);
      return history;
    }
    const newHistory = { group, counts: [count] };
    historiesByGroup.set(group, newHistory);
    return newHistory;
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
    isUsual(group: string, count: number): boolean {
      const share = group.includes(idMark) ? shareWithIdMin : shareMin;
      let needed = Math.max(occurrencesMin, Math.floor(share * summaries.length) + 1);
      return (
        historiesByGroup.get(group)?.counts.some((earlier) => earlier * 2 >= count && --needed === 0) ?? false
      );
    },
  };
}

/**
 * Tells background writes, such as heartbeats, from all other changes. A group is background if most of the week's
 * earlier summaries of the same format, and at least twelve, had at least half as many changes in it. With an ID in its
 * name, more than a fifth is enough. A single key also is if its folder is.
 * Both functions take the summaries of one datacenter, oldest first.
 */
export function createBackgroundJudge() {
  const getWeek = memoize((_format: number) => createWeek());
  const groupedSummaries = new WeakMap<SummaryChanges, GroupedChanges>();

  function moveWeekAndGroup(summary: SummaryChanges) {
    const week = getWeek(summary.format);
    week.moveTo(Date.parse(summary.takenAt));
    const grouped = groupedSummaries.get(summary) ?? groupChanges(summary);
    groupedSummaries.set(summary, grouped);
    return { week, ...grouped };
  }

  return {
    /** The positions of the changes outside the background. */
    listForegroundPositions(summary: SummaryChanges): number[] {
      const { week, groups, countsByGroup } = moveWeekAndGroup(summary);
      const isUsual = memoize((group: string) => {
        const count = countsByGroup.get(group) ?? 0;
        return week.isUsual(group, count) || week.isUsual(toTwoLevelFolder(group), count);
      });
      const positions: number[] = [];
      summary.changes.forEach(({ scope, kind }, position) => {
        const isConsulsOwn = scope === "kind" && !lossKinds.some((lossKind) => lossKind === kind);
        // In the first format, most keys have no folder, so they are one more group.
        const hasGroup = scope !== "unnamed" || summary.format === 1;
        if (!isConsulsOwn && !(hasGroup && isUsual(groups[position] ?? ""))) positions.push(position);
      });
      return positions;
    },
    /** Later summaries are compared with this one. */
    learn(summary: SummaryChanges): void {
      const { week, countsByGroup } = moveWeekAndGroup(summary);
      week.add(Date.parse(summary.takenAt), countsByGroup);
    },
  };
}
