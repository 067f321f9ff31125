// npm's `prepare`. Before npm packs Snapkeep, for `npm pack` and for an installation from git, it builds Snapkeep and
// copies the contents of the package to dist/app. After an install in the checkout, it prepares the database driver.
// npm also calls it for `npx snapkeep` there, which package.json leaves out.
import { cpSync, existsSync, rmSync } from "node:fs";
import { ensureBuilt, readAppFolder } from "../build.mjs";
import { bundleInto } from "../lib/build/bundle.mjs";
import { readCurrentCommit, replaceCommit } from "../lib/build/commit.mjs";
import { prepareDriver } from "../lib/install/checkout-driver.mjs";
import { denyNodeGyp } from "../lib/install/deny-node-gyp.mjs";
import { repoRoot, toRepoPath } from "../lib/paths.mjs";
import { progress, withStep } from "../lib/say.mjs";
import { runMain } from "../lib/script-error.mjs";
import { fallbackFolder } from "./driver.mjs";
import { addFallbacks, optimizeOwnFallback } from "./fallback-drivers.mjs";
import { leaveGlobalInstall } from "./global-place.mjs";
import { openVisibleOutput } from "./visible-output.mjs";

const demoPrograms = {
  demo: "scripts/package/demo.mjs",
  "demo-consul": "scripts/lib/demo/demo-consul.ts",
  "demo-story": "scripts/lib/demo/demo-story.ts",
};

async function prepareCheckout() {
  if (!existsSync(toRepoPath(fallbackFolder))) return;
  denyNodeGyp();
  // package.json keeps npm from compiling the fallback, which would show no progress and lack object-wrap.h.
  await prepareDriver();
}

async function preparePackage() {
  leaveGlobalInstall(repoRoot);
  await ensureBuilt();
  const folder = toRepoPath("dist", "app");
  await withStep("Collecting the package", async () => {
    rmSync(folder, { recursive: true, force: true });
    cpSync(readAppFolder(), folder, { recursive: true, filter: (file) => !file.includes("/.used-by-") });
    await bundleInto(folder, demoPrograms);
    replaceCommit(folder, readCurrentCommit());
  });
  // An installation from git is only for this host.
  await (process.env.npm_command === "install" ? optimizeOwnFallback(folder) : addFallbacks(folder));
}

await runMain(async () => {
  progress.showOn(openVisibleOutput());
  await (process.env.npm_package_resolved ? preparePackage() : prepareCheckout());
});
