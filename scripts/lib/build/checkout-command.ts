// Builds the command `snapkeep` in a checkout if it is missing or older than its sources.
import { accessSync, constants, existsSync, mkdirSync, renameSync, rmSync } from "node:fs";
import { getErrorCode, toErrorText } from "../../../testing/programs/error-details.ts";
import { recordsProgram } from "../command-names.mjs";
import { repoRoot, toRepoPath } from "../paths.ts";
import { hashFiles, listFiles, readStamp, writeStamp } from "../stamp.ts";

/** The sources of each program. Only these, because they are checked at every start. */
const sources = {
  "snapkeep-admin": ["core", "package-lock.json", "package.json"],
  snapkeep: [
    "core/cli",
    "core/platform/access/names.ts",
    "core/backup/snapshots/names.ts",
    "core/backup/destinations/copying/object-name.ts",
    "core/engine/storage/age.ts",
    "core/engine/archive",
    "core/engine/consul",
    "core/platform/clusters",
    "core/inspect",
    "core/restore",
    "core/kernel",
    "package-lock.json",
    "package.json",
  ],
};

type CommandProgram = keyof typeof sources;

const getStampFile = (name: CommandProgram): string => toRepoPath("dist", `.${name}-stamp`);

export function computeCommandStamp(name: CommandProgram): string {
  const isIrrelevant = (file: string) => /\.test\.ts$|\.md$|^core\/engine\/db\/generated/.test(file);
  return hashFiles(repoRoot, listFiles(repoRoot, sources[name], isIrrelevant));
}

export const markProgram = (name: CommandProgram, stamp: string): void =>
  writeStamp(getStampFile(name), stamp);

/** Uses a temporary folder, because two processes may start at once and must not see an incomplete file. */
async function bundleAnew(name: CommandProgram, stamp: string): Promise<void> {
  const { bundleCommand, bundleRecordsCommand } = await import("./bundle.ts");
  const folder = toRepoPath("dist", `.${name}-${process.pid}`);
  const isRecords = name === recordsProgram;
  mkdirSync(folder, { recursive: true });
  using _folder = { [Symbol.dispose]: () => rmSync(folder, { recursive: true, force: true }) };
  await (isRecords ? bundleRecordsCommand(folder) : bundleCommand(folder));
  for (const file of [...(isRecords ? ["archive-thread.mjs"] : []), `${name}.mjs`])
    renameSync(`${folder}/${file}`, toRepoPath("dist", file));
  markProgram(name, stamp);
}

/** The database's client is made from the schema. */
async function generateClient(): Promise<void> {
  const { ensureGenerated } = await import("../install/bootstrap.ts");
  await ensureGenerated();
}

function mayWrite(): boolean {
  try {
    accessSync(toRepoPath("dist"), constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** Prepares the program in dist/, or prints the reason for a failure and exits. */
export async function prepareCommand(name: CommandProgram): Promise<void> {
  const stamp = computeCommandStamp(name);
  const isThere = existsSync(toRepoPath("dist", `${name}.mjs`));
  if (isThere && readStamp(getStampFile(name)) === stamp) return;
  // If the sources are newer but this user can't write here, the existing build is used.
  if (isThere && !mayWrite()) return;
  try {
    if (name === recordsProgram && !existsSync(toRepoPath("core", "engine", "db", "generated")))
      await generateClient();
    await bundleAnew(name, stamp);
  } catch (error) {
    const isBare = getErrorCode(error) === "ERR_MODULE_NOT_FOUND";
    const advice = isBare ? "The packages are not installed: run `npm ci` here first." : toErrorText(error);
    process.stderr.write(`snapkeep: can't bundle the command in ${repoRoot}. ${advice}\n`);
    process.exit(2);
  }
}
