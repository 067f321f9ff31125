import type { Destination } from "#core/backup/destinations/contract.ts";
import type { createDrivers, DestinationRecord } from "#core/backup/destinations/index.ts";
import {
  type DatabaseUse,
  isDatabaseRecipient,
  toBackupSettingKey,
} from "#core/backup/destinations/names.ts";
import { type Database, readSetting, writeBookkeeping } from "#core/engine/db/index.ts";
import { formatDestinationLocation } from "#core/engine/storage/contract.ts";
import type { Env } from "#core/kernel/env.ts";

/** The state of the backups in one destination. */
type BackupState = NonNullable<Destination["backup"]>;

/** The state of the backups of Snapkeep's own database, by destination. */
export function createBackupStates(deps: {
  db: Database;
  env: Env;
  drivers: Pick<ReturnType<typeof createDrivers>, "isEncrypted" | "tryDecryptConfig">;
}) {
  const { prisma } = deps.db;
  const hasSecret = deps.env.SNAPKEEP_SECRET !== undefined;
  const faults = new Map<string, { text: string; destination: DestinationRecord }>();
  const readLastBackupTime = (id: string): Promise<string | null> =>
    readSetting(prisma, toBackupSettingKey(id));

  function findLocationText(destination: DestinationRecord): string | null {
    const config = deps.drivers.tryDecryptConfig(destination);
    return config && formatDestinationLocation(config);
  }
  /** Unchanged settings aren't parsed, because they can be unreadable. */
  const isSameLocation = (first: DestinationRecord, other: DestinationRecord): boolean =>
    first.sealedConfig === other.sealedConfig || findLocationText(first) === findLocationText(other);
  function findCurrentFault(destination: DestinationRecord): string | null {
    const fault = faults.get(destination.id);
    return fault !== undefined && isSameLocation(fault.destination, destination) ? fault.text : null;
  }

  async function readBackupState(destination: DestinationRecord): Promise<BackupState> {
    const { id } = destination;
    const needs = determineRestoreNeeds(deps.drivers.isEncrypted(destination), hasSecret);
    return { lastAt: await readLastBackupTime(id), fault: findCurrentFault(destination), needs };
  }
  async function readDatabaseUse(destination: DestinationRecord): Promise<DatabaseUse> {
    const { id, databaseChoice } = destination;
    if (!isDatabaseRecipient(destination)) return (await readLastBackupTime(id)) === null ? "none" : "left";
    return databaseChoice === "chosen" || databaseChoice === "inherited" ? databaseChoice : "automatic";
  }

  return {
    readLastBackupTime,
    readBackupState,
    readDatabaseUse,
    /** The backup doesn't count if the address was changed while it was written. */
    async noteBackupSucceeded(destination: DestinationRecord, at: Date): Promise<void> {
      const { id } = destination;
      faults.delete(id);
      await deps.db.transaction(async (tx) => {
        const current = await tx.destination.findUnique({ where: { id } });
        if (current !== null && isSameLocation(current, destination))
          await writeBookkeeping(deps.db, toBackupSettingKey(id), at.toISOString(), tx);
      });
    },
    noteFault: (destination: DestinationRecord, text: string): unknown =>
      faults.set(destination.id, { text, destination }),
    /** Call it when the destination has no backups any more. */
    async forget(id: string): Promise<void> {
      faults.delete(id);
      await prisma.setting.deleteMany({ where: { key: toBackupSettingKey(id) } });
    },
    readBackupStatus: async (
      destination: DestinationRecord,
    ): Promise<Pick<Destination, "backup" | "databaseUse">> => ({
      backup: isDatabaseRecipient(destination) ? await readBackupState(destination) : null,
      databaseUse: await readDatabaseUse(destination),
    }),
    async readDatabaseUseSummary(destination: DestinationRecord) {
      const { id, name, databaseChoice } = destination;
      const isRefused = databaseChoice === "refused";
      return {
        id,
        name,
        isRefused,
        use: await readDatabaseUse(destination),
        fault: findCurrentFault(destination),
      };
    },
  };
}

function determineRestoreNeeds(isEncrypted: boolean, hasSecret: boolean): BackupState["needs"] {
  if (isEncrypted) return hasSecret ? "kit and secret" : "kit";
  return hasSecret ? "secret" : "key";
}
