// npm run doctor: shows what is installed, what is missing and how to install it. Works before any installation.
import { constants, existsSync, promises as fs } from "node:fs";
import path from "node:path";
import { toErrorText } from "../testing/programs/error-details.ts";
import { findProgram, programsOfThisSystem, sourcesOf } from "../testing/programs/find-program.ts";
import { type ProgramId, programs } from "../testing/programs/programs.ts";
import { isBuildFresh, isBuilt } from "./build.ts";
import { readFreeBytes } from "./lib/free-bytes.mjs";
import { arePackagesReady, isClientReady } from "./lib/install/bootstrap.ts";
import { formatShortPath, toRepoPath } from "./lib/paths.ts";
import { isPortFree, readWantedAddress } from "./lib/port.ts";
import { run } from "./lib/run.ts";
import { progress } from "./lib/say.ts";

type State = keyof typeof marks;
type Line = { state: State; text: string };

const freeBytesMin = 2_000_000_000;

const toOkLine = (text: string): Line => ({ state: "ok", text });
/** The commands create it on demand. */
const toLaterLine = (text: string): Line => ({ state: "later", text });
/** Worth fixing, or needed for some of the commands. */
const toMissingLine = (text: string): Line => ({ state: "missing", text });
/** Required by `npm start`. */
const toBlockingLine = (text: string): Line => ({ state: "blocking", text });

async function readVersion(command: string): Promise<string | null> {
  const { code, output } = await run(command, ["--version"]);
  return code === 0 ? output.trim().replace(/\n.*/s, "") : null;
}

async function checkNpm(): Promise<Line> {
  const version = await readVersion("npm");
  return version === null ? toBlockingLine("npm is missing. It comes with Node.") : toOkLine(version);
}

function checkPackages(): Line {
  if (arePackagesReady()) return toOkLine("match package-lock.json");
  const state = existsSync(toRepoPath("node_modules"))
    ? "not yet checked against package-lock.json"
    : "not installed";
  return toLaterLine(`${state}; installed automatically by every command, or run npm ci`);
}

function checkClient(): Line {
  return isClientReady()
    ? toOkLine("up to date")
    : toLaterLine("not generated; created automatically by every command");
}

function checkBuild(): Line {
  if (isBuildFresh()) return toOkLine("up to date");
  return toLaterLine(
    isBuilt() ? "older than the sources; `npm run build`" : "none; `npm run build` or `npm start`",
  );
}

async function checkProgram(id: ProgramId): Promise<Line> {
  try {
    const program = await findProgram(id);
    return toOkLine(`${program.version}, ${formatShortPath(program.path)}`);
  } catch (error) {
    const need = `only needed for ${id === "consul" ? "the demo and the tests" : "`npm test -- --all`"}`;
    const sources = sourcesOf(id).map(({ name }) => name);
    return sources.length === 0 || process.env[programs[id].variable]
      ? toMissingLine(`${need}. ${toErrorText(error)}`)
      : toLaterLine(`${need}; fetched automatically from ${sources.join(" or ")}`);
  }
}

/** The nearest existing parent, because the data folder may not exist yet. */
function findExistingParent(folder: string): string {
  return existsSync(folder) ? folder : findExistingParent(path.dirname(folder));
}

function checkDisk(dataFolder: string): Line {
  const freeBytes = readFreeBytes(findExistingParent(dataFolder));
  const text = `${(freeBytes / 1e9).toFixed(1)} GB free`;
  return freeBytes < freeBytesMin
    ? toMissingLine(`${text}: low disk space for archives. Set SNAPKEEP_DATA to a larger disk.`)
    : toOkLine(text);
}

async function checkDataFolder(dataFolder: string): Promise<Line> {
  try {
    await fs.access(findExistingParent(dataFolder), constants.W_OK | constants.X_OK);
    return toOkLine(`${formatShortPath(dataFolder)}${existsSync(dataFolder) ? "" : " (will be made)"}`);
  } catch {
    return toBlockingLine(
      `Can't write to ${dataFolder}. Change its owner, or set SNAPKEEP_DATA to another folder.`,
    );
  }
}

async function checkPort(): Promise<Line> {
  const { host, port } = readWantedAddress();
  if (await isPortFree(port, host)) return toOkLine(`${port} on ${host} is free`);
  return toBlockingLine(
    `${port} on ${host} is in use. Stop the other process, or set SNAPKEEP_PORT to another port.`,
  );
}

async function checkGit(): Promise<Line> {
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
const marks = {
  ok: ["✓", "green"],
  later: ["·", "dim"],
  missing: ["!", "yellow"],
  blocking: ["✗", "red"],
} as const;

function conclude(states: State[]): string {
  if (states.includes("blocking")) return "`npm start` won't work yet. Fix the lines marked ✗.";
  if (states.includes("missing")) return "`npm start` will work. Lines marked ! are worth a look.";
  return "Everything is ready. Run `npm run demo`, `npm start` or `npm test`.";
}

const states: State[] = [];
for (const [name, check] of Object.entries(lines)) {
  const { state, text } = await check();
  const [mark, colour] = marks[state];
  states.push(state);
  console.log(`${progress.paint(colour, mark)} ${name.padEnd(19)} ${text}`);
}
console.log(`\n${conclude(states)}`);
process.exitCode = states.includes("blocking") ? 1 : 0;
