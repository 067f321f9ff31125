// @ts-nocheck
import path from "node:path";
import { toRepoPath } from "./checkout.ts";
import { findOnPath } from "./commands.ts";
import { withLock } from "./lock.ts";
import { programs } from "./programs.ts";

/** @typedef {import("./programs.ts").Program} Program */
/** @typedef {{ path: string, version: string }} InstalledProgram */

const installCommands = {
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
 * @param {string} id
 * @param {{ fetch?: boolean, say?: (text: string) => void, cacheFolder?: string }} [options]
 * @returns {Promise<InstalledProgram>}
 * @throws {MissingProgram}
 */
export async function findProgram(id, options = {}) {
  const { fetch = false, say = () => {}, cacheFolder = toRepoPath(".cache", id) } = options;
  const program = programs[id];
  const installed = await findInstalled(program, cacheFolder);
  if (installed !== null) return installed;
  if (!fetch) throw missing(program, []);
  const onWait = () => say(`Waiting for another command that fetches ${program.name}`);
  const fetchOnce = async () =>
    (await findInstalled(program, cacheFolder)) ?? fetchProgram(id, cacheFolder, say);
  return withLock(id, onWait, fetchOnce, path.join(cacheFolder, "..", "locks")).catch((error) => {
    throw error instanceof MissingProgram ? error : missing(program, [error.message]);
  });
}

/** @param {string} id @param {string} cacheFolder @param {(text: string) => void} say */
async function fetchProgram(id, cacheFolder, say) {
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
      failures.push(`Tried ${source.name}. ${error.message}`);
    }
  }
  throw missing(program, failures);
}

/** @type {Map<string, string>} */
const paths = new Map();

/**
 * For a test that starts a program. It fails without one, and is never skipped.
 *
 * @param {string} id
 */
export async function pathOfProgram(id) {
  const file = paths.get(id) ?? (await findProgram(id)).path;
  paths.set(id, file);
  return file;
}

/** @param {string} id @returns the sources that this system can use */
export const sourcesOf = (id) => programs[id].sources.filter((source) => source.isUsable?.() ?? true);

export const programsOfThisSystem = () =>
  Object.keys(programs).filter((id) => process.platform === "linux" || !programs[id].needsLinux);

/**
 * @param {Program} program
 * @param {string} cacheFolder
 * @returns {Promise<InstalledProgram | null>}
 */
async function findInstalled(program, cacheFolder) {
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

/** @param {Program} program @param {string[]} failures */
function missing({ name, packages, otherwise, variable, pathMeans = "its path" }, failures) {
  const manager = Object.keys(packages).find((command) => findOnPath([command]) !== null);
  const advice =
    manager === undefined ? otherwise : `Run \`${installCommands[manager]} ${packages[manager]}\``;
  return new MissingProgram(
    [`${name} is missing. ${advice}, or set ${variable} to ${pathMeans}.`, ...failures].join("\n  "),
  );
}
