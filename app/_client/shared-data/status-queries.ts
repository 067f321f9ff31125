import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { DatacenterPage, FleetOverviewData } from "#core/monitoring/datacenters/contract.ts";
import { troubledDatacentersListedMax } from "#core/monitoring/datacenters/names.ts";
import { apiPath, apiQuery } from "../requests/api-query.ts";

/** The status and the safeguards of every datacenter, and the alerts by cause. */
export const datacenterStatusesQuery = apiQuery<FleetOverviewData>("verdicts", "/verdicts");

/** The same for the worst ones, because every page has this list in its navigation. */
export const worstStatusesQuery = apiQuery<FleetOverviewData>("verdicts", "/verdicts", {
  input: { limit: troubledDatacentersListedMax },
});

export const buildDatacenterApiPath = ({ clusterId, datacenter }: Datacenter): string =>
  apiPath`/clusters/${clusterId}/datacenters/${datacenter}`;

export const datacenterPageQuery = (dc: Datacenter) =>
  apiQuery<DatacenterPage>("verdicts", buildDatacenterApiPath(dc));
