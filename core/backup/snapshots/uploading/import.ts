import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import path from "node:path";
import type { DeletionService } from "#core/backup/deletion/index.ts";
import type { ArchiveFinding } from "#core/engine/archive/index.ts";
import { findSnapshotVersion } from "#core/engine/archive/loadable/index.ts";
import type { Database } from "#core/engine/db/index.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import { deriveSnapshotId, newSnapshotId } from "#core/kernel/ids.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import type { AuditService, AuditSubject } from "#core/platform/audit/index.ts";
import { createJobOutcomeWriter } from "#core/platform/jobs/index.ts";
import { createMountCheck } from "../checking/mount-check.ts";
import { isRemoteOnly } from "../names.ts";
import { createSnapshotStore, type SnapshotRecord } from "../store.ts";
import { toLoadProblemColumn } from "../storing/load-problem.ts";
import { createSnapshotOutcomes } from "../storing/outcomes.ts";
import { storeArchive } from "../storing/store-archive.ts";
import { type AssignDeps, type AssignOptions, createClusterAssigner } from "./assign.ts";
import { assertLabelFitsFile, type LabelCheckDeps } from "./label-check.ts";
import { toFileMarkColumns } from "./name-mark.ts";
import { findArchiveDatacenter } from "./upload.ts";
import { noArchive, withArchiveWriter } from "./without-archive.ts";

export type ImportOptions = AssignOptions & {
  /** An absolute path. */
  readonly file: string;
  /** How the history names it. */
  readonly name: string;
  /** Whether nothing else writes to the file, so that it can be linked instead of copied. */
  readonly isScratch: boolean;
  readonly byName: string;
  readonly requestId: string;
  readonly correlationId: string;
  readonly onBytes: (bytes: number) => void;
};

export type ImportResult =
  | {
      readonly kind: "imported";
      readonly id: string;
      readonly how: "left" | "linked" | "copied";
      readonly hasCluster: boolean;
    }
  | {
      readonly kind: "known";
      readonly id: string;
      readonly hasCluster: boolean;
      /** The cluster and datacenter that this import has given it. */
      readonly assignedTo?: string;
    }
  | { readonly kind: "bad"; readonly findings: readonly ArchiveFinding[] };

type Deps = AssignDeps &
  LabelCheckDeps & {
    db: Database;
    archives: ArchiveStore;
    deletion: Pick<DeletionService, "removeUnlistedArchive">;
    audit: AuditService;
    clock: SeenClock;
    fingerprintKey: string;
    log: Logger;
    /** Whether the archive folder can be without the archives of the history. */
    mayBeNew: boolean;
  };

const readBytes = 1024 * 1024;
const idPattern = /^s-[0-9a-hjkmnp-tv-z]{12}$/;

function parseSnapshotId(name: string): string | null {
  const id = path.basename(name, ".snap");
  return idPattern.test(id) ? id : null;
}

/**
 * Adds existing archive files to the history. The row is written last, in one transaction with its audit entry, and the
 * ID comes from the archive's digest. An interrupted import can therefore simply run again.
 */
