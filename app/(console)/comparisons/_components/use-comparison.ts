"use client";

import { type UseQueryResult, useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect, useRef } from "react";
import { ApiError } from "#app/_client/requests/api.ts";
import { pickPanelError } from "#app/_client/requests/staleness.ts";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { useStreamedResults } from "#app/_client/server-actions/use-streamed-results.ts";
import { datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { snapshotDetailQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { Comparison, StartComparisonInput } from "#core/inspect/comparisons/contract.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { chooseLiveDatacenter, getDefaultRestoreTarget } from "../_lib/live-datacenter.ts";
import { type CompareParams, liveSideParam } from "../_lib/params.ts";
import { type DisplayedSide, toDisplayedSide } from "../_lib/side-text.ts";
import { startComparison } from "../actions.ts";
import { comparisonQuery } from "../queries.ts";

export type SideState = {
  side: DisplayedSide | null;
  error: Error | null;
};

export type ComparisonState = {
  /** The sides as the URL names them. */
  a: SideState;
  b: SideState;
  /** The datacenter that B is, or would be as the live side. null: the user has to choose it. */
  liveDc: Datacenter | null;
  comparison: Comparison | undefined;
  /** Why there is no comparison: it was refused or can't be read. */
  error: Error | null;
  /** Repeats the comparison, with the current state for a live cluster. */
  retry: () => void;
};

/** Starts the comparison in the URL as soon as both sides are known, and follows it until it is ready. */
export function useStartOrLoadComparison(
  params: CompareParams,
  setId: (id: string) => void,
): ComparisonState {
  const client = useQueryClient();
  const detailA = useSnapshot(params.a);
  const detailB = useSnapshot(params.b);
  const datacenters = useQuery(datacentersQuery).data?.datacenters ?? [];
  const liveDc = detailA.data === undefined ? null : chooseLiveDatacenter(params, detailA.data, datacenters);
  const input = toStartComparisonInput(params, detailA.data, detailB.data, liveDc);
  const isLive = params.b === liveSideParam;
  const linkedId = isLive ? params.id : null;
  const started = useStartComparison(JSON.stringify(input), linkedId === null ? input : null);
  const id = linkedId ?? started.id;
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

  const expired = read.error instanceof ApiError && read.error.code === "not_found" && linkedId === null;
  useEffect(() => {
    // Comparisons are kept for an hour and are lost in a restart. Two snapshots can always be compared again.
    if (expired) retry();
  });

  // A preflight compares the other way round: from the live cluster to the snapshot in the URL.
  if (comparison?.a.snapshotId === null) {
    const a = { side: resolveSide(detailA, comparison.b), error: pickPanelError(detailA) };
    return { a, b: { side: comparison.a, error: null }, liveDc, comparison, error: null, retry };
  }
  const namedDc = [...datacenters, detailA.data].find(
    (dc) => dc && liveDc && toScopeKey(dc) === toScopeKey(liveDc),
  );
  return {
    a: { side: resolveSide(detailA, comparison?.a), error: pickPanelError(detailA) },
    b: {
      side: isLive ? (comparison?.b ?? createPendingLiveSide(namedDc)) : resolveSide(detailB, comparison?.b),
      error: isLive ? null : pickPanelError(detailB),
    },
    liveDc: isLive && comparison !== undefined ? getDefaultRestoreTarget(comparison) : liveDc,
    comparison,
    error: comparison === undefined ? (started.error ?? read.error) : null,
    retry,
  };
}

function useSnapshot(id: string | null): UseQueryResult<SnapshotDetail> {
  return useQuery({ ...snapshotDetailQuery(id ?? ""), enabled: id !== null && id !== liveSideParam });
}

function toStartComparisonInput(
  params: CompareParams,
  a: SnapshotDetail | undefined,
  b: SnapshotDetail | undefined,
  liveDc: Datacenter | null,
): StartComparisonInput | null {
  if (params.a === null || params.b === null || params.a === liveSideParam) return null;
  if (params.b !== liveSideParam) {
    // Only starts if both snapshots exist. The side's card shows a missing one.
    return a === undefined || b === undefined
      ? null
      : { a: { snapshotId: params.a }, b: { snapshotId: params.b } };
  }
  return liveDc === null ? null : { a: { snapshotId: params.a }, b: liveDc };
}

function resolveSide(
  detail: UseQueryResult<SnapshotDetail>,
  compared: DisplayedSide | undefined,
): DisplayedSide | null {
  if (detail.data !== undefined) return toDisplayedSide(detail.data);
  return compared ?? null;
}

/** The live side before its snapshot is taken. */
function createPendingLiveSide(
  dc: Pick<DisplayedSide, "clusterId" | "clusterName" | "datacenter"> | undefined,
): DisplayedSide | null {
  if (dc === undefined) return null;
  return {
    snapshotId: null,
    clusterId: dc.clusterId,
    clusterName: dc.clusterName,
    datacenter: dc.datacenter,
    takenAt: null,
    raftIndex: null,
    archiveBytes: null,
    state: "taking",
    byName: "",
    note: "",
    source: "live",
  };
}

type ComparisonRequest = { pair: string; input: StartComparisonInput };

/**
 * Starts a comparison once per pair, as soon as there is an input. Every start is logged, and a live side needs a
 * snapshot.
 */
function useStartComparison(pair: string, input: StartComparisonInput | null) {
  const { streamResultsIntoCache, followedId } = useStreamedResults();
  const { mutate, reset, variables, data, error } = useMutation({
    mutationFn: (startRequest: ComparisonRequest) => awaitActionData(startComparison(startRequest.input)),
    onSuccess: (started) => void streamResultsIntoCache(started),
  });
  const startedPair = useRef<string | null>(null);

  useEffect(() => {
    if (startedPair.current === (input === null ? null : pair)) return;
    startedPair.current = input === null ? null : pair;
    if (input === null) reset();
    else mutate({ pair, input });
  });

  const isCurrent = input !== null && variables?.pair === pair;
  return {
    id: isCurrent ? data?.id : undefined,
    followedId,
    error: isCurrent ? error : null,
    again: () => {
      startedPair.current = null;
      reset();
    },
  };
}
