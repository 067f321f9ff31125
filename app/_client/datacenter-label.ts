import { type LabelOf, labelsAmong } from "#core/kernel/datacenter-label.ts";
import type { DatacenterList } from "#core/platform/clusters/contract.ts";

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

/** Call it with every list of datacenters, before any of their labels is rendered. */
export function noteDatacenters({ datacenters, unreached }: DatacenterList): void {
  labelStore().labelOf = labelsAmong([...datacenters, ...unreached]);
}

/** `production/dc1` if the user can see more than one cluster, and otherwise `dc1`. */
export const datacenterLabel: LabelOf = (dc) => labelStore().labelOf?.(dc) ?? dc.datacenter;
