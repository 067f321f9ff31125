// npm run release: builds what a release publishes into release/: the package, its SBOM and their checksums. It
// publishes nothing.
import { createHash } from "node:crypto";
import { copyFileSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { currentCommit, dirtyMark } from "./lib/commit.mjs";
import { inRepo } from "./lib/paths.mjs";
import { run } from "./lib/run.mjs";
import { say } from "./lib/say.mjs";
import { runMain, Trouble } from "./lib/trouble.mjs";
import { missingFallbacks } from "./package/fallback-drivers.mjs";
import { sbomName } from "./package/sbom.mjs";

const { name, version } = JSON.parse(readFileSync(inRepo("package.json"), "utf8"));
const packageName = `${name}-${version}.tgz`;
const ownSbomName = `${name}-${version}.cdx.json`;

function cleanCommit() {
  const commit = currentCommit();
  if (commit === null)
    throw new Trouble("The commit of these sources is unknown. Use a clone, or an archive of `git archive`.");
  if (commit.endsWith(dirtyMark))
    throw new Trouble(
      "The checkout has uncommitted changes, which `git status` lists. Commit or remove them.",
    );
  return commit;
}

async function pack(folder) {
  // The user's own settings must not turn off the build.
  const args = ["pack", "--ignore-scripts=false", "--foreground-scripts", "--loglevel=error"];
  const { code } = await run("npm", [...args, `--pack-destination=${folder}`], { show: true });
  if (code !== 0) throw new Trouble("npm pack failed. See the output above.");
  const missing = missingFallbacks(inRepo("dist", "app"));
  if (missing.length > 0)
    throw new Trouble(
      `The package has no fallback SQLite driver for Node ${missing.join(" and ")}. See the output above.`,
    );
}

/** In the format of `sha256sum --check`. */
function writeChecksums(folder, files) {
  const checksumOf = (file) =>
    createHash("sha256")
      .update(readFileSync(path.join(folder, file)))
      .digest("hex");
  writeFileSync(
    path.join(folder, "SHA256SUMS"),
    files.map((file) => `${checksumOf(file)}  ${file}\n`).join(""),
  );
}

await runMain(async () => {
  const commit = cleanCommit();
  // A failed release leaves no release/, neither an incomplete one nor that of another commit.
  const [partial, folder] = [inRepo(".cache", "release"), inRepo("release")];
  for (const one of [partial, folder]) rmSync(one, { recursive: true, force: true });
  mkdirSync(partial, { recursive: true });
  await pack(partial);
  if (cleanCommit() !== commit) throw new Trouble("The commit has changed during the build. Run it again.");
  copyFileSync(inRepo("dist", "app", sbomName), path.join(partial, ownSbomName));
  writeChecksums(partial, [packageName, ownSbomName]);
  renameSync(partial, folder);
  say(`\nSnapkeep ${version}+${commit} is in release/: ${packageName}, ${ownSbomName} and SHA256SUMS.`);
  say(`To publish it: npm publish ./release/${packageName}`);
});
