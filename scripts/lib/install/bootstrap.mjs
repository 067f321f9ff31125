import { existsSync, readFileSync } from "node:fs";
import { withLock } from "../../../testing/programs/lock.mjs";
import { writeColumnTypes } from "../database/column-types.mjs";
import { writePostgresqlClient } from "../database/postgresql-schema.mjs";
import { repoRoot, toRepoPath } from "../paths.mjs";
import { runNode } from "../run.mjs";
import { say, withStep } from "../say.mjs";
import { ScriptError } from "../script-error.mjs";
import { hashFiles, readStamp, removeStamp, writeStamp } from "../stamp.mjs";
import { prepareDriver } from "./checkout-driver.mjs";
import { downloadPackages, prismaEnvironment } from "./install.mjs";

const nodeMinimum = [20, 19];
const packagesStamp = toRepoPath("node_modules", ".snapkeep-stamp");
const downloadStamp = toRepoPath("node_modules", ".snapkeep-download");
const generatedStamp = toRepoPath("core", "engine", "db", "generated", ".snapkeep-stamp");

export function isNodeNewEnough(version = process.versions.node) {
  const [major, minor] = version.split(".").map(Number);
  return major > nodeMinimum[0] || (major === nodeMinimum[0] && minor >= nodeMinimum[1]);
}

export function checkNode() {
  if (isNodeNewEnough()) return;
  throw new ScriptError(
    `Snapkeep requires Node ${nodeMinimum.join(".")} or later (24 recommended). You are running ${process.versions.node}.`,
  );
}

/** Native modules depend on Node's ABI and the platform, so both are a part of the stamp. */
function computePackagesStamp() {
  const machine = `${process.platform}-${process.arch}-${process.versions.modules}`;
  return hashFiles(repoRoot, ["package-lock.json"], machine);
}

export function arePackagesReady() {
  return readStamp(packagesStamp) === computePackagesStamp();
}

/**
 * Whether npm's record of node_modules matches the lock file. Optional packages and those for other platforms can be
 * missing.
 */
export function matchesLockFile(wanted, installed) {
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
    return JSON.parse(readFileSync(toRepoPath(file), "utf8")).packages ?? {};
  } catch {
    return null;
  }
}

/** A manual `npm install` is accepted if it is complete and was for this platform, which esbuild's binary shows. */
async function isInstalledByHand() {
  const wanted = readPackages("package-lock.json");
  const installed = readPackages("node_modules/.package-lock.json");
  if (wanted === null || installed === null || !matchesLockFile(wanted, installed)) return false;
  return (await runNode(["--eval", 'require("esbuild").transformSync("")'])).code === 0;
}

const withPackagesLock = (work) =>
  withLock("packages", () => say("Waiting for another command to finish installing packages"), work);

/** Installs all packages of package-lock.json, but leaves the SQLite driver to {@link ensurePackages}. */
export async function ensureDownloaded() {
  checkNode();
  const isThere = () => arePackagesReady() || readStamp(downloadStamp) === computePackagesStamp();
  if (isThere()) return;
  await withPackagesLock(async () => {
    if (isThere()) return;
    if (await isInstalledByHand()) {
      writeStamp(downloadStamp, computePackagesStamp());
      return;
    }
    if (existsSync(toRepoPath("node_modules"))) say("Installed packages don't match package-lock.json.");
    removeStamp(packagesStamp);
    removeStamp(downloadStamp);
    await downloadPackages();
    writeStamp(downloadStamp, computePackagesStamp());
  });
}

/** Makes node_modules match package-lock.json. Fast if it already does. */
export async function ensurePackages() {
  await ensureDownloaded();
  if (arePackagesReady()) return;
  await withPackagesLock(async () => {
    if (arePackagesReady()) return;
    await prepareDriver();
    writeStamp(packagesStamp, computePackagesStamp());
  });
}

function computeClientStamp() {
  const sources = [
    "prisma/schema.prisma",
    "prisma.config.ts",
    "scripts/lib/database/column-types.mjs",
    "scripts/lib/database/postgresql-schema.mjs",
  ];
  return hashFiles(repoRoot, sources, readPrismaVersion());
}

function readPrismaVersion() {
  return JSON.parse(readFileSync(toRepoPath("node_modules", "prisma", "package.json"), "utf8")).version;
}

export function isClientReady() {
  return (
    existsSync(toRepoPath("node_modules", "prisma")) && readStamp(generatedStamp) === computeClientStamp()
  );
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
        const { code, output } = await runNode(
          [toRepoPath("node_modules/prisma/build/index.js"), "generate"],
          {
            env: prismaEnvironment,
          },
        );
        if (code !== 0)
          throw new ScriptError(`${output.trim()}\n\nprisma generate failed. See the output above.`);
        writeColumnTypes();
        writePostgresqlClient();
        writeStamp(generatedStamp, computeClientStamp());
      });
    },
  );
}
