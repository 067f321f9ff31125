// npm run build: builds the pages with Next.js and the server with esbuild. Does nothing if nothing has changed.
//
// Each build has its own folder, dist/<id>, and dist/main.mjs starts the latest. A running server therefore continues
// during a build, and a failed build changes nothing.
import { copyFileSync, existsSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { withLock } from "../testing/programs/lock.ts";
import { buildStartProgram, isInUse } from "./lib/build/build-users.ts";
import { bundle } from "./lib/build/bundle.ts";
import { computeCommandStamp, markProgram } from "./lib/build/checkout-command.ts";
import { fileProgram, recordsProgram } from "./lib/command-names.mjs";
import { ensureGenerated, ensurePackages } from "./lib/install/bootstrap.ts";
import { repoRoot, toRepoPath } from "./lib/paths.ts";
import { runNode } from "./lib/run.ts";
import { type ProgressStep, say, withStep } from "./lib/say.ts";
import { runMain, ScriptError } from "./lib/script-error.ts";
import { hashFiles, listFiles, readStamp, writeStamp } from "./lib/stamp.ts";
import { completeAppFolder, manualFiles } from "./package/app-folder.ts";

const stampFile = toRepoPath("dist", ".stamp");
const sources = [
  "app",
  "core",
  "server",
  "prisma",
  "public",
  "scripts/lib/build/bundle.ts",
  "scripts/lib/require-node.mjs",
  "scripts/package",
  "instrumentation-client.ts",
  "package.json",
  "package-lock.json",
  "next.config.js",
  "postcss.config.cjs",
  "tsconfig.json",
];

/** Tests and generated files don't affect the build. */
function isIrrelevantToBuild(name: string): boolean {
  return name === "testing" || name === "core/engine/db/generated" || /\.test\.tsx?$|\.md$/.test(name);
}

function computeBuildStamp(): string {
  const files = [
    ...listFiles(repoRoot, sources, isIrrelevantToBuild),
    ...listFiles(repoRoot, manualFiles, () => false),
  ];
  return hashFiles(repoRoot, files);
}

const getBuildFolder = (stamp: string): string => toRepoPath("dist", stamp.slice(0, 12));

/** The folder of the latest build. */
export function readAppFolder(): string {
  return getBuildFolder(readStamp(stampFile) ?? "none");
}

/** Whether there is any build, also of older sources. */
export function isBuilt(): boolean {
  return existsSync(toRepoPath("dist", "main.mjs")) && existsSync(path.join(readAppFolder(), "main.mjs"));
}

export function isBuildFresh(): boolean {
  return isBuilt() && readStamp(stampFile) === computeBuildStamp();
}

async function buildPages(step: ProgressStep): Promise<void> {
  const { code, output } = await runNode([toRepoPath("node_modules/next/dist/bin/next"), "build"], {
    env: { NEXT_TELEMETRY_DISABLED: "1", NODE_ENV: "production" },
    onLine: (line) => {
      if (line.trim() !== "") step.detail(line);
    },
  });
  if (code === 0) return;
  throw new ScriptError(
    `${output.trim().split("\n").slice(-60).join("\n")}\n\nnext build failed. See the output above.`,
  );
}

/** Replaces a file atomically, because it may be started at the same time. */
function replaceFile(file: string, write: (partial: string) => void): void {
  const partial = `${file}.${process.pid}`;
  write(partial);
  renameSync(partial, file);
}

/** Activates a finished build. The previous one stays for servers that still use it. */
function publish(folder: string): void {
  const before = existsSync(stampFile) ? readAppFolder() : folder;
  for (const name of [recordsProgram, "archive-thread", "postgresql-driver", fileProgram]) {
    replaceFile(toRepoPath("dist", `${name}.mjs`), (file) =>
      copyFileSync(path.join(folder, `${name}.mjs`), file),
    );
  }
  replaceFile(toRepoPath("dist", "main.mjs"), (file) =>
    writeFileSync(file, buildStartProgram(path.basename(folder))),
  );
  const keptNames = [folder, before].map((keptFolder) => path.basename(keptFolder));
  for (const { name } of readdirSync(toRepoPath("dist"), { withFileTypes: true }).filter((entry) =>
    entry.isDirectory(),
  )) {
    if (!keptNames.includes(name) && !isInUse(toRepoPath("dist", name)))
      rmSync(toRepoPath("dist", name), { recursive: true, force: true });
  }
}

async function build(): Promise<void> {
  // Calculated before the build, so that edits during the build cause another one.
  const stamp = computeBuildStamp();
  const commands = ([recordsProgram, fileProgram] as const).map((name) => ({
    name,
    stamp: computeCommandStamp(name),
  }));
  const partial = toRepoPath("dist", ".new");
  rmSync(partial, { recursive: true, force: true });
  const bundled = await withStep("Bundling the server", () => bundle(partial));
  await withStep("Building the pages (next build)", buildPages);
  await completeAppFolder(partial, bundled);
  const folder = getBuildFolder(stamp);
  rmSync(folder, { recursive: true, force: true });
  renameSync(partial, folder);
  publish(folder);
  writeStamp(stampFile, stamp);
  for (const command of commands) markProgram(command.name, command.stamp);
}

/** Installs and builds what is missing or outdated. @returns whether a build was necessary */
export async function ensureBuilt(): Promise<boolean> {
  await ensurePackages();
  await ensureGenerated();
  return withLock(
    "build",
    () => say("Waiting for another build to finish"),
    async () => {
      if (isBuildFresh()) return false;
      await build();
      return true;
    },
  );
}

if (import.meta.main) {
  await runMain(async () => {
    say((await ensureBuilt()) ? "Build finished. Run `npm start`." : "The build is up to date.");
  });
}
