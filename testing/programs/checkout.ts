import path from "node:path";
import { fileURLToPath } from "node:url";

export const repoRoot = fileURLToPath(new URL("../..", import.meta.url)).replace(/[/\\]$/, "");

/** An absolute path inside the checkout, wherever the command was started. */
export function toRepoPath(...parts: string[]): string {
  return path.join(repoRoot, ...parts);
}
