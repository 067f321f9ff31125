// Runs the program of a thread from its sources, in development and in tests, where no bundle exists. Bundling takes a
// tenth of the time that a thread needs to load the sources one by one, but still half a second. So the bundle is
// cached until a source changes.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

const [name, source] = process.argv.slice(2);
const root = fileURLToPath(new URL("../../", import.meta.url));
const folder = path.join(root, ".cache", name);
const listFile = path.join(folder, "sources.json");
const cacheLifetimeMs = 24 * 60 * 60_000;

/** The name of the bundle for the current sources, or null if one of them is missing. */
function resolveBundlePath(sources) {
  const hash = createHash("sha256");
  for (const source of sources) {
    const state = statSync(path.join(root, source), { throwIfNoEntry: false });
    if (state === undefined) return null;
    hash.update(`${source} ${state.size} ${state.mtimeMs}\n`);
  }
  return path.join(folder, `${hash.digest("hex").slice(0, 32)}.mjs`);
}

function findCachedBundle() {
  if (!existsSync(listFile)) return null;
  const file = resolveBundlePath(JSON.parse(readFileSync(listFile, "utf8")));
  return file !== null && existsSync(file) ? file : null;
}

/** Several threads can create a bundle at once, so each writes its own file and then renames it. */
async function writeAtomically(file, content) {
  const partial = `${file}.${process.pid}.${Math.random().toString(36).slice(2)}`;
  await writeFile(partial, content);
  renameSync(partial, file);
}

function removeOldBundles() {
  for (const name of readdirSync(folder)) {
    const file = path.join(folder, name);
    const state = statSync(file, { throwIfNoEntry: false });
    if (state !== undefined && Date.now() - state.mtimeMs > cacheLifetimeMs) rmSync(file, { force: true });
  }
}

async function makeBundle() {
  const { build } = await import("esbuild");
  const { outputFiles, metafile } = await build({
    absWorkingDir: root,
    entryPoints: [path.join(root, source)],
    bundle: true,
    write: false,
    metafile: true,
    platform: "node",
    format: "esm",
    target: "node26",
  });
  const sources = Object.keys(metafile.inputs);
  const file = resolveBundlePath(sources);
  if (file === null) throw new Error(`A source of ${name} went away while it was bundled.`);
  mkdirSync(folder, { recursive: true });
  removeOldBundles();
  await writeAtomically(file, outputFiles[0].contents);
  await writeAtomically(listFile, JSON.stringify(sources));
  return file;
}

await import(pathToFileURL(findCachedBundle() ?? (await makeBundle())).href);
