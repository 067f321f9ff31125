// Compiles the fallback SQLite driver for the versions of Node that a package carries it for.
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { downloadNode, nodeReleases } from "../../testing/programs/node-releases.mjs";
import { copyAtomically, getCachedFallbackFile } from "../lib/install/checkout-driver.mjs";
import { readHeadersEnvironment } from "../lib/install/install.mjs";
import { extractLock } from "../lib/install/lock-file.mjs";
import { run } from "../lib/run.mjs";
import { progress, say } from "../lib/say.mjs";
import { takeLastLines } from "../lib/text.mjs";
import { fallbackFolder, getBindingPath, lockName } from "./driver.mjs";
import { readJson } from "./libraries.mjs";

/** @typedef {import("../../testing/programs/node-releases.mjs").NodeRelease} NodeRelease */

const pinnedNodes = Object.values(nodeReleases);
/** @type {NodeRelease} */
const ownNode = { version: process.versions.node, abi: process.versions.modules, checksums: {} };

/** @returns {string} the lock file with which a host installs the fallback */
export const buildFallbackLock = () =>
  JSON.stringify(extractLock(readJson("package-lock.json"), path.basename(fallbackFolder)));

/** @type {(app: string, abi: string) => string} */
const getFallbackPath = (app, abi) => path.join(app, fallbackFolder, getBindingPath(abi));

/**
 * Adds the optimized fallback. If it can't be compiled, a host that needs it installs it at its first start.
 *
 * @param {string} app @param {NodeRelease} node
 */
async function addFallback(app, node) {
  const file = getCachedFallbackFile(node.abi);
  if (!existsSync(file)) await compileFallback(node, file);
  if (existsSync(file)) await copyAtomically(file, getFallbackPath(app, node.abi));
  else rmSync(getFallbackPath(app, node.abi), { force: true });
}

/**
 * Adds the fallback for this Node and the pinned ones.
 *
 * @param {string} app the folder with the programs of a package, or the checkout
 */
export async function addFallbacks(app) {
  for (const node of [ownNode, ...pinnedNodes.filter(({ abi }) => abi !== ownNode.abi)])
    await addFallback(app, node);
}

/** @param {string} app only has a fallback if this host needs one, and then the checkout's, which is less optimized */
export async function optimizeOwnFallback(app) {
  if (existsSync(getFallbackPath(app, ownNode.abi))) await addFallback(app, ownNode);
}

/** @type {(app: string) => string[]} the pinned versions of Node for which a package has no fallback */
export const listMissingFallbacks = (app) =>
  pinnedNodes.filter(({ abi }) => !existsSync(getFallbackPath(app, abi))).map(({ version }) => version);

/** @param {NodeRelease} node @param {string} file */
async function compileFallback(node, file) {
  const step = progress.begin(`Preparing the fallback SQLite driver for Node ${node.version}`);
  const folder = mkdtempSync(path.join(tmpdir(), "snapkeep-driver-"));
  try {
    const { command, env } = await prepareNode(node, path.join(folder, "node"));
    writeFileSync(path.join(folder, lockName), buildFallbackLock());
    const program = `import { installFallback } from ${JSON.stringify(new URL("driver.mjs", import.meta.url))};
      installFallback(${JSON.stringify(folder)});`;
    const { code, output } = await run(command, ["--input-type=module", "--eval", program], { env });
    if (code !== 0) throw new Error(takeLastLines(output, 15));
    await copyAtomically(path.join(folder, getBindingPath(node.abi)), file);
    step.done();
  } catch (error) {
    step.fail();
    say(`  A host that needs it will install it at its first start. ${error.message}`);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * @param {NodeRelease} node
 * @param {string} folder for its download
 * @returns {Promise<{ command: string, env: Record<string, string> }>}
 */
async function prepareNode(node, folder) {
  if (node === ownNode) return { command: process.execPath, env: await readHeadersEnvironment() };
  await downloadNode(node, folder);
  const env = { PATH: `${path.join(folder, "bin")}:${process.env.PATH}`, npm_config_nodedir: folder };
  return { command: path.join(folder, "bin", "node"), env };
}
