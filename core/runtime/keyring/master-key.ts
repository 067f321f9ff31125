import { randomBytes } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import {
  computeMarkFromKey,
  type Database,
  finishKeyFileRotation,
  finishRotationAndMatchKeyFile,
  listOldKeyFiles,
  readKeyFileMark,
  readKeyMark,
  toKeyFilePath,
  writeKeyMark,
} from "#core/engine/db/index.ts";
import { createSecretBox, type SecretBox } from "#core/kernel/encryption/secret-box.ts";
import { type Env, secretCharsMin } from "#core/kernel/env.ts";
import { AppError, createConflictError } from "#core/kernel/errors.ts";
import { inheritFolderOwner, makePrivateIfOwn } from "#core/kernel/files/owner.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Keyring, readKeyring } from "./keyring.ts";

type Installation = { env: Env; dataFolder: string };

export const generateInstanceKey = (): string => randomBytes(32).toString("base64url");

/**
 * The keys of the server. The instance key is created at the first start, and only a rotation replaces it. Entries of the
 * audit log signed with another key would break the chain forever, like manipulated ones.
 * @throws AppError `conflict` if the database has another key, unless SNAPKEEP_KEY_LOST confirms that it is lost.
 */
export async function loadServerKeyring(
  installation: Installation & { db: Database; log: Logger },
): Promise<Keyring> {
  const { env, dataFolder, db, log } = installation;
  const keyMark = await readKeyMark(db);
  const isLost = env.SNAPKEEP_KEY_LOST === true;
  const key = readOrCreateInstanceKey(installation, keyMark, keyMark === null || isLost);
  if (key !== null && computeMarkFromKey(key) === keyMark) {
    if (isLost) log.warn("SNAPKEEP_KEY_LOST is set, but the key is correct; remove this setting");
    return readKeyring(db, key);
  }
  if (key === null || (keyMark !== null && !isLost)) throw createWrongKeyError(installation, keyMark);
  await writeKeyMark(db, computeMarkFromKey(key));
  if (keyMark !== null)
    log.error(
      { dataFolder },
      "SNAPKEEP_KEY_LOST: using a new instance key. The audit log hash chain is broken here, and Consul tokens have to be entered again",
    );
  return readKeyring(db, key);
}

/**
 * Checks the key before the database is migrated, so that the previous version can still use it after a mistake.
 * @throws AppError `conflict`
 */
export function assertKeyMatchesMark(installation: Installation, keyMark: string | null): void {
  if (keyMark === null || installation.env.SNAPKEEP_KEY_LOST === true) return;
  const key = readOrCreateInstanceKey(installation, keyMark, false);
  if (key === null || computeMarkFromKey(key) !== keyMark) throw createWrongKeyError(installation, keyMark);
}

/**
 * Loads the keyring for a command, which neither creates nor changes the key.
 * @throws AppError `conflict`
 */
export const keyOfCommand = async (installation: Installation & { db: Database }): Promise<Keyring> =>
  readKeyring(installation.db, await readVerifiedInstanceKey(installation));

/** @throws AppError `conflict` if it isn't that of the database. */
export async function readVerifiedInstanceKey(
  installation: Installation & { db: Database },
): Promise<string> {
  const keyMark = await readKeyMark(installation.db);
  const key = readOrCreateInstanceKey(installation, keyMark, false);
  if (key !== null && (keyMark === null || computeMarkFromKey(key) === keyMark)) return key;
  throw createWrongKeyError(installation, keyMark);
}

/** The key for a waiting instance; null until the first instance has created it. */
export function readStandbyKey(installation: Installation): SecretBox | null {
  const key = readOrCreateInstanceKey(installation, null, false);
  return key === null ? null : createSecretBox(key);
}

/**
 * Uses SNAPKEEP_SECRET, or else the key file; null if there is neither and none may be created.
 * @param keyMark the mark in the database
 */
function readOrCreateInstanceKey(
  { env, dataFolder }: Installation,
  keyMark: string | null,
  mayCreate: boolean,
): string | null {
  if (env.SNAPKEEP_SECRET !== undefined) return env.SNAPKEEP_SECRET;
  finishKeyFileRotation(dataFolder, keyMark);
  const file = toKeyFilePath(dataFolder);
  if (!existsSync(file)) {
    if (!mayCreate) return null;
    writeFileSync(file, `${generateInstanceKey()}\n`, { mode: 0o600, flag: "wx" });
    inheritFolderOwner(file);
  }
  makePrivateIfOwn(file);
  return requireLongSecret(readFileSync(file, "utf8").trim(), file);
}

function requireLongSecret(secret: string, where: string): string {
  if (secret.length >= secretCharsMin) return secret;
  throw new AppError("invalid_input", `${where} must have at least ${secretCharsMin} characters.`);
}

function createWrongKeyError({ env, dataFolder }: Installation, keyMark: string | null): AppError {
  const file = toKeyFilePath(dataFolder);
  return createConflictError(
    `The database in ${dataFolder} was encrypted with another key. ${describeKeyLookup(env, file)} ${describeKeyRemedy({ env, dataFolder }, keyMark)}`,
  );
}

function describeKeyLookup(env: Env, file: string): string {
  if (env.SNAPKEEP_SECRET !== undefined) return "The key in SNAPKEEP_SECRET doesn't match.";
  return existsSync(file)
    ? `SNAPKEEP_SECRET is not set, and the key in ${file} doesn't match.`
    : `SNAPKEEP_SECRET is not set, and ${file} doesn't exist.`;
}

function describeKeyRemedy({ env, dataFolder }: Installation, keyMark: string | null): string {
  const file = toKeyFilePath(dataFolder);
  if (env.SNAPKEEP_SECRET !== undefined && finishRotationAndMatchKeyFile(dataFolder, keyMark))
    return `The correct key is in ${file}. Unset SNAPKEEP_SECRET.`;
  const old = listOldKeyFiles(dataFolder).find((oldFile) => readKeyFileMark(oldFile) === keyMark);
  if (old !== undefined)
    return `The database is from before a rotation, and its key is in ${old}. Move ${file} away, and copy that file in its place.`;
  return (
    `Set SNAPKEEP_SECRET to its previous value, or restore ${file} from a backup. ` +
    "After snapkeep key rotate, use the new key. A database from before a rotation needs the old one. " +
    "Only if the key is permanently lost: start the server once with SNAPKEEP_KEY_LOST=true. This leaves a permanent " +
    "break in the audit log, and you have to set up Consul tokens, authenticator apps, destinations and channels again."
  );
}
