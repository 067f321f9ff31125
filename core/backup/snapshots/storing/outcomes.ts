import type { RecordTypeCount, VerifyReport } from "#core/engine/archive/index.ts";
import type { Tx } from "#core/engine/db/index.ts";
import type { AppError } from "#core/kernel/errors.ts";
import { formatByteSize } from "#core/kernel/text/format-text.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { AuditSubject } from "#core/platform/audit/index.ts";
import type { JobEnd } from "#core/platform/jobs/index.ts";
import type { SnapshotState } from "../contract.ts";
import { formatSnapshotFileName, parseTimeFromRaftId } from "../history/rows.ts";
import { type SnapshotRecord, type SnapshotStore, withoutPin } from "../store.ts";

/**
 * Builds the end of a snapshot, an upload or an import: the row's final state and the audit entry. Nothing is written
 * until the caller passes it to `job.end` or `saveEnd`.
 */
export type SnapshotOutcomes = ReturnType<typeof createSnapshotOutcomes>;

/** Facts that aren't in the archive. */
export type AnswerFacts = {
  leader: string | null;
  leaderName?: string | null;
  consulVersion: string | null;
  /** The result of `toLoadProblemColumn`. */
  loadProblemJson: string | null;
  missingAuthMethods?: number | null;
  /** Only if the cluster's own token took it. */
  tokenAccessorId?: string | null;
  /** For an upload: the datacenter in the archive, if the user didn't choose one. */
  datacenter?: string | null;
  /** For one of Snapkeep's own copies: the time in its name. */
  takenAt?: Date;
  /** null after a restart, because the measuring process is gone. */
  durationMs: number | null;
  /** Only for taken snapshots: how long the agent needed for its response, and its limit. */
  transferMs?: number;
  transferLimitMs?: number | null;
};

type NewSnapshot = Parameters<SnapshotStore["create"]>[0];

export const oldestPlausibleMs = Date.UTC(2014, 0, 1);

/** A complete archive in the store. */
type VerifiedArchive = { report: VerifyReport; facts: AnswerFacts; subject: AuditSubject };

