import { type PostgresqlContents, readPostgresqlDataState } from "#core/engine/db/index.ts";
import type { Env } from "#core/kernel/env.ts";
import { hasUsedPostgresql, markPostgresqlUsed } from "./postgresql-marks.ts";

const emptyDatabaseText =
  "The database is empty, but this data folder has used one before. Snapkeep waits until its dump is restored. To start without its data, start Snapkeep once with SNAPKEEP_NEW_DATABASE=true.";
const partialDumpText =
  "The database has only a part of a dump. Snapkeep waits until the whole dump is restored. If the restore has failed, repeat it in an empty database.";
export const newDatabaseWarning =
  "Remove SNAPKEEP_NEW_DATABASE. With it, Snapkeep doesn't wait for a missing database to be restored.";

/** Why an instance must not write to the database yet, or null. A write would break the restore of a dump. */
export function findReasonToWaitForDump(env: Env, state: PostgresqlContents["state"]): string | null {
  if (state === "whole" || env.SNAPKEEP_NEW_DATABASE === true) return null;
  if (state === "partial") return partialDumpText;
  return hasUsedPostgresql(env) ? emptyDatabaseText : null;
}

/** Returns a check that reads the database's state and applies {@link findReasonToWaitForDump}. */
export function createRestoredDumpCheck(env: Env) {
  let isWaiting = false;
  return async (ask: Parameters<typeof readPostgresqlDataState>[0]): Promise<string | null> => {
    const { state, isRestoring } = await readPostgresqlDataState(ask);
    // With several jobs, pg_restore finishes the tables in any order.
    const reason = findReasonToWaitForDump(env, isWaiting && isRestoring ? "partial" : state);
    isWaiting = reason !== null;
    if (state === "whole") markPostgresqlUsed(env);
    return reason;
  };
}
