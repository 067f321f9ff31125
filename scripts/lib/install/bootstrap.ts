import "../require-node.mjs";
import { existsSync, readFileSync } from "node:fs";
import { withLock } from "../../../testing/programs/lock.ts";
import { writeColumnTypes } from "../database/column-types.ts";
import { writePostgresqlClient } from "../database/postgresql-schema.ts";
import { repoRoot, toRepoPath } from "../paths.ts";
import { runNode } from "../run.ts";
import { say, withStep } from "../say.ts";
import { ScriptError } from "../script-error.ts";
import { hashFiles, readStamp, removeStamp, writeStamp } from "../stamp.ts";
import { downloadPackages, prismaEnvironment } from "./install.ts";
import type { LockFile } from "./lock-file.ts";

const packagesStamp = toRepoPath("node_modules", ".snapkeep-stamp");
const generatedStamp = toRepoPath("core", "engine", "db", "generated", ".snapkeep-stamp");

/** Some packages are for one platform, so that is a part of the stamp. */
function computePackagesStamp(): string {
  return hashFiles(repoRoot, ["package-lock.json"], `${process.platform}-${process.arch}`);
}

export function arePackagesReady(): boolean {
  return readStamp(packagesStamp) === computePackagesStamp();
}

/**
 * Whether npm's record of node_modules matches the lock file. Optional packages and those for other platforms can be
 * missing.
 */
export function matchesLockFile(wanted: LockFile["packages"], installed: LockFile["packages"]): boolean {
  return Object.entries(wanted).every(([name, entry]) => {
    if (name === "") return true;
    const there = installed[name];
    if (there === undefined)
      return entry.optional === true || entry.devOptional === true || entry.peer === true;
    return there.version === entry.version && there.integrity === entry.integrity;
  });
}

function readPackages(file: string): LockFile["packages"] | null {
  try {
    return JSON.parse(readFileSync(toRepoPath(file), "utf8")).packages ?? {};
  } catch {
    return null;
  }
}

/** A manual `npm install` is accepted if it is complete and was for this platform, which esbuild's binary shows. */
async function isInstalledByHand(): Promise<boolean> {
  const wanted = readPackages("package-lock.json");
  const installed = readPackages("node_modules/.package-lock.json");
  if (wanted === null || installed === null || !matchesLockFile(wanted, installed)) return false;
  return (await runNode(["--eval", 'require("esbuild").transformSync("")'])).code === 0;
}

/** Makes node_modules match package-lock.json. Fast if it already does. */
export async function ensurePackages(): Promise<void> {
  if (arePackagesReady()) return;
  await withLock(
    "packages",
    () => say("Waiting for another command to finish installing packages"),
    async () => {
      if (arePackagesReady()) return;
      if (!(await isInstalledByHand())) {
        if (existsSync(toRepoPath("node_modules"))) say("Installed packages don't match package-lock.json.");
        removeStamp(packagesStamp);
        await downloadPackages();
      }
      writeStamp(packagesStamp, computePackagesStamp());
    },
  );
}

function computeClientStamp(): string {
  const sources = [
    "prisma/schema.prisma",
    "prisma.config.ts",
    "scripts/lib/database/column-types.ts",
    "scripts/lib/database/postgresql-schema.ts",
  ];
  return hashFiles(repoRoot, sources, readPrismaVersion());
}

function readPrismaVersion(): string {
  return JSON.parse(readFileSync(toRepoPath("node_modules", "prisma", "package.json"), "utf8")).version;
}

export function isClientReady(): boolean {
  return (
    existsSync(toRepoPath("node_modules", "prisma")) && readStamp(generatedStamp) === computeClientStamp()
  );
}

/** Generates the Prisma client into core/engine/db/generated if the schema has changed. */
export async function ensureGenerated(): Promise<void> {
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
