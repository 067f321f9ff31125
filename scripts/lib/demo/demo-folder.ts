import { lstatSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { isRunning } from "../../../testing/programs/is-running.ts";

const prefix = "snapkeep-demo-";

/**
 * Creates the folder for everything that a demo writes. It has this process's ID in its name, so that the user's next
 * demo can remove it after a crash.
 */
export function makeDemoFolder(parent = tmpdir()): string {
  for (const name of readdirSync(parent)) {
    const pid = Number(new RegExp(`^${prefix}(\\d+)-\\w{6}$`).exec(name)?.[1]);
    if (!(pid > 0) || (pid !== process.pid && isRunning(pid))) continue;
    const folder = path.join(parent, name);
    if (lstatSync(folder, { throwIfNoEntry: false })?.uid === process.getuid?.()) removeDemoFolder(folder);
  }
  return mkdtempSync(path.join(parent, `${prefix}${process.pid}-`));
}

export function removeDemoFolder(folder: string): void {
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
}
