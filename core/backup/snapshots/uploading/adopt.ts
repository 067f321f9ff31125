import type { Tx } from "#core/engine/db/index.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import type { SeenClock } from "#core/kernel/clock.ts";
import { newSnapshotId } from "#core/kernel/ids.ts";
import { keyOf } from "#core/kernel/permission.ts";
import type { AuditSubject } from "#core/platform/audit/index.ts";
import type { JobEnd } from "#core/platform/jobs/index.ts";
import { asLocal } from "../names.ts";
import type { SnapshotRecord, SnapshotStore } from "../store.ts";
import { loadProblemColumn } from "../storing/load-problem.ts";
import type { Outcomes } from "../storing/outcomes.ts";
import { storeArchive } from "../storing/store-archive.ts";
import { timeInName } from "./name-time.ts";
import { onlyOne } from "./upload.ts";
import { noArchive, withArchiveWriter } from "./without-archive.ts";

export type AdoptedSnapshot = Pick<
  SnapshotRecord,
  "id" | "datacenter" | "takenAt" | "archiveBytes" | "archiveSha256"
>;

/** An archive of another program or installation in a destination. */
export type ForeignArchive = {
  source: AsyncIterable<Buffer>;
  /** Its file name, and the name of the destination. */
  name: string;
  destinationName: string;
  /** The ID of the destination. */
  foundIn: string;
  changedAt: Date;
  /** What its name says if Snapkeep wrote it. */
  own: { snapshotId: string; takenAt: Date } | null;
  clusterId: string | null;
  clusterName: string;
  signal: AbortSignal;
  subject: Omit<AuditSubject, "target">;
  /** Saves its location together with the snapshot's row. */
  saveLocation: (snapshot: AdoptedSnapshot, tx: Tx) => Promise<unknown>;
};

export type Adoption =
  | { kind: "new" | "known"; snapshot: AdoptedSnapshot }
  /** It isn't a complete snapshot. */
  | { kind: "bad"; text: string };

/**
 * Adds an archive to the history without moving it. It is read once, and only its row and the index of its contents are
 * stored here.
 */
export function createAdopter(deps: {
  store: SnapshotStore;
  archives: ArchiveStore;
  outcomes: Outcomes;
  settle: (end: JobEnd) => Promise<void>;
  clock: SeenClock;
  fingerprintKey: string;
}) {
  const { store, archives, outcomes, clock, fingerprintKey } = deps;

  /** The snapshot with these bytes. Copies of several snapshots can have the same, so the name comes first. */
  async function sameAs(own: ForeignArchive["own"], sha256: string): Promise<{ id: string } | null> {
    const named = own === null ? null : await store.find(own.snapshotId);
    return named?.archiveSha256 === sha256 ? named : store.goodBySha256(sha256);
  }

  /** A copy doesn't name the token that took it. A restore onto new servers needs it, so the one before it counts. */
  async function accessorBefore({ clusterId, own }: ForeignArchive, datacenter: string | null) {
    if (own === null || clusterId === null || datacenter === null) return null;
    const dc = { clusterId, datacenter };
    const before = (await store.lastGood([dc], own.takenAt)).get(keyOf(dc));
    return (before && (await store.find(before.id))?.tokenAccessorId) ?? null;
  }

  return async (foreign: ForeignArchive): Promise<Adoption> => {
    const { source, name, own, signal, subject, saveLocation } = foreign;
    // A snapshot that was still running when the database was backed up has failed, as far as its row knows.
    const isFree = own !== null && ["failed", undefined].includes((await store.find(own.snapshotId))?.state);
    const id = isFree ? own.snapshotId : newSnapshotId();
    const startedMs = clock.monotonicMs();
    const taken = { id, source, fingerprintKey, signal, onBytes: () => undefined };
    const { report, inspection, writer } = await storeArchive({
      ...taken,
      store: withArchiveWriter(archives, noArchive),
    });
    const known = report.ok ? await sameAs(own, report.digests.archiveSha256) : null;
    if (!report.ok || known !== null) await writer.abort();
    if (!report.ok) return { kind: "bad", text: report.findings[0]?.text ?? "The archive is invalid." };
    const snapshot = known === null ? null : await store.find(known.id);
    if (snapshot !== null) return { kind: "known", snapshot };

    await writer.commit();
    const consulVersion = inspection?.serverVersions.names[0] ?? null;
    const datacenter = onlyOne(inspection?.datacenters);
    const facts = {
      leader: null,
      consulVersion,
      ...loadProblemColumn(inspection, consulVersion),
      datacenter,
      tokenAccessorId: await accessorBefore(foreign, datacenter),
      ...(own !== null && { takenAt: own.takenAt }),
      durationMs: Math.round(clock.monotonicMs() - startedMs),
    };
    const about = { ...subject, target: { id, label: name } };
    // After the database was rolled back, the archive can still be in the archive folder.
    const isLocal = (await archives.stat(id))?.bytes === report.archiveBytes;
    const row = { ...rowOf(foreign, id, clock), ...(isLocal && asLocal) };
    const end = outcomes.imported(row, { report, facts, subject: about });
    await deps.settle({
      ...end,
      row: async (tx) => {
        if (isFree) await store.removeFailed(id, tx);
        await end.row?.(tx);
        const made = await store.find(id, tx);
        if (made !== null) await saveLocation(made, tx);
      },
    });
    const made = await store.find(id);
    if (made === null) throw new Error("an adopted snapshot has a row");
    return { kind: "new", snapshot: made };
  };
}

function rowOf(foreign: ForeignArchive, id: string, clock: SeenClock) {
  const { name, destinationName, foundIn, changedAt, clusterId, clusterName, subject } = foreign;
  const nowMs = clock.nowMs();
  const now = new Date(nowMs);
  return {
    id,
    state: "uploading",
    source: "upload",
    mode: "file",
    // Unless the archive contains its own creation time.
    takenAt: timeInName(name, nowMs) ?? changedAt,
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
