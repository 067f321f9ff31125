import { accessSync, constants, existsSync } from "node:fs";
import path from "node:path";
import { normalizeSettingValue } from "#core/kernel/settings/setting-text.ts";
import type { Variables } from "./environment-file.ts";
import { hasSystemd, readIfPossible, readUnit, readUnitVariables, unitFile } from "./systemd.ts";

type Shell = { readonly [name: string]: string | undefined };

/** False also if the launcher of a package has set SNAPKEEP_DATA to its default (scripts/snapkeep.mjs). */
export const isDataFolderGiven = (): boolean =>
  Boolean(process.env.SNAPKEEP_DATA?.trim()) && !(Symbol.for("snapkeep.defaultData") in globalThis);

export const hasInstallation = (dataFolder: string): boolean =>
  ["snapkeep.db", "database.url", "secret.key"].some((name) => existsSync(path.join(dataFolder, name)));

/**
 * Gives a command the settings of this host's service. A command that names an installation, or finds one in its
 * default folder, stays with that.
 * @param needs `folders` for the commands that work without a database
 * @returns a hint if this user can't use the service's data or settings
 */
export function applyServiceSettings(args: readonly string[], needs: "all" | "folders"): string | null {
  const { env } = process;
  if (isDataFolderGiven() || !hasSystemd() || !existsSync(unitFile) || shouldIgnoreServiceSettings(args, env))
    return null;
  const unit = readUnit();
  const service = unit === null ? {} : readUnitVariables(unit);
  if (service.SNAPKEEP_DATA === undefined) return null;
  if (!canReadAndWrite(normalizeSettingValue("SNAPKEEP_DATA", service.SNAPKEEP_DATA, undefined)))
    return "Snapkeep is a service on this host. To work with its data, run the command with sudo.";
  Object.assign(env, selectServiceVariables(needs, service, env));
  // An environment file from the sample of version 0.1.0 is readable only by root.
  const unreadableFile = unit?.environmentFiles.find(
    (file) => existsSync(file) && readIfPossible(file) === null,
  );
  return unreadableFile === undefined
    ? null
    : `This user can't read the service's settings in ${unreadableFile}. To use them, run the command as root.`;
}

export function shouldIgnoreServiceSettings(args: readonly string[], shell: Shell): boolean {
  return (
    args[0] === "service" ||
    args.some((arg) => /^(?:--rehearsal|--address|--help|-h)(?:=|$)/.test(arg)) ||
    Boolean(shell.SNAPKEEP_DATABASE_URL || shell.SNAPKEEP_DATABASE_URL_FILE) ||
    hasInstallation(shell.SNAPKEEP_DATA?.trim() || ".snapkeep")
  );
}

function canReadAndWrite(folder: string): boolean {
  try {
    if (process.geteuid?.() !== 0) accessSync(folder, constants.R_OK | constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** The variables to set. An empty one counts as not set. */
export function selectServiceVariables(
  needs: "all" | "folders",
  service: Variables,
  shell: Shell,
): Variables {
  // `snapkeep restore` must replace the datacenter that the shell's variables name. So `folders` leaves out
  // Consul's address and token, which the user doesn't see in the service's environment file.
  const namePattern =
    needs === "all"
      ? /^(?:SNAPKEEP|CONSUL|AWS|AZURE)_|_PROXY$/i
      : /^SNAPKEEP_(?:DATA|ARCHIVES)$|^CONSUL_(?:BIN|LICENSE|LICENSE_PATH)$/;
  // An address and a token belong together, so the two sets of Consul's variables are never mixed.
  const isReplaced = (name: string) => needs === "all" && name.startsWith("CONSUL_");
  const isSetInShell = (name: string) =>
    name !== "SNAPKEEP_DATA" && Boolean(shell[name] || shell[`${name}_FILE`]);
  return Object.fromEntries([
    ...Object.keys(shell)
      .filter(isReplaced)
      .map((name) => [name, ""]),
    ...Object.entries(service).filter(
      ([name]) => namePattern.test(name) && (isReplaced(name) || !isSetInShell(name)),
    ),
  ]);
}
