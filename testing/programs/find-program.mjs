import path from "node:path";
import { findOnPath } from "./commands.mjs";
import { programs } from "./programs.mjs";
import { checkout } from "./sources.mjs";

/** @typedef {import("./programs.mjs").Program} Program */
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
  const { fetch = false, say = () => {}, cacheFolder = path.join(checkout, ".cache", id) } = options;
  const program = programs[id];
  const installed = await findInstalled(program, cacheFolder);
  if (installed !== null) return installed;
  const failures = [];
  for (const source of fetch ? sourcesOf(id) : []) {
    say(`Fetching ${program.name} from ${source.name}`);
    const failure = await source.fetch(cacheFolder).then(
      () => "The program is too old, or doesn't run on this host.",
      (error) => error.message,
    );
    // Also after a failure, because another command may have fetched it at the same time.
    const fetched = await findInstalled(program, cacheFolder);
    if (fetched !== null) return fetched;
    failures.push(`\n  Tried ${source.name}. ${failure}`);
  }
  throw new MissingProgram(`${program.name} is missing. ${howToInstall(program)}${failures.join("")}`);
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
    `${program.variable} names ${chosen}, which isn't a working ${program.name}. Correct or unset it.`,
  );
}

/** @param {Program} program */
function howToInstall({ packages, otherwise, variable }) {
  const manager = Object.keys(packages).find((name) => findOnPath([name]) !== null);
  const advice =
    manager === undefined ? otherwise : `Run \`${installCommands[manager]} ${packages[manager]}\``;
  return `${advice}, or set ${variable} to its path.`;
}
