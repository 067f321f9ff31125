import type { DeletionService } from "#core/backup/deletion/index.ts";
import type { AdoptedSnapshot, SnapshotService } from "#core/backup/snapshots/index.ts";
import { detectFileKind, inspectArchive, startBytes } from "#core/engine/archive/index.ts";
import type { Driver, ListedObject } from "#core/engine/storage/index.ts";
import { isAppError } from "#core/kernel/errors.ts";
import { findCluster } from "#core/kernel/operations/find-by-id-or-name.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { createSystemSubject } from "#core/platform/audit/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { createJobQueue, type Turn } from "#core/platform/jobs/index.ts";
import { toCopyId, toFoundFileId } from "../copying/copy-row.ts";
import { type CopyName, parseCopyName, toSafeFolderName } from "../copying/object-name.ts";
import type { FoundFileRow, FoundFileStore } from "../queries/found-file-store.ts";
import type { DestinationRecord } from "../store.ts";
import { readObjectStart } from "./read-object-start.ts";

/** Files with such a name are reported if they aren't snapshots. Others are skipped. */
const archiveName = /\.snap(\.age)?$/i;

export type UnknownFileDeps = {
  foundStore: FoundFileStore;
  deletion: Pick<DeletionService, "findDeletionTime">;
  snapshots: Pick<SnapshotService, "adopt" | "markUnavailable">;
  clusters: Pick<ClusterService, "list" | "listFormerNames">;
  /** Deletes a snapshot, in the name of a destination. */
  remove: (snapshotId: string) => Promise<unknown>;
  clock: Clock;
};

/**
 * Adds the archives of other programs and of lost installations to the history. Each file is read once and stays where
 * it is. Rules neither count nor delete these snapshots.
 */
