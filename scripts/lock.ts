// node scripts/lock.ts: run it after an `npm install` that changed package-lock.json. Adds packages for other
// platforms that the registry didn't have. Without them, `npm ci` fails in a new clone. Also renews the list of the
// files that Next's server loads.
import { readFileSync, writeFileSync } from "node:fs";
import { completeLock } from "./lib/install/lock-file.ts";
import { toRepoPath } from "./lib/paths.ts";
import { writeServerFileList } from "./package/next-files.ts";

await writeServerFileList();
const file = toRepoPath("package-lock.json");
const { lock, added, unknown } = completeLock(JSON.parse(readFileSync(file, "utf8")));
if (added.length > 0) writeFileSync(file, `${JSON.stringify(lock, null, 2)}\n`);
console.log(added.length === 0 ? "Nothing to add." : `Added ${added.length}: ${added.join(", ")}`);
if (unknown.length > 0) {
  console.error(`Only a full registry can tell about ${unknown.join(", ")}. Run npm install against one.`);
  process.exitCode = 1;
}
