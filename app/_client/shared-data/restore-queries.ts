import type { RestorePage, RestoreRow } from "#core/restore/full/contract.ts";
import { apiListQuery } from "../requests/api-query.ts";
import { choosePollInterval } from "../requests/change-stream.ts";
import { isRestoreInProgress, isRestoreMonitored } from "./restore-state.ts";

const busyMs = 1_000;
const calmMs = 5_000;

/** Restores that run, that were interrupted and are being checked, or that are monitored. */
export function filterActiveRestores(page: RestorePage | undefined): RestoreRow[] {
  return (page?.rows ?? []).filter((row) => isRestoreInProgress(row) || isRestoreMonitored(row));
}

/** @param input a page of the list; the latest by default. Polled every second while a restore runs. */
export const restoresQuery = (input: { snapshotId?: string; cursor?: string; limit?: number }) =>
  apiListQuery<RestorePage>("restores", "/restores", {
    input,
    every: (page) => (page?.rows.some(isRestoreInProgress) ? busyMs : choosePollInterval(calmMs)),
  });

/** The latest few include every running restore, because a datacenter has only one at a time. */
export const newestRestoresQuery = restoresQuery({ limit: 5 });
