import { appendFileSync, chmodSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import type { Plugin } from "esbuild";
import { buildNotice, findPackageFolder } from "../../package/notice.ts";
import { toRepoPath } from "../paths.ts";
import { formatCommitLine, readCurrentCommit } from "./commit.ts";

/** The files that a program loads from its own folder. */
export const companionPrograms = {
  "archive-thread": "core/engine/archive/thread/worker.ts",
  "year-thread": "core/backup/retention/year-thread.ts",
  "postgresql-driver": "core/engine/db/postgresql/driver.ts",
};
/** The bundled programs by file name. */
const programs = { main: "server/main.ts", "snapkeep-admin": "core/cli/admin/main.ts", ...companionPrograms };
/** Programs that consist of a single file and run without node_modules. */
const singleFilePrograms = { snapkeep: "core/cli/main.ts" };

/** CommonJS packages load Node's own modules with `require`, which ES modules don't have. */
const requireBanner =
  'import { createRequire as createRequireHere } from "node:module";\nconst require = createRequireHere(import.meta.url);';
const nodeCheck = readFileSync(toRepoPath("scripts/lib/require-node.mjs"), "utf8");

/**
 * Packages with native code or additional files. All others are bundled, because the program then starts three times as
 * fast.
 */
const externalPackages = ["better-sqlite3", "next", "pg-native"];

/** zod's messages in other languages are half of its text. */
const onlyEnglish: Plugin = {
  name: "only-english",
  setup: (build) =>
    build.onLoad({ filter: /zod.v4.locales.index\.js$/ }, () => ({
      contents: 'export { default as en } from "./en.js";',
    })),
};

/**
 * Creates one file per program, and those that the server loads when it needs them.
 *
 * @returns the bundled packages
 */
export async function bundle(folder: string): Promise<string[]> {
  const { main, ...beside } = programs;
  return [
    // V8 keeps all text of a file in memory, also that of a driver which is never used.
    ...(await bundleInto(folder, { main }, [], { splitting: true })),
    ...(await bundleInto(folder, beside)),
    ...(await bundleCommand(folder)),
  ];
}

/** Creates only the part of the command `snapkeep` that uses the database, with the files that it loads. */
export async function bundleRecordsCommand(folder: string): Promise<void> {
  const { main: _, ...beside } = programs;
  await bundleInto(folder, beside);
}

/**
 * Creates only the command `snapkeep`. It is distributed as a single file, so it contains the licenses of its packages.
 */
export async function bundleCommand(folder: string): Promise<string[]> {
  // It uses no database, so it must not need the client that a new checkout hasn't generated yet.
  const packages = await bundleInto(folder, singleFilePrograms, ["#core/engine/db/index.ts"]);
  for (const name of Object.keys(singleFilePrograms)) {
    const file = path.join(folder, `${name}.mjs`);
    appendFileSync(file, `\n/*\n${buildNotice(packages).replaceAll("*/", "* /")}*/\n`);
    chmodSync(file, 0o755);
  }
  return packages;
}

/**
 * A running program keeps its source in memory, and a single non-Latin character doubles its size. After removing
 * comments and escaping strings, only regular expressions still contain some.
 */
function escapeLetters(file: string): void {
  const text = readFileSync(file, "utf8");
  const escapeLetter = (letter: string) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, "0")}`;
  writeFileSync(file, text.replace(/[^\0-\x7f]/g, escapeLetter));
}

/**
 * The same for other programs: `entries` has sources by their file name in `folder`.
 *
 * @param unused modules that only code imports which the programs leave out
 * @returns the bundled packages, as paths in the checkout
 */
export async function bundleInto(
  folder: string,
  entries: Record<string, string>,
  unused: string[] = [],
  { splitting = false } = {},
): Promise<string[]> {
  const { build } = await import("esbuild");
  const { metafile } = await build({
    absWorkingDir: toRepoPath(),
    entryPoints: entries,
    outdir: folder,
    outExtension: { ".js": ".mjs" },
    bundle: true,
    splitting,
    plugins: [onlyEnglish],
    platform: "node",
    format: "esm",
    target: "node26",
    // An old Node has to parse the file before it can run the check of its version.
    supported: { using: false },
    external: [...externalPackages, ...unused],
    banner: { js: `${formatCommitLine(readCurrentCommit())}\n${nodeCheck}${requireBanner}` },
    legalComments: "none",
    minifyWhitespace: true,
    logLevel: "warning",
    metafile: true,
  });
  for (const file of Object.keys(metafile.outputs)) escapeLetters(toRepoPath(file));
  // esbuild also reads files of which it then keeps nothing.
  const bundledFiles = Object.values(metafile.outputs).flatMap(({ inputs }) => Object.keys(inputs));
  return [...new Set(bundledFiles.flatMap((file) => findPackageFolder(file) ?? []))];
}
