import { execFileSync } from "node:child_process";
import { lstatSync, mkdirSync, realpathSync, unlinkSync } from "node:fs";
import path from "node:path";

/**
 * Up to npm 11, `npm install --global git+…` passes --global on to the commands in its clone. It then first installs
 * the clone itself as a link, and later unpacks the package through that link into its own cache, which only root can
 * read (npm/cli#6984). An empty folder at the link's path prevents that, and without --global, the build's packages go
 * into the clone.
 */
export function leaveGlobalInstall(clone: string): void {
  if (process.env.npm_config_global !== "true") return;
  const packages = execFileSync("npm", ["root", "--global"], { encoding: "utf8" }).trim();
  process.env.npm_config_global = "false";
  const folder = path.join(packages, "snapkeep");
  const isLink = lstatSync(folder, { throwIfNoEntry: false })?.isSymbolicLink() ?? false;
  if (!isLink || realpathSync(folder) !== realpathSync(clone)) return;
  unlinkSync(folder);
  mkdirSync(folder);
}
