import { formatLossCounts, type LossKind, lossKinds } from "#core/inspect/changes/names.ts";
import { sumBy } from "#core/kernel/collections/sum.ts";
import type { RemovedRecords } from "../contract.ts";
import { formatUtcMoment } from "./check-result.ts";

/** `added` is missing if it wasn't counted. */
type Replaced<Kind = LossKind> = { kind: Kind; removed: number; changed: number; added?: number };
export type RemovedCounts = Omit<RemovedRecords, "wasEmpty">;

/** Agents register their nodes and services again, and the next steps name the workloads that don't. */
export const replacedCountKinds = lossKinds.filter((kind) => kind !== "node" && kind !== "service");

/** @param kinds from a comparison of the safety snapshot with the restored one */
export const toReplacedCounts = (kinds: readonly Replaced<string>[]): Replaced[] =>
  replacedCountKinds.flatMap((kind) =>
    kinds
      .filter((counts) => counts.kind === kind)
      .map(({ removed, changed, added }) => ({ kind, removed, changed, added })),
  );

/** With a comma before the last clause, because the clauses can contain "and". */
const joinClauses = (clauses: readonly string[]): string =>
  clauses.map((clause, at) => (at > 0 && at === clauses.length - 1 ? `and ${clause}` : clause)).join(", ");

const describeLateWrites = (from: Date, until: Date): string =>
  `whatever was written from ${formatUtcMoment(from.toISOString())} until Consul applied it (${formatUtcMoment(until.toISOString())} at the latest)`;

/**
 * The text has no names, so notification channels can get it.
 * @param latePeriod in which Consul applied the archive without saying when. No snapshot has the writes of that time.
 */
export function describeReplacedRecords(
  replaced: readonly Replaced[],
  action: "restore" | "rollback" | "copy" = "restore",
  latePeriod?: readonly [from: Date, until: Date],
): RemovedCounts {
  const summarizeChange = (how: "removed" | "changed" | "added") => ({
    count: sumBy(replaced, (counts) => counts[how] ?? 0),
    text: formatLossCounts(replaced.map((counts) => ({ kind: counts.kind, count: counts[how] ?? 0 }))),
  });
  const removed = summarizeChange("removed");
  const changed = summarizeChange("changed");
  const added = summarizeChange("added");
  const otherClauses = [
    ...(changed.count === 0 ? [] : [`${action === "copy" ? "replaced" : "reverted"} ${changed.text}`]),
    ...(added.count === 0 ? [] : [`added ${added.text}`]),
  ];
  const removals = [
    ...(removed.count === 0 ? [] : [removed.text]),
    ...(latePeriod === undefined ? [] : [describeLateWrites(...latePeriod)]),
  ];
  const removedClause = `removed ${removals.join(" and ") || "no keys, ACL records or config entries"}`;
  const text =
    removals.length === 0 && otherClauses.length > 0
      ? `The ${action} ${joinClauses(otherClauses)}. It ${removedClause}.`
      : `The ${action} ${joinClauses([removedClause, ...otherClauses])}.`;
  return { count: removed.count, reverted: changed.count, text };
}