export function createImporter(deps: Deps) {
  const { db, archives, audit, clock, fingerprintKey, log } = deps;
  const store = createSnapshotStore(db);
  const outcomes = createSnapshotOutcomes({ store, clock });
  const mountCheck = createMountCheck({ archives, clock, log, store, mayBeNew: false });
  const saveEnd = createJobOutcomeWriter({ db, audit });
  const assigner = createClusterAssigner(store, deps);

  /** A found copy only counts if this very file is its local archive, because another program may delete the copy. */
  async function findDuplicate({ name, isInStore }: ImportOptions, sha256: string) {
    const id = isInStore ? parseSnapshotId(name) : null;
    const namedRow = id === null ? null : await store.find(id);
    const isItsArchive =
      namedRow?.archiveSha256 === sha256 && namedRow.foundIn !== null && !isRemoteOnly(namedRow);
    return isItsArchive ? namedRow : store.findOwnBySha256(sha256);
  }

  /** Uses the ID in the file name if it is free. */
  async function chooseId({ name, isInStore }: ImportOptions, sha256: string) {
    const idInName = parseSnapshotId(name);
    for (const id of [idInName, deriveSnapshotId(sha256)]) {
      if (id === null || (await store.find(id)) !== null) continue;
      if (isInStore && id === idInName) return { id, isInPlace: true };
      if ((await archives.stat(id)) === null) return { id, isInPlace: false };
      // An interrupted import left this file before its row was written.
      if ((await hashStream(await archives.open(id))) === sha256) return { id, isInPlace: true };
    }
    return { id: newSnapshotId() as string, isInPlace: false };
  }

  async function openWriter(id: string, isInPlace: boolean, { file, name, isScratch }: ImportOptions) {
    if (isInPlace) return { how: "left" as const, writer: noArchive };
    // No row has this ID, so an existing file comes from an interrupted import.
    await deps.deletion.removeUnlistedArchive(id);
    // A script can write its next snapshot into the same file, which would replace a linked archive. Snapkeep never does.
    const linked = isScratch || parseSnapshotId(name) !== null ? await archives.link(id, file) : null;
    if (linked !== null)
      return { how: isScratch ? ("copied" as const) : ("linked" as const), writer: linked };
    return { how: "copied" as const, writer: await archives.create(id) };
  }

  /** A snapshot has no cluster if it was imported before its cluster was connected. */
  async function assignClusterToDuplicate(
    row: SnapshotRecord,
    options: ImportOptions,
    subject: Omit<AuditSubject, "target">,
  ): Promise<ImportResult> {
    const { id } = row;
    const assignment = await assigner.chooseClusterForKnownSnapshot(row, options);
    if (assignment === null) return { kind: "known", id, hasCluster: row.clusterId !== null };
    const { clusterId, clusterName, datacenter } = assignment;
    await assertLabelFitsFile(deps, row.metaJson, assignment);
    const assignedTo = datacenter === null ? clusterName : `${clusterName}/${datacenter}`;
    await saveEnd({
      subject: { ...subject, target: { id, label: options.name, scopes: [{ clusterId, datacenter }] } },
      outcome: "ok",
      text: `assigned to ${assignedTo}`,
      row: (tx) => store.assignToCluster(id, assignment, tx),
    });
    return { kind: "known", id, hasCluster: true, assignedTo };
  }

  return {
    /**
     * Verifies a file while it is stored, and creates a row like that of an upload.
     * @param subject the audit entry; this function fills in its target.
     * @throws AppError `storage_full`, … , or an error of the file. Nothing is stored then.
     */
    async importFile(options: ImportOptions, subject: Omit<AuditSubject, "target">): Promise<ImportResult> {
      const { file, onBytes } = options;
      const open = () => createReadStream(file, { highWaterMark: readBytes });
      const sha256 = await hashStream(open());
      const duplicate = await findDuplicate(options, sha256);
      if (duplicate !== null && !isRemoteOnly(duplicate) && (await archives.stat(duplicate.id)) === null)
        throw createConflictError(
          `It is in the history as ${duplicate.id}, but the archive folder doesn't have it. Set SNAPKEEP_ARCHIVES as for the server, or copy the file there as ${duplicate.id}.snap.`,
        );
      if (duplicate !== null) return assignClusterToDuplicate(duplicate, options, subject);
      // A server that uses another folder would never find the archive.
      if (!options.isInStore && !deps.mayBeNew) await mountCheck.assertMounted();
      const { id, isInPlace } = await chooseId(options, sha256);
      const { how, writer: archiveWriter } = await openWriter(id, isInPlace, options);
      const startedMs = clock.monotonicMs();
      const { report, inspection, writer } = await storeArchive({
        id,
        source: open(),
        store: withArchiveWriter(archives, archiveWriter),
        fingerprintKey,
        signal: new AbortController().signal,
        onBytes,
      });
      if (!report.ok) {
        await writer.abort();
        return { kind: "bad", findings: report.findings };
      }
      if (report.digests.archiveSha256 !== sha256) {
        await writer.abort();
        throw createConflictError("The file changed during the import.");
      }
      const plainRow = toImportedRow(options, id, clock, findArchiveDatacenter(inspection?.datacenters));
      await assertLabelFitsFile(deps, report.metaJson, plainRow).catch(async (error: unknown) => {
        await writer.abort();
        throw error;
      });
      await writer.commit();
      const assignment = await assigner.chooseClusterForNewArchive(
        { ...plainRow, metaJson: report.metaJson },
        options,
      );
      const row = { ...plainRow, ...assignment };
      const consulVersion = findSnapshotVersion(inspection);
      const facts = {
        leader: null,
        consulVersion,
        ...toLoadProblemColumn(inspection, consulVersion),
        datacenter: row.datacenter,
        durationMs: Math.round(clock.monotonicMs() - startedMs),
      };
      const auditSubject = { ...subject, target: { id, label: options.name } };
      await saveEnd(outcomes.endAsImported(row, { report, facts, subject: auditSubject }));
      return { kind: "imported", id, how, hasCluster: row.clusterId !== null };
    },

    /**
     * Removes incomplete files of interrupted imports. Only call it while no server runs, because its new snapshots
     * look the same.
     */
    removePartials: async () => archives.removePartials(await store.listRemoteOnlyIds()),
  };
}

function toImportedRow(options: ImportOptions, id: string, clock: SeenClock, datacenter: string | null) {
  const { cluster, byName, requestId, correlationId, name } = options;
  const now = new Date(clock.nowMs());
  return {
    id,
    // Replaced in the same transaction by the final state.
    state: "uploading",
    ...toFileMarkColumns(name),
    mode: "file",
    takenAt: now,
    startedAt: now,
    seenAt: new Date(clock.seenMs()),
    ...(cluster ?? { clusterId: null, clusterName: "imported" }),
    datacenter,
    note: `imported from ${name}`,
    byName,
    requestId,
    correlationId,
    requestLine: `file ${name}`,
  } as const;
}

async function hashStream(source: AsyncIterable<Buffer>): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of source) hash.update(chunk);
  return hash.digest("hex");
}
