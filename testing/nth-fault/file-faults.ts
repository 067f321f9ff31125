import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { mustFail } from "./points.ts";

const byPath = "access link lstat mkdir open readdir readFile rename rm stat statfs unlink writeFile".split(
  " ",
);
const byHandle = "datasync read stat sync write writeFile writev".split(" ");
/** The data folder and the destination. */
const ownFolder = /^.*snapkeep-(data|copies)-\w+/;
const idOrTime = /[\w-]*\d[\w-]*|\b[a-z]{1,3}-\w{6,}/g;

function faultOf(syscall: string, file: string): Error | null {
  const toName = () => `${syscall} ${file.replace(ownFolder, "$1").replaceAll(idOrTime, "N")}`;
  if (!ownFolder.test(file) || !mustFail(toName)) return null;
  return Object.assign(new Error(`EIO: i/o error, ${syscall}`), { code: "EIO", errno: -5, syscall });
}

/** @param openFile the file of a handle. Other functions get theirs as the first argument. */
function intercept(owner: object, methods: readonly string[], openFile?: string): void {
  for (const method of methods) {
    const real = Reflect.get(owner, method);
    Reflect.set(owner, method, async (...given: unknown[]) => {
      const file = openFile ?? String(given[0]);
      const fault = faultOf(openFile === undefined ? method : `handle.${method}`, file);
      if (fault !== null) throw fault;
      const result: object = await Reflect.apply(real, owner, given);
      if (method === "open") intercept(result, byHandle, file);
      return result;
    });
  }
}

/** Makes every asynchronous file operation of the main thread a point at which a fault can be injected. */
export function injectFileFaults(): void {
  intercept(fs.promises, byPath);
  // Streams open their files with a callback.
  fs.open = new Proxy(fs.open, {
    apply(real, self, given) {
      const fault = faultOf("stream", String(given[0]));
      return fault === null ? Reflect.apply(real, self, given) : process.nextTick(given.at(-1), fault);
    },
  });
  syncBuiltinESMExports();
}
