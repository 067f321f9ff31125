import type { SharedLoss } from "#core/backup/destinations/names.ts";

/** Follows the name of a destination that isn't off-host. */
export const notOffHostLabels = {
  disk: "on the same disk as the archives",
  host: "on the Snapkeep host",
} as const satisfies Record<SharedLoss, string>;
