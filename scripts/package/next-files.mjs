import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { inRepo, repoRoot } from "../lib/paths.mjs";
import { Trouble } from "../lib/trouble.mjs";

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
function listedByBuild() {
  const { files } = JSON.parse(readFileSync(inRepo(".next", "next-server.js.nft.json"), "utf8"));
  return files.map((file) => path.relative(repoRoot, inRepo(".next", file)));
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
  const next = inRepo("node_modules", "next", "dist");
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

const serverFileList = inRepo("scripts", "package", "next-files.txt");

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
export function nextFiles() {
  const serverFiles = readServerFileList();
  const missingFile = serverFiles.find((file) => !existsSync(inRepo(file)));
  if (missingFile !== undefined)
    throw new Trouble(`${missingFile} is missing. If you have updated Next, run \`node scripts/lock.mjs\`.`);
  const files = new Set([...serverFiles, ...listedByBuild()]);
  return [...files].filter(
    (file) => file.startsWith("node_modules/") && isUsed(file) && statSync(inRepo(file)).isFile(),
  );
}
