import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { toRepoPath } from "./checkout.ts";
import { getErrorCode } from "./error-details.ts";
import { isRunning } from "./is-running.ts";

function tryToTake(file: string): boolean {
  try {
    writeFileSync(file, String(process.pid), { flag: "wx" });
    return true;
  } catch (error) {
    if (getErrorCode(error) !== "EEXIST") throw error;
    return false;
  }
}

/** A killed process leaves its lock file, which contains its process ID. */
function holderIsGone(file: string): boolean {
  try {
    const pid = Number(readFileSync(file, "utf8"));
    // An empty file means that its owner is about to write it.
    return Number.isInteger(pid) && pid > 0 && !isRunning(pid);
  } catch {
    return false;
  }
}

/** Prevents parallel installations or builds in a checkout: the second command waits for the first. */
export async function withLock<Result>(
  name: string,
  onWait: () => void,
  work: () => Promise<Result>,
  folder = toRepoPath(".cache", "locks"),
): Promise<Result> {
  mkdirSync(folder, { recursive: true });
  const file = `${folder}/${name}`;
  let told = false;
  while (!tryToTake(file)) {
    if (holderIsGone(file)) {
      rmSync(file, { force: true });
      continue;
    }
    if (!told) onWait();
    told = true;
    await sleep(250);
  }
  using _lock = { [Symbol.dispose]: () => rmSync(file, { force: true }) };
  return await work();
}
