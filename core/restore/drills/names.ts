// Lists and limits, without zod: the browser imports these.

/**
 * - `passed`: all data that users care about was restored.
 * - `differs`: Consul accepted the archive, but the data isn't the same.
 * - `failed`: Consul did not accept the archive or could not be started; the text says which.
 * - `cancelled`: it has no result, because it was stopped.
 */
export const drillStates = ["running", "passed", "differs", "failed", "cancelled"] as const;
export type DrillState = (typeof drillStates)[number];
export const drillPhases = ["starting", "restoring", "comparing", "removing", "done"] as const;
export type DrillPhase = (typeof drillPhases)[number];
