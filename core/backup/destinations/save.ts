import type { z } from "zod";
import type { Tx } from "#core/engine/db/index.ts";
import {
  applyConfigChanges,
  type DriverConfig,
  formatDestinationLocation,
  keepSavedAddressingStyle,
} from "#core/engine/storage/contract.ts";
import { AppError, createNotFoundError } from "#core/kernel/errors.ts";
import { newDestinationId } from "#core/kernel/ids.ts";
import type { ManagedSettings } from "#core/kernel/settings/managed-settings.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { saveDestinationInput } from "./contract.ts";
import type { Drivers } from "./drivers.ts";
import type { createDestinationRules } from "./expiry/destination-rules.ts";
import { isDatabaseRecipient } from "./names.ts";
import { assertNothingLeftBehind } from "./ownership/move.ts";
import { assertNoOverlap } from "./ownership/no-overlap.ts";
import type { CopyStore, DestinationRecord } from "./store.ts";

type SaveInput = z.output<typeof saveDestinationInput>;

/** Saves the form of a destination, and decides what a changed location keeps of the old one. */
export function createDestinationSaver(deps: {
  /** The folder of the local archives. */
  archivesFolder: string;
  store: CopyStore;
  drivers: Drivers;
  own: ReturnType<typeof createDestinationRules>;
  clusters: ClusterService;
  managed: ManagedSettings;
  clock: SeenClock;
  requireDestination: (id: string) => Promise<DestinationRecord>;
}) {
  const { store, drivers, own, clusters, managed, clock, requireDestination } = deps;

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

  return {
    /**
     * Call it before `save`, outside of the transaction, which must not wait for a destination.
     * @param isSystem the settings file must not keep Snapkeep from starting. There, a wrong location ends in an alert.
     * @throws AppError if a new location overlaps with the archive folder, or lacks needed archives.
     */
    async assertLocationAllowed(input: SaveInput, { isSystem }: { isSystem: boolean }): Promise<void> {
      const before = input.id === undefined ? null : await requireDestination(input.id);
      const { savedConfig, config, isMoved } = resolveLocation(input, before);
      if (config === undefined || (savedConfig !== null && !isMoved)) return;
      await assertNoOverlap(config, deps.archivesFolder, { isSystem });
      if (before === null || !isMoved || isSystem) return;
      await assertNothingLeftBehind(deps, before, {
        ...before,
        sealedConfig: drivers.encryptConfig(before.id, config),
      });
    },

    async save(input: SaveInput, byName: string, tx: Tx) {
      const before = input.id === undefined ? null : await store.findDestination(input.id, tx);
      if (input.id !== undefined && before === null) throw createNotFoundError("destination");
      if (before !== null) managed.assertNotManaged(before.id);
      if (input.clusterId !== null) await clusters.get(input.clusterId);
      const { config: _config, placeChanges: _changes, rules: _rules, ...rest } = input;
      const { savedConfig, config, isMoved } = resolveLocation(input, before);
      const id = before?.id ?? newDestinationId();
      const sealedConfig = config === undefined ? before?.sealedConfig : drivers.encryptConfig(id, config);
      if (sealedConfig === undefined)
        throw new AppError({
          code: "invalid_input",
          field: "config",
          userMessage: "Enter the location of the destination.",
        });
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
        rulesJson: own.validateAndSerialize(input, before),
        since: before?.since ?? new Date(clock.seenMs()),
        // The new location can be a replica, with the marker of the old one.
        ...(before === null || isMoved
          ? { ...unmarked, nextMarker: before?.marker ?? before?.nextMarker ?? null }
          : pickOwnershipFields(before)),
        // After a change of the key or address, the time limit for alerts starts again.
        failingSince: null,
        placedAt: before === null || isMoved ? now : before.placedAt,
        byName,
        createdAt: before?.createdAt ?? now,
        updatedAt: now,
        seenAt: new Date(clock.seenMs()),
      };
      if (drivers.usesRuleBasedLocks(after)) await own.assertHasRulesForLocks(after);
      await store.putDestination(after, tx);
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
const isSameScope = (destination: DestinationRecord, other: SaveInput): boolean =>
  destination.clusterId === other.clusterId && destination.datacenter === other.datacenter;
const isSameLocation = (config: DriverConfig, other: DriverConfig): boolean =>
  formatDestinationLocation(config) === formatDestinationLocation(other);
