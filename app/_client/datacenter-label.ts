import { type LabelOf, labelsAmong } from "#core/kernel/datacenter-label.ts";

type LabelStore = { labelOf?: LabelOf };
const inThisBrowser: LabelStore = {};

/**
 * The browser has one page, but the server renders for several users at once, so server/main.ts provides a separate
 * store for each request.
 */
function labelStore(): LabelStore {
  const requests = (globalThis as Record<symbol, unknown>)[Symbol.for("snapkeep.request")];
  return (requests as { getStore: () => LabelStore | undefined } | undefined)?.getStore() ?? inThisBrowser;
}

type NamedCluster = { clusterId: string; clusterName: string };
/** The clusters that the user can see, and whether there are others. */
export type KnownClusters = { clusters: readonly NamedCluster[]; hasOthers: boolean };

/** Call it before any label is rendered. */
export function noteClusters({ clusters, hasOthers }: KnownClusters): void {
  labelStore().labelOf = labelsAmong(clusters, hasOthers);
}

/** `production/dc1` if there is more than one cluster, and otherwise `dc1`. */
export const datacenterLabel: LabelOf = (dc) => labelStore().labelOf?.(dc) ?? dc.datacenter;
