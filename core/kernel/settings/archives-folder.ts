import { readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { type Env, readEnv } from "../env.ts";

const resolvePathFile = (env: Env): string => path.resolve(env.SNAPKEEP_DATA, "archives.path");

export const resolveArchivesFolder = (env: Env): string =>
  path.resolve(env.SNAPKEEP_ARCHIVES ?? path.join(env.SNAPKEEP_DATA, "archives"));

function readSavedArchivesFolder(env: Env): string | undefined {
  try {
    return readFileSync(resolvePathFile(env), "utf8").trim() || undefined;
  } catch {
    return undefined;
  }
}

/** Tells commands the server's SNAPKEEP_ARCHIVES. A shell or a cron job usually has only SNAPKEEP_DATA. */
export function saveArchivesFolderPath(env: Env): void {
  const folder = resolveArchivesFolder(env);
  if (folder === path.resolve(env.SNAPKEEP_DATA, "archives")) rmSync(resolvePathFile(env), { force: true });
  else if (folder !== readSavedArchivesFolder(env))
    writeFileSync(resolvePathFile(env), `${folder}\n`, { mode: 0o600 });
}

/** Without SNAPKEEP_ARCHIVES, a command uses the archive folder of the server's last start. */
export const applySavedArchivesFolder = (env: Env): Env => ({
  ...env,
  SNAPKEEP_ARCHIVES: env.SNAPKEEP_ARCHIVES ?? readSavedArchivesFolder(env),
});

/** The settings of a command. */
export const readCommandEnv = (): Env => applySavedArchivesFolder(readEnv());
