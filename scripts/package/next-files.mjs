import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { repoRoot, toRepoPath } from "../lib/paths.mjs";
import { ScriptError } from "../lib/script-error.mjs";

const require = createRequire(import.meta.url);

/** Traced files that a server never loads: compilers, image tools, development tools, other module formats. */
const unused = [
  /\.(?:map|d\.ts|md)$/,
  /\.development\.js$/,
  /node_modules\/(?:@img|@next\/(?:swc|safe-image-optimization)[^/]*|sharp|typescript|postcss|browserslist|caniuse-lite|playwright|@playwright)\//,
  /next\/dist\/(?:esm|next-devtools)\//,
  /next\/dist\/compiled\/(?:babel|terser|amphtml-validator|css|postcss|sass|cssnano|browserslist|next-devtools)/,
  /next\/dist\/compiled\/@babel\/(?!runtime)/,
  /next\/dist\/compiled\/@vercel\/(?:nft|og)/,
  /next\/dist\/compiled\/(?:react|react-dom|react-server-dom-[a-z]+)-experimental/,
  /next\/dist\/compiled\/next-server\/.*(?:dev|experimental)/,
];
const isUsed = (file) => !unused.some((pattern) => pattern.test(file));

/** Next's own list of files for a built server. It lacks those that a custom server needs. */
function readBuildFileList() {
  const { files } = JSON.parse(readFileSync(toRepoPath(".next", "next-server.js.nft.json"), "utf8"));
  return files.map((file) => path.relative(repoRoot, toRepoPath(".next", file)));
}

/**
 * Finds the files that Next's server loads itself. That takes half a minute, and depends only on the lock file, so the
 * result is committed.
 *
 * @returns {Promise<string[]>}
 */
export async function traceServerFiles() {
  // Next contains the tracer. Its separate package has a dozen dependencies.
  const { nodeFileTrace } = require("next/dist/compiled/@vercel/nft");
  const next = toRepoPath("node_modules", "next", "dist");
  const runtimes = path.join(next, "compiled", "next-server");
  const entries = [
    path.join(next, "server", "next.js"),
    path.join(next, "server", "lib", "router-server.js"),
    ...readdirSync(runtimes)
      .filter((file) => /^(?:app|server|pages).*prod\.js$/.test(file))
      .map((file) => path.join(runtimes, file))
      .filter(isUsed),
  ];
  const { fileList } = await nodeFileTrace(entries, {
    base: repoRoot,
    processCwd: repoRoot,
    mixedModules: true,
    ignore: (file) => !isUsed(file),
  });
  return [...fileList].filter((file) => file.startsWith("node_modules/") && isUsed(file)).sort();
}

const serverFileList = toRepoPath("scripts", "package", "next-files.txt");

/** @returns {string[]} the committed result of {@link traceServerFiles} */
export const readServerFileList = () => readFileSync(serverFileList, "utf8").trim().split(/\r?\n/);

export async function writeServerFileList() {
  writeFileSync(serverFileList, `${(await traceServerFiles()).join("\n")}\n`);
}

/**
 * The files in node_modules that Next's server loads, as paths in the checkout.
 *
 * @returns {string[]}
 */
export function listNextFiles() {
  const serverFiles = readServerFileList();
  const missingFile = serverFiles.find((file) => !existsSync(toRepoPath(file)));
  if (missingFile !== undefined)
    throw new ScriptError(
      `${missingFile} is missing. If you have updated Next, run \`node scripts/lock.mjs\`.`,
    );
  const files = new Set([...serverFiles, ...readBuildFileList()]);
  return [...files].filter(
    (file) => file.startsWith("node_modules/") && isUsed(file) && statSync(toRepoPath(file)).isFile(),
  );
}
