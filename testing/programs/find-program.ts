import path from "node:path";
import { toRepoPath } from "./checkout.ts";
import { findOnPath } from "./commands.ts";
import { toErrorText } from "./error-details.ts";
import { withLock } from "./lock.ts";
import { type Program, type ProgramId, programIds, programs } from "./programs.ts";
import type { ProgramSource } from "./sources.ts";

export type InstalledProgram = { path: string; version: string };
type Say = (text: string) => void;
export type FindOptions = { fetch?: boolean; say?: Say; cacheFolder?: string };

const installCommands: Record<string, string> = {
  "apt-get": "sudo apt-get install",
  dnf: "sudo dnf install",
  apk: "sudo apk add",
  pacman: "sudo pacman -S",
  brew: "brew install",
};

/** Its message says how to install the program, so commands print it without a stack trace. */
export class MissingProgram extends Error {}

/**
 * Finds a program of the table: the one that its variable names, an installed one, or the one in the cache. With
 * `fetch`, it then tries the program's sources.
 *
 * @throws MissingProgram
 */
export async function findProgram(id: ProgramId, options: FindOptions = {}): Promise<InstalledProgram> {
  const { fetch = false, say = () => {}, cacheFolder = toRepoPath(".cache", id) } = options;
  const program = programs[id];
  const installed = await findInstalled(program, cacheFolder);
  if (installed !== null) return installed;
  if (!fetch) throw missing(program, []);
  const onWait = () => say(`Waiting for another command that fetches ${program.name}`);
  const fetchOnce = async () =>
    (await findInstalled(program, cacheFolder)) ?? fetchProgram(id, cacheFolder, say);
  return withLock(id, onWait, fetchOnce, path.join(cacheFolder, "..", "locks")).catch((error) => {
    throw error instanceof MissingProgram ? error : missing(program, [toErrorText(error)]);
  });
}

async function fetchProgram(id: ProgramId, cacheFolder: string, say: Say): Promise<InstalledProgram> {
  const program = programs[id];
  const failures = [];
  for (const source of sourcesOf(id)) {
    say(`Fetching ${program.name} from ${source.name}`);
    try {
      await source.fetch(cacheFolder);
      const fetched = await findInstalled(program, cacheFolder);
      if (fetched !== null) return fetched;
      failures.push(`Tried ${source.name}. The program is too old, or doesn't run on this host.`);
    } catch (error) {
      failures.push(`Tried ${source.name}. ${toErrorText(error)}`);
    }
  }
  throw missing(program, failures);
}

const paths = new Map<ProgramId, string>();

/** For a test that starts a program. It fails without one, and is never skipped. */
export async function pathOfProgram(id: ProgramId): Promise<string> {
  const file = paths.get(id) ?? (await findProgram(id)).path;
  paths.set(id, file);
  return file;
}

/** @returns the sources that this system can use */
export const sourcesOf = (id: ProgramId): ProgramSource[] =>
  programs[id].sources.filter((source) => source.isUsable?.() ?? true);

export const programsOfThisSystem = (): ProgramId[] =>
  programIds.filter((id) => process.platform === "linux" || !programs[id].needsLinux);

async function findInstalled(program: Program, cacheFolder: string): Promise<InstalledProgram | null> {
  const chosen = process.env[program.variable]?.trim();
  const files = chosen
    ? [chosen.includes("/") ? chosen : findOnPath([chosen])]
    : await program.paths(cacheFolder);
  for (const file of files) {
    if (file === null) continue;
    const version = await program.version(path.resolve(file));
    if (version !== null) return { path: path.resolve(file), version };
  }
  if (!chosen) return null;
  throw new MissingProgram(
    `${program.variable} names ${chosen}, which isn't a working ${program.name}. Set it to ${program.pathMeans ?? "its path"}, or unset it.`,
  );
}

function missing(
  { name, packages, otherwise, variable, pathMeans = "its path" }: Program,
  failures: string[],
): MissingProgram {
  const manager = Object.keys(packages).find((command) => findOnPath([command]) !== null);
  const advice =
    manager === undefined ? otherwise : `Run \`${installCommands[manager]} ${packages[manager]}\``;
  return new MissingProgram(
    [`${name} is missing. ${advice}, or set ${variable} to ${pathMeans}.`, ...failures].join("\n  "),
  );
}
