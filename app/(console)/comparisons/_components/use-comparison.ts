"use client";

import { type UseQueryResult, useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect } from "react";
import { ApiError } from "#app/_client/api.ts";
import { snapshotDetailQuery } from "#app/_client/snapshot-queries.ts";
import { panelError } from "#app/_client/staleness.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { Comparison, StartInput } from "#core/inspect/comparisons/contract.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import { type CompareParams, live } from "../_lib/params.ts";
import { type Side, toSide } from "../_lib/side-words.ts";
import { comparisonQuery } from "../queries.ts";
import { useStart } from "./use-start.ts";

export type SideState = {
  side: Side | null;
  /** Where a snapshot of the cluster could be taken now, or null if unknown. */
  dc: Datacenter | null;
  error: Error | null;
};

export type ComparisonState = {
  a: SideState;
  b: SideState;
  comparison: Comparison | undefined;
  /** Why there is no comparison: it was refused or can't be read. */
  error: Error | null;
  /** Repeats the comparison, with the current state for a live cluster. */
  retry: () => void;
};

/** Starts the comparison in the URL as soon as both sides are known, and follows it until it is ready. */
export function useComparison(params: CompareParams, setId: (id: string) => void): ComparisonState {
  const client = useQueryClient();
  const detailA = useSnapshot(params.a);
  const detailB = useSnapshot(params.b);
  const input = startInput(params, detailA.data, detailB.data);
  const isLive = params.b === live;
  const known = isLive ? params.id : null;
  const started = useStart(`${params.a} ${params.b}`, known === null ? input : null);
  const id = known ?? started.id;
  const read = useQuery({
    ...comparisonQuery(id ?? ""),
    enabled: id !== undefined && id !== started.followedId,
  });
  const comparison = id === undefined ? undefined : read.data;

  useEffect(() => {
    // The link then always shows this state of the cluster.
    if (isLive && params.id === null && started.id !== undefined) setId(started.id);
  }, [isLive, params.id, started.id, setId]);

  function retry() {
    if (id !== undefined) client.removeQueries({ queryKey: comparisonQuery(id).queryKey });
    started.again();
  }

  const expired = read.error instanceof ApiError && read.error.code === "not_found" && known === null;
  useEffect(() => {
    // Comparisons are kept for an hour and not over a restart. That of two snapshots can always be repeated.
    if (expired) retry();
  });

  // A preflight compares the other way round: from the live cluster to the snapshot in the URL.
  if (comparison?.a.snapshotId === null) {
    const b = {
      side: sideOf(detailA, comparison.b),
      dc: datacenterOf(detailA.data),
      error: panelError(detailA),
    };
    return { a: { side: comparison.a, dc: null, error: null }, b, comparison, error: null, retry };
  }
  return {
    a: { side: sideOf(detailA, comparison?.a), dc: datacenterOf(detailA.data), error: panelError(detailA) },
    b: {
      side: isLive ? liveSide(detailA.data, comparison) : sideOf(detailB, comparison?.b),
      dc: isLive ? datacenterOf(detailA.data) : datacenterOf(detailB.data),
      error: isLive ? null : panelError(detailB),
    },
    comparison,
    error: comparison === undefined ? (started.error ?? read.error) : null,
    retry,
  };
}

function useSnapshot(id: string | null): UseQueryResult<SnapshotDetail> {
  return useQuery({ ...snapshotDetailQuery(id ?? ""), enabled: id !== null && id !== live });
}

function startInput(
  params: CompareParams,
  a: SnapshotDetail | undefined,
  b: SnapshotDetail | undefined,
): StartInput | null {
  if (params.a === null || params.b === null || params.a === live) return null;
  if (params.b !== live) {
    // Only starts if both snapshots exist. The side's card shows a missing one.
    return a === undefined || b === undefined
      ? null
      : { a: { snapshotId: params.a }, b: { snapshotId: params.b } };
  }
  const dc = datacenterOf(a);
  return dc === null ? null : { a: { snapshotId: params.a }, b: dc };
}

function datacenterOf(row: SnapshotDetail | undefined): SideState["dc"] {
  if (row === undefined || row.clusterId === null || row.datacenter === null) return null;
  return { clusterId: row.clusterId, datacenter: row.datacenter };
}

function sideOf(detail: UseQueryResult<SnapshotDetail>, compared: Side | undefined): Side | null {
  if (detail.data !== undefined) return toSide(detail.data);
  return compared ?? null;
}

function liveSide(a: SnapshotDetail | undefined, comparison: Comparison | undefined): Side | null {
  if (comparison !== undefined) return comparison.b;
  if (a === undefined) return null;
  return {
    snapshotId: null,
    clusterId: a.clusterId,
    clusterName: a.clusterName,
    datacenter: a.datacenter,
    takenAt: null,
    raftIndex: null,
    archiveBytes: null,
    state: "taking",
    byName: "",
    note: "",
    source: "live",
  };
}
