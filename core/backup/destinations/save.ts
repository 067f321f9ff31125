import path from "node:path";
import type { z } from "zod";
import { newRulesDefaults } from "#core/backup/retention/contract.ts";
import type { Tx } from "#core/engine/db/index.ts";
import {
  applyConfigChanges,
  type DriverConfig,
  driverConfigEdit,
  formatDestinationLocation,
  keepSavedAddressingStyle,
} from "#core/engine/storage/contract.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import {
  createConflictError,
  createFieldError,
  createNotFoundError,
  isAppError,
} from "#core/kernel/errors.ts";
import { newDestinationId } from "#core/kernel/ids.ts";
import {
  completeEdit,
  keepDatacenterInSameCluster,
  omitUndefined,
} from "#core/kernel/operations/edit-input.ts";
import { isSameScope } from "#core/kernel/operations/scope.ts";
import { listUnknownFields, refuseUnknownFields } from "#core/kernel/operations/unknown-fields.ts";
import type { ManagedSettings } from "#core/kernel/settings/managed-settings.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { type editDestinationInput, isDatabaseRecipient, saveDestinationInput } from "./contract.ts";
import type { Drivers } from "./drivers.ts";
import { applyEncryptionField, createEncryptionError } from "./encryption/choice.ts";
import type { DestinationKeys } from "./encryption/keys.ts";
import { type createDestinationRules, parseDestinationRules } from "./expiry/destination-rules.ts";
import { assertNothingLeftBehind, listSnapshotsLeftBehind } from "./ownership/move.ts";
import { assertNoOverlap } from "./ownership/no-overlap.ts";
import type { CopyStore, DestinationRecord } from "./store.ts";

type SaveInput = z.output<typeof saveDestinationInput>;
type Edit = z.output<typeof editDestinationInput>;
type Saver = {
  byName: string;
  /** Nobody is there to answer a refusal. The destination is enabled, but only read. */
  mayAwaitEncryption: boolean;
  /** The settings file must not keep Snapkeep from starting. Its second destination for a location is put on hold. */
  isSystem: boolean;
};

