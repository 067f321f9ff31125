import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { copyFile, mkdir, rename } from "node:fs/promises";
import os from "node:os";
import path from "node:path";
import { findOnPath } from "../../testing/programs/commands.mjs";
import { compilerEnvironment } from "../package/driver.mjs";
import { inRepo } from "./paths.mjs";
import { run, runNode } from "./run.mjs";
import { progress, say } from "./say.mjs";
import { bothEnds } from "./text.mjs";
import { Trouble } from "./trouble.mjs";

/** Prisma's tool wants to download a schema engine that `generate` doesn't use; any file that exists will do. */
export const prismaEnvironment = {
  PRISMA_SCHEMA_ENGINE_BINARY: process.execPath,
  PRISMA_HIDE_UPDATE_MESSAGE: "1",
  PRISMA_SKIP_POSTINSTALL_GENERATE: "1",
  CHECKPOINT_DISABLE: "1",
};

export const compilerHint =
  "On Debian or Ubuntu: `apt-get install python3 make g++`; on Fedora: `dnf install python3 make gcc-c++`; " +
  "on Alpine: `apk add python3 make g++`; on macOS: `xcode-select --install`.";

/** The missing programs for building better-sqlite3 from source. */
export function missingCompilerParts() {
  const wanted = {
    python3: ["python3", "python"],
    make: ["make", "gmake"],
    "g++": ["g++", "clang++", "c++"],
  };
  const missing = [];
  for (const [name, commands] of Object.entries(wanted)) {
    if (findOnPath(commands) === null) missing.push(name);
  }
  return missing;
}

/** The prefix with headers for the running Node, or null. With it, node-gyp needs no download. */
export function ownHeaders(execPath = process.execPath, abi = process.versions.modules) {
  const prefix = path.dirname(path.dirname(execPath));
  const include = path.join(prefix, "include", "node");
  if (!existsSync(path.join(include, "node.h"))) return null;
  const version = path.join(include, "node_version.h");
  const text = existsSync(version) ? readFileSync(version, "utf8") : "";
  return new RegExp(`#define\\s+NODE_MODULE_VERSION\\s+${abi}\\b`).test(text) ? prefix : null;
}

async function installEnvironment() {
  const environment = {
    ...prismaEnvironment,
    ...compilerEnvironment,
    npm_config_update_notifier: "false",
  };
  if (process.env.npm_config_nodedir) return environment;
  const { code, output } = await run("npm", ["config", "get", "nodedir", "--loglevel=silent"]);
  const configured = code === 0 ? output.trim() : "";
  if (configured !== "" && configured !== "undefined" && configured !== "null") return environment;
  const prefix = ownHeaders();
  return prefix === null ? environment : { ...environment, npm_config_nodedir: prefix };
}

/** Turns npm's output into a helpful sentence. */
export function explainInstallFailure(output, missing) {
  if (/EUSAGE|in sync/.test(output)) {
    return "package-lock.json doesn't match package.json. Run `npm install`, then `node scripts/lock.mjs`.";
  }
  const isNative = /node-gyp|gyp ERR|better-sqlite3/.test(output);
  // A `python3` on the PATH can be the non-working stub of a version manager.
  const lacks = /not find any Python/.test(output) ? [...new Set(["python3", ...missing])] : missing;
  if (isNative && lacks.length > 0) {
    return `better-sqlite3 has to be compiled here, and this is missing: ${lacks.join(", ")}. ${compilerHint}`;
  }
  if (/ENOSPC/.test(output)) return "The disk is full; the packages need about 1 GB.";
  if (/EACCES|EPERM/.test(output)) {
    return "npm may not write here. Who owns node_modules and npm's cache folder?";
  }
  if (isNative && /ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ETIMEDOUT/.test(output)) {
    return (
      "better-sqlite3 has to be compiled here, and Node's headers can't be downloaded. Install Node with its " +
      "headers (include/node beside bin), or name them: `npm config set nodedir <prefix>`."
    );
  }
  if (/ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ETIMEDOUT|ECONNRESET|network/i.test(output)) {
    return "npm does not reach its registry. Check the network, or `npm config get registry` and the proxy settings.";
  }
  if (isNative) return "Could not compile better-sqlite3. See the output above.";
  return "npm could not install the packages. See the output above.";
}

