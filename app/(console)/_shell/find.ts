import type { MantineColorScheme } from "@mantine/core";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";

/** A search result: a page to open, or an action to start. */
export type Find = {
  id: string;
  label: string;
  /** A grey description of the result. */
  hint: string;
  href?: string;
  /** The theme to switch to. */
  scheme?: MantineColorScheme;
  /** The datacenter of the snapshot to take. */
  take?: Pick<DatacenterHealth, "clusterId" | "datacenter">;
  /** Enter only opens it once all keys have been searched. */
  isFallback?: true;
};
