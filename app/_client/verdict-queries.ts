import type { Datacenter } from "#core/kernel/scope.ts";
import type { DatacenterPage, VerdictList } from "#core/monitoring/datacenters/contract.ts";
import { troubleListed } from "#core/monitoring/datacenters/names.ts";
import { apiPath, apiQuery } from "./api-query.ts";

/** The status and the safeguards of every datacenter, and the alerts by cause. */
export const verdictsQuery = apiQuery<VerdictList>("verdicts", "/verdicts");

/** The same for the worst ones, because every page has this list in its navigation. */
export const worstVerdictsQuery = apiQuery<VerdictList>("verdicts", "/verdicts", {
  input: { limit: troubleListed },
});

export const buildDatacenterApiPath = ({ clusterId, datacenter }: Datacenter): string =>
  apiPath`/clusters/${clusterId}/datacenters/${datacenter}`;

export const datacenterPageQuery = (dc: Datacenter) =>
  apiQuery<DatacenterPage>("verdicts", buildDatacenterApiPath(dc));
