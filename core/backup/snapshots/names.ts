// Lists and limits, without zod: the browser imports these.

import type { ErrorCode } from "#core/kernel/errors.ts";

/** The setting that says when Snapkeep last started with a new archive folder, and marked archives as remote-only. */
export const archivesLostKey = "archives.lost";

/**
 * The state of a row. `taking` and `uploading` are in progress. `deleting` is a deletion that a crash may have
 * interrupted; `crash-cleanup.ts` finishes it.
 */
export const snapshotStates = [
  "taking",
  "uploading",
  "verified",
  "stale",
  "failed",
  "cancelled",
  "corrupt",
  "deleting",
] as const;
export type SnapshotState = (typeof snapshotStates)[number];
/** States in which an archive is kept, or should be. */
export const statesWithArchive: readonly SnapshotState[] = ["verified", "stale", "corrupt"];

/** The `failureCode` of a `corrupt` snapshot whose archive is missing. Damaged ones have `archive_invalid`. */
export const missingArchiveCode = "storage_failed";
/** The audit entry of a missing archive whose snapshot stays usable. The evidence report knows it by this text. */
export const copyIsUsedText = "The archive file is missing. Snapkeep uses its copy.";
/** Whether nothing is known to be wrong with the archive, except that it isn't where it should be. It may come back. */
export function isArchiveMissing(row: { state: SnapshotState; failureCode: ErrorCode | null }): boolean {
  return row.state === "corrupt" && row.failureCode === missingArchiveCode;
}

/** Whether the archive exists only as copies in destinations. `awayAt` is the stored name of the time since when. */
export const isRemoteOnly = ({ awayAt }: { awayAt: Date | string | null }): boolean => awayAt !== null;
/** The update that marks a row's archive as local again. */
export const asLocal = { awayAt: null };

export const snapshotSources = ["manual", "upload", "api", "schedule", "safety"] as const;
export type SnapshotSource = (typeof snapshotSources)[number];
/** The source by caller. Snapkeep itself takes scheduled snapshots. */
export const sourceByCaller = { person: "manual", token: "api", system: "schedule" } as const;

/** The caller of the snapshots that loss detection takes. Their rows and audit entries store it, so it never changes. */
export const lossCheckName = "removal check";
/** What pages show for that stored name. */
export const lossCheckLabel = "Loss detection";
export const isTakenByLossCheck = ({ source, byName }: { source: string; byName: string }): boolean =>
  source === "schedule" && byName === lossCheckName;

/** The caller of the snapshots that follow a partial restore or an undo. It is stored, too. */
export const afterRestoreName = "restore follow-up";
export const isTakenAfterRestore = ({ source, byName }: { source: string; byName: string }): boolean =>
  source === "schedule" && byName === afterRestoreName;

/** What a restore gets from a verified archive. `incomplete`: it lacks auth methods. `unloadable`: Consul may not load it. */
export type Completeness = "whole" | "incomplete" | "unloadable";

export const missingAuthMethodsAdvice =
  "This Consul version saves only the first auth method in a snapshot. Upgrade the servers to Consul 1.7.14, 1.8.10, 1.9.5 or later.";

export const snapshotModes = ["consistent", "stale", "file"] as const;
export type SnapshotMode = (typeof snapshotModes)[number];

/** The steps of a new snapshot or an upload, in order. `restore` has its own. Only new snapshots wait for others. */
export const snapshotPhases = ["waiting", "asking", "streaming", "verifying", "storing", "done"] as const;
export type TakePhase = (typeof snapshotPhases)[number];

/** The orders of the history. A minus means descending. */
export const snapshotSorts = ["-taken", "taken", "-size", "size", "-duration", "duration"] as const;
export type SnapshotSort = (typeof snapshotSorts)[number];
export const defaultSort = "-taken";

export const noteCharsMax = 500;
/** The limit per API token, datacenter and hour, because a script in a loop would fill the disk. */
export const savesPerHourMax = 100;
export const maxStaleMsDefault = 5_000;
/** Below this the last contact is shown in plain grey. */
export const lastContactQuietMs = 200;

/**
 * Whether a larger archive or a slower connection will soon reach the agent's time limit: more than half of it was
 * used.
 */
export function isNearTransferLimit({
  transfer,
}: {
  transfer: { ms: number; limitMs: number } | null;
}): boolean {
  return transfer !== null && transfer.ms * 2 > transfer.limitMs;
}

/** More datacenters would make each chart too flat, and there are only three colors. */
export const chartedDatacentersMax = 3;

type Measured = {
  mode: SnapshotMode;
  archiveBytes: number | null;
  durationMs?: number | null;
  lastContactMs: number | null;
  knownLeader: boolean | null;
};

export const measureNames = ["size", "duration", "staleness"] as const;
export type Measure = (typeof measureNames)[number];

/** The figures that the history compares, in bytes and ms. `measureSql` has the same rules for the database. */
export const snapshotMeasures = {
  size: ({ archiveBytes }) => archiveBytes,
  // The time that an upload or a failure took says nothing about how long snapshots take.
  duration: ({ mode, archiveBytes, durationMs = null }) =>
    mode === "file" || archiveBytes === null ? null : durationMs,
  // Without a leader, 0 doesn't mean that the server is up to date.
  staleness: ({ lastContactMs, knownLeader }: Pick<Measured, "knownLeader" | "lastContactMs">) =>
    lastContactMs === 0 && knownLeader === false ? null : lastContactMs,
} satisfies Record<Measure, (snapshot: Measured) => number | null>;
