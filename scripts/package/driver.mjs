// The SQLite drivers of an installed package, between which scripts/sqlite-chooser chooses. If neither loads, the first
// start downloads or compiles the fallback, like npm.
import { spawnSync } from "node:child_process";
import {
  accessSync,
  constants,
  cpSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { fileURLToPath } from "node:url";

export const chooserFolder = "node_modules/better-sqlite3";
export const portableFolder = "node_modules/better-sqlite3-13";
export const fallbackFolder = "node_modules/better-sqlite3-12";

/**
 * @param {string} app a folder with the programs
 * @returns {string | null} why no driver loads there, with a way out
 */
export function findDriverFault(app) {
  try {
    createRequire(import.meta.url)(path.join(app, chooserFolder));
    return null;
  } catch (error) {
    return error.message;
  }
}

function mayWrite(folder) {
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** The settings for compiling the driver. */
export const compilerEnvironment = {
  // In SQLite's one huge file, GCC's check for this warning takes almost as long as compiling with -O1. Nobody sees it.
  CFLAGS: `${process.env.CFLAGS ?? ""} -Wno-misleading-indentation`,
  CXXFLAGS: `${process.env.CXXFLAGS ?? ""} -include "${fileURLToPath(new URL("object-wrap.h", import.meta.url))}"`,
};

/** The lock file for installing the driver with the versions of Snapkeep's build. */
export const lockName = "lock.json";
/** Where npm leaves the fallback's binary. */
export const compiledFile = "build/Release/better_sqlite3.node";
/** @type {(abi: string) => string} where a package has it, so that one folder can contain several */
export const getBindingPath = (abi) =>
  `lib/binding/node-v${abi}-${process.platform}-${process.arch}/better_sqlite3.node`;

/**
 * Uses a temporary folder, because only one of npm's files is needed.
 *
 * @param {string} folder contains {@link lockName}
 */
export function installFallback(folder) {
  const name = "better-sqlite3";
  const { dependencies } = JSON.parse(readFileSync(path.join(folder, lockName), "utf8")).packages[""];
  const location = mkdtempSync(path.join(folder, "install-"));
  try {
    const wanted = { private: true, allowScripts: { [name]: true }, dependencies };
    writeFileSync(path.join(location, "package.json"), JSON.stringify(wanted));
    cpSync(path.join(folder, lockName), path.join(location, "package-lock.json"));
    const args = ["ci", "--no-audit", "--no-fund", "--loglevel=error"];
    const { status } = spawnSync("npm", args, {
      cwd: location,
      stdio: ["ignore", 2, 2],
      env: { ...process.env, ...compilerEnvironment },
    });
    if (status !== 0)
      throw new Error(
        "npm could not install it. It needs its registry, and either GitHub or python3, make and g++.",
      );
    // A new process, because a binary for the wrong Node can crash it.
    const probe = `try { new (require("${name}"))(":memory:") } catch (error) { console.error(error.message); process.exit(1) }`;
    if (
      spawnSync(process.execPath, ["--eval", probe], { cwd: location, stdio: ["ignore", 2, 2] }).status !== 0
    )
      throw new Error("The driver was installed, but can't be loaded.");
    cpSync(
      path.join(location, "node_modules", name, compiledFile),
      path.join(folder, getBindingPath(process.versions.modules)),
    );
  } finally {
    rmSync(location, { recursive: true, force: true });
  }
}

/** @param {string} app the folder with the programs of an installed package */
export function ensureDriver(app) {
  const fault = findDriverFault(app);
  if (fault === null) return;
  console.error(fault);
  const folder = path.join(app, fallbackFolder);
  if (!mayWrite(folder)) {
    console.error(`Run \`snapkeep doctor\` once as the owner of ${folder} to install it.`);
    process.exit(1);
  }
  console.error("Installing a driver now. This can take two minutes if it has to be compiled.");
  // The driver must be as readable as the package, even if root has a strict umask.
  const umask = process.umask(~statSync(folder).mode & 0o777);
  try {
    installFallback(folder);
    process.umask(umask);
  } catch (error) {
    console.error(`Snapkeep can't run without its database driver. ${error.message}`);
    process.exit(1);
  }
}
