// Creates a folder with everything that Snapkeep needs to run, without the checkout. `npm run build` and installed
// packages use it. A new build or an `npm ci` doesn't affect a server that runs from it.
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { gzipSync } from "node:zlib";
import { repoRoot, toRepoPath } from "../lib/paths.ts";
import { driverFolder } from "./driver.mjs";
import { listNextFiles } from "./next-files.ts";
import { buildNotice, findPackageFolder, listPackagesOfPages } from "./notice.ts";
import { buildSbom, sbomName } from "./sbom.ts";

/** Files that only Next's next build needs. */
const besidePages = /^(?:cache|types|diagnostics|build|trace.*|turbopack|lock|dev|required-server-files.*)$/;
const pagesSettings = ".next/required-server-files.json";
/** Only exists if the user has compiled the driver, for a host that none of its own binaries runs on. */
const compiledDriver = `${driverFolder}/build/Release/better_sqlite3.node`;
const driverSystems = ["linux", "linuxmusl", "darwin"].flatMap((system) => [
  `${system}-x64`,
  `${system}-arm64`,
]);

/** @param name a file or folder of the checkout */
function add(folder: string, name: string, to = name): void {
  const isWanted = (file: string) =>
    !/\.(?:map|md|nft\.json)$|\/(?:test|\.npmignore|\.travis\.yml)$/.test(file);
  cpSync(toRepoPath(name), path.join(folder, to), { recursive: true, dereference: true, filter: isWanted });
}

function addPages(folder: string): void {
  for (const name of readdirSync(toRepoPath(".next"))) {
    if (!besidePages.test(name)) add(folder, `.next/${name}`);
  }
  // Next stores the build's path, which is wrong elsewhere.
  const settings = readFileSync(toRepoPath(pagesSettings), "utf8").replaceAll(repoRoot, ".");
  writeFileSync(path.join(folder, pagesSettings), settings);
  compressFiles(path.join(folder, ".next", "static"));
}

/** The files that `/manual` shows, by their names in the checkout. */
export const manualFiles: string[] = JSON.parse(
  readFileSync(toRepoPath("app/manual/_lib/files.json"), "utf8"),
);

function addManual(folder: string): void {
  for (const name of manualFiles)
    cpSync(toRepoPath(name), path.join(folder, "manual", name), { recursive: true });
}

/** Compresses the files for browsers. Below a kilobyte, that saves nothing. */
function compressFiles(folder: string): void {
  for (const name of readdirSync(folder, { recursive: true, encoding: "utf8" })) {
    if (!/\.(?:js|css|svg)$/.test(name)) continue;
    const content = readFileSync(path.join(folder, name));
    if (content.length > 1_024)
      writeFileSync(path.join(folder, `${name}.gz`), gzipSync(content, { level: 9 }));
  }
}

/** @param folder gets the SQLite driver, without its sources in C and C++ */
function addDriver(folder: string): void {
  for (const name of ["lib", "package.json"]) add(folder, `${driverFolder}/${name}`);
  for (const system of driverSystems) add(folder, `${driverFolder}/prebuilds/${system}.node`);
  if (existsSync(toRepoPath(compiledDriver))) add(folder, compiledDriver);
}

/**
 * Adds the files that the programs in `folder` need.
 *
 * @param bundled the folders of the bundled packages
 */
export async function completeAppFolder(folder: string, bundled: string[]): Promise<void> {
  addPages(folder);
  addManual(folder);
  add(folder, "public");
  add(folder, "prisma/migrations", "migrations");
  add(folder, "prisma/migrations-postgresql", "migrations-postgresql");
  addDriver(folder);
  const files = await listNextFiles();
  for (const file of files) add(folder, file);
  const packages = [
    ...bundled,
    ...listPackagesOfPages(),
    driverFolder,
    // The driver's binaries contain it.
    "node_modules/node-addon-api",
    ...files.flatMap((file) => findPackageFolder(file) ?? []),
  ];
  writeFileSync(path.join(folder, "NOTICE"), buildNotice(packages, files));
  writeFileSync(path.join(folder, sbomName), `${JSON.stringify(buildSbom(packages, files), null, 2)}\n`);
}
