import { apiListQuery, apiPagesQuery, apiPath, apiQuery } from "#app/_client/requests/api-query.ts";
import { choosePollInterval } from "#app/_client/requests/change-stream.ts";
import { neverRefetch } from "#app/_client/requests/never-refetch.ts";
import type {
  PartialRestoreDetail,
  PartialRestoreItemsPage,
  PartialRestoreListInput,
  PartialRestorePage,
  PlanItemValues,
} from "#core/restore/partial/contract.ts";
import { isPartialRestoreInProgress } from "./_lib/partial-restore-text.ts";

const busyMs = 1_000;
const calmMs = 5_000;
const quietMs = 15_000;

export const partialRestoreListQuery = (input: PartialRestoreListInput) =>
  apiListQuery<PartialRestorePage>("recoveries", "/recoveries", {
    input: { ...input, withoutUnused: true },
    every: (page) => (page?.rows.some(isPartialRestoreInProgress) ? busyMs : choosePollInterval(calmMs)),
  });

export const partialRestoreQuery = (id: string) =>
  apiQuery<PartialRestoreDetail>("recoveries", apiPath`/recoveries/${id}`, {
    every: (row) =>
      row === undefined || isPartialRestoreInProgress(row) ? busyMs : choosePollInterval(quietMs),
  });

/** @param show the action or result to list; empty for all. */
export const partialRestoreItemsQuery = (id: string, show: string) =>
  apiPagesQuery<PartialRestoreItemsPage>("recoveries", apiPath`/recoveries/${id}/items`, { show });

/** Dropped when its row closes, so that opening it again asks Consul again. */
export const itemValuesQuery = (id: string, item: string) => ({
  ...apiQuery<PlanItemValues>("recoveries", apiPath`/recoveries/${id}/value`, {
    input: { item, masked: true },
    every: false,
  }),
  ...neverRefetch,
  gcTime: 0,
});
