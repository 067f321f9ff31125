import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { repoRoot, toRepoPath } from "../lib/paths.ts";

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
const isUsed = (file: string): boolean => !unused.some((pattern) => pattern.test(file));

/** Next's own list of files for a built server. It lacks those that a custom server needs. */
function readBuildFileList(): string[] {
  const { files }: { files: string[] } = JSON.parse(
    readFileSync(toRepoPath(".next", "next-server.js.nft.json"), "utf8"),
  );
  return files.map((file) => path.relative(repoRoot, toRepoPath(".next", file)));
}

/**
 * Finds the files that Next's server loads itself. That takes half a minute, and depends only on the lock file, so the
 * result is committed.
 */
async function traceServerFiles(): Promise<string[]> {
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
  const { fileList }: { fileList: Set<string> } = await nodeFileTrace(entries, {
    base: repoRoot,
    processCwd: repoRoot,
    mixedModules: true,
    ignore: (file: string) => !isUsed(file),
  });
  return [...fileList].filter((file) => file.startsWith("node_modules/") && isUsed(file)).sort();
}

const serverFileList = toRepoPath("scripts", "package", "next-files.txt");

/** The installed versions of the packages that some files belong to. */
function formatPackageVersions(files: string[]): string {
  const folders = new Set(files.map((file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file)?.[0] ?? ""));
  const formatVersion = (folder: string) => {
    const manifest = toRepoPath(folder, "package.json");
    const version = existsSync(manifest) ? JSON.parse(readFileSync(manifest, "utf8")).version : "missing";
    return `${path.relative("node_modules", folder)}@${version}`;
  };
  return [...folders].map(formatVersion).join(" ");
}

/**
 * The first line of the committed list has the versions that it was traced from. After an update of one of them, each
 * build traces the files itself until `node scripts/lock.ts` has renewed the list.
 */
export async function readOrTraceServerFiles(listFile = serverFileList): Promise<string[]> {
  const [versions, ...files] = readFileSync(listFile, "utf8").trim().split(/\r?\n/);
  return versions === formatPackageVersions(files) ? files : traceServerFiles();
}

export async function writeServerFileList(): Promise<void> {
  const files = await traceServerFiles();
  writeFileSync(serverFileList, `${[formatPackageVersions(files), ...files].join("\n")}\n`);
}

/** The files in node_modules that Next's server loads, as paths in the checkout. */
export async function listNextFiles(): Promise<string[]> {
  const serverFiles = await readOrTraceServerFiles();
  const files = new Set([...serverFiles, ...readBuildFileList()]);
  return [...files].filter(
    (file) => file.startsWith("node_modules/") && isUsed(file) && statSync(toRepoPath(file)).isFile(),
  );
}
