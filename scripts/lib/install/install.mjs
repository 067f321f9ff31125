import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { findOnPath } from "../../../testing/programs/commands.mjs";
import { compilerEnvironment } from "../../package/driver.mjs";
import { toRepoPath } from "../paths.mjs";
import { run } from "../run.mjs";
import { progress, say } from "../say.mjs";
import { ScriptError } from "../script-error.mjs";
import { takeBothEnds } from "../text.mjs";

/** Prisma's tool wants to download a schema engine that `generate` doesn't use; any file that exists will do. */
export const prismaEnvironment = {
  PRISMA_SCHEMA_ENGINE_BINARY: process.execPath,
  PRISMA_HIDE_UPDATE_MESSAGE: "1",
  PRISMA_SKIP_POSTINSTALL_GENERATE: "1",
  CHECKPOINT_DISABLE: "1",
};

/** SQLite compiles in a quarter of the time with -O1, and is about as fast. A package gets its own driver with -O3. */
const quickCompilerEnvironment = {
  CFLAGS: `-O1 ${compilerEnvironment.CFLAGS}`,
  CXXFLAGS: `-O1 ${compilerEnvironment.CXXFLAGS}`,
};

export const compilerHint =
  "On Debian or Ubuntu: `apt-get install python3 make g++`; on Fedora: `dnf install python3 make gcc-c++`; " +
  "on Alpine: `apk add python3 make g++`; on macOS: `xcode-select --install`.";

/** The missing programs for building better-sqlite3 from source. */
export function listMissingCompilerParts() {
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
export function findOwnHeaders(execPath = process.execPath, abi = process.versions.modules) {
  const prefix = path.dirname(path.dirname(execPath));
  const include = path.join(prefix, "include", "node");
  if (!existsSync(path.join(include, "node.h"))) return null;
  const version = path.join(include, "node_version.h");
  const text = existsSync(version) ? readFileSync(version, "utf8") : "";
  return new RegExp(`#define\\s+NODE_MODULE_VERSION\\s+${abi}\\b`).test(text) ? prefix : null;
}

/** @returns {Promise<Record<string, string>>} this Node's headers for node-gyp, unless the user has named others */
export async function readHeadersEnvironment() {
  if (process.env.npm_config_nodedir) return {};
  const { code, output } = await run("npm", ["config", "get", "nodedir", "--loglevel=silent"]);
  const configured = code === 0 ? output.trim() : "";
  if (configured !== "" && configured !== "undefined" && configured !== "null") return {};
  const prefix = findOwnHeaders();
  return prefix === null ? {} : { npm_config_nodedir: prefix };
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
      "headers (include/node beside bin), or set the variable npm_config_nodedir to the folder that contains include/."
    );
  }
  if (/ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ETIMEDOUT|ECONNRESET|network/i.test(output)) {
    return "npm does not reach its registry. Check the network, or `npm config get registry` and the proxy settings.";
  }
  if (isNative) return "Could not compile better-sqlite3. See the output above.";
  return "npm could not install the packages. See the output above.";
}

export async function runNpm(args, step, cwd = toRepoPath()) {
  const { code, output } = await run("npm", [...args, "--loglevel=error"], {
    cwd,
    env: {
      ...prismaEnvironment,
      ...quickCompilerEnvironment,
      ...(await readHeadersEnvironment()),
      npm_config_update_notifier: "false",
      // Unpacking creates much short-lived garbage, which is cheaper to collect less often.
      NODE_OPTIONS: `--max-semi-space-size=64 ${process.env.NODE_OPTIONS ?? ""}`,
    },
  });
  if (code === 0) return;
  step.fail();
  say(takeBothEnds(output, 15, 25));
  if (code === 127) throw new ScriptError("npm is not on the PATH. It comes with Node.");
  throw new ScriptError(explainInstallFailure(output, listMissingCompilerParts()));
}

/** `npm ci` without install scripts. Prisma's would download unused engines, and esbuild's API works without its own. */
export async function downloadPackages() {
  // Without `include`, NODE_ENV=production in the user's shell would exclude the build tools. Their binaries are optional.
  const args = ["ci", "--include=dev", "--include=optional", "--ignore-scripts", "--no-audit", "--no-fund"];
  const step = progress.begin("Installing packages (npm ci)");
  await runNpm(args, step);
  step.done();
}
