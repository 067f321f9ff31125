import type { ClusterList, DatacenterList } from "#core/platform/clusters/contract.ts";
import { apiQuery } from "../requests/api-query.ts";

export const clustersQuery = apiQuery<ClusterList>("clusters", "/clusters", { every: false });
export const datacentersQuery = apiQuery<DatacenterList>("datacenters", "/datacenters/health");
