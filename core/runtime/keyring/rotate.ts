import path from "node:path";
import {
  computeKeyMark,
  computeMarkFromKey,
  type Database,
  finishKeyFileRotation,
  readKeyMark,
  writeOldAndNextKeyFiles,
} from "#core/engine/db/index.ts";
import type { Env } from "#core/kernel/env.ts";
import { AppError, toErrorMessage } from "#core/kernel/errors.ts";
import { readProcessUserName } from "#core/kernel/files/owner.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { version } from "#core/kernel/release.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { systemClock } from "#core/kernel/time/clock.ts";
import { reencryptTwoFactorAndEndSessions } from "#core/platform/access/index.ts";
import { createSystemRequest, createSystemSubject } from "#core/platform/audit/index.ts";
import { createPlatformServices } from "../services/platform.ts";
import { type RotationConsequences, readRotationConsequences } from "./consequences.ts";
import { createKeyring, deriveChainKey, type Keyring, readKeyring, replaceKeyring } from "./keyring.ts";
import { generateInstanceKey, readVerifiedInstanceKey } from "./master-key.ts";
import { reencryptStoredSecrets } from "./reencrypt.ts";
import { runIfServerStopped } from "./while-stopped.ts";

type Counts = { secrets: number; lost: number; sessions: number };
export type Rotation = RotationConsequences & {
  /** null: an earlier run with the same SNAPKEEP_NEW_SECRET has done it. */
  counts: Counts | null;
  /** Why the database file may still contain secrets under the old key; null: it doesn't. */
  compactFault: string | null;
};

type Installation = { env: Env; dataFolder: string; log: Logger; db: Database };

/**
 * Replaces the instance key, while no server runs. One transaction decides: a kill before it leaves the old key in use,
 * and a kill after it the new one.
 * @throws AppError
 */
export function rotateKeyAndEndSessions(options: {
  env: Env;
  migrationsFolder: string;
  log: Logger;
}): Promise<Rotation> {
  const { env } = options;
  const dataFolder = path.resolve(env.SNAPKEEP_DATA);
  return runIfServerStopped({ ...options, dataFolder }, async (db) => {
    const installation = { ...options, dataFolder, db };
    const key = env.SNAPKEEP_NEW_SECRET ?? generateInstanceKey();
    const counts = (await isAlreadyRotated(db, key)) ? null : await rotateToKey(key, installation);
    const compactFault = await compactDatabase(db);
    return {
      counts,
      compactFault,
      ...(await readRotationConsequences(installation, await readKeyring(db, key))),
    };
  });
}

async function isAlreadyRotated(db: Database, key: string): Promise<boolean> {
  if ((await readKeyMark(db)) !== computeMarkFromKey(key)) return false;
  return (await readKeyring(db, key)).generations.earlier.length > 0;
}

async function rotateToKey(key: string, installation: Installation): Promise<Counts> {
  const { env, dataFolder, db } = installation;
  const old = await readVerifiedInstanceKey(installation);
  const before = await readKeyring(db, old);
  assertKeyIsUnused(key, before, env);
  const { audit } = createPlatformServices({ ...installation, box: before, clock: systemClock, version });
  await audit.prepareChainAndSearchIndex();
  if (env.SNAPKEEP_NEW_SECRET === undefined) writeOldAndNextKeyFiles(dataFolder, { old, next: key });

  const secret = generateInstanceKey();
  const after = createKeyring(key, { newest: secret, earlier: [] });
  const counts = await db.transaction(async (tx) => {
    const encrypted = await reencryptStoredSecrets(before, after, tx);
    const sessions = await reencryptTwoFactorAndEndSessions(before, after, tx);
    const detail = `${formatCountWithNoun(encrypted.secrets, "secret")} encrypted again, ${formatCountWithNoun(sessions, "session")} ended`;
    const lastEntry = await audit.logKeyChangeAndResign(
      createRotationSubject(),
      detail,
      deriveChainKey(secret),
      tx,
    );
    await replaceKeyring(db, before, { instanceKey: key, secret, lastEntry, at: new Date().toISOString() });
    return { ...encrypted, sessions };
  });
  finishKeyFileRotation(dataFolder, computeKeyMark(after));
  return counts;
}

function assertKeyIsUnused(key: string, before: Keyring, env: Env): void {
  const createInvalidKeyError = (userMessage: string) => new AppError("invalid_input", userMessage);
  const example = "Create one with: openssl rand -base64 32";
  if (env.SNAPKEEP_SECRET !== undefined && env.SNAPKEEP_NEW_SECRET === undefined)
    throw createInvalidKeyError(
      `The key comes from SNAPKEEP_SECRET, so set SNAPKEEP_NEW_SECRET to the new one. ${example}`,
    );
  const used = [computeKeyMark(before), ...before.generations.earlier.map(({ mark }) => mark)];
  if (used.includes(computeMarkFromKey(key)))
    throw createInvalidKeyError(
      `SNAPKEEP_NEW_SECRET is the current key or an earlier one. Use a new key. ${example}`,
    );
}

const createRotationSubject = () => ({
  ...createSystemSubject({
    action: "key.rotate",
    by: `command line (${readProcessUserName()})`,
    target: { id: null, label: "instance key" },
  }),
  request: { ...createSystemRequest(), door: "cli" as const },
});

/** SQLite leaves replaced values in free space, and backups in destinations copy that, too. */
async function compactDatabase(db: Database): Promise<string | null> {
  if (db.dialect.database !== "sqlite") return null;
  try {
    await db.prisma.$executeRawUnsafe("VACUUM");
    await db.prisma.$queryRawUnsafe("PRAGMA wal_checkpoint(TRUNCATE)");
    return null;
  } catch (error) {
    return toErrorMessage(error);
  }
}
