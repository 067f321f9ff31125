import { textParam } from "#app/_client/url/url-params.ts";
import type { RunListInput } from "#core/backup/schedules/contract.ts";

/** The page of runs, optionally for one datacenter. */
export const runsParams = { cursor: textParam, clusterId: textParam, datacenter: textParam };

type RunsParams = Record<keyof typeof runsParams, string | null>;

export const toRunsInput = (params: RunsParams): RunListInput =>
  Object.fromEntries(Object.entries(params).filter(([, value]) => value !== null));
