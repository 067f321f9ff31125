import { mkdirSync, symlinkSync } from "node:fs";
import path from "node:path";
import { besidePrograms, bundleInto } from "./bundle.mjs";
import { inRepo } from "./paths.mjs";

/** The story contains all of core/, which Node loads many times faster from a bundle than from its sources. */
async function bundleStory(demoFolder) {
  const folder = path.join(demoFolder, "story");
  mkdirSync(folder);
  symlinkSync(inRepo("node_modules"), path.join(folder, "node_modules"));
  symlinkSync(inRepo("prisma", "migrations"), path.join(folder, "migrations"));
  const { "postgresql-driver": _, ...threads } = besidePrograms;
  await bundleInto(folder, { "demo-story": "scripts/lib/demo-story.ts", ...threads });
  return path.join(folder, "demo-story.mjs");
}

/** The demo's programs in a checkout. A package has both of them bundled. */
export const inCheckout = {
  consulArguments: ["--import", "tsx", inRepo("scripts/lib/demo-consul.ts")],
  story: bundleStory,
};
