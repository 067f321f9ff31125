// Manages the native database driver. An installed package contains it for some Node versions on the platform of its
// build. For all others, the first start downloads or compiles it, like npm.
import { spawnSync } from "node:child_process";
import {
  accessSync,
  constants,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { fileURLToPath } from "node:url";

const machine = `Node ${process.versions.node} on ${process.platform} ${process.arch}`;

function works(folder) {
  try {
    const Driver = createRequire(path.join(folder, "x.js"))(folder);
    new Driver(":memory:").close();
    return true;
  } catch {
    return false;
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
  CXXFLAGS: `${process.env.CXXFLAGS ?? ""} -include "${fileURLToPath(new URL("object-wrap.h", import.meta.url))}"`,
};

/** The lock file for installing the driver with the versions of Snapkeep's build. */
export const lockName = "lock.json";
export const bindingOf = (abi) =>
  path.join("lib", "binding", `node-v${abi}-${process.platform}-${process.arch}`);
export const driverFile = "better_sqlite3.node";

/**
 * Uses a temporary folder, because only one of npm's files is needed.
 *
 * @param {string} folder contains the driver's package.json and {@link lockName}
 */
export function installDriver(folder) {
  const { name, version } = JSON.parse(readFileSync(path.join(folder, "package.json"), "utf8"));
  const location = mkdtempSync(path.join(folder, "install-"));
  try {
    const wanted = { private: true, allowScripts: { [name]: true }, dependencies: { [name]: version } };
    writeFileSync(path.join(location, "package.json"), JSON.stringify(wanted));
    cpSync(path.join(folder, lockName), path.join(location, "package-lock.json"));
    const args = ["ci", "--no-audit", "--no-fund", "--loglevel=error"];
    const { status } = spawnSync("npm", args, {
      cwd: location,
      stdio: ["ignore", 2, 2],
      env: { ...process.env, ...compilerEnvironment },
    });
    if (status !== 0) throw new Error("npm could not install it.");
    // A new process, because this one doesn't search a module again after a failure.
    const look = ["-e", `new (require(${JSON.stringify(name)}))(":memory:")`];
    if (spawnSync(process.execPath, look, { cwd: location }).status !== 0)
      throw new Error("The driver was installed but can't be loaded.");
    const target = path.join(folder, bindingOf(process.versions.modules));
    mkdirSync(target, { recursive: true });
    const built = path.join(location, "node_modules", name, "build", "Release", driverFile);
    cpSync(built, path.join(target, driverFile));
  } finally {
    rmSync(location, { recursive: true, force: true });
  }
}

const folderIn = (app) => path.join(app, "node_modules", "better-sqlite3");

/** @param {string} app a folder with the programs */
export const driverWorks = (app) => works(folderIn(app));

/** @param {string} app the folder with the programs of an installed package */
export function ensureDriver(app) {
  const folder = folderIn(app);
  if (works(folder)) return;
  const carried = `This Snapkeep package has no prebuilt database driver for ${machine}.`;
  if (!mayWrite(folder)) {
    console.error(`${carried} Run \`snapkeep doctor\` once as the owner of ${folder} to install it.`);
    process.exit(1);
  }
  console.error(`${carried} Installing it. This can take two minutes if it has to be compiled.`);
  try {
    installDriver(folder);
  } catch (error) {
    console.error(`Snapkeep can't run without its database driver. ${error.message}`);
    process.exit(1);
  }
}
