// npm's `prepare`. Before npm packs Snapkeep, for `npm pack` and for an installation from git, it builds Snapkeep and
// copies the contents of the package to dist/app. npm also calls it after an install in the checkout, where it has
// nothing to do, and for `npx snapkeep` there, which package.json leaves out.
import { cpSync, rmSync } from "node:fs";
import { ensureBuilt, readAppFolder } from "../build.ts";
import { bundleInto } from "../lib/build/bundle.ts";
import { readCurrentCommit, replaceCommit } from "../lib/build/commit.ts";
import { repoRoot, toRepoPath } from "../lib/paths.ts";
import { progress, withStep } from "../lib/say.ts";
import { runMain } from "../lib/script-error.ts";
import { leaveGlobalInstall } from "./global-place.ts";
import { openVisibleOutput } from "./visible-output.ts";

const demoPrograms = {
  demo: "scripts/package/demo.ts",
  "demo-consul": "scripts/lib/demo/demo-consul.ts",
  "demo-story": "scripts/lib/demo/demo-story.ts",
};

async function preparePackage(): Promise<void> {
  progress.showOn(openVisibleOutput());
  leaveGlobalInstall(repoRoot);
  await ensureBuilt();
  const folder = toRepoPath("dist", "app");
  await withStep("Collecting the package", async () => {
    rmSync(folder, { recursive: true, force: true });
    cpSync(readAppFolder(), folder, { recursive: true, filter: (file) => !file.includes("/.used-by-") });
    await bundleInto(folder, demoPrograms);
    replaceCommit(folder, readCurrentCommit());
  });
}

if (process.env.npm_package_resolved) await runMain(preparePackage);
