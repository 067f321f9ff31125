import { createDatacenterLabeler, type DatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";

type LabelStore = { labelOf?: DatacenterLabeler; lastNames?: Map<string | null | undefined, string> };
const inThisBrowser: LabelStore = {};

/**
 * The browser has one page, but the server renders for several users at once, so server/main.ts provides a separate
 * store for each request.
 */
function getLabelStore(): LabelStore {
  const requests = (globalThis as Record<symbol, unknown>)[Symbol.for("snapkeep.request")];
  return (requests as { getStore: () => LabelStore | undefined } | undefined)?.getStore() ?? inThisBrowser;
}

type NamedCluster = { clusterId: string; clusterName: string };
/** The clusters that the user can see, whether there are others, and those removed before the page was loaded. */
export type KnownClusters = {
  clusters: readonly NamedCluster[];
  hasOthers: boolean;
  removed: readonly NamedCluster[];
};

/** Call it before any label is rendered. */
export function rememberClustersForLabels({ clusters, hasOthers, removed }: KnownClusters): void {
  const store = getLabelStore();
  // A cluster that is removed while the page is open keeps its last name, too.
  store.lastNames ??= new Map(removed.map(({ clusterId, clusterName }) => [clusterId, clusterName]));
  const { lastNames } = store;
  for (const { clusterId, clusterName } of clusters) lastNames.set(clusterId, clusterName);
  const labelOf = createDatacenterLabeler(clusters, hasOthers);
  store.labelOf = (dc) =>
    labelOf({ ...dc, clusterName: lastNames.get(dc.clusterId) ?? dc.clusterName ?? "" });
}

/** `production/dc1` if there is more than one cluster, and otherwise `dc1`. */
export const formatDatacenterLabel: DatacenterLabeler = (dc) =>
  getLabelStore().labelOf?.(dc) ?? dc.datacenter;
