// npm run release: builds what a release publishes into release/: the package, its SBOM, the standalone command and
// their checksums. It publishes nothing.
import { createHash } from "node:crypto";
import { copyFileSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { dirtyMark, readCurrentCommit } from "./lib/build/commit.ts";
import { toRepoPath } from "./lib/paths.ts";
import { run } from "./lib/run.ts";
import { say } from "./lib/say.ts";
import { runMain, ScriptError } from "./lib/script-error.ts";
import { sbomName } from "./package/sbom.ts";

const { name, version }: { name: string; version: string } = JSON.parse(
  readFileSync(toRepoPath("package.json"), "utf8"),
);
const packageName = `${name}-${version}.tgz`;
const ownSbomName = `${name}-${version}.cdx.json`;
const commandName = `${name}-${version}.mjs`;

function requireCleanCommit(): string {
  const commit = readCurrentCommit();
  if (commit === null)
    throw new ScriptError(
      "The commit of these sources is unknown. Use a clone, or an archive of `git archive`.",
    );
  if (commit.endsWith(dirtyMark))
    throw new ScriptError(
      "The checkout has uncommitted changes, which `git status` lists. Commit or remove them.",
    );
  return commit;
}

async function pack(folder: string): Promise<void> {
  // The user's own settings must not turn off the build.
  const args = ["pack", "--ignore-scripts=false", "--foreground-scripts", "--loglevel=error"];
  const { code } = await run("npm", [...args, `--pack-destination=${folder}`], { show: true });
  if (code !== 0) throw new ScriptError("npm pack failed. See the output above.");
}

/** In the format of `sha256sum --check`. */
function writeChecksums(folder: string, files: string[]): void {
  const computeChecksum = (file: string) =>
    createHash("sha256")
      .update(readFileSync(path.join(folder, file)))
      .digest("hex");
  writeFileSync(
    path.join(folder, "SHA256SUMS"),
    files.map((file) => `${computeChecksum(file)}  ${file}\n`).join(""),
  );
}

await runMain(async () => {
  const commit = requireCleanCommit();
  // A failed release leaves no release/, neither an incomplete one nor that of another commit.
  const partial = toRepoPath(".cache", "release");
  const folder = toRepoPath("release");
  for (const oldFolder of [partial, folder]) rmSync(oldFolder, { recursive: true, force: true });
  mkdirSync(partial, { recursive: true });
  await pack(partial);
  if (requireCleanCommit() !== commit)
    throw new ScriptError("The commit has changed during the build. Run it again.");
  copyFileSync(toRepoPath("dist", "app", sbomName), path.join(partial, ownSbomName));
  copyFileSync(toRepoPath("dist", "app", "snapkeep.mjs"), path.join(partial, commandName));
  writeChecksums(partial, [packageName, ownSbomName, commandName]);
  renameSync(partial, folder);
  say(
    `\nSnapkeep ${version}+${commit} is in release/: ${packageName}, ${ownSbomName}, ${commandName} and SHA256SUMS.`,
  );
  say(`To publish it: npm publish ./release/${packageName}`);
});
