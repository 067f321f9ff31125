import { existsSync } from "node:fs";
import path from "node:path";
import {
  copyToPostgresql,
  type Database,
  lockInstance,
  openDatabase,
  openPostgresql,
  readDatabaseUrl,
  saveDatabaseUrl,
} from "#core/engine/db/index.ts";
import { defer, deferAsync } from "#core/kernel/disposal.ts";
import type { Env } from "#core/kernel/env.ts";
import { AppError, createConflictError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { version } from "#core/kernel/release.ts";
import { systemClock } from "#core/kernel/time/clock.ts";
import { createSystemSubject } from "#core/platform/audit/index.ts";
import { assertKeyMatchesMark, keyOfCommand } from "../keyring/master-key.ts";
import { createPlatformServices } from "../services/platform.ts";
import { getPostgresqlMigrationsFolder, resolveSqlitePath } from "./open-server-database.ts";
import { createPostgresqlSource, markPostgresqlUsed } from "./postgresql-marks.ts";

type DatabaseMoveResult = {
  counts: Record<string, number>;
  /** The SQLite file, which isn't changed. */
  file: string;
  /** The file from which the next start reads the new address. */
  addressFile: string;
};

/**
 * Moves the database of an installation from its SQLite file to PostgreSQL, while no server runs. The next start uses
 * the new one only if every row was copied and the audit log is still valid.
 * @throws AppError; the SQLite file stays in use then.
 */
export async function moveDatabaseToPostgresql(options: {
  env: Env;
  to: string;
  migrationsFolder: string;
  log: Logger;
}): Promise<DatabaseMoveResult> {
  const { env, to, migrationsFolder, log } = options;
  const dataFolder = path.resolve(env.SNAPKEEP_DATA);
  const file = resolveSqlitePath(env);
  if (readDatabaseUrl(env) !== null) throw createConflictError("This installation already uses PostgreSQL.");
  if (!existsSync(file))
    throw new AppError(
      "not_found",
      `No Snapkeep data in ${dataFolder}. Set SNAPKEEP_DATA to the data folder.`,
    );
  using _lock = defer(lockInstance(path.join(dataFolder, "instance.lock")));
  const assertKey = (keyMark: string | null): void => assertKeyMatchesMark({ env, dataFolder }, keyMark);
  /** The audit log of a database, ready to be verified. */
  async function openAuditLog(db: Database) {
    const box = await keyOfCommand({ env, dataFolder, db });
    const { audit } = createPlatformServices({ env, db, box, clock: systemClock, log, dataFolder, version });
    await audit.prepareChainAndSearchIndex();
    return audit;
  }
  const before = await runAndClose(openDatabase({ file, migrationsFolder, assertKey }), async (db) =>
    (await openAuditLog(db)).verify(),
  );
  const migrations = getPostgresqlMigrationsFolder(migrationsFolder);
  const source = createPostgresqlSource(env, to);
  const openTargetDatabase = () => openPostgresql({ ...source, migrationsFolder: migrations, lease: null });
  await runAndClose(openTargetDatabase(), async () => undefined);
  const { counts, confirm } = await copyToPostgresql(file, source);
  await runAndClose(openTargetDatabase(), async (db) => {
    const audit = await openAuditLog(db);
    const after = await audit.verify();
    if (
      after.state !== before.state ||
      after.entries !== before.entries ||
      after.broken?.entry !== before.broken?.entry
    )
      throw createConflictError(
        `The audit log doesn't verify in PostgreSQL as it does in ${file}. The installation wasn't moved.`,
      );
    const about = { action: "records.move", by: "command line", target: { id: null, label: "PostgreSQL" } };
    await audit.write(createSystemSubject(about), "ok");
  });
  await confirm();
  markPostgresqlUsed(env);
  return { counts, file, addressFile: saveDatabaseUrl(env, to) };
}

async function runAndClose<T>(opening: Promise<Database>, work: (db: Database) => Promise<T>): Promise<T> {
  const db = await opening;
  await using _db = deferAsync(db.close);
  return await work(db);
}
