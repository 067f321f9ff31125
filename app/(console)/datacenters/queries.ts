import { hashKey, infiniteQueryOptions, keepPreviousData } from "@tanstack/react-query";
import { apiListQuery, apiPagesQuery, apiPath, apiQuery } from "#app/_client/requests/api-query.ts";
import { choosePollInterval } from "#app/_client/requests/change-stream.ts";
import { neverRefetch } from "#app/_client/requests/never-refetch.ts";
import { buildDatacenterApiPath } from "#app/_client/shared-data/status-queries.ts";
import {
  type DatacenterUrl,
  type TimelineUrlPeriod,
  timelinePeriods,
} from "#app/_client/url/datacenter-url.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type {
  CardList,
  ChangeDetails,
  LiveKeyComparison,
  PickedSnapshot,
  TimelinePage,
} from "#core/monitoring/datacenters/contract.ts";
import type { FolderLog } from "#core/restore/folders/contract.ts";

/** @param cursor of a folded row, for its snapshots */
export const timelineQuery = (
  dc: Datacenter,
  { since, only, key }: Pick<DatacenterUrl, "since" | "only" | "key">,
  timeZone: string,
  cursor?: string,
) =>
  infiniteQueryOptions({
    ...apiPagesQuery<TimelinePage>("verdicts", `${buildDatacenterApiPath(dc)}/timeline`, {
      since: since ?? timelinePeriods[0],
      only: only ?? undefined,
      key,
      timeZone,
      cursor,
    }),
    getNextPageParam: (last) => last.nextCursor ?? (cursor === undefined ? last.earlierCursor : null),
    refetchInterval: () => choosePollInterval(5_000),
    // The timeline would show the rows of a history as if their snapshots were gone.
    placeholderData: (previous) => (key === "" && previous?.pages[0]?.key != null ? undefined : previous),
  });

/** Snapkeep doesn't hear of a write to Consul, so this asks again even while the server reports changes. */
export const liveKeyComparisonQuery = (dc: Datacenter, key: string) => ({
  ...apiQuery<LiveKeyComparison>("verdicts", `${buildDatacenterApiPath(dc)}/live-key`, {
    input: { key },
    every: () => 15_000,
  }),
  staleTime: 10_000,
});

/** Its first row reads the folder from Consul, so it also asks again without an event. @param since null: all snapshots */
export const folderLogQuery = (
  { clusterId, datacenter }: Datacenter,
  folder: string,
  since: TimelineUrlPeriod | null,
) =>
  infiniteQueryOptions({
    ...apiPagesQuery<FolderLog>("snapshots", "/folders/log", {
      clusterId,
      datacenter,
      folder,
      since: since ?? undefined,
    }),
    refetchInterval: 30_000,
    staleTime: 10_000,
    placeholderData: keepPreviousData,
  });

/** All keys of one step. Each request for values is audited, so only another `revision` repeats it. */
export const folderStepQuery = (
  { clusterId, datacenter }: Datacenter,
  folder: string,
  step: string,
  { values, revision }: { values: boolean; revision: string },
) =>
  infiniteQueryOptions({
    ...apiPagesQuery<FolderLog>("snapshots", "/folders/log", {
      clusterId,
      datacenter,
      folder,
      step,
      values,
      masked: true,
    }),
    ...neverRefetch,
    queryKeyHashFn: (key) => hashKey([...key, revision]),
    gcTime: 0,
  });

export const datacenterCardsQuery = (timeZone: string) =>
  apiListQuery<CardList>("verdicts", "/verdicts/cards", { input: { timeZone } });

export const pickedSnapshotQuery = (dc: Datacenter, snapshotId: string, key: string, rowId: string | null) =>
  apiListQuery<PickedSnapshot>(
    "verdicts",
    `${buildDatacenterApiPath(dc)}${apiPath`/snapshots/${snapshotId}`}`,
    {
      input: { key, rowId: rowId ?? undefined },
    },
  );

export const changeDetailsQuery = (dc: Datacenter, snapshotId: string, lines?: "all") =>
  apiListQuery<ChangeDetails>("verdicts", `${buildDatacenterApiPath(dc)}${apiPath`/changes/${snapshotId}`}`, {
    input: { lines },
  });
