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

export type NamedCluster = { clusterId: string; clusterName: string };

/** Call it with rows of all clusters that the user can see, before any label is rendered. */
export function noteClusters(clusters: readonly NamedCluster[]): void {
  labelStore().labelOf = labelsAmong(clusters);
}

/** `production/dc1` if the user can see more than one cluster, and otherwise `dc1`. */
export const datacenterLabel: LabelOf = (dc) => labelStore().labelOf?.(dc) ?? dc.datacenter;
