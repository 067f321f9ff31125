// Libraries that npm doesn't know, because other packages contain them. NOTICE and the SBOM both list them.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { toRepoPath } from "../lib/paths.ts";
import { driverFolder } from "./driver.mjs";

type Manifest = {
  name?: string;
  version?: string;
  license?: unknown;
  dependencies?: Record<string, string>;
  peerDependencies?: Record<string, string>;
};
/** It has either its `folder` or its `licenceText`. */
export type Library = Manifest & { name: string; cpe?: string; folder?: string; licenceText?: string };

const compiled = "node_modules/next/dist/compiled";

export const readJson = <Content extends object = Manifest>(...file: string[]): Partial<Content> =>
  existsSync(toRepoPath(...file)) ? JSON.parse(readFileSync(toRepoPath(...file), "utf8")) : {};

function listFilesBelow(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(entry.parentPath, entry.name));
}

/** The packages below a folder that are in the pages. The source maps of Next's bundles contain their names. */
export function listNamesInPages(folder: string): string[] {
  const pattern = new RegExp(`${folder}/((?:%40[^/"]+/)?[^/"%]+)/`, "g");
  const names = new Set<string>();
  for (const file of listFilesBelow(toRepoPath(".next", "server"))) {
    if (!file.endsWith(".map")) continue;
    for (const [, name] of readFileSync(file, "utf8").matchAll(pattern))
      names.add(decodeURIComponent(name ?? ""));
  }
  return [...names];
}

function readSqliteManifest(): Library {
  const header = readFileSync(toRepoPath(driverFolder, "deps/sqlite3/sqlite3.h"), "utf8");
  const [, version] = /#define SQLITE_VERSION\s+"([\d.]+)"/.exec(header) ?? [];
  const cpe = `cpe:2.3:a:sqlite:sqlite:${version}:*:*:*:*:*:*:*`;
  return { name: "sqlite", version, cpe, licenceText: "SQLite is in the public domain." };
}

/** Next has its polyfills only as one minified file, which names their copyright and license. */
function readCoreJsManifest(): Library {
  const code = readFileSync(
    toRepoPath("node_modules/next/dist/build/polyfills/polyfill-nomodule.js"),
    "utf8",
  );
  const [, copyright, address, version] =
    /copyright:"([^"]+)",license:"([^"]+\/v([\d.]+)\/LICENSE)"/.exec(code) ?? [];
  if (version === undefined) throw new Error("Next's polyfills no longer name their version of core-js.");
  return { name: "core-js", version, license: "MIT", licenceText: `Copyright ${copyright}\n${address}` };
}

/** Pages run Next's own React, on the server and in the browser. No file or source map names all of it. */
function readReactVersions(): Record<string, string | undefined> {
  const { dependencies, peerDependencies } = readJson(compiled, "react-dom/package.json");
  const react = ["react", "react-dom", "react-server-dom-turbopack", "react-server-dom-webpack"];
  return {
    ...Object.fromEntries(react.map((name) => [name, peerDependencies?.react])),
    scheduler: dependencies?.scheduler,
  };
}

/** Next removes the versions of most packages that it contains. */
function listContainedInNext(files: string[]): Library[] {
  const versions = readReactVersions();
  const inFolder = new RegExp(`^${compiled}/(?!next-server/|@next/)((?:@[^/]+/)?[^/]+)/`);
  const asFiles = files.flatMap((file) => inFolder.exec(file)?.[1] ?? []);
  return [...new Set([...asFiles, ...listNamesInPages(compiled), ...Object.keys(versions)])]
    .sort()
    .map((name) => ({
      version: versions[name],
      ...readJson(compiled, name, "package.json"),
      name,
      folder: `${compiled}/${name}`,
    }));
}

/**
 * @param folder of a package, in the checkout
 * @param files unchanged files of Next
 */
export function listLibrariesInside(folder: string, files: string[]): Library[] {
  if (folder === "node_modules/next") return [...listContainedInNext(files), readCoreJsManifest()];
  return folder === driverFolder ? [readSqliteManifest()] : [];
}
