import { groupBy } from "#core/kernel/group-by.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";

type Listed = Pick<DatacenterHealth, "clusterId" | "clusterName" | "datacenter">;
type Labelled = { datacenter: string } & ({ clusterName: string } | { clusterId: string | null });

/** Datacenters with the same name in different clusters: Consul calls each `dc1` by default. */
type NamesakeCache = { namesakes?: ReadonlyMap<string, readonly Listed[]> };
const inThisBrowser: NamesakeCache = {};

/**
 * The browser has one page, but the server renders for several users at once, so server/main.ts provides a separate
 * store for each request.
 */
function known(): NamesakeCache {
  const requests = (globalThis as Record<symbol, unknown>)[Symbol.for("snapkeep.request")];
  return (requests as { getStore: () => NamesakeCache | undefined } | undefined)?.getStore() ?? inThisBrowser;
}

/** Call it with every list of datacenters, before any of their names is rendered. */
export function noteDatacenters(all: readonly Listed[]): void {
  known().namesakes = groupBy(all, ({ datacenter }) => datacenter);
}

/** `dc1`, or `staging/dc1` if another cluster also has a `dc1`. */
export function datacenterLabel(dc: Labelled): string {
  const { datacenter } = dc;
  const others = known().namesakes?.get(datacenter) ?? [];
  if (others.length < 2) return datacenter;
  const clusterName =
    "clusterName" in dc
      ? dc.clusterName
      : others.find(({ clusterId }) => clusterId === dc.clusterId)?.clusterName;
  return clusterName === undefined ? datacenter : `${clusterName}/${datacenter}`;
}
