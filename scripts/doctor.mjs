// npm run doctor: shows what is installed, what is missing and how to install it. Works before any installation.
import { constants, existsSync, promises as fs } from "node:fs";
import path from "node:path";
import { findProgram, programsOfThisSystem, sourcesOf } from "../testing/programs/find-program.mjs";
import { programs } from "../testing/programs/programs.mjs";
import { isBuildFresh, isBuilt } from "./build.mjs";
import { arePackagesReady, checkNode, isClientReady } from "./lib/bootstrap.mjs";
import { loadDriver } from "./lib/checkout-driver.mjs";
import { freeBytesIn } from "./lib/free-bytes.mjs";
import { compilerHint, missingCompilerParts } from "./lib/install.mjs";
import { inRepo, shortPath } from "./lib/paths.mjs";
import { isPortFree, wantedAddress } from "./lib/port.mjs";
import { run } from "./lib/run.mjs";
import { progress } from "./lib/say.mjs";

const freeBytesMin = 2_000_000_000;

const ok = (text) => ({ state: "ok", text });
/** The commands create it on demand. */
const later = (text) => ({ state: "later", text });
/** Worth fixing, or needed for some of the commands. */
const missing = (text) => ({ state: "missing", text });
/** Required by `npm start`. */
const blocking = (text) => ({ state: "blocking", text });

async function versionOf(command) {
  const { code, output } = await run(command, ["--version"]);
  return code === 0 ? output.trim().split("\n")[0] : null;
}

function checkNodeVersion() {
  try {
    checkNode();
    const version = process.versions.node;
    const major = Number.parseInt(version, 10);
    return major < 22 || major === 23 || major === 25
      ? missing(`${version} no longer gets security fixes. Install Node 24.`)
      : ok(version);
  } catch (error) {
    return blocking(error.message);
  }
}

async function checkNpm() {
  const version = await versionOf("npm");
  return version === null ? blocking("npm is missing. It comes with Node.") : ok(version);
}

async function checkCompiler() {
  const parts = missingCompilerParts();
  if (parts.length === 0) return ok("python3, make, g++");
  if ((await loadDriver()).driver === "portable")
    return ok("not needed, because the portable SQLite driver loads");
  const text = `${parts.join(", ")}: needed where no prebuilt better-sqlite3 can be fetched. ${compilerHint}`;
  return missing(text);
}

function checkPackages() {
  if (arePackagesReady()) return ok("match package-lock.json");
  const state = existsSync(inRepo("node_modules"))
    ? "not yet checked against package-lock.json"
    : "not installed";
  return later(`${state}; installed automatically by every command, or run npm ci`);
}

function checkClient() {
  return isClientReady() ? ok("up to date") : later("not generated; created automatically by every command");
}

function checkBuild() {
  if (isBuildFresh()) return ok("up to date");
  return later(
    isBuilt() ? "older than the sources; `npm run build`" : "none; `npm run build` or `npm start`",
  );
}

/** @param {import("../testing/programs/find-program.mjs").ProgramId} id */
async function checkProgram(id) {
  try {
    const program = await findProgram(id);
    return ok(`${program.version}, ${shortPath(program.path)}`);
  } catch (error) {
    const need = `only needed for ${id === "consul" ? "the demo and the tests" : "`npm test -- --all`"}`;
    const sources = sourcesOf(id).map(({ name }) => name);
    return sources.length === 0 || process.env[programs[id].variable]
      ? missing(`${need}. ${error.message}`)
      : later(`${need}; fetched automatically from ${sources.join(" or ")}`);
  }
}

/** The nearest existing parent, because the data folder may not exist yet. */
function existingParent(folder) {
  return existsSync(folder) ? folder : existingParent(path.dirname(folder));
}

function checkDisk(dataFolder) {
  const freeBytes = freeBytesIn(existingParent(dataFolder));
  const text = `${(freeBytes / 1e9).toFixed(1)} GB free`;
  return freeBytes < freeBytesMin
    ? missing(`${text}: low disk space for archives. Set SNAPKEEP_DATA to a larger disk.`)
    : ok(text);
}

async function checkDataFolder(dataFolder) {
  try {
    await fs.access(existingParent(dataFolder), constants.W_OK | constants.X_OK);
    return ok(`${shortPath(dataFolder)}${existsSync(dataFolder) ? "" : " (will be made)"}`);
  } catch {
    return blocking(
      `Can't write to ${dataFolder}. Change its owner, or set SNAPKEEP_DATA to another folder.`,
    );
  }
}

async function checkPort() {
  const { host, port } = wantedAddress();
  if (await isPortFree(port, host)) return ok(`${port} on ${host} is free`);
  return blocking(
    `${port} on ${host} is in use. Stop the other process, or set SNAPKEEP_PORT to another port.`,
  );
}

async function checkGit() {
  const version = await versionOf("git");
  return version === null ? missing("only needed for development.") : ok(version.replace("git version ", ""));
}

const dataFolder = path.resolve(inRepo(), process.env.SNAPKEEP_DATA?.trim() || ".snapkeep");
const lines = {
  Node: checkNodeVersion,
  npm: checkNpm,
  Compiler: checkCompiler,
  Packages: checkPackages,
  "Prisma client": checkClient,
  Build: checkBuild,
  ...Object.fromEntries(programsOfThisSystem().map((id) => [programs[id].name, () => checkProgram(id)])),
  "Free disk": () => checkDisk(dataFolder),
  "Data folder": () => checkDataFolder(dataFolder),
  Port: checkPort,
  git: checkGit,
};
const marks = { ok: ["✓", "green"], later: ["·", "dim"], missing: ["!", "yellow"], blocking: ["✗", "red"] };

function conclude(states) {
  if (states.includes("blocking")) return "`npm start` won't work yet. Fix the lines marked ✗.";
  if (states.includes("missing")) return "`npm start` will work. Lines marked ! are worth a look.";
  return "Everything is ready. Run `npm run demo`, `npm start` or `npm test`.";
}

const states = [];
for (const [name, check] of Object.entries(lines)) {
  const { state, text } = await check();
  const [mark, colour] = marks[state];
  states.push(state);
  console.log(`${progress.paint(colour, mark)} ${name.padEnd(19)} ${text}`);
}
console.log(`\n${conclude(states)}`);
process.exitCode = states.includes("blocking") ? 1 : 0;
