"use client";

import { useQuery } from "@tanstack/react-query";
import { useEffect, useRef, useState } from "react";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { useAction } from "#app/_client/server-actions/use-action.ts";
import { useStreamedResults } from "#app/_client/server-actions/use-streamed-results.ts";
import { useCanInAllScopes } from "#app/_client/session/use-can-all.ts";
import { datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { snapshotDetailQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import type { DatacenterChoice } from "#app/_ui/clusters/datacenter-select.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import type { AccessDecision } from "#core/platform/access/contract.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import type { PreflightView } from "#core/restore/full/contract.ts";
import { chooseDefaultTarget } from "../../_lib/default-target.ts";
import { startPreflight } from "../../actions.ts";
import { preflightQuery } from "../../queries.ts";

export type ReviewParams = {
  snapshotId: string | null;
  preflightId: string | null;
  /** The target that the link to the form has named. */
  linkedTarget?: Scope;
  /** The user has chosen to restore onto new servers, so the preflight waits for their token and addresses. */
  hasNewServers?: boolean;
  /** The user has chosen to copy into another cluster, so the target isn't preselected. */
  isCopy?: boolean;
  /** Puts both IDs and the target into the URL. null as preflight starts a new one. */
  onPreflight: (snapshotId: string, preflightId: string | null, target?: DatacenterChoice) => void;
};

export type ReviewState = {
  snapshot: SnapshotDetail | undefined;
  preflight: PreflightView | undefined;
  target: DatacenterChoice | null;
  /** The state of the target as Snapkeep sees it with the saved token. */
  health: DatacenterHealth | undefined;
  hasNewServers: boolean;
  /** The user's choice, until the preflight has determined it. */
  isCopy: boolean;
  /** While this is true, a missing target may still be loading. */
  isLoading: boolean;
  /** Whether the viewer may restore this snapshot into this target. */
  can: AccessDecision;
  /** The snapshot or preflight couldn't be loaded. */
  error: Error | null;
  startError: Error | null;
  starting: boolean;
  /** Starts a new preflight, for another target if given. `token` is used for this run only. */
  runPreflight: (to?: DatacenterChoice, token?: string) => void;
};

/** Loads the snapshot, its target and the preflight, and starts a preflight if there is none. */
export function useRestoreReview({
  snapshotId,
  preflightId,
  linkedTarget,
  hasNewServers = false,
  isCopy = false,
  onPreflight,
}: ReviewParams): ReviewState {
  const [chosen, setChosen] = useState<DatacenterChoice | null>(null);
  const { streamResultsIntoCache, followedId } = useStreamedResults();
  const read = useQuery({
    ...preflightQuery(preflightId ?? ""),
    enabled: preflightId !== null && preflightId !== followedId,
  });
  const preflight = preflightId === null ? undefined : read.data;
  const id = preflight?.snapshot.id ?? snapshotId;
  const detail = useQuery({ ...snapshotDetailQuery(id ?? ""), enabled: id !== null });
  const datacenters = useQuery(datacentersQuery);
  const target =
    preflight?.target ??
    chosen ??
    (isCopy && linkedTarget === undefined
      ? null
      : chooseDefaultTarget(linkedTarget, detail.data, datacenters.data?.datacenters ?? []));
  // Needs the role on both sides, because a restore can copy secrets from one datacenter to another.
  const can = useCanInAllScopes("restore.run", listInvolvedScopes(detail.data, target));
  const isStarting = useRef(false);
  // Unlike useActionAndRefresh, this doesn't reload the page's data: a preflight changes none of it.
  const start = useAction({
    // The input can contain a token.
    gcTime: 0,
    mutationFn: (input: Parameters<typeof startPreflight>[0]) => awaitActionData(startPreflight(input)),
    onSuccess: (started, input) => {
      void streamResultsIntoCache(started);
      onPreflight(input.snapshotId, started.id, input);
    },
    onSettled: () => {
      isStarting.current = false;
    },
  });
  function runPreflight(to = target ?? undefined, token = "") {
    if (id === null || to === undefined) return;
    const dc = { clusterId: to.clusterId, datacenter: to.datacenter };
    setChosen(dc);
    isStarting.current = true;
    start.mutate({ snapshotId: id, ...dc, token: token || undefined });
  }
  const health = datacenters.data?.datacenters.find(
    (dc) => dc.clusterId === target?.clusterId && dc.datacenter === target.datacenter,
  );
  useRunWhenTurnsTrue(
    !hasNewServers && preflightId === null && detail.data !== undefined && target !== null && can.allowed,
    // Choosing the first target has already started a preflight.
    () => isStarting.current || runPreflight(),
  );
  return {
    snapshot: detail.data,
    preflight,
    target,
    health,
    hasNewServers,
    isCopy: preflight?.origin ? preflight.isCopy : isCopy,
    isLoading: datacenters.isPending || (preflightId !== null && preflight === undefined),
    can,
    error: preflightId === null ? getInitialLoadError(detail) : getInitialLoadError(read),
    startError: start.error,
    starting: start.isPending,
    runPreflight,
  };
}

/** Runs once until `wanted` is false again: an effect that ran twice would ask Consul for two snapshots. */
export function useRunWhenTurnsTrue(wanted: boolean, run: () => void): void {
  const done = useRef(false);
  useEffect(() => {
    const isFirst = wanted && !done.current;
    done.current = wanted;
    if (isFirst) run();
  }, [wanted, run]);
}

function getInitialLoadError(query: { data: unknown; error: Error | null }): Error | null {
  return query.data === undefined ? query.error : null;
}

function listInvolvedScopes(snapshot: SnapshotDetail | undefined, target: DatacenterChoice | null) {
  const scopes = [snapshot, target ?? undefined].filter((scope) => scope !== undefined);
  return scopes.length === 0 ? undefined : scopes;
}
