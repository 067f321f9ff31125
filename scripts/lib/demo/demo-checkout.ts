import { mkdirSync, symlinkSync } from "node:fs";
import path from "node:path";
import { bundleInto, companionPrograms } from "../build/bundle.ts";
import { toRepoPath } from "../paths.ts";

/** The story contains all of core/, which Node loads many times faster from a bundle than from its sources. */
async function bundleStory(demoFolder: string): Promise<string> {
  const folder = path.join(demoFolder, "story");
  mkdirSync(folder);
  symlinkSync(toRepoPath("node_modules"), path.join(folder, "node_modules"));
  symlinkSync(toRepoPath("prisma", "migrations"), path.join(folder, "migrations"));
  const { "postgresql-driver": _, ...threads } = companionPrograms;
  await bundleInto(folder, { "demo-story": "scripts/lib/demo/demo-story.ts", ...threads });
  return path.join(folder, "demo-story.mjs");
}

/** The demo's programs in a checkout. A package has both of them bundled. */
export const checkoutPrograms = {
  consulArguments: [toRepoPath("scripts/lib/demo/demo-consul.ts")],
  story: bundleStory,
};
