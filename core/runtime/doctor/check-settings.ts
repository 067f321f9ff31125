import { existsSync } from "node:fs";
import { followConnectionFromEnv } from "#core/engine/consul/index.ts";
import { readDatabaseUrl } from "#core/engine/db/index.ts";
import type { Env } from "#core/kernel/env.ts";
import { readOidcSettings } from "#core/platform/access/index.ts";
import { resolveSqlitePath } from "../database/open-server-database.ts";
import { checkEntries } from "../settings-file/check-entries.ts";
import { createInvalidSettingsError, tryReadSettingsFile } from "../settings-file/read-settings-file.ts";

export const isBeforeFirstStart = (env: Env): boolean =>
  readDatabaseUrl(env) === null && !existsSync(resolveSqlitePath(env));

/**
 * Validates the settings before anything is written, so that the previous version can still use the database if the
 * start fails.
 * @throws AppError `invalid_input` with the name of the setting.
 */
export async function checkSettings(env: Env): Promise<void> {
  readOidcSettings(env);
  followConnectionFromEnv(env);
  const file = env.SNAPKEEP_SETTINGS;
  if (file === undefined) return;
  const read = tryReadSettingsFile(file);
  // The operations judge a readable file, and only its changed entries.
  if (!("faults" in read)) return;
  const entryFaults = await checkEntries(read.rawSettings, env, isBeforeFirstStart(env));
  throw createInvalidSettingsError(file, [...read.faults, ...entryFaults]);
}
