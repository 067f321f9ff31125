// @ts-nocheck
// For `node --import`: ends the process with SIGKILL before its step number KILL_AT_STEP. A step is a write or
// rename of a file that matches KILL_FILES, or a statement that matches KILL_STATEMENTS.
// The step is written to standard error first.
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { Socket } from "node:net";
import Sqlite from "better-sqlite3";

const nothing = "(?!)";
const files = new RegExp(process.env.KILL_FILES ?? nothing);
const statements = new RegExp(process.env.KILL_STATEMENTS ?? nothing);
let left = Number(process.env.KILL_AT_STEP);

function step(words) {
  left -= 1;
  if (left !== 0) return;
  fs.writeSync(2, `killed before ${words}\n`);
  process.kill(process.pid, "SIGKILL");
}

function watch(owner, name, wordsOf) {
  const original = owner[name];
  owner[name] = function (...args) {
    const words = wordsOf.call(this, args[0]);
    if (words) step(words);
    return original.apply(this, args);
  };
}

for (const name of ["writeFileSync", "renameSync"])
  watch(fs, name, (file) => files.test(file) && `${name} ${file}`);
watch(fs.promises, "rename", (file) => files.test(file) && `rename ${file}`);
syncBuiltinESMExports();

const sample = new Sqlite(":memory:");
/** @this {{ source: string }} */
function stepOfStatement() {
  return statements.exec(this.source)?.[0];
}
for (const name of ["run", "all"])
  watch(Object.getPrototypeOf(sample.prepare("SELECT 1")), name, stepOfStatement);
sample.close();
watch(
  Socket.prototype,
  "write",
  (bytes) => Buffer.isBuffer(bytes) && statements.exec(bytes.toString("latin1"))?.[0],
);
