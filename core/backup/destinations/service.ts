import type { z } from "zod";
import type { Deletion } from "#core/backup/deletion/index.ts";
import type { OldDatabase, RetentionService } from "#core/backup/retention/index.ts";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { Tx } from "#core/engine/db/index.ts";
import {
  changedConfig,
  type DriverConfig,
  locationWords,
  retypedConfig,
} from "#core/engine/storage/contract.ts";
import type { SeenClock } from "#core/kernel/clock.ts";
import { AppError, conflict, noSuch } from "#core/kernel/errors.ts";
import { newDestinationId, newSnapshotId } from "#core/kernel/ids.ts";
import type { Managed } from "#core/kernel/managed-settings.ts";
import { readTimeCursor, toTimePage } from "#core/kernel/time-pages.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import type { AuditSubject } from "#core/platform/audit/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { toAudited } from "./audited.ts";
import type {
  CopyPage,
  copyListInput,
  Destination,
  DestinationList,
  saveDestinationInput,
} from "./contract.ts";
import { createCoverage } from "./coverage.ts";
import { createDestinationView } from "./destination-view.ts";
import type { Drivers } from "./drivers.ts";
import { beginKeys, confirmKeys } from "./keys.ts";
import { createLostWith } from "./lost-with.ts";
import { assertNothingLeftBehind, onlyThereText } from "./move.ts";
import { badCopyStates, isForAll } from "./names.ts";
import { assertNoOverlap } from "./no-overlap.ts";
import { createOwnRules } from "./own-rules.ts";
import type { CopyRecord, CopyStore, DestinationRecord } from "./store.ts";
import { tryDriver } from "./transfer.ts";
import { toCopy } from "./views.ts";

/** Short, because the user waits for the result of a test. */
const trialMs = 60_000;

type SaveInput = z.output<typeof saveDestinationInput>;
export type CopyService = ReturnType<typeof createCopyService>;

