import { minuteMs } from "#core/kernel/durations.ts";
import type { Evidence } from "./contract.ts";
import type { EvidenceStore } from "./store.ts";

type Datacenter = Evidence["datacenters"][number];
const lateMs = 15 * minuteMs;
const causesMost = 10;
const newestMost = 10;

export function countDeleted(deletions: Awaited<ReturnType<EvidenceStore["deletions"]>>) {
  const found = new Map<string, string[]>();
  for (const { actorName, targetId } of deletions) {
    const byName = actorName ?? "unknown";
    found.set(byName, [...(found.get(byName) ?? []), targetId ?? ""]);
  }
  return [...found].map(([byName, ids]) => ({ byName, count: ids.length, newest: ids.slice(0, newestMost) }));
}

type Run = Awaited<ReturnType<EvidenceStore["runs"]>>[number];

export function countRuns(runs: readonly Run[]): Datacenter["runs"] {
  const count = (...states: Run["state"][]) =>
    runs.filter(({ state }) => states.includes(state)).reduce((sum, { times }) => sum + times, 0);
  const isLate = ({ state, attempts, dueAt, finishedAt }: Run): boolean =>
    state === "verified" &&
    (attempts > 1 || (finishedAt !== null && finishedAt.getTime() - dueAt.getTime() > lateMs));
  const causes = new Map<string, number>();
  for (const { state, text, times } of runs)
    if (state !== "verified" && state !== "running")
      causes.set(text ?? state, (causes.get(text ?? state) ?? 0) + times);
  return {
    due: runs.reduce((sum, { times }) => sum + times, 0),
    done: count("verified"),
    late: runs.filter(isLate).length,
    failed: count("failed", "retrying"),
    stale: count("stale"),
    missed: count("missed"),
    skipped: count("skipped"),
    causes: [...causes]
      .map(([text, times]) => ({ text, count: times }))
      .sort((a, b) => b.count - a.count)
      .slice(0, causesMost),
  };
}

/** The longest time between two of these times, which are in order, or between the last one and `end`. */
export function longestGap(times: readonly Date[], end: Date): number {
  const gaps = times.map((at, index) => (times[index + 1] ?? end).getTime() - at.getTime());
  return Math.round(gaps.reduce((most, ms) => Math.max(most, ms), 0) / minuteMs);
}
