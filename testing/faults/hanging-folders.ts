/**
 * Preloaded (`node --import`) to stand in for a file server that hangs, without root or a mount. While a folder has a
 * pipe named `.hang`, each call for a path below that folder first opens the pipe. That blocks a real thread, as a call
 * to a hard NFS mount does, until someone opens the pipe for writing.
 */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import path from "node:path";

const { existsSync, readFileSync } = fs;
const { readFile } = fs.promises;
const calls = "access chown lstat mkdir open opendir readdir realpath rename rm stat statfs".split(" ");

function pipeAbove(file: unknown): string | null {
  if (typeof file !== "string" || path.basename(file) === ".hang") return null;
  const folder = path.dirname(path.resolve(file));
  const pipe = path.join(folder, ".hang");
  return existsSync(pipe) ? pipe : folder === file ? null : pipeAbove(folder);
}

for (const name of calls) {
  const real = Reflect.get(fs.promises, name);
  Reflect.set(fs.promises, name, async (file: unknown, ...rest: unknown[]) => {
    const pipe = pipeAbove(file);
    if (pipe !== null) await readFile(pipe).catch(() => undefined);
    return real(file, ...rest);
  });
  const hangingSync = new Proxy(Reflect.get(fs, `${name}Sync`), {
    apply(realSync, self, given) {
      const pipe = pipeAbove(given[0]);
      if (pipe !== null) readFileSync(pipe);
      return Reflect.apply(realSync, self, given);
    },
  });
  Reflect.set(fs, `${name}Sync`, hangingSync);
}
syncBuiltinESMExports();
