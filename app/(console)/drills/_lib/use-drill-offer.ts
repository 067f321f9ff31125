"use client";

import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect, useRef } from "react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { useCanInAllScopes } from "#app/_client/session/use-can-all.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { DrillRow } from "#core/restore/drills/contract.ts";
import { startDrill } from "../actions.ts";
import { drillListQuery } from "../queries.ts";

export type DrillOfferState = {
  /** True if a drill can run here and this archive has no result yet. */
  isOffered: boolean;
  /** The drill of this archive in progress, started by any user. */
  running: DrillRow | null;
  start: () => void;
  isStarting: boolean;
  error: Error | null;
};

const isNeverDrilledOrRestored = ({ drill, restored }: SnapshotDetail): boolean =>
  drill === null && restored === null;

/**
 * Offers a drill during a restore, because it finds problems that the preflight doesn't check.
 * @param since the start of the preflight, which has the results of earlier drills.
 * @param onProven called once for a drill that ended later, even if the page wasn't open then.
 */
export function useDrillOffer(
  snapshot: SnapshotDetail | undefined,
  since: string | undefined,
  onProven: () => void,
): DrillOfferState {
  const client = useQueryClient();
  const id = snapshot?.id ?? "";
  const can = useCanInAllScopes("drill.run", snapshot === undefined ? undefined : [snapshot]);
  const isOpen = snapshot !== undefined && can.allowed;
  const { data } = useQuery({ ...drillListQuery({ snapshotId: id, limit: 1 }), enabled: isOpen });
  const newest = data?.rows.find((row) => row.snapshotId === id) ?? null;
  const running = newest?.state === "running" ? newest : null;
  const start = useActionAndRefresh(() => startDrill({ snapshotId: id }));
  // A cancelled drill has no result.
  const endedAt = newest?.state === "cancelled" ? null : (newest?.finishedAt ?? null);
  const reported = useRef<string | null>(null);
  useEffect(() => {
    if (endedAt === null || since === undefined || endedAt <= since || endedAt === reported.current) return;
    reported.current = endedAt;
    void client.invalidateQueries({ queryKey: ["snapshots"] });
    onProven();
  }, [endedAt, since, client, onProven]);
  return {
    isOffered: isOpen && isNeverDrilledOrRestored(snapshot) && data?.able === true,
    running,
    start: () => start.mutate(),
    isStarting: start.isPending,
    error: start.error,
  };
}
