// @ts-nocheck
// npm run doctor: shows what is installed, what is missing and how to install it. Works before any installation.
import { constants, existsSync, promises as fs } from "node:fs";
import path from "node:path";
import { findProgram, programsOfThisSystem, sourcesOf } from "../testing/programs/find-program.ts";
import { programs } from "../testing/programs/programs.ts";
import { isBuildFresh, isBuilt } from "./build.ts";
import { readFreeBytes } from "./lib/free-bytes.mjs";
import { arePackagesReady, isClientReady } from "./lib/install/bootstrap.ts";
import { formatShortPath, toRepoPath } from "./lib/paths.ts";
import { isPortFree, readWantedAddress } from "./lib/port.ts";
import { run } from "./lib/run.ts";
import { progress } from "./lib/say.ts";

const freeBytesMin = 2_000_000_000;

const toOkLine = (text) => ({ state: "ok", text });
/** The commands create it on demand. */
const toLaterLine = (text) => ({ state: "later", text });
/** Worth fixing, or needed for some of the commands. */
const toMissingLine = (text) => ({ state: "missing", text });
/** Required by `npm start`. */
const toBlockingLine = (text) => ({ state: "blocking", text });

async function readVersion(command) {
  const { code, output } = await run(command, ["--version"]);
  return code === 0 ? output.trim().split("\n")[0] : null;
}

async function checkNpm() {
  const version = await readVersion("npm");
  return version === null ? toBlockingLine("npm is missing. It comes with Node.") : toOkLine(version);
}

function checkPackages() {
  if (arePackagesReady()) return toOkLine("match package-lock.json");
  const state = existsSync(toRepoPath("node_modules"))
    ? "not yet checked against package-lock.json"
    : "not installed";
  return toLaterLine(`${state}; installed automatically by every command, or run npm ci`);
}

function checkClient() {
  return isClientReady()
    ? toOkLine("up to date")
    : toLaterLine("not generated; created automatically by every command");
}

function checkBuild() {
  if (isBuildFresh()) return toOkLine("up to date");
  return toLaterLine(
    isBuilt() ? "older than the sources; `npm run build`" : "none; `npm run build` or `npm start`",
  );
}

/** @param {import("../testing/programs/find-program.ts").ProgramId} id */
async function checkProgram(id) {
  try {
    const program = await findProgram(id);
    return toOkLine(`${program.version}, ${formatShortPath(program.path)}`);
  } catch (error) {
    const need = `only needed for ${id === "consul" ? "the demo and the tests" : "`npm test -- --all`"}`;
    const sources = sourcesOf(id).map(({ name }) => name);
    return sources.length === 0 || process.env[programs[id].variable]
      ? toMissingLine(`${need}. ${error.message}`)
      : toLaterLine(`${need}; fetched automatically from ${sources.join(" or ")}`);
  }
}

/** The nearest existing parent, because the data folder may not exist yet. */
function findExistingParent(folder) {
  return existsSync(folder) ? folder : findExistingParent(path.dirname(folder));
}

function checkDisk(dataFolder) {
  const freeBytes = readFreeBytes(findExistingParent(dataFolder));
  const text = `${(freeBytes / 1e9).toFixed(1)} GB free`;
  return freeBytes < freeBytesMin
    ? toMissingLine(`${text}: low disk space for archives. Set SNAPKEEP_DATA to a larger disk.`)
    : toOkLine(text);
}

async function checkDataFolder(dataFolder) {
  try {
    await fs.access(findExistingParent(dataFolder), constants.W_OK | constants.X_OK);
    return toOkLine(`${formatShortPath(dataFolder)}${existsSync(dataFolder) ? "" : " (will be made)"}`);
  } catch {
    return toBlockingLine(
      `Can't write to ${dataFolder}. Change its owner, or set SNAPKEEP_DATA to another folder.`,
    );
  }
}

async function checkPort() {
  const { host, port } = readWantedAddress();
  if (await isPortFree(port, host)) return toOkLine(`${port} on ${host} is free`);
  return toBlockingLine(
    `${port} on ${host} is in use. Stop the other process, or set SNAPKEEP_PORT to another port.`,
  );
}

async function checkGit() {
  const version = await readVersion("git");
  return version === null
    ? toMissingLine("only needed for development.")
    : toOkLine(version.replace("git version ", ""));
}

const dataFolder = path.resolve(toRepoPath(), process.env.SNAPKEEP_DATA?.trim() || ".snapkeep");
const lines = {
  Node: () => toOkLine(process.versions.node),
  npm: checkNpm,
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
