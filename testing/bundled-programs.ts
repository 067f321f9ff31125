import { chmodSync, mkdirSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { bundleInto } from "../scripts/lib/bundle.mjs";
import { makeTempFolder, removeTempFolder } from "./leftovers.ts";

const cacheFolder = fileURLToPath(new URL("../.cache", import.meta.url));
const thread = "core/engine/archive/thread/worker.ts";
const driver = "core/engine/db/postgresql/driver.ts";
/**
 * Each program needs the thread and PostgreSQL's driver next to it. The command has the same depth as its source, because
 * it locates the migrations from there.
 */
const programs = {
  "killable-entry": "testing/faults/killable-entry.ts",
  "lease-entry": "testing/fixtures/lease-entry.ts",
  "archive-thread": thread,
  "year-thread": "core/backup/retention/year-thread.ts",
  "postgresql-driver": driver,
  "cli/snapkeep-admin": "core/cli/admin/main.ts",
  "cli/archive-thread": thread,
  "cli/postgresql-driver": driver,
};

/** The variable with their folder, for each test file. */
const whereTheyAre = "TEST_PROGRAMS";

/**
 * Runs before the first integration test. Bundles the programs that tests start from the current sources into one file
 * each, because Node needs much longer to load the sources one by one. They are in the repository, so that they can
 * find their packages.
 */
export default async function bundlePrograms(): Promise<() => void> {
  // One run can have the projects of both databases.
  if (process.env[whereTheyAre] !== undefined) return () => undefined;
  mkdirSync(cacheFolder, { recursive: true });
  const folder = makeTempFolder("test-programs-", cacheFolder);
  // A test can start them as another user.
  chmodSync(folder, 0o755);
  await bundleInto(folder, programs);
  process.env[whereTheyAre] = folder;
  return () => removeTempFolder(folder);
}

export function bundledProgram(name: "killable-entry" | "lease-entry" | "cli/snapkeep-admin"): string {
  const folder = process.env[whereTheyAre];
  if (folder === undefined) throw new Error("The programs of tests are bundled by vitest's globalSetup.");
  return path.join(folder, `${name}.mjs`);
}
