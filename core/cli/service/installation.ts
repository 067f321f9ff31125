import path from "node:path";
import type { Env } from "#core/kernel/env.ts";
import { toErrorMessage } from "#core/kernel/errors.ts";
import { resolveArchivesFolder } from "#core/kernel/settings/archives-folder.ts";
import { readSettingsFile } from "#core/runtime/index.ts";
import { withDatabase } from "../admin/with-database.ts";
import { hasInstallation } from "./settings.ts";

export type ServiceFolders = {
  /** Without these, the server can't store snapshots. */
  readonly own: readonly string[];
  /** The folders of destinations and of the audit log's anchor file. */
  readonly others: readonly string[];
  readonly faults: readonly string[];
};

/** The folders that the service writes to. */
export async function listServiceFolders(env: Env): Promise<ServiceFolders> {
  const { SNAPKEEP_AUDIT_ANCHOR_FILE: anchor, SNAPKEEP_SETTINGS: settings } = env;
  const others = anchor === undefined ? [] : [path.dirname(anchor)];
  const faults: string[] = [];
  try {
    const destinations = settings === undefined ? [] : readSettingsFile(settings).settings.destinations;
    others.push(
      ...destinations
        .map(({ config }) => config)
        .filter((config) => config?.kind === "folder")
        .map((config) => config.path),
    );
  } catch (error) {
    faults.push(`Could not read the destinations of the settings file. ${toErrorMessage(error)}`);
  }
  try {
    if (hasInstallation(env.SNAPKEEP_DATA) || env.SNAPKEEP_DATABASE_URL !== undefined)
      others.push(...(await listDestinationFolders(env)));
  } catch (error) {
    faults.push(
      `Could not read the destinations. If one is a folder, run this command again. ${toErrorMessage(error)}`,
    );
  }
  return { own: [path.resolve(env.SNAPKEEP_DATA), resolveArchivesFolder(env)], others, faults };
}

async function listDestinationFolders(env: Env): Promise<string[]> {
  const { destinations } = await withDatabase((local) => local.plan("copies.destinations", {}), {
    env,
    mayMigrate: false,
  });
  return destinations.filter(({ kind }) => kind === "folder").map(({ place }) => place);
}

/** The file with the setup token stays until the next start, so only the database shows if setup is done. */
export async function hasUsers(env: Env): Promise<boolean> {
  const { people: users } = await withDatabase((local) => local.execute("people.list", {}), {
    env,
    mayMigrate: false,
  });
  return users.length > 0;
}
