// Lists and limits, without zod: the browser imports these.

import { foldersPath } from "#core/platform/access/names.ts";

/** `written`: an index has no fingerprint of the value, so it is unknown whether the write has changed it. */
export const folderKeyChanges = ["added", "changed", "written", "removed"] as const;
export type FolderKeyChange = (typeof folderKeyChanges)[number];

/** The `step` that compares the live keys with the latest snapshot. */
export const nowStepId = "now";

export const isRevertRefused = (
  revert: { refusalText: string | null },
  accepted: readonly string[],
): boolean => revert.refusalText !== null && !accepted.includes("reverted");

type Counted = { counts: Record<FolderKeyChange, number> };
type Moment = { snapshotId: string; takenAt: string };
type LogStep = Counted & {
  before: Moment | null;
  follows: (Moment & { note: string }) | null;
  keyCount: number;
};
type SnapshotStep = LogStep & { type: "snapshot" };

export const countChangedKeys = ({ counts }: Counted): number =>
  counts.added + counts.changed + counts.written + counts.removed;

/** The snapshot to go back to for the oldest listed step. null: that snapshot has its own row, or there is none. */
export function findStartOfPeriod(log: {
  now: LogStep | null;
  rows: readonly (SnapshotStep | { type: "restore" | "unread" })[];
}) {
  const step = log.rows.findLast((row) => row.type === "snapshot") ?? log.now;
  if (step === null || step.before === null || countChangedKeys(step) === 0) return null;
  return {
    ...(step.follows ?? { ...step.before, note: "" }),
    isForFolder: step.follows !== null,
    hasKeys: step.keyCount - step.counts.added + step.counts.removed > 0,
  };
}

/** Each step with values reads two archives. */
export const stepsWithValuesMax = 5;
/** How many keys a step names in a page of the log, and how many if it is requested alone. */
export const keysPerStep = { inLog: 100, alone: 1_000 } as const;

/** Once a caller with the folder role has asked for this many snapshots within an hour, it shares the next one. */
export const snapshotsPerTokenHour = 12;
/** Once API tokens have taken this many snapshots of a datacenter within an hour, these callers share the next one. */
export const unsharedSnapshotsPerHour = 100;
/** They also share one while this many are in progress, because a datacenter's snapshots run one after the other. */
export const unsharedSnapshotsAtOnce = 10;
/** How long a shared snapshot waits for other callers. The manual promises its start within 30 seconds. */
export const sharedSnapshotWaitMs = 25_000;

type OwnFolder = { clusterId: string; datacenter: string; folder: string };

export const buildFolderHref = ({ clusterId, datacenter, folder }: OwnFolder): string =>
  `${foldersPath}?${new URLSearchParams({ cluster: clusterId, datacenter, folder })}`;

/** How a request for a revert can end without its approval. */
export const revertRequestEndTexts = {
  declined: "The request was declined.",
  withdrawn: "The request was withdrawn.",
  expired: "Nobody approved it in time.",
  outdated: "The request is outdated.",
};