/** Saves the form of a destination, and decides what a changed location keeps of the old one. */
export function createDestinationSaver(deps: {
  /** The folder of the local archives. */
  archivesFolder: string;
  archives: Pick<ArchiveStore, "list">;
  store: CopyStore;
  drivers: Drivers;
  own: ReturnType<typeof createDestinationRules>;
  clusters: ClusterService;
  managed: ManagedSettings;
  clock: SeenClock;
  requireDestination: (id: string) => Promise<DestinationRecord>;
  replaceCopiesForNewKeys: (id: string, oldKeys: DestinationKeys | null, tx: Tx) => Promise<void>;
}) {
  const { store, drivers, own, clusters, managed, clock, requireDestination } = deps;

  function completeDestinationEdit(edit: Edit, before: DestinationRecord | null): SaveInput {
    const savedConfig = before && drivers.tryDecryptConfig(before);
    if (before !== null)
      refuseUnknownFields(
        listUnknownFields(driverConfigEdit, { ...edit.placeChanges, kind: before.kind }, ["placeChanges"]),
      );
    const config =
      edit.config !== undefined && edit.config.kind === savedConfig?.kind
        ? applyConfigChanges(savedConfig, omitUndefined(edit.config))
        : edit.config;
    const savedRules = (before && parseDestinationRules(before)) ?? newRulesDefaults;
    const rules = edit.rules && { ...savedRules, ...omitUndefined(edit.rules) };
    const saved = before && keepDatacenterInSameCluster(before, edit);
    return completeEdit(saveDestinationInput, saved, { ...edit, config, rules });
  }

  /** The entered location, if any, and whether it differs from the saved one. */
  function resolveLocation(
    { config: enteredConfig, placeChanges }: SaveInput,
    before: DestinationRecord | null,
  ) {
    const savedConfig = before === null ? null : drivers.tryDecryptConfig(before);
    const config =
      before === null || placeChanges === undefined
        ? enteredConfig && keepSavedAddressingStyle(savedConfig, enteredConfig)
        : applyConfigChanges(drivers.decryptConfig(before), placeChanges);
    return {
      savedConfig,
      config,
      isMoved: savedConfig !== null && config !== undefined && !isSameLocation(savedConfig, config),
    };
  }

  async function assertLocationFree(id: string, config: DriverConfig): Promise<void> {
    const other = (await store.listDestinations()).find((destination) => {
      const otherConfig = drivers.tryDecryptConfig(destination);
      return (
        destination.id !== id && otherConfig !== null && toLocationKey(otherConfig) === toLocationKey(config)
      );
    });
    if (other === undefined) return;
    throw createConflictError(`The destination ${other.name} (${other.id}) already uses this location.`);
  }

  return {
    /**
     * Call it before `save`, outside of the transaction, which must not wait for a destination.
     * @param isSystem the settings file must not keep Snapkeep from starting. It asks `listSnapshotsLeftByMove` first.
     * @throws AppError if a new location overlaps with the archive folder, or lacks needed archives.
     */
    async assertLocationAllowed(edit: Edit, { isSystem }: { isSystem: boolean }): Promise<void> {
      const before = edit.id === undefined ? null : await requireDestination(edit.id);
      const { savedConfig, config, isMoved } = resolveLocation(completeDestinationEdit(edit, before), before);
      if (config === undefined || (savedConfig !== null && !isMoved)) return;
      await assertNoOverlap(config, deps.archivesFolder, { isSystem });
      if (before === null || !isMoved || isSystem) return;
      await assertNothingLeftBehind(deps, before, {
        ...before,
        sealedConfig: drivers.encryptConfig(before.id, config),
      });
    },

    /**
     * The snapshots whose only archive an edit's new location lacks. null: the edit is no move.
     * @param movedIds destinations that move in the same step, so that their copies don't count.
     */
    async listSnapshotsLeftByMove(edit: Edit, movedIds: readonly string[]): Promise<string[] | null> {
      const before = await requireDestination(edit.id ?? "");
      let config: DriverConfig | undefined;
      try {
        const location = resolveLocation(completeDestinationEdit(edit, before), before);
        // After a lost key, the old location is unknown, and the entry has to be saved again.
        if (location.isMoved) config = location.config;
      } catch (error) {
        // Saving refuses it, too.
        if (!isAppError(error)) throw error;
      }
      if (config === undefined) return null;
      const after = { ...before, sealedConfig: drivers.encryptConfig(before.id, config) };
      return listSnapshotsLeftBehind(deps, before, after, movedIds);
    },

    async save(edit: Edit, { byName, mayAwaitEncryption, isSystem }: Saver, tx: Tx) {
      const before = edit.id === undefined ? null : await store.findDestination(edit.id, tx);
      if (edit.id !== undefined && before === null) throw createNotFoundError("destination");
      const input = completeDestinationEdit(edit, before);
      if (before !== null) managed.assertNotManaged(before.id);
      // An entry outlives its cluster, and can still be edited then.
      if (input.clusterId !== null && input.clusterId !== before?.clusterId)
        await clusters.get(input.clusterId);
      const { config: _config, placeChanges: _changes, rules: _rules, encryption, ...rest } = input;
      const { savedConfig, config, isMoved } = resolveLocation(input, before);
      const id = before?.id ?? newDestinationId();
      if (config !== undefined && (before === null || isMoved) && !isSystem)
        await assertLocationFree(id, config);
      const sealedConfig = config === undefined ? before?.sealedConfig : drivers.encryptConfig(id, config);
      if (sealedConfig === undefined)
        throw createFieldError("config", "Enter the location of the destination.");
      const savedKeys = before && drivers.decryptKeys(before);
      const { choice, newKeys } = await applyEncryptionField(
        encryption,
        before && { choice: before.encryptionChoice, keys: savedKeys },
      );
      if (choice === "awaited" && input.enabled && !before?.enabled && !mayAwaitEncryption)
        throw createEncryptionError(
          'Copies contain Consul\'s tokens and secrets. Set "encryption" to an age public key or "none", or encrypt the destination with a recovery kit before you enable it.',
        );
      const now = new Date(clock.nowMs());
      const after: DestinationRecord = {
        ...rest,
        id,
        kind: config?.kind ?? before?.kind ?? "folder",
        sealedConfig,
        sealedKeys: newKeys === null ? (before?.sealedKeys ?? null) : drivers.encryptKeys(id, newKeys),
        encryptionChoice: choice,
        databaseChoice: before !== null && isSameScope(before, input) ? before.databaseChoice : null,
        searchedAt: before?.adopts && !isMoved ? before.searchedAt : null,
        searchText: null,
        rulesJson: own.validateAndSerialize(input, before),
        since: before?.since ?? new Date(clock.seenMs()),
        // The new location can be a replica, with the marker of the old one.
        ...(before === null || isMoved
          ? { ...unmarked, nextMarker: before?.marker ?? before?.nextMarker ?? null }
          : pickOwnershipFields(before)),
        // After a change of the key or address, the time limit for alerts starts again.
        failingSince: null,
        failureText: null,
        placedAt: before === null || isMoved || newKeys !== null ? now : before.placedAt,
        byName,
        createdAt: before?.createdAt ?? now,
        updatedAt: now,
        seenAt: new Date(clock.seenMs()),
      };
      if (drivers.usesRuleBasedLocks(after)) await own.assertHasRulesForLocks(after);
      await store.putDestination(after, tx);
      await store.retryWaitingCopies(id, now, tx);
      if (newKeys !== null) await deps.replaceCopiesForNewKeys(id, savedKeys, tx);
      // Turning this off asks for all archives, also for those from before a restore of Snapkeep.
      if (before?.giveUpDays != null && after.giveUpDays === null) await store.forgetArchivesLost(tx);
      if (isMoved) await store.markAllUnverified(id, { isMoved }, tx);
      // After a lost key, the old location is unknown.
      const mayBeMoved = isMoved || (before !== null && savedConfig === null && config !== undefined);
      // A destination that no longer gets the database keeps its warning, because a replica has the backups, too.
      if (mayBeMoved && isDatabaseRecipient(after)) await store.forgetBackup(id, tx);
      return { before, after };
    },
  };
}

const unmarked = { marker: null, heldFor: null, heldText: null, heldSince: null };
const pickOwnershipFields = ({ marker, nextMarker, heldFor, heldText, heldSince }: DestinationRecord) => ({
  marker,
  nextMarker,
  heldFor,
  heldText,
  heldSince,
});
const isSameLocation = (config: DriverConfig, other: DriverConfig): boolean =>
  formatDestinationLocation(config) === formatDestinationLocation(other);
/** A location with another address, such as a link to a folder, is only recognized by its marker. */
export const toLocationKey = (config: DriverConfig): string =>
  config.kind === "folder" ? path.resolve(config.path) : formatDestinationLocation(config);
