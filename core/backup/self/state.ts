import type { Destination } from "#core/backup/destinations/contract.ts";
import type { createDrivers, DestinationRecord } from "#core/backup/destinations/index.ts";
import { type DatabaseUse, getsDatabase } from "#core/backup/destinations/names.ts";
import { type Database, readSetting, writeSetting } from "#core/engine/db/index.ts";
import type { Env } from "#core/kernel/env.ts";

/** The state of the backups in one destination. */
type BackupState = NonNullable<Destination["backup"]>;
export const backupKeyOf = (id: string): string => `backup:${id}`;

/** The state of the backups of Snapkeep's own database, by destination. */
export function createBackupStates(deps: {
  db: Database;
  env: Env;
  drivers: Pick<ReturnType<typeof createDrivers>, "isEncrypted">;
}) {
  const { prisma } = deps.db;
  const hasSecret = deps.env.SNAPKEEP_SECRET !== undefined;
  const faults = new Map<string, string>();
  const lastAt = (id: string): Promise<string | null> => readSetting(prisma, backupKeyOf(id));

  async function stateOf(destination: DestinationRecord): Promise<BackupState> {
    const { id } = destination;
    const needs = needsOf(deps.drivers.isEncrypted(destination), hasSecret);
    return { lastAt: await lastAt(id), fault: faults.get(id) ?? null, needs };
  }
  async function databaseUseOf(destination: DestinationRecord): Promise<DatabaseUse> {
    const { id, databaseChoice } = destination;
    if (!getsDatabase(destination)) return (await lastAt(id)) === null ? "none" : "left";
    return databaseChoice === "chosen" || databaseChoice === "inherited" ? databaseChoice : "automatic";
  }

  return {
    lastAt,
    stateOf,
    databaseUseOf,
    noteDone(id: string, at: Date): Promise<void> {
      faults.delete(id);
      return writeSetting(prisma, backupKeyOf(id), at.toISOString());
    },
    noteFault: (id: string, text: string): unknown => faults.set(id, text),
    /** Call it when the destination has no backups any more. */
    async forget(id: string): Promise<void> {
      faults.delete(id);
      await prisma.setting.deleteMany({ where: { key: backupKeyOf(id) } });
    },
    viewOf: async (destination: DestinationRecord): Promise<Pick<Destination, "backup" | "databaseUse">> => ({
      backup: getsDatabase(destination) ? await stateOf(destination) : null,
      databaseUse: await databaseUseOf(destination),
    }),
    async standingOf(destination: DestinationRecord) {
      const { id, name, databaseChoice } = destination;
      const isRefused = databaseChoice === "refused";
      return { id, name, isRefused, use: await databaseUseOf(destination), fault: faults.get(id) ?? null };
    },
  };
}

function needsOf(isEncrypted: boolean, hasSecret: boolean): BackupState["needs"] {
  if (isEncrypted) return hasSecret ? "kit and secret" : "kit";
  return hasSecret ? "secret" : "key";
}
