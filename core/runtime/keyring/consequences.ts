import { readdirSync } from "node:fs";
import path from "node:path";
import { parseDestinationKeys } from "#core/backup/destinations/index.ts";
import { isDatabaseRecipient, toBackupSettingKey } from "#core/backup/destinations/names.ts";
import { databaseName } from "#core/backup/self/index.ts";
import {
  computeKeyMark,
  type Database,
  listOldKeyFiles,
  readKeyFileMark,
  toKeyFilePath,
} from "#core/engine/db/index.ts";
import {
  formatDestinationLocation,
  hasDestinationSecret,
  parseStoredDriverConfig,
} from "#core/engine/storage/contract.ts";
import { encryptedColumns } from "#core/kernel/encryption/encrypted-columns.ts";
import { tryDecryptSecret } from "#core/kernel/encryption/secret-box.ts";
import { parseIfJson } from "#core/kernel/stored-json.ts";
import { channelConfig } from "#core/monitoring/channels/contract.ts";
import type { Keyring } from "./keyring.ts";

/** What an administrator has to know after a rotation. It contains no secrets. */
export type RotationConsequences = Awaited<ReturnType<typeof readRotationConsequences>>;

export async function readRotationConsequences(
  { db, dataFolder }: { db: Database; dataFolder: string },
  box: Keyring,
) {
  const { prisma } = db;
  const files = [toKeyFilePath(dataFolder), ...listOldKeyFiles(dataFolder)];
  const findKeyFileByMark = (mark: string) => files.find((file) => readKeyFileMark(file) === mark) ?? null;
  const backups = await prisma.auditEntry.findMany({
    where: { action: "records.backup" },
    orderBy: { entry: "asc" },
  });
  const apps = await prisma.twoFactor.findMany({ include: { user: true } });
  return {
    database: db.dialect.database,
    /** The file with the new key; null: it is set as SNAPKEEP_SECRET. */
    keyFile: findKeyFileByMark(computeKeyMark(box)),
    /** Oldest first. */
    oldKeys: box.generations.earlier.map(({ at, mark }) => ({ until: at, file: findKeyFileByMark(mark) })),
    /** When `snapkeep backup` wrote a file, as far as the audit log in the database reaches. */
    backupFileTimes: backups.map(({ at }) => at.toISOString()),
    upgradeCopies: readdirSync(dataFolder)
      .filter((name) => name.startsWith(`${databaseName}.before-`) && /\d$/.test(name))
      .map((name) => path.join(dataFolder, name)),
    clusters: await readClusterSecretFacts(db),
    destinations: await readDestinationSecretFacts(db, box),
    channels: await listChannelsWithSecrets(db, box),
    usersWithApps: apps.map(({ user }) => user.username ?? user.name).sort(),
    /** They don't depend on the key, and no user's removal ends them. */
    commandLineTokens: await prisma.apiToken.count({ where: { makerId: null, revokedAt: null } }),
  };
}

async function readClusterSecretFacts({ prisma }: Database) {
  return (await prisma.cluster.findMany({ orderBy: { name: "asc" } })).map((cluster) => ({
    name: cluster.name,
    isFromEnvironment: cluster.source === "environment",
    hasToken: cluster.sealedToken !== null,
    hasHttpAuth: cluster.sealedHttpAuth !== null,
    hasClientKey: cluster.sealedClientKey !== null,
  }));
}

async function readDestinationSecretFacts({ prisma }: Database, box: Keyring) {
  const contexts = encryptedColumns.Destination;
  const backedUp = await prisma.setting.findMany({ where: { key: { startsWith: toBackupSettingKey("") } } });
  return (await prisma.destination.findMany({ orderBy: { name: "asc" } })).map((row) => {
    const text = tryDecryptSecret(box, row.sealedConfig, contexts.sealedConfig(row.id));
    const keys =
      row.sealedKeys === null ? null : tryDecryptSecret(box, row.sealedKeys, contexts.sealedKeys(row.id));
    const config = text === null ? null : parseStoredDriverConfig(text);
    const fields = Object.entries(config ?? {}).map(([name, value]) => [name, String(value ?? "")]);
    return {
      name: row.name,
      location: config === null ? null : formatDestinationLocation(config),
      hasBackups: isDatabaseRecipient(row) || backedUp.some(({ key }) => key === toBackupSettingKey(row.id)),
      hasAccessKey: hasDestinationSecret(Object.fromEntries(fields)),
      isEncrypted: keys !== null && parseDestinationKeys(keys).used.length > 0,
    };
  });
}

/** The names of the channels that have a secret. For most kinds, the URL is a secret. */
async function listChannelsWithSecrets({ prisma }: Database, box: Keyring): Promise<string[]> {
  const channels = await prisma.channel.findMany({ orderBy: { name: "asc" } });
  const channelsWithSecrets = channels.filter(({ id, sealedConfig }) => {
    const text = tryDecryptSecret(box, sealedConfig, encryptedColumns.Channel.sealedConfig(id));
    if (text === null) return false;
    const config = channelConfig.safeParse(parseIfJson(text)).data;
    if (config?.kind === "email") return Boolean(config.password);
    if (config?.kind === "consul") return Boolean(config.token);
    return true;
  });
  return channelsWithSecrets.map(({ name }) => name);
}
