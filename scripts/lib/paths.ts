import path from "node:path";
import { repoRoot, toRepoPath } from "../../testing/programs/checkout.ts";

export { repoRoot, toRepoPath };

/** A path as users in the checkout would type it. */
export function formatShortPath(file: string): string {
  const relative = path.relative(repoRoot, file);
  return relative.startsWith("..") ? file : relative || ".";
}

export const codeFolders = ["app", "core", "server", "testing", "scripts", "e2e"];