export function createUnknownFiles(deps: UnknownFileDeps) {
  const { foundStore, snapshots, clusters, clock } = deps;
  // One at a time, because reading an archive uses a whole core.
  const turns = createJobQueue(1);

  /** The cluster in one of Snapkeep's names. For other files, the destination's cluster, or the only existing one. */
  async function findClusterForFile({ clusterId }: DestinationRecord, copyName: CopyName | null) {
    const allClusters = await clusters.list();
    const formerNames = await clusters.listFormerNames();
    // Several names can have the same folder.
    const namesOfFolder = [...allClusters, ...formerNames].filter(
      ({ name }) => toSafeFolderName(name) === copyName?.cluster,
    );
    const namedClusters = namesOfFolder.map(({ name }) => findCluster(allClusters, formerNames, name));
    const matchingClusters = allClusters.filter((cluster) =>
      copyName === null ? cluster.id === (clusterId ?? cluster.id) : namedClusters.includes(cluster),
    );
    const matchedCluster = matchingClusters.length === 1 ? matchingClusters[0] : undefined;
    return {
      clusterId: matchedCluster?.id ?? null,
      clusterName: matchedCluster?.name ?? copyName?.cluster ?? "",
    };
  }

  async function importUnknownFile(
    destination: DestinationRecord,
    driver: Driver,
    file: ListedObject,
    turn: Turn,
  ): Promise<void> {
    const { name, changedAt } = file;
    const copyName = parseCopyName(name);
    const cluster = await findClusterForFile(destination, copyName);
    const row = {
      id: toFoundFileId(destination.id, name),
      destinationId: destination.id,
      objectName: name,
      ...cluster,
      isFound: true,
      copiedAt: changedAt,
      checkedAt: new Date(clock.nowMs()),
      said: null,
      startedAt: null,
      seenAt: null,
      leftSeenAt: null,
    };
    /** The row keeps the file from being read again. Pages only list it if it has a text. */
    const recordSkippedFile = async (text: string | null): Promise<void> => {
      const emptyFields = {
        snapshotId: "",
        datacenter: null,
        takenAt: changedAt,
        sha256: "",
        leftAt: changedAt,
      };
      const state = text === null ? "expired" : "damaged";
      await foundStore.put({
        ...row,
        ...emptyFields,
        bytes: BigInt(file.bytes),
        state,
        text: text && `Not a usable snapshot: ${text}`,
      });
    };
    const toGoodRow = (snapshot: AdoptedSnapshot): FoundFileRow => ({
      ...row,
      ...(snapshot.id === copyName?.snapshotId && { id: toCopyId(destination.id, snapshot.id) }),
      snapshotId: snapshot.id,
      datacenter: snapshot.datacenter,
      takenAt: snapshot.takenAt,
      bytes: snapshot.archiveBytes ?? 0n,
      sha256: snapshot.archiveSha256 ?? "",
      state: "good",
      leftAt: null,
      text: null,
    });
    try {
      if (!archiveName.test(name)) {
        const start = await turn.waitFor(readObjectStart(driver, name, startBytes));
        const { kind } = detectFileKind(start ?? Buffer.alloc(0));
        if (kind === "other") return await recordSkippedFile(null);
        if (kind === "wrapped")
          return await recordSkippedFile(`${name} is a packed file. Add it with snapkeep import.`);
      }
      const source = await turn.waitFor(driver.open(name));
      if (source === null) return;
      const leftAt = copyName && (await deps.deletion.findDeletionTime(copyName.snapshotId));
      if (copyName !== null && leftAt !== null) {
        // It stays out of the history, but is listed among the copies, from where a user can bring it back.
        const { report } = await inspectArchive(turn.streamYieldingTurnOnStall(source)).finally(() =>
          source.destroy(),
        );
        if (!report.ok) return await recordSkippedFile(report.findings[0]?.text ?? "The archive is invalid.");
        const { snapshotId: id, datacenter, takenAt } = copyName;
        const deletedSnapshot = {
          id,
          datacenter,
          takenAt,
          archiveBytes: BigInt(report.archiveBytes),
          archiveSha256: report.digests.archiveSha256,
        };
        return void (await foundStore.put({ ...toGoodRow(deletedSnapshot), id: row.id, leftAt }));
      }
      const auditFields = {
        action: "snapshot.import",
        by: destination.name,
        target: { id: null, label: name },
      };
      const adoption = await snapshots
        .adopt({
          ...cluster,
          source: turn.streamYieldingTurnOnStall(source),
          name,
          changedAt,
          own: copyName,
          destinationName: destination.name,
          foundIn: destination.id,
          signal: driver.signal,
          subject: createSystemSubject(auditFields),
          saveLocation: (snapshot, tx) => foundStore.put(toGoodRow(snapshot), tx),
        })
        .finally(() => source.destroy());
      if (adoption.kind === "known") await foundStore.put(toGoodRow(adoption.snapshot));
      if (adoption.kind === "bad") await recordSkippedFile(adoption.text);
    } catch (error) {
      // The file is damaged, or encrypted for another installation. All other errors concern the destination.
      if (!isAppError(error) || !["archive_invalid", "conflict"].includes(error.code)) throw error;
      await recordSkippedFile(error.code === "conflict" ? null : error.userMessage);
    }
  }

  return {
    async importFileInTurn(
      destination: DestinationRecord,
      driver: Driver,
      file: ListedObject,
    ): Promise<void> {
      const job = { system: destination.id, signal: driver.signal };
      await turns.run(job, (turn) => importUnknownFile(destination, driver, file, turn));
    },

    /** Handles snapshots whose only archive is gone, because it was deleted there or the destination was removed. */
    async removeOrMarkLostSnapshots(): Promise<void> {
      for (const { id, foundIn } of await foundStore.listSnapshotsWithoutArchive()) {
        if (foundIn === null) {
          const text = "The archive was stored only at a destination, and no copy of it is known.";
          await snapshots.markUnavailable(id, text);
          continue;
        }
        try {
          await deps.remove(id);
          await foundStore.forgetDeletion(id);
        } catch (error) {
          const code = isAppError(error) ? error.code : null;
          if (code === "not_found") continue;
          if (code !== "conflict") throw error;
          await snapshots.markUnavailable(id, "The archive was deleted at its destination.");
        }
      }
    },
  };
}
