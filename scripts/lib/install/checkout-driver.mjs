// Gives a checkout an SQLite driver that works. The fallback is only compiled where the portable one doesn't load.
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { copyFile, mkdir, rename, rm } from "node:fs/promises";
import os from "node:os";
import path from "node:path";
import { compiledFile, fallbackFolder } from "../../package/driver.mjs";
import { toRepoPath } from "../paths.mjs";
import { runNode } from "../run.mjs";
import { progress, say } from "../say.mjs";
import { ScriptError } from "../script-error.mjs";
import { compilerHint, listMissingCompilerParts, runNpm } from "./install.mjs";

const compiledFallback = toRepoPath(fallbackFolder, compiledFile);

/** @returns {Promise<{ driver: "portable" | "fallback" | null, output: string }>} with the loader's error, if any */
export async function loadDriver() {
  const { output } = await runNode([
    "--print",
    'try { require("better-sqlite3").isFallback ? "fallback" : "portable" } catch (error) { error.message }',
  ]);
  if (/^portable$/m.test(output)) return { driver: "portable", output };
  return { driver: /^fallback$/m.test(output) ? "fallback" : null, output };
}

/** npm 10 compiles the fallback without scripts/package/object-wrap.h. It then loads, but can crash later. */
const isCompiledSafely = () =>
  existsSync(compiledFallback) && !readFileSync(compiledFallback).includes("RemoveEnvironmentCleanupHook");

/** @returns {Promise<void>} */
export async function prepareDriver() {
  const { driver } = await loadDriver();
  // What npm or another Node has compiled here must not get into a build.
  if (driver === "portable") return rm(toRepoPath(fallbackFolder, "build"), { recursive: true, force: true });
  if (driver === "fallback" && isCompiledSafely()) return;
  if (await takeCachedFallback()) return;
  await compileFallback();
  const result = await loadDriver();
  if (result.driver === null) throw new ScriptError(result.output.trim());
  // A user without a home folder compiles it again.
  await copyAtomically(compiledFallback, getQuickFallbackCache()).catch(() => undefined);
}

/** @returns {string} where the optimized fallback of a package is cached, by package hash and platform */
export function getCachedFallbackFile(abi = process.versions.modules) {
  const { packages } = JSON.parse(readFileSync(toRepoPath("package-lock.json"), "utf8"));
  const { version, integrity } = packages[fallbackFolder];
  const hash = createHash("sha256").update(integrity).digest("hex").slice(0, 12);
  const folder = process.env.XDG_CACHE_HOME || path.join(os.homedir(), ".cache");
  const target = `node${abi}-${process.platform}-${process.arch}`;
  return path.join(folder, "snapkeep", `better-sqlite3-${version}-${hash}-${target}.node`);
}

/** A checkout's own fallback is cached for the user's next clone, and never gets into a package. */
const getQuickFallbackCache = () => getCachedFallbackFile().replace(/\.node$/, "-O1.node");

/**
 * Atomic, because another clone may read the file.
 *
 * @param {string} from @param {string} to
 */
export async function copyAtomically(from, to) {
  await mkdir(path.dirname(to), { recursive: true });
  const partial = `${to}.${process.pid}`;
  await copyFile(from, partial);
  await rename(partial, to);
}

/** @returns {Promise<boolean>} whether a fallback that was compiled for an earlier clone works here */
async function takeCachedFallback() {
  const cachedFile = [getCachedFallbackFile(), getQuickFallbackCache()].find((file) => existsSync(file));
  if (cachedFile === undefined) return false;
  await copyAtomically(cachedFile, compiledFallback);
  return (await loadDriver()).driver !== null && isCompiledSafely();
}

/** package.json denies the driver's install script, so `npm rebuild` would skip it. */
async function compileFallback() {
  const step = progress.begin("Preparing better-sqlite3");
  const missing = listMissingCompilerParts();
  if (missing.length > 0) say(`  Compiling better-sqlite3 requires ${missing.join(", ")}. ${compilerHint}`);
  const objects = path.join(path.dirname(compiledFallback), "obj.target");
  const timer = setInterval(() => {
    if (existsSync(objects))
      step.detail("compiling it, because no prebuilt one could be downloaded. This takes a minute or two");
  }, 1_000).unref();
  await runNpm(["run", "install"], step, toRepoPath(fallbackFolder)).finally(() => clearInterval(timer));
  step.done();
}
