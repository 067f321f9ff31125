import { archivesLostKey } from "#core/backup/snapshots/names.ts";
import { type Database, readSetting, type Tx, writeSetting } from "#core/engine/db/index.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { sortByName } from "#core/kernel/text/compare-names.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { type UnencryptedFiles, unencryptedFiles } from "../encryption/unencrypted.ts";
import { type DestinationHoldState, toBackupSettingKey } from "../names.ts";

const storedUnencrypted = defineStoredJson(
  "the list of unencrypted files in a destination",
  unencryptedFiles,
);

export type DestinationRecord = Awaited<ReturnType<Tx["destination"]["findFirstOrThrow"]>>;

const installationKey = "installation";
const toUnencryptedSettingKey = (id: string): string => `unencrypted:${id}`;

/** The rows of destinations, with their markers and holds. */
export function createDestinationStore({ prisma }: Pick<Database, "prisma">) {
  const clearFailing = (id: string) =>
    prisma.destination.updateMany({
      where: { id, NOT: { failingSince: null } },
      data: { failingSince: null, failureText: null },
    });
  return {
    listDestinations: () => prisma.destination.findMany({ orderBy: { name: "asc" } }).then(sortByName),
    findDestination: (id: string, tx: Tx = prisma) => tx.destination.findUnique({ where: { id } }),
    putDestination: (row: DestinationRecord, tx: Tx) =>
      tx.destination.upsert({ where: { id: row.id }, create: row, update: row }),
    /** Deletes only the rows; the copies stay. */
    async removeDestination(id: string, tx: Tx): Promise<DestinationRecord> {
      await tx.copy.deleteMany({ where: { destinationId: id } });
      return tx.destination.delete({ where: { id } });
    },

    /** When archives were last lost with their folder. */
    readArchiveLossTime: async (): Promise<Date> =>
      new Date((await readSetting(prisma, archivesLostKey)) ?? 0),
    forgetArchivesLost: (tx: Tx) => tx.setting.deleteMany({ where: { key: archivesLostKey } }),
    forgetBackup: (id: string, tx: Tx = prisma) =>
      tx.setting.deleteMany({ where: { key: toBackupSettingKey(id) } }),
    /** The id of this installation, which its markers carry. */
    async readOrCreateInstallationId(createId: () => string): Promise<string> {
      const storedId = await readSetting(prisma, installationKey);
      if (storedId !== null) return storedId;
      // Destinations start at the same time. The first id must stay, because a marker may already have it.
      const key = installationKey;
      const create = { key, value: createId() };
      return (await prisma.setting.upsert({ where: { key }, create, update: { key } })).value;
    },
    /** What the last listing of an encrypted destination found. null: everything is encrypted. */
    async readUnencryptedFiles(id: string): Promise<UnencryptedFiles | null> {
      const text = await readSetting(prisma, toUnencryptedSettingKey(id));
      return storedUnencrypted.readOr(text, null);
    },
    async noteUnencrypted(id: string, files: UnencryptedFiles | null): Promise<void> {
      if (files === null) await prisma.setting.deleteMany({ where: { key: toUnencryptedSettingKey(id) } });
      else await writeSetting(prisma, toUnencryptedSettingKey(id), JSON.stringify(files));
    },
    /** Does nothing if an administrator has confirmed the location since the destination was read. */
    putOnHold: (
      { id, heldFor }: DestinationRecord,
      holdState: DestinationHoldState,
      heldText: string,
      heldSince: Date,
    ) =>
      prisma.destination.updateMany({
        where: { id, heldFor },
        data: { heldFor: holdState, heldText, heldSince },
      }),
    endHold: ({ id, heldFor, sealedConfig }: DestinationRecord) =>
      prisma.destination.updateMany({
        where: { id, heldFor, sealedConfig },
        data: { heldFor: null, heldText: null, heldSince: null },
      }),
    /** Does nothing if the address has changed since the destination was read. */
    setMarker: (
      { id, sealedConfig }: DestinationRecord,
      data: Partial<Pick<DestinationRecord, "marker" | "nextMarker">>,
    ) => prisma.destination.updateMany({ where: { id, sealedConfig }, data }),
    /** Snapkeep doesn't read the copies of a disabled destination. They stop counting when the first check is a day late. */
    async holdIfChecksOverdue({ id, heldFor, checkDays }: DestinationRecord, now: Date): Promise<void> {
      const checkedAt = { lt: new Date(now.getTime() - (checkDays + 1) * dayMs) };
      const where = { destinationId: id, state: "good", checkedAt } as const;
      if (heldFor !== null || (await prisma.copy.findFirst({ where, select: { id: true } })) === null) return;
      const heldText = "The destination is disabled, so Snapkeep no longer checks its copies.";
      await prisma.destination.updateMany({
        where: { id, heldFor, enabled: false },
        data: { heldFor: "unreachable", heldText, heldSince: now },
      });
    },
    /** A destination has its last error until its next success. */
    async noteFailing(id: string, failingSince: Date, failureText: string): Promise<void> {
      await prisma.destination.updateMany({ where: { id, failingSince: null }, data: { failingSince } });
      const where = { id, OR: [{ failureText: null }, { NOT: { failureText } }] };
      await prisma.destination.updateMany({ where, data: { failureText } });
    },
    clearFailing,
    /** Call it when the destination has responded. It works again if no copy has failed since. */
    async clearFailingIfNoCopyFailed(id: string): Promise<void> {
      const failed = await prisma.copy.count({
        where: { destinationId: id, state: "waiting", attempts: { gt: 0 } },
      });
      if (failed === 0) await clearFailing(id);
    },
  };
}
