import { keptStates } from "./contract.ts";

/** Snapshots that have an archive, on this host or as a copy. */
export const kept = { state: { in: [...keptStates] } };
export const newestFirst = [{ takenAt: "desc" as const }, { id: "desc" as const }];
