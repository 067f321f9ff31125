import { execFile } from "node:child_process";
import { chmodSync, copyFileSync, existsSync, mkdirSync, mkdtempSync, renameSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { makeTempFolder, removeTempFolder } from "./leftovers.ts";

const cacheFolder = fileURLToPath(new URL("../.cache", import.meta.url));
const bundleScript = fileURLToPath(new URL("../scripts/bundle.ts", import.meta.url));
const programs = {
  "killable-entry": "testing/faults/killable-entry.ts",
  "lease-entry": "testing/fixtures/lease-entry.ts",
  "snapkeep-admin": "core/cli/admin/main.ts",
};

/** The environment variable that gives each test file the folder of the bundled programs. */
const whereTheyAre = "TEST_PROGRAMS";

/**
 * Runs before the first integration test. The folder is in the repository, so that the programs can find their
 * packages.
 */
export default function makeProgramFolder(): () => void {
  // One run can have the projects of both databases.
  if (process.env[whereTheyAre] !== undefined) return () => undefined;
  mkdirSync(cacheFolder, { recursive: true });
  const folder = makeTempFolder("test-programs-", cacheFolder);
  // A test can start them as another user.
  chmodSync(folder, 0o755);
  process.env[whereTheyAre] = folder;
  return () => removeTempFolder(folder);
}

/**
 * A program for tests to start, as one file, because Node needs much longer to load the sources one by one. The first
 * test of a run that needs it bundles it. The command has the same depth as its source, because it locates the
 * migrations from there.
 */
export const bundledProgram = (name: keyof typeof programs): Promise<string> =>
  bundleOnce(name, (folder) => bundle(folder, name, programs[name]));

/** Puts the single-file command into a folder. Only a run with a folder for programs can share one bundle. */
export async function installCommand(folder: string): Promise<void> {
  if (process.env[whereTheyAre] === undefined) await bundle(folder);
  else copyFileSync(await bundleOnce("snapkeep", bundle), path.join(folder, "snapkeep.mjs"));
}

async function bundleOnce(name: string, bundleInto: (folder: string) => Promise<void>): Promise<string> {
  const ofRun = process.env[whereTheyAre];
  if (ofRun === undefined) throw new Error("The folder for programs is created by vitest's globalSetup.");
  const folder = path.join(ofRun, name);
  if (!existsSync(folder)) {
    const partial = mkdtempSync(`${folder}-`);
    chmodSync(partial, 0o755);
    await bundleInto(partial);
    try {
      renameSync(partial, folder);
    } catch (error) {
      // Another test may have created it in the meantime.
      if (!existsSync(folder)) throw error;
    }
  }
  return path.join(folder, `${name}.mjs`);
}

/** Runs `scripts/bundle.ts`. Without a name, it bundles the single-file command. */
export async function bundle(folder: string, ...program: [] | [name: string, source: string]): Promise<void> {
  await promisify(execFile)(process.execPath, [bundleScript, folder, ...program]);
}
