import { readFileSync, writeFileSync } from "node:fs";
import { portableFolder } from "../../package/driver.mjs";
import { toRepoPath } from "../paths.mjs";

/**
 * Keeps npm 10, which ignores `allowScripts`, from running node-gyp for the portable SQLite driver. That would compile
 * nothing, but fail without Python and make. The driver's package.json turns it off, but npm only reads the lock file,
 * and drops this field whenever it writes that file.
 *
 * @returns {boolean} whether the lock file had to be changed
 */
export function denyNodeGyp() {
  const file = toRepoPath("package-lock.json");
  const lock = JSON.parse(readFileSync(file, "utf8"));
  if (lock.packages[portableFolder].gypfile === false) return false;
  lock.packages[portableFolder].gypfile = false;
  writeFileSync(file, `${JSON.stringify(lock, null, 2)}\n`);
  return true;
}
