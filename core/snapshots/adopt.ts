import type { Readable } from "node:stream";
import type { AuditSubject } from "#core/audit/index.ts";
import type { Tx } from "#core/db/index.ts";
import type { JobEnd } from "#core/jobs/index.ts";
import type { SeenClock } from "#core/kernel/clock.ts";
import { newSnapshotId } from "#core/kernel/ids.ts";
import type { ArchiveStore } from "#core/storage/index.ts";
import { loadProblemColumn } from "./load-problem.ts";
import { timeInName } from "./name-time.ts";
import type { Outcomes } from "./outcomes.ts";
import type { SnapshotRecord, SnapshotStore } from "./store.ts";
import { storeArchive } from "./store-archive.ts";
import { onlyOne } from "./upload.ts";
import { noArchive, withArchiveWriter } from "./without-archive.ts";

export type AdoptedSnapshot = Pick<
  SnapshotRecord,
  "id" | "datacenter" | "takenAt" | "archiveBytes" | "archiveSha256"
>;

/** An archive of another program in a destination. */
export type ForeignArchive = {
  source: Readable;
  /** Its file name, and the name of the destination. */
  name: string;
  placeName: string;
  /** The ID of the destination. */
  foundIn: string;
  changedAt: Date;
  clusterId: string | null;
  clusterName: string;
  signal: AbortSignal;
  subject: Omit<AuditSubject, "target">;
  /** Saves its location together with the snapshot's row. */
  keepPlace: (snapshot: AdoptedSnapshot, tx: Tx) => Promise<unknown>;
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

  return async (foreign: ForeignArchive): Promise<Adoption> => {
    const { source, name, signal, subject, keepPlace } = foreign;
    const id = newSnapshotId();
    const startedMs = clock.monotonicMs();
    const taken = { id, source, fingerprintKey, signal, onBytes: () => undefined };
    const { report, inspection, writer } = await storeArchive({
      ...taken,
      store: withArchiveWriter(archives, noArchive),
    });
    const known = report.ok ? await store.goodBySha256(report.digests.archiveSha256) : null;
    if (!report.ok || known !== null) await writer.abort();
    if (!report.ok) return { kind: "bad", text: report.findings[0]?.text ?? "The archive is invalid." };
    const snapshot = known === null ? null : await store.find(known.id);
    if (snapshot !== null) return { kind: "known", snapshot };

    await writer.commit();
    const consulVersion = inspection?.serverVersions.names[0] ?? null;
    const facts = {
      leader: null,
      consulVersion,
      ...loadProblemColumn(inspection, consulVersion),
      datacenter: onlyOne(inspection?.datacenters),
      durationMs: Math.round(clock.monotonicMs() - startedMs),
    };
    const about = { ...subject, target: { id, label: name } };
    const end = outcomes.imported(rowOf(foreign, id, clock), { report, facts, subject: about });
    await deps.settle({
      ...end,
      row: async (tx) => {
        await end.row?.(tx);
        const made = await store.find(id, tx);
        if (made !== null) await keepPlace(made, tx);
      },
    });
    const made = await store.find(id);
    if (made === null) throw new Error("an adopted snapshot has a row");
    return { kind: "new", snapshot: made };
  };
}

function rowOf(foreign: ForeignArchive, id: string, clock: SeenClock) {
  const { name, placeName, foundIn, changedAt, clusterId, clusterName, subject } = foreign;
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
    note: `${name}, found in ${placeName}`,
    byName: placeName,
    requestId: subject.request.requestId,
    correlationId: subject.correlationId,
    requestLine: `file ${name}`,
  } as const;
}
