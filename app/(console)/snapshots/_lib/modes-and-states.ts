import { type SnapshotMode, snapshotStates } from "#core/backup/snapshots/names.ts";

export const snapshotModeLabels: Record<SnapshotMode, string> = {
  consistent: "consistent",
  stale: "stale",
  file: "from file",
};

/** The states in the filter. `deleting` lasts less than a second, so it isn't useful there. */
export const filterStates = snapshotStates.filter((state) => state !== "deleting");
