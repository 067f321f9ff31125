import { formatDestinationLocation, toConfigFormFields } from "#core/engine/storage/contract.ts";
import { toRestoreLocation } from "#core/engine/storage/index.ts";
import { sumField } from "#core/kernel/collections/sum.ts";
import type { ManagedSettings } from "#core/kernel/settings/managed-settings.ts";
import type { Destination, DestinationHoldReason } from "./contract.ts";
import type { Drivers } from "./drivers.ts";
import { lostKeysText } from "./encryption/keys.ts";
import { parseDestinationRules } from "./expiry/destination-rules.ts";
import type { ListingTimes } from "./listing/listing-times.ts";
import { badCopyStates, type CopyState, type SharedLoss } from "./names.ts";
import type { CopyStore, DestinationRecord } from "./store.ts";
import { describeCopyFault, isOnHold } from "./views.ts";

const lostConfigText =
  "Its settings were encrypted with an instance key that is lost. Edit the destination and enter them again.";

/** A destination and its copies for pages, without secrets. */
export function createDestinationView(deps: {
  store: Pick<
    CopyStore,
    | "countByState"
    | "findLatestFault"
    | "countOlderSnapshots"
    | "countUnacceptedSnapshots"
    | "readUnencryptedFiles"
  >;
  drivers: Pick<
    Drivers,
    "isEncrypted" | "getEncryptionState" | "decryptKeys" | "tryDecryptConfig" | "describeUnresponsive"
  >;
  listingTimes: Pick<ListingTimes, "getSkippedFolders">;
  managed: ManagedSettings;
  /** For Snapkeep's database. */
  backups: {
    readBackupStatus(destination: DestinationRecord): Promise<Pick<Destination, "backup" | "databaseUse">>;
  };
  detectSharedLoss: (record: DestinationRecord) => Promise<SharedLoss | null>;
  findMount: (folder: string) => Promise<{ type: string } | null>;
}) {
  const { store, drivers, listingTimes, managed, backups, detectSharedLoss, findMount } = deps;
  return async (record: DestinationRecord): Promise<Destination> => {
    // The columns with a `_` are secret, or only for Snapkeep itself.
    const {
      sealedConfig: _sealedConfig,
      sealedKeys: _sealedKeys,
      databaseChoice: _databaseChoice,
      encryptionChoice: _encryptionChoice,
      since: _since,
      createdAt: _createdAt,
      updatedAt: _updatedAt,
      placedAt: _placedAt,
      marker: _marker,
      nextMarker: _nextMarker,
      heldFor,
      heldText,
      heldSince,
      failureText,
      ...shownColumns
    } = record;
    const counts = await store.countByState(record.id);
    const config = drivers.tryDecryptConfig(record);
    const unencryptedFiles = await store.readUnencryptedFiles(record.id);
    const isDestinationOnHold = isOnHold(record);
    const lostText =
      config === null ? lostConfigText : drivers.decryptKeys(record)?.areLost ? lostKeysText : null;
    const countCopies = (...states: CopyState[]) =>
      sumField(
        counts.filter(({ state }) => states.includes(state)),
        "_count",
      );
    const good = counts.find(({ state }) => state === "good");
    const [sharedLoss, mount] = await Promise.all([
      detectSharedLoss(record),
      config?.kind === "folder" ? findMount(config.path) : null,
    ]);
    return {
      ...shownColumns,
      // `place` is the text that pages show, and `location` is what the commands take.
      place: config === null ? "unknown" : formatDestinationLocation(config),
      location: config && toRestoreLocation(config),
      placeFields: config === null ? {} : toConfigFormFields(config),
      fixed: managed.getManagedReason(record.id),
      isSealed: drivers.isEncrypted(record),
      encryptionState: drivers.getEncryptionState(record),
      rules: parseDestinationRules(record),
      lostWith: sharedLoss,
      fileSystem: mount?.type ?? null,
      counts: {
        good: isDestinationOnHold ? 0 : countCopies("good"),
        waiting: countCopies("waiting", "copying") + (isDestinationOnHold ? countCopies("good") : 0),
        bad: countCopies(...badCopyStates),
      },
      searchedAt: record.searchedAt?.toISOString() ?? null,
      skippedFolders: listingTimes.getSkippedFolders(record),
      bytes: Number(good?._sum.bytes ?? 0n),
      older: await store.countOlderSnapshots(record),
      unaccepted: await store.countUnacceptedSnapshots(record.id),
      copiedAt: good?._max.copiedAt?.toISOString() ?? null,
      checkedAt: good?._min.checkedAt?.toISOString() ?? null,
      lockedUntil: good?._max.lockedUntil?.toISOString() ?? null,
      ...(await backups.readBackupStatus(record)),
      unencrypted: { copies: unencryptedFiles?.copies ?? 0, backupFiles: unencryptedFiles?.backupFiles ?? 0 },
      hold: !isDestinationOnHold
        ? null
        : {
            reason: heldFor as DestinationHoldReason,
            text: heldText ?? "",
            since: (heldSince ?? new Date(0)).toISOString(),
          },
      fault:
        lostText ??
        heldText ??
        drivers.describeUnresponsive(record) ??
        failureText ??
        describeCopyFault(await store.findLatestFault(record.id), true),
    };
  };
}