async function npm(args, step, cwd = inRepo()) {
  const { code, output } = await run("npm", [...args, "--loglevel=error"], {
    cwd,
    env: await installEnvironment(),
  });
  if (code === 0) return;
  step.fail();
  say(bothEnds(output, 15, 25));
  if (code === 127) throw new Trouble("npm is not on the PATH. It comes with Node.");
  throw new Trouble(explainInstallFailure(output, missingCompilerParts()));
}

/** `npm ci` without install scripts. */
export async function downloadPackages() {
  // Without `include`, NODE_ENV=production in the user's shell would exclude the build tools.
  const args = ["ci", "--include=dev", "--ignore-scripts", "--no-audit", "--no-fund"];
  const step = progress.begin("Installing packages (npm ci)");
  await npm(args, step);
  step.done();
}

/** The compiled database driver in its package. */
const driver = inRepo("node_modules", "better-sqlite3", "build", "Release", "better_sqlite3.node");
export async function driverWorks() {
  const { code } = await runNode(["-e", 'new (require("better-sqlite3"))(":memory:").close()']);
  // A driver that was compiled without scripts/package/object-wrap.h only works for a while.
  return code === 0 && !readFileSync(driver).includes("RemoveEnvironmentCleanupHook");
}

/** Where a compiled driver is cached for the user's next clone, by package hash and platform. */
export function keptDriver(abi = process.versions.modules) {
  const { packages } = JSON.parse(readFileSync(inRepo("package-lock.json"), "utf8"));
  const { version, integrity } = packages["node_modules/better-sqlite3"];
  const hash = createHash("sha256").update(integrity).digest("hex").slice(0, 12);
  const folder = process.env.XDG_CACHE_HOME || path.join(os.homedir(), ".cache");
  const target = `node${abi}-${process.platform}-${process.arch}`;
  return path.join(folder, "snapkeep", `better-sqlite3-${version}-${hash}-${target}.node`);
}

/** Atomic, because another clone may read the file. */
export async function copyWhole(from, to) {
  await mkdir(path.dirname(to), { recursive: true });
  const partial = `${to}.${process.pid}`;
  await copyFile(from, partial);
  await rename(partial, to);
}

/** @returns whether a driver that was compiled for an earlier clone works here. */
async function takeKeptDriver() {
  const kept = keptDriver();
  if (!existsSync(kept)) return false;
  await copyWhole(kept, driver);
  return driverWorks();
}

/** Without Prisma's own scripts, which would download unused engines. */
export async function compilePackages() {
  const step = progress.begin("Preparing better-sqlite3");
  await npm(["rebuild", "esbuild"], step);
  if (!(await takeKeptDriver())) await compileDriver(step);
  step.done();
}

/** package.json denies the driver's install script, so `npm rebuild` would skip it. */
async function compileDriver(step) {
  const missing = missingCompilerParts();
  if (missing.length > 0) say(`  Compiling better-sqlite3 requires ${missing.join(", ")}. ${compilerHint}`);
  const objects = path.join(path.dirname(driver), "obj.target");
  const timer = setInterval(() => {
    if (existsSync(objects))
      step.detail("compiling it, because no prebuilt one could be downloaded. This takes some minutes");
  }, 1_000).unref();
  await npm(["run", "install"], step, inRepo("node_modules", "better-sqlite3")).finally(() =>
    clearInterval(timer),
  );
  // A user without a home folder compiles it again.
  await copyWhole(driver, keptDriver()).catch(() => undefined);
}
