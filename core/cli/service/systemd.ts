import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { parseEnvironmentFile, type Variables } from "./environment-file.ts";

export const unitName = "snapkeep.service";
export const unitFile = `/etc/systemd/system/${unitName}`;

export const hasSystemd = (): boolean => existsSync("/run/systemd/system");

/** Runs a program of the system. cron and `su` have no sbin folders on their PATH. */
export function runProgram([program = "", ...args]: readonly string[], cwd?: string) {
  const env = { ...process.env, PATH: `${process.env.PATH ?? ""}:/usr/sbin:/usr/bin:/sbin:/bin` };
  const { status, stdout, stderr, error } = spawnSync(program, args, { encoding: "utf8", env, cwd });
  return { status, out: (stdout ?? "").trim(), errors: error?.message ?? stderr.trim() };
}

/** The unit with all its drop-ins, as systemd has loaded it. */
export type SystemdUnit = {
  readonly file: string;
  readonly isMasked: boolean;
  readonly isEnabled: boolean;
  readonly isRunning: boolean;
  /** Its process has ended, also if systemd is about to start it again. */
  readonly hasEnded: boolean;
  readonly user: string;
  readonly workingFolder: string;
  readonly environment: Variables;
  readonly environmentFiles: readonly string[];
  readonly writable: readonly string[];
  readonly hidesHomes: boolean;
};

/** @returns null if systemd doesn't know it */
export function readUnit(): SystemdUnit | null {
  const { status, out } = runProgram(["systemctl", "show", unitName]);
  return status === 0 ? parseUnit(out) : null;
}

/** A service keeps running after its unit was deleted. */
export const isServiceActive = (): boolean => runProgram(["systemctl", "is-active", unitName]).status === 0;

/** Parses the output of `systemctl show`. */
export function parseUnit(output: string): SystemdUnit | null {
  const getPropertyValues = (name: string) =>
    output
      .split("\n")
      .filter((line) => line.startsWith(`${name}=`))
      .map((line) => line.slice(name.length + 1));
  const getFirstValue = (name: string) => getPropertyValues(name)[0] ?? "";
  const splitPropertyValue = (name: string) =>
    [...getFirstValue(name).matchAll(/"((?:\\.|[^"\\])*)"|\S+/g)].map(
      ([word, quoted]) => quoted?.replaceAll(/\\(.)/g, "$1") ?? word,
    );
  if (getFirstValue("LoadState") === "not-found") return null;
  // BindPaths has `source:target:option`, without quotes.
  const bound = [...getFirstValue("BindPaths").matchAll(/:(\/[^:]*):\w+/g)].map(([, target = ""]) => target);
  return {
    file: getFirstValue("FragmentPath"),
    isMasked: getFirstValue("LoadState") === "masked",
    isEnabled: getFirstValue("UnitFileState").startsWith("enabled"),
    isRunning: getFirstValue("ActiveState") === "active",
    hasEnded:
      ["failed", "inactive"].includes(getFirstValue("ActiveState")) ||
      getFirstValue("SubState").startsWith("auto-restart"),
    user: getFirstValue("User") || "root",
    workingFolder: getFirstValue("WorkingDirectory").replace(/^[!-]/, "") || "/",
    environment: Object.fromEntries(splitPropertyValue("Environment").map((word) => word.split(/=(.*)/s))),
    environmentFiles: getPropertyValues("EnvironmentFiles").map((line) =>
      line.replace(/ \(ignore_errors=\w+\)$/, ""),
    ),
    writable: [
      ...splitPropertyValue("StateDirectory").map((name) => `/var/lib/${name}`),
      ...splitPropertyValue("ReadWritePaths").map((word) => word.replace(/^[-+]+/, "")),
      ...bound,
    ],
    hidesHomes: getFirstValue("ProtectHome") === "yes",
  };
}

/** The variables of the service, as far as this user can read them. Files win over the unit, as in systemd. */
export function readUnitVariables(
  unit: Pick<SystemdUnit, "environment" | "environmentFiles" | "workingFolder">,
): Variables {
  const variables: Record<string, string> = { ...unit.environment };
  for (const file of unit.environmentFiles)
    Object.assign(variables, parseEnvironmentFile(readIfPossible(file) ?? ""));
  for (const name of ["SNAPKEEP_DATA", "SNAPKEEP_ARCHIVES"]) {
    const folder = variables[name];
    if (folder !== undefined && /^[\w.]/.test(folder))
      variables[name] = path.resolve(unit.workingFolder, folder);
  }
  return variables;
}

export function readIfPossible(file: string): string | null {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return null;
  }
}
