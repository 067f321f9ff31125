import { lossCheckLabel, lossCheckName } from "#core/backup/snapshots/names.ts";

/**
 * The name of the user, API token or part of Snapkeep that acted.
 * An API token keeps its own name, even if a part of Snapkeep has the same one.
 */
export const formatActor = (name: string, kind: string = "system"): string =>
  kind === "system" && name === lossCheckName ? lossCheckLabel : name;
