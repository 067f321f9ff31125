"use client";

import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect, useRef } from "react";
import { useAction } from "#app/_client/use-action.ts";
import { useCanAll } from "#app/_client/use-can-all.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { DrillRow } from "#core/restore/drills/contract.ts";
import { startDrill } from "../actions.ts";
import { drillListQuery } from "../queries.ts";

export type Proof = {
  /** True if a drill can run here and this archive has no result yet. */
  isOffered: boolean;
  /** The drill of this archive in progress, started by any user. */
  running: DrillRow | null;
  start: () => void;
  isStarting: boolean;
  error: Error | null;
};

const isUnproven = ({ drill, restored }: SnapshotDetail): boolean => drill === null && restored === null;

/**
 * Offers a drill during a restore, because it finds problems that the preflight doesn't check.
 * @param onProven called when the drill has ended, so that the preflight can include its result.
 */
export function useProof(snapshot: SnapshotDetail | undefined, onProven: () => void): Proof {
  const client = useQueryClient();
  const id = snapshot?.id ?? "";
  const can = useCanAll("drill.run", snapshot === undefined ? undefined : [snapshot]);
  const isOpen = snapshot !== undefined && can.allowed;
  const { data } = useQuery({ ...drillListQuery({ snapshotId: id, limit: 1 }), enabled: isOpen });
  const newest = data?.rows.find((row) => row.snapshotId === id) ?? null;
  const running = newest?.state === "running" ? newest : null;
  /** The drill whose end is waited for. */
  const awaited = useRef<string | null>(null);
  const start = useAction(
    () => startDrill({ snapshotId: id }),
    (started) => {
      awaited.current = started.id;
    },
  );
  useEffect(() => {
    if (running !== null) awaited.current = running.id;
    else if (newest !== null && newest.id === awaited.current) {
      awaited.current = null;
      void client.invalidateQueries({ queryKey: ["snapshots"] });
      // A cancelled drill has no result.
      if (newest.state !== "cancelled") onProven();
    }
  }, [running, newest, client, onProven]);
  return {
    isOffered: isOpen && isUnproven(snapshot) && data?.able === true,
    running,
    start: () => start.mutate(),
    isStarting: start.isPending,
    error: start.error,
  };
}