export function createSnapshotOutcomes({ store, clock }: { store: SnapshotStore; clock: Clock }) {
  async function readSizeChange(
    row: Pick<SnapshotRecord, "clusterId" | "datacenter">,
    takenAt: Date,
    bytes: bigint,
    tx: Tx,
  ): Promise<bigint | null> {
    // Uploads without a cluster can't be compared with each other.
    if (row.datacenter === null || row.clusterId === null) return null;
    const previous = await store.findPrevious(row.clusterId, row.datacenter, takenAt, tx);
    return previous?.archiveBytes === null || previous === null ? null : bytes - previous.archiveBytes;
  }

  async function saveVerifiedSnapshot(
    row: SnapshotRecord,
    { report, facts }: VerifiedArchive,
    tx: Tx,
  ): Promise<void> {
    const { meta } = report;
    if (meta === null) throw new Error("a verified archive has metadata");
    const inArchive =
      row.mode === "file" ? keepPlausibleTime(parseTimeFromRaftId(meta.id), clock.nowMs()) : null;
    const takenAt = facts.takenAt ?? inArchive ?? row.takenAt;
    const archiveBytes = BigInt(report.archiveBytes);
    const datacenter = facts.datacenter ?? row.datacenter;
    const scope = { clusterId: row.clusterId, datacenter };
    // If the clock was set back in the meantime, the verification must not come before the start.
    const verifiedAt = new Date(Math.max(clock.nowMs(), row.startedAt.getTime()));
    await store.update(
      row.id,
      {
        state: classifyStaleness(row),
        phase: "done",
        takenAt,
        metaJson: report.metaJson,
        metaId: meta.id,
        raftIndex: BigInt(meta.index),
        raftTerm: BigInt(meta.term),
        stateBytes: BigInt(report.stateBytes),
        recordsJson: JSON.stringify(report.records.byType satisfies readonly RecordTypeCount[]),
        archiveBytes,
        archiveSha256: report.digests.archiveSha256,
        metaSha256: report.digests.metaSha256,
        stateSha256: report.digests.stateSha256,
        bytesDone: archiveBytes,
        changeBytes: await readSizeChange(scope, takenAt, archiveBytes, tx),
        fileName: formatSnapshotFileName(datacenter, meta.index, takenAt),
        verifiedAt,
        checkedAt: verifiedAt,
        ...facts,
        runner: null,
      },
      tx,
    );
  }

  return {
    buildStoredEnd(row: SnapshotRecord, archive: VerifiedArchive): JobEnd {
      const { report } = archive;
      const size = formatByteSize(report.archiveBytes);
      return {
        subject: addDatacenterToSubject(row, archive),
        outcome: "ok",
        text: classifyStaleness(row) === "stale" ? `stale, ${size}` : size,
        row: (tx) => saveVerifiedSnapshot(row, archive, tx),
      };
    },

    /** Creates the row for an archive that is already stored. */
    endAsImported: (row: NewSnapshot, archive: VerifiedArchive): JobEnd => ({
      subject: addDatacenterToSubject(row, archive),
      outcome: "ok",
      text: formatByteSize(archive.report.archiveBytes),
      row: async (tx) => saveVerifiedSnapshot(await store.create(row, tx), archive, tx),
    }),

    /** A failed or cancelled snapshot stays in the history with its reason. It has no archive to pin. */
    buildFailedEnd(
      row: SnapshotRecord,
      {
        failure,
        durationMs,
        subject,
      }: { failure: AppError; durationMs: number | null; subject: AuditSubject },
    ): JobEnd {
      const state: SnapshotState = failure.code === "cancelled" ? "cancelled" : "failed";
      const change = {
        state,
        phase: "done",
        failureCode: failure.code,
        failureText: failure.userMessage,
        ...withoutPin,
        durationMs,
        runner: null,
      } as const;
      const { userMessage: text } = failure;
      return { subject, outcome: "failed", text, row: (tx) => store.update(row.id, change, tx) };
    },

    /** The upload of an archive that Snapkeep has only leaves its audit entry. */
    endAsDuplicate: (row: SnapshotRecord, existing: SnapshotRecord, subject: AuditSubject): JobEnd => ({
      subject,
      outcome: "ok",
      text: `already stored as ${existing.id}`,
      row: (tx) => store.remove(row.id, tx),
    }),

    /** A rejected upload only leaves its audit entry. */
    endAsRejected: (row: SnapshotRecord, failure: AppError, subject: AuditSubject): JobEnd => ({
      subject,
      outcome: "failed",
      text: failure.userMessage,
      row: (tx) => store.remove(row.id, tx),
    }),
  };
}

/**
 * Uses both headers, because a server that lost its leader still sends `KnownLeader: true`, and only the last contact
 * is reliable. A stale response without that time counts as too old.
 */
export function classifyStaleness(row: SnapshotRecord): "verified" | "stale" {
  if (row.knownLeader === false || row.behindIndex !== null) return "stale";
  // A file only has these facts if it is the archive of a stale snapshot, or its name says so.
  if (row.mode === "consistent" || (row.mode === "file" && row.maxStaleMs === null)) return "verified";
  if (row.knownLeader === null || row.lastContactMs === null || row.maxStaleMs === null) return "stale";
  return Number(row.lastContactMs) > row.maxStaleMs ? "stale" : "verified";
}

function keepPlausibleTime(time: Date | null, nowMs: number): Date | null {
  if (time === null) return null;
  return time.getTime() > oldestPlausibleMs && time.getTime() < nowMs + dayMs ? time : null;
}

/** The datacenter of an upload or import may only be known once its archive has been read. */
function addDatacenterToSubject(
  row: Pick<NewSnapshot, "id" | "clusterId" | "datacenter">,
  { subject, facts }: VerifiedArchive,
): AuditSubject {
  const { id, clusterId = null } = row;
  const datacenter = facts.datacenter ?? row.datacenter ?? null;
  return { ...subject, target: { id, label: subject.target.label, scopes: [{ clusterId, datacenter }] } };
}
