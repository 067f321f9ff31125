import path from "node:path";
import { inRepo, repoRoot } from "../../testing/programs/checkout.mjs";

export { inRepo, repoRoot };

/** A path as users in the checkout would type it. */
export function shortPath(file) {
  const relative = path.relative(repoRoot, file);
  return relative.startsWith("..") ? file : relative || ".";
}

export const codeFolders = ["app", "core", "server", "testing", "scripts", "e2e"];
