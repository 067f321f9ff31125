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

function step(words: string): void {
  left -= 1;
  if (left !== 0) return;
  fs.writeSync(2, `killed before ${words}\n`);
  process.kill(process.pid, "SIGKILL");
}

type DescribeStep<Owner> = (firstArgument: unknown, self: Owner) => string | false | undefined;

function watch<Owner extends object>(owner: Owner, name: string, describe: DescribeStep<Owner>): void {
  const original = Reflect.get<object, string>(owner, name);
  Reflect.set(owner, name, function (this: Owner, ...args: unknown[]) {
    const words = describe(args[0], this);
    if (words) step(words);
    return original.apply(this, args);
  });
}

for (const name of ["writeFileSync", "renameSync"])
  watch(fs, name, (file) => files.test(String(file)) && `${name} ${file}`);
watch(fs.promises, "rename", (file) => files.test(String(file)) && `rename ${file}`);
syncBuiltinESMExports();

const sample = new Sqlite(":memory:");
const statement: Sqlite.Statement = Object.getPrototypeOf(sample.prepare("SELECT 1"));
for (const name of ["run", "all"]) watch(statement, name, (_, { source }) => statements.exec(source)?.[0]);
sample.close();
watch(
  Socket.prototype,
  "write",
  (bytes) => Buffer.isBuffer(bytes) && statements.exec(bytes.toString("latin1"))?.[0],
);
