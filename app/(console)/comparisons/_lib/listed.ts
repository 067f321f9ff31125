import { snapshotListQuery } from "#app/_client/snapshot-queries.ts";
import type { Comparison, KindDifference } from "#core/inspect/comparisons/contract.ts";
import { dayMs, hourMs } from "#core/kernel/durations.ts";
import { differencesQuery } from "../queries.ts";
import { differing, isListed, isOftenChurn } from "./kinds.ts";
import { type CompareParams, listedChanges } from "./params.ts";

/** The kind in the URL, otherwise keys, otherwise the first kind with differences. */
export function chosenKind(comparison: Comparison, params: CompareParams): KindDifference | null {
  const kinds = comparison.summary?.kinds ?? [];
  const named = kinds.find((kind) => kind.kind === params.kind);
  return named ?? kinds.find((kind) => isListed(kind, params.churn)) ?? null;
}

/** Whether all differences of the kind are churn, which is hidden. */
export const isHidden = (kind: KindDifference, { churn }: CompareParams): boolean =>
  !churn && (isOftenChurn(kind.kind) || differing(kind) === 0);

export function listQuery(comparison: Comparison, kind: KindDifference, params: CompareParams) {
  const changes = params.changes ?? listedChanges;
  return {
    ...differencesQuery({
      id: comparison.id,
      kind: kind.kind,
      ...(changes.length === listedChanges.length ? {} : { changes: changes.join(",") }),
      ...(params.pattern.trim() === "" ? {} : { pattern: params.pattern.trim() }),
      ...(params.churn ? { churn: true } : {}),
    }),
    enabled: !isHidden(kind, params) && changes.length > 0,
  };
}

const earlier = [
  { label: "An hour earlier", ms: hourMs },
  { label: "A day earlier", ms: dayMs },
  { label: "A week earlier", ms: 7 * dayMs },
];

/** The latest snapshots of the same datacenter that are older than A by at least these times. */
export function earlierQueries({ a: { clusterId, datacenter, takenAt } }: Comparison) {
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
export function pageQueries(comparison: Comparison, params: CompareParams) {
  if (comparison.state !== "ready") return [];
  const kind = chosenKind(comparison, params);
  if (kind === null) return earlierQueries(comparison).map(({ query }) => query);
  const { enabled, ...list } = listQuery(comparison, kind, params);
  return enabled ? [list] : [];
}
