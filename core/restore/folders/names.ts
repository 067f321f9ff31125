// Lists and limits, without zod: the browser imports these.

/** `written`: an index has no fingerprint of the value, so it is unknown whether the write has changed it. */
export const folderKeyChanges = ["added", "changed", "written", "removed"] as const;
export type FolderKeyChange = (typeof folderKeyChanges)[number];

/** The `step` that compares the live keys with the latest snapshot. */
export const nowStepId = "now";

export const isRevertRefused = (
  revert: { refusalText: string | null },
  accepted: readonly string[],
): boolean => revert.refusalText !== null && !accepted.includes("reverted");

/** Each step with values reads two archives. */
export const stepsWithValuesMax = 5;
/** How many keys a step names in a page of the log, and how many if it is requested alone. */
export const keysPerStep = { inLog: 100, alone: 1_000 } as const;

/** How many snapshots a folder's token can ask for in an hour. */
export const snapshotsPerTokenHour = 12;
/** Once API tokens have taken this many snapshots of a datacenter within an hour, folder tokens share the next one. */
export const unsharedSnapshotsPerHour = 100;
/** How long such a snapshot waits for other callers. */
export const sharedSnapshotWaitMs = 60_000;
