import { createEnumParam, fieldParam, flagParam, textParam } from "#app/_client/url/url-params.ts";
import { toTimeRangeFilter } from "#app/_ui/text/time-range.ts";
import type { SnapshotListInput } from "#core/backup/snapshots/contract.ts";
import {
  type Measure,
  measureNames,
  type SnapshotSort,
  snapshotSorts,
  snapshotSources,
} from "#core/backup/snapshots/names.ts";
import { filterStates } from "./modes-and-states.ts";
import { parseHistoryTimeRange } from "./range.ts";

/** The filters of the history. They are in the URL, so a link shows the same rows. */
export const historyFilterParams = {
  q: fieldParam,
  clusterId: textParam,
  datacenter: textParam,
  state: createEnumParam(filterStates),
  source: createEnumParam(snapshotSources),
  pinned: flagParam,
  taken: textParam,
  sort: createEnumParam(snapshotSorts),
  cursor: textParam,
  chart: createEnumParam(measureNames),
};

export type HistoryFilters = {
  q: string;
  clusterId: string | null;
  datacenter: string | null;
  state: (typeof filterStates)[number] | null;
  source: (typeof snapshotSources)[number] | null;
  pinned: boolean | null;
  taken: string | null;
  sort: SnapshotSort | null;
  cursor: string | null;
  /** What the expanded chart shows. null: it is compact. */
  chart: Measure | null;
};

const historyRowsPerPage = 50;

/** Only filters that are set, because the API reads any text, even `pinned=false`, as true. */
export function toSnapshotListInput(filters: HistoryFilters, nowMs: number): SnapshotListInput {
  const range = parseHistoryTimeRange(filters.taken, nowMs);
  const q = filters.q.trim();
  return {
    ...(q === "" ? {} : { q }),
    ...(filters.clusterId === null ? {} : { clusterId: filters.clusterId }),
    ...(filters.datacenter === null ? {} : { datacenter: filters.datacenter }),
    ...(filters.state === null ? {} : { state: filters.state }),
    ...(filters.source === null ? {} : { source: filters.source }),
    ...(filters.pinned === true ? { pinned: true } : {}),
    ...toTimeRangeFilter(range),
    ...(filters.sort === null ? {} : { sort: filters.sort }),
    ...(filters.cursor === null ? {} : { cursor: filters.cursor }),
    limit: historyRowsPerPage,
  };
}

/** True if a filter is set, so an empty list doesn't mean an empty history. */
export function hasHistoryFilter(filters: HistoryFilters): boolean {
  const { cursor: _page, sort: _order, chart: _chart, q, pinned, ...rest } = filters;
  return q.trim() !== "" || pinned === true || Object.values(rest).some((value) => value !== null);
}

export const emptyHistoryFilters: Partial<HistoryFilters> = {
  q: "",
  clusterId: null,
  datacenter: null,
  state: null,
  source: null,
  pinned: null,
  taken: null,
  cursor: null,
};
