import { findSnapshotVersion } from "#core/engine/archive/loadable/index.ts";
import type { Tx } from "#core/engine/db/index.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import { newSnapshotId } from "#core/kernel/ids.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import type { AuditSubject } from "#core/platform/audit/index.ts";
import type { JobEnd } from "#core/platform/jobs/index.ts";
import { asLocal } from "../names.ts";
import type { SnapshotRecord, SnapshotStore } from "../store.ts";
import { toLoadProblemColumn } from "../storing/load-problem.ts";
import type { SnapshotOutcomes } from "../storing/outcomes.ts";
import { storeArchive } from "../storing/store-archive.ts";
import { toFileMarkColumns } from "./name-mark.ts";
import { parseTimeFromFileName } from "./name-time.ts";
import { findPreviousAccessorId } from "./previous-accessor.ts";
import { findArchiveDatacenter } from "./upload.ts";
import { noArchive, withArchiveWriter } from "./without-archive.ts";

export type AdoptedSnapshot = Pick<
  SnapshotRecord,
  "id" | "datacenter" | "takenAt" | "archiveBytes" | "archiveSha256"
>;

/** An archive of another program or installation in a destination. */
type ForeignArchive = {
  source: AsyncIterable<Buffer>;
  /** Its file name, and the name of the destination. */
  name: string;
  destinationName: string;
  /** The ID of the destination. */
  foundIn: string;
  changedAt: Date;
  /** The ID and the time in the file name, if Snapkeep wrote the file. */
  own: { snapshotId: string; takenAt: Date } | null;
  clusterId: string | null;
  clusterName: string;
  signal: AbortSignal;
  subject: Omit<AuditSubject, "target">;
  /** Saves its location together with the snapshot's row. */
  saveLocation: (snapshot: AdoptedSnapshot, tx: Tx) => Promise<unknown>;
};

type Adoption =
  | { kind: "new" | "known"; snapshot: AdoptedSnapshot }
  /** It isn't a complete snapshot. */
  | { kind: "bad"; text: string };

/**
 * Adds an archive to the history without moving it. It is read once, and only its row and the index of its contents are
 * stored here.
 */
export function createFoundArchiveImporter(deps: {
  store: SnapshotStore;
  archives: ArchiveStore;
  outcomes: SnapshotOutcomes;
  saveEnd: (end: JobEnd) => Promise<void>;
  clock: SeenClock;
  fingerprintKey: string;
}) {
  const { store, archives, outcomes, clock, fingerprintKey } = deps;

  /**
   * Finds the snapshot that has this archive. Several snapshots can have identical archives, so the one that the file
   * name refers to is preferred.
   */
  async function findDuplicate(
    ownCopy: ForeignArchive["own"],
    sha256: string,
  ): Promise<{ id: string } | null> {
    const namedRow = ownCopy === null ? null : await store.find(ownCopy.snapshotId);
    return namedRow?.archiveSha256 === sha256 ? namedRow : store.findGoodBySha256(sha256);
  }

  return async (foreignArchive: ForeignArchive): Promise<Adoption> => {
    const { source, name, own, signal, subject, saveLocation } = foreignArchive;
    // The copy keeps its ID if no row has it, or only a failed one. In a restored database, a snapshot that was still
    // running during the backup is marked as failed, although it has finished and was copied afterwards.
    const isIdFree =
      own !== null && ["failed", undefined].includes((await store.find(own.snapshotId))?.state);
    const id = isIdFree ? own.snapshotId : newSnapshotId();
    const startedMs = clock.monotonicMs();
    const storeOptions = { id, source, fingerprintKey, signal, onBytes: () => undefined };
    const { report, inspection, writer } = await storeArchive({
      ...storeOptions,
      store: withArchiveWriter(archives, noArchive),
    });
    const duplicate = report.ok ? await findDuplicate(own, report.digests.archiveSha256) : null;
    if (!report.ok || duplicate !== null) await writer.abort();
    if (!report.ok) return { kind: "bad", text: report.findings[0]?.text ?? "The archive is invalid." };
    const snapshot = duplicate === null ? null : await store.find(duplicate.id);
    if (snapshot !== null) return { kind: "known", snapshot };

    await writer.commit();
    const consulVersion = findSnapshotVersion(inspection);
    const datacenter = findArchiveDatacenter(inspection?.datacenters);
    const facts = {
      leader: null,
      consulVersion,
      ...toLoadProblemColumn(inspection, consulVersion),
      datacenter,
      tokenAccessorId:
        own &&
        (await findPreviousAccessorId(
          store,
          { clusterId: foreignArchive.clusterId, datacenter },
          own.takenAt,
        )),
      ...(own !== null && { takenAt: own.takenAt }),
      durationMs: Math.round(clock.monotonicMs() - startedMs),
    };
    const auditSubject = { ...subject, target: { id, label: name } };
    // After the database was rolled back, the archive can still be in the archive folder.
    const isLocal = (await archives.stat(id))?.bytes === report.archiveBytes;
    const row = { ...toAdoptedRow(foreignArchive, id, clock), ...(isLocal && asLocal) };
    const end = outcomes.endAsImported(row, { report, facts, subject: auditSubject });
    await deps.saveEnd({
      ...end,
      row: async (tx) => {
        if (isIdFree) await store.removeFailed(id, tx);
        await end.row?.(tx);
        const createdRow = await store.find(id, tx);
        if (createdRow !== null) await saveLocation(createdRow, tx);
      },
    });
    const createdRow = await store.find(id);
    if (createdRow === null) throw new Error("an adopted snapshot has a row");
    return { kind: "new", snapshot: createdRow };
  };
}

function toAdoptedRow(foreignArchive: ForeignArchive, id: string, clock: SeenClock) {
  const { name, destinationName, foundIn, changedAt, clusterId, clusterName, subject } = foreignArchive;
  const nowMs = clock.nowMs();
  const now = new Date(nowMs);
  return {
    id,
    state: "uploading",
    ...toFileMarkColumns(name),
    mode: "file",
    // Unless the archive contains its own creation time.
    takenAt: parseTimeFromFileName(name, nowMs) ?? changedAt,
    startedAt: now,
    seenAt: new Date(clock.seenMs()),
    awayAt: now,
    foundIn,
    clusterId,
    clusterName,
    note: `${name}, found in ${destinationName}`,
    byName: destinationName,
    requestId: subject.request.requestId,
    correlationId: subject.correlationId,
    requestLine: `file ${name}`,
  } as const;
}
