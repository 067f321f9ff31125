import { followConnectionFromEnv } from "#core/engine/consul/index.ts";
import type { Env } from "#core/kernel/env.ts";
import { readOidcSettings } from "#core/platform/access/index.ts";
import { readSettingsFile } from "../settings-file/read-settings-file.ts";

/**
 * Validates the settings before anything is written, so that the previous version can still use the database if the
 * start fails.
 * @throws AppError `invalid_input` with the name of the setting.
 */
export function checkSettings(env: Env): void {
  readOidcSettings(env);
  followConnectionFromEnv(env);
  if (env.SNAPKEEP_SETTINGS !== undefined) readSettingsFile(env.SNAPKEEP_SETTINGS);
}