/** Destinations and their copies, for users and programs. `copier.ts` does the work. */
export function createCopyService(deps: {
  /** The folder of the local archives. */
  archivesFolder: string;
  backsUpDatabase: boolean;
  store: CopyStore;
  drivers: Drivers;
  oldDatabase: Pick<OldDatabase, "read">;
  deletion: Pick<Deletion, "readCopy" | "removeTrial">;
  /** For Snapkeep's database. */
  backups: { viewOf(destination: DestinationRecord): Promise<Pick<Destination, "backup" | "databaseUse">> };
  clusters: ClusterService;
  snapshots: Pick<SnapshotService, "receiveUpload">;
  retention: Pick<RetentionService, "rulesAt">;
  managed: Managed;
  clock: SeenClock;
}) {
  const { store, drivers, clusters, snapshots, managed, clock } = deps;
  const own = createOwnRules(deps);
  const lostWithOf = createLostWith(deps.archivesFolder);
  const lostWith = (record: DestinationRecord) => lostWithOf(record.kind, drivers.knownConfigOf(record));
  const toView = createDestinationView({ ...deps, lostWith });

  async function find(id: string): Promise<DestinationRecord> {
    const found = await store.findDestination(id);
    if (found === null) throw noSuch("destination");
    return found;
  }
  async function findCopy(id: string): Promise<CopyRecord> {
    const found = await store.find(id);
    if (found === null) throw noSuch("copy");
    return found;
  }

  /** The entered location, if any, and whether it differs from the saved one. */
  function locationOf({ config: typed, placeChanges }: SaveInput, before: DestinationRecord | null) {
    const known = before === null ? null : drivers.knownConfigOf(before);
    const config =
      before === null || placeChanges === undefined
        ? typed && retypedConfig(known, typed)
        : changedConfig(drivers.configOf(before), placeChanges);
    return {
      known,
      config,
      isMoved: known !== null && config !== undefined && !isSameLocation(known, config),
    };
  }

  return {
    find,
    findCopy,
    toAudited: (record: DestinationRecord) => toAudited(drivers, record),
    list: async (): Promise<DestinationList> => ({
      destinations: await Promise.all((await store.destinations()).map(toView)),
      archivesFolder: deps.archivesFolder,
      backsUpDatabase: deps.backsUpDatabase,
    }),
    coverage: createCoverage({ store, drivers, lostWith, clock }),

    preview: own.preview,

    /** Call it before `save`, outside of the transaction. @throws AppError if a new location lacks needed archives. */
    async checkMove(input: SaveInput): Promise<void> {
      const before = input.id === undefined ? null : await find(input.id);
      const { config, isMoved } = locationOf(input, before);
      if (before === null || config === undefined || !isMoved) return;
      await assertNothingLeftBehind(deps, before, {
        ...before,
        sealedConfig: drivers.encrypt(before.id, config),
      });
    },

    async save(input: SaveInput, byName: string, tx: Tx) {
      const before = input.id === undefined ? null : await store.findDestination(input.id, tx);
      if (input.id !== undefined && before === null) throw noSuch("destination");
      if (before !== null) managed.assertFree(before.id);
      if (input.clusterId !== null) await clusters.get(input.clusterId);
      const { config: _config, placeChanges: _changes, rules: _rules, ...rest } = input;
      const { known, config, isMoved } = locationOf(input, before);
      const id = before?.id ?? newDestinationId();
      const sealedConfig = config === undefined ? before?.sealedConfig : drivers.encrypt(id, config);
      if (sealedConfig === undefined)
        throw new AppError({
          code: "invalid_input",
          field: "config",
          userMessage: "Enter the location of the destination.",
        });
      if (config !== undefined && (known === null || isMoved))
        await assertNoOverlap(config, deps.archivesFolder);
      const now = new Date(clock.nowMs());
      const after: DestinationRecord = {
        ...rest,
        id,
        kind: config?.kind ?? before?.kind ?? "folder",
        sealedConfig,
        sealedKeys: before?.sealedKeys ?? null,
        databaseChoice: before !== null && isSameScope(before, input) ? before.databaseChoice : null,
        searchedAt: before?.adopts && !isMoved ? before.searchedAt : null,
        searchText: null,
        rulesJson: own.jsonOf(input, before),
        since: before?.since ?? new Date(clock.seenMs()),
        // The new location can be a replica, with the marker of the old one.
        ...(before === null || isMoved
          ? { ...unmarked, nextMarker: before?.marker ?? before?.nextMarker ?? null }
          : markerOf(before)),
        // After a change of the key or address, the time limit for alerts starts again.
        failingSince: null,
        placedAt: before === null || isMoved ? now : before.placedAt,
        byName,
        createdAt: before?.createdAt ?? now,
        updatedAt: now,
        seenAt: new Date(clock.seenMs()),
      };
      if (drivers.locksByRules(after)) await own.assertToLockBy(after);
      await store.putDestination(after, tx);
      // Turning this off asks for all archives, also for those from before a restore of Snapkeep.
      if (before?.giveUpDays != null && after.giveUpDays === null) await store.forgetArchivesLost(tx);
      if (isMoved) await store.readAllAgain(id, { isMoved }, tx);
      return { before, after };
    },

    async remove(id: string, tx: Tx): Promise<DestinationRecord> {
      managed.assertFree(id);
      const { length } = await store.onlyThere(id);
      const advice =
        "Turn off “Remove older local archives” (if it is off, turn it on first), accept any unknown snapshots, and wait until the archives are back, or delete those snapshots.";
      if (length > 0) throw conflict(`${onlyThereText(length)} ${advice}`);
      return store.removeDestination(id, tx);
    },

    /** Confirms the location of a destination. All copies are then verified again. A hold may have ended meanwhile. */
    async confirm(id: string, tx: Tx): Promise<void> {
      const record = await find(id);
      const confirmed = { heldFor: "confirmed", heldText: null, placedAt: new Date(clock.nowMs()) } as const;
      await store.putDestination({ ...record, ...confirmed }, tx);
      await store.readAllAgain(id, { isMoved: false }, tx);
    },

    /** From now on, the rules apply to the snapshots with Snapkeep's names that were found there. */
    async accept(id: string, tx: Tx): Promise<void> {
      if ((await store.accept((await find(id)).id, tx)) === 0)
        throw conflict("The destination has no snapshots that wait to be accepted.");
    },

    /** Decides whether a destination that isn't for all clusters gets Snapkeep's database. */
    async chooseDatabase(id: string, getsDatabase: boolean, tx: Tx) {
      const before = await find(id);
      if (!deps.backsUpDatabase) throw conflict("Snapkeep doesn't back up a database on PostgreSQL.");
      if (isForAll(before)) throw conflict("A destination for all clusters always gets Snapkeep's database.");
      const after: DestinationRecord = { ...before, databaseChoice: getsDatabase ? "chosen" : "refused" };
      await store.putDestination(after, tx);
      return { before, after };
    },

    /** Makes new keys. @returns the recovery kit's, which is kept nowhere. */
    async beginKeys(id: string, tx: Tx): Promise<string> {
      const record = await find(id);
      const { keys, recoveryIdentity } = await beginKeys(drivers.keysOf(record));
      await store.putDestination({ ...record, sealedKeys: drivers.encryptKeys(id, keys) }, tx);
      return recoveryIdentity;
    },
    /** Enables encryption for new copies and replaces the existing ones. */
    async confirmKeys(id: string, typed: string, tx: Tx): Promise<void> {
      const record = await find(id);
      const before = drivers.keysOf(record);
      const keys = await confirmKeys(before, typed);
      const now = new Date(clock.nowMs());
      await store.putDestination({ ...record, placedAt: now, sealedKeys: drivers.encryptKeys(id, keys) }, tx);
      // Copies that only the lost keys can decrypt are created again or marked as lost.
      if (before?.areLost) await store.readAllAgain(id, { isMoved: false }, tx);
      const seenAfter = new Date((await deps.oldDatabase.read(tx))?.seenMs ?? 0);
      await store.encryptAll(id, { now, seenAfter }, tx);
    },

    /** Retries waiting copies within seconds. */
    async retry(id: string, tx: Tx): Promise<void> {
      await store.retry((await find(id)).id, new Date(clock.nowMs()), tx);
    },
    /** Also copies all existing snapshots. */
    async copyOlder(id: string, tx: Tx): Promise<void> {
      await store.putDestination(
        { ...(await find(id)), since: new Date(0), placedAt: new Date(clock.nowMs()) },
        tx,
      );
    },

    /** Writes, reads and deletes a test object. @throws AppError with what the destination doesn't allow. */
    async test(id: string): Promise<void> {
      const record = await find(id);
      const driver = await drivers.open(record, AbortSignal.timeout(trialMs));
      try {
        await tryDriver(deps.deletion, driver, { isEncrypted: drivers.isEncrypted(record) });
      } finally {
        driver.close();
      }
    },

    /** @param isInFull include the destinations' own words. */
    async page(input: z.output<typeof copyListInput>, reach: Reach, isInFull: boolean): Promise<CopyPage> {
      const { cursor, limit, bad, ...of } = input;
      const where = {
        ...of,
        ...(bad === true ? { state: { in: [...badCopyStates] }, leftAt: null } : {}),
      };
      const found = await store.page(where, readTimeCursor(cursor), limit, reach);
      const { rows, nextCursor } = toTimePage(found, limit, ({ takenAt }) => takenAt);
      const destinations = (await store.destinations()).map(async (record) => ({
        record,
        isElsewhere: (await lostWith(record)) === null,
      }));
      const all = new Map((await Promise.all(destinations)).map((one) => [one.record.id, one]));
      return {
        rows: rows.map((row) => toCopy(row, all.get(row.destinationId), isInFull)),
        nextCursor,
      };
    },

    /** Adds a copy of a deleted snapshot to the history again, after it verifies. */
    async bringBack(
      id: string,
      subject: AuditSubject,
      by: { userId: string | null; name: string },
    ): Promise<string> {
      const copy = await findCopy(id);
      if (copy.leftAt === null) throw conflict("The snapshot is already in the history.");
      const driver = await drivers.open(await find(copy.destinationId), new AbortController().signal);
      try {
        const source = await driver.open(copy.objectName, copy.version);
        if (source === null) throw conflict("The copy is missing.");
        const snapshotId = newSnapshotId();
        const context = {
          fileName: `${copy.snapshotId}.snap`,
          bytes: Number(copy.bytes),
          clusterId: copy.clusterId,
          clusterName: copy.clusterName,
          datacenter: copy.datacenter,
          note: `restored from a copy, was ${copy.snapshotId}`,
          pin: true,
          byName: by.name,
          requestId: subject.request.requestId,
        };
        const upload = {
          id: snapshotId,
          context,
          source,
          correlationId: subject.correlationId,
          userId: by.userId,
        };
        await snapshots
          .receiveUpload(upload, { ...subject, action: "snapshot.upload" })
          .finally(() => source.destroy());
        return snapshotId;
      } finally {
        driver.close();
      }
    },
  };
}

const unmarked = { marker: null, heldFor: null, heldText: null, heldSince: null };
const markerOf = ({ marker, nextMarker, heldFor, heldText, heldSince }: DestinationRecord) => ({
  marker,
  nextMarker,
  heldFor,
  heldText,
  heldSince,
});
const isSameScope = (one: DestinationRecord, other: SaveInput): boolean =>
  one.clusterId === other.clusterId && one.datacenter === other.datacenter;
const isSameLocation = (one: DriverConfig, other: DriverConfig): boolean =>
  locationWords(one) === locationWords(other);
