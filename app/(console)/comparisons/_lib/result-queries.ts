import { snapshotDetailQuery, snapshotListQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import type { Comparison } from "#core/inspect/comparisons/contract.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import type { OutlineInput } from "#core/restore/differences/contract.ts";
import { outlineQuery, restorableDifferencesQuery } from "../queries.ts";
import { sumDifferences } from "./kinds.ts";
import { type CompareParams, listedChanges, toDifferenceFocus } from "./params.ts";

/** Whether the page lists what a restore of side A can write. The comparison of a preflight has no snapshot there. */
export const shouldOfferRestore = ({ a, b }: Comparison, { restore, view }: CompareParams): boolean =>
  a.snapshotId !== null && (b.snapshotId === null || restore || view !== null);

export function toOutlineInput(comparison: Comparison, params: CompareParams): OutlineInput {
  const kind = comparison.summary?.kinds.find((counts) => counts.kind === params.kind)?.kind;
  const changes = params.changes ?? listedChanges;
  const pattern = params.pattern.trim();
  return {
    id: comparison.id,
    ...(shouldOfferRestore(comparison, params) && { by: "restore", ...toDifferenceFocus(params) }),
    ...(kind !== undefined && { kind }),
    ...(changes.length < listedChanges.length && { changes: changes.join(",") }),
    ...(pattern !== "" && { pattern, keyMatch: "auto" }),
    ...(params.churn && { churn: true }),
  };
}

const earlier = [
  { label: "An hour earlier", ms: hourMs },
  { label: "A day earlier", ms: dayMs },
  { label: "A week earlier", ms: 7 * dayMs },
];

/** The latest snapshots of the same datacenter that are older than A by at least these times. */
export function buildEarlierSnapshotQueries({ a: { clusterId, datacenter, takenAt } }: Comparison) {
  if (takenAt === null || datacenter === null) return [];
  return earlier.map(({ label, ms }) => ({
    label,
    query: snapshotListQuery({
      ...(clusterId === null ? {} : { clusterId }),
      datacenter,
      state: "verified",
      to: new Date(Date.parse(takenAt) - ms).toISOString(),
      limit: 1,
    }),
  }));
}

/** What the page of a comparison shows after its end. */
export function buildComparisonResultQueries(comparison: Comparison, params: CompareParams) {
  if (comparison.state !== "ready") return [];
  const focus = toDifferenceFocus(params);
  const isSame = comparison.summary?.kinds.every(
    (counts) => counts.kind === "session" || sumDifferences(counts) === 0,
  );
  return [
    outlineQuery(toOutlineInput(comparison, params)),
    ...(shouldOfferRestore(comparison, params) ? [restorableDifferencesQuery(comparison.id, focus)] : []),
    ...(focus.changedIn === undefined || focus.view === "undo" ? [] : [snapshotDetailQuery(focus.changedIn)]),
    ...(isSame ? buildEarlierSnapshotQueries(comparison).map(({ query }) => query) : []),
  ];
}
