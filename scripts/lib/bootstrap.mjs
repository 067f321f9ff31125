import { existsSync, readFileSync } from "node:fs";
import { withLock } from "../../testing/programs/lock.mjs";
import { prepareDriver } from "./checkout-driver.mjs";
import { writeColumnTypes } from "./column-types.mjs";
import { downloadPackages, prismaEnvironment } from "./install.mjs";
import { inRepo, repoRoot } from "./paths.mjs";
import { writePostgresqlClient } from "./postgresql-schema.mjs";
import { runNode } from "./run.mjs";
import { say, withStep } from "./say.mjs";
import { hashFiles, readStamp, removeStamp, writeStamp } from "./stamp.mjs";
import { Trouble } from "./trouble.mjs";

const nodeMinimum = [20, 19];
const packagesStamp = inRepo("node_modules", ".snapkeep-stamp");
const downloadStamp = inRepo("node_modules", ".snapkeep-download");
const generatedStamp = inRepo("core", "engine", "db", "generated", ".snapkeep-stamp");

export function isNodeNewEnough(version = process.versions.node) {
  const [major, minor] = version.split(".").map(Number);
  return major > nodeMinimum[0] || (major === nodeMinimum[0] && minor >= nodeMinimum[1]);
}

export function checkNode() {
  if (isNodeNewEnough()) return;
  throw new Trouble(
    `Snapkeep requires Node ${nodeMinimum.join(".")} or later (24 recommended). You are running ${process.versions.node}.`,
  );
}

/** Native modules depend on Node's ABI and the platform, so both are a part of the stamp. */
function wantedPackages() {
  const machine = `${process.platform}-${process.arch}-${process.versions.modules}`;
  return hashFiles(repoRoot, ["package-lock.json"], machine);
}

export function arePackagesReady() {
  return readStamp(packagesStamp) === wantedPackages();
}

/**
 * Whether npm's record of node_modules matches the lock file. Optional packages and those for other platforms can be
 * missing.
 */
export function lockAgrees(wanted, installed) {
  return Object.entries(wanted).every(([name, entry]) => {
    if (name === "") return true;
    const there = installed[name];
    if (there === undefined)
      return entry.optional === true || entry.devOptional === true || entry.peer === true;
    return there.version === entry.version && there.integrity === entry.integrity;
  });
}

function readPackages(file) {
  try {
    return JSON.parse(readFileSync(inRepo(file), "utf8")).packages ?? {};
  } catch {
    return null;
  }
}

/** A manual `npm install` is accepted if it is complete and was for this platform, which esbuild's binary shows. */
async function installedByHand() {
  const wanted = readPackages("package-lock.json");
  const installed = readPackages("node_modules/.package-lock.json");
  if (wanted === null || installed === null || !lockAgrees(wanted, installed)) return false;
  return (await runNode(["--eval", 'require("esbuild").transformSync("")'])).code === 0;
}

const whilePackagesChange = (work) =>
  withLock("packages", () => say("Waiting for another command to finish installing packages"), work);

/** Installs all packages of package-lock.json, but leaves the SQLite driver to {@link ensurePackages}. */
export async function ensureDownloaded() {
  checkNode();
  const isThere = () => arePackagesReady() || readStamp(downloadStamp) === wantedPackages();
  if (isThere()) return;
  await whilePackagesChange(async () => {
    if (isThere()) return;
    if (await installedByHand()) {
      writeStamp(downloadStamp, wantedPackages());
      return;
    }
    if (existsSync(inRepo("node_modules"))) say("Installed packages don't match package-lock.json.");
    removeStamp(packagesStamp);
    removeStamp(downloadStamp);
    await downloadPackages();
    writeStamp(downloadStamp, wantedPackages());
  });
}

/** Makes node_modules match package-lock.json. Fast if it already does. */
export async function ensurePackages() {
  await ensureDownloaded();
  if (arePackagesReady()) return;
  await whilePackagesChange(async () => {
    if (arePackagesReady()) return;
    await prepareDriver();
    writeStamp(packagesStamp, wantedPackages());
  });
}

function wantedClient() {
  const sources = [
    "prisma/schema.prisma",
    "prisma.config.ts",
    "scripts/lib/column-types.mjs",
    "scripts/lib/postgresql-schema.mjs",
  ];
  return hashFiles(repoRoot, sources, readPrismaVersion());
}

function readPrismaVersion() {
  return JSON.parse(readFileSync(inRepo("node_modules", "prisma", "package.json"), "utf8")).version;
}

export function isClientReady() {
  return existsSync(inRepo("node_modules", "prisma")) && readStamp(generatedStamp) === wantedClient();
}

/** Generates the Prisma client into core/engine/db/generated if the schema has changed. */
export async function ensureGenerated() {
  if (isClientReady()) return;
  await withLock(
    "prisma",
    () => say("Waiting for another command that generates the client"),
    async () => {
      if (isClientReady()) return;
      await withStep("Generating the Prisma client", async () => {
        const { code, output } = await runNode([inRepo("node_modules/prisma/build/index.js"), "generate"], {
          env: prismaEnvironment,
        });
        if (code !== 0)
          throw new Trouble(`${output.trim()}\n\nprisma generate failed. See the output above.`);
        writeColumnTypes();
        writePostgresqlClient();
        writeStamp(generatedStamp, wantedClient());
      });
    },
  );
}
