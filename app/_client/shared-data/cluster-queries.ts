import type { clusterList, DatacenterList } from "#core/platform/clusters/contract.ts";
import { apiQuery } from "../requests/api-query.ts";

type ClusterList = ReturnType<(typeof clusterList)["parse"]>;

export const clustersQuery = apiQuery<ClusterList>("clusters", "/clusters", { every: false });
export const datacentersQuery = apiQuery<DatacenterList>("datacenters", "/datacenters/health");
