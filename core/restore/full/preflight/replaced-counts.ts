import { formatLossCounts, type LossKind, lossKinds } from "#core/inspect/changes/names.ts";
import type { RemovedRecords } from "../contract.ts";

/** `added` is missing if it wasn't counted. */
type Replaced<Kind = LossKind> = { kind: Kind; removed: number; changed: number; added?: number | undefined };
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

/** The text has no names, so notification channels can get it. */
export function describeReplacedRecords(
  replaced: readonly Replaced[],
  action: "restore" | "rollback" | "copy" = "restore",
): RemovedCounts {
  const summarizeChange = (how: "removed" | "changed" | "added") => ({
    count: replaced.reduce((sum, counts) => sum + (counts[how] ?? 0), 0),
    text: formatLossCounts(replaced.map((counts) => ({ kind: counts.kind, count: counts[how] ?? 0 }))),
  });
  const removed = summarizeChange("removed");
  const changed = summarizeChange("changed");
  const added = summarizeChange("added");
  const otherClauses = [
    ...(changed.count === 0 ? [] : [`${action === "copy" ? "replaced" : "reverted"} ${changed.text}`]),
    ...(added.count === 0 ? [] : [`added ${added.text}`]),
  ];
  const nothing = "no keys, ACL records or config entries";
  const text =
    removed.count === 0 && otherClauses.length > 0
      ? `The ${action} ${joinClauses(otherClauses)}. It removed ${nothing}.`
      : `The ${action} ${joinClauses([`removed ${removed.text || nothing}`, ...otherClauses])}.`;
  return { count: removed.count, reverted: changed.count, text };
}
