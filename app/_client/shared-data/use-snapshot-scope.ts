"use client";
import { useQuery } from "@tanstack/react-query";
import { pickScope, type Scope } from "#core/kernel/operations/scope.ts";
import { snapshotDetailQuery } from "./snapshot-queries.ts";

/** The datacenter of a snapshot, if the page has already loaded it. Sends no request. */
export function useSnapshotScope(id: string): Scope | undefined {
  return useQuery({ ...snapshotDetailQuery(id), enabled: false, select: pickScope }).data;
}
