import { type LossKind, lossKinds, lossWords } from "#core/inspect/changes/names.ts";
import type { RemovedRecords } from "../contract.ts";

type Replaced<Kind = LossKind> = { kind: Kind; removed: number; changed: number };
export type RemovedCounts = Omit<RemovedRecords, "wasEmpty">;

/** Agents register their nodes and services again, and the next steps name the workloads that don't. */
export const countedKinds = lossKinds.filter((kind) => kind !== "node" && kind !== "service");

/** @param kinds from a comparison of the safety snapshot with the restored one */
export const replacedIn = (kinds: readonly Replaced<string>[]): Replaced[] =>
  countedKinds.flatMap((kind) =>
    kinds
      .filter((counts) => counts.kind === kind)
      .map(({ removed, changed }) => ({ kind, removed, changed })),
  );

/** The text has no names, so notification channels can get it. */
export function describeReplaced(
  replaced: readonly Replaced[],
  action: "restore" | "rollback" = "restore",
): RemovedCounts {
  const total = (how: "removed" | "changed") => ({
    count: replaced.reduce((sum, counts) => sum + counts[how], 0),
    words: lossWords(replaced.map((counts) => ({ kind: counts.kind, count: counts[how] }))),
  });
  const [removed, changed] = [total("removed"), total("changed")];
  const reverted = changed.count === 0 ? "" : `, and reverted ${changed.words}`;
  const nothing = "no keys, ACL records or config entries";
  const text =
    removed.count === 0 && changed.count > 0
      ? `The ${action} reverted ${changed.words}. It removed ${nothing}.`
      : `The ${action} removed ${removed.words || nothing}${reverted}.`;
  return { count: removed.count, reverted: changed.count, text };
}
