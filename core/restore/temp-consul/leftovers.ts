import { execFile } from "node:child_process";
import { readdir, readFile, rm } from "node:fs/promises";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

export const getTempConsulConfigPath = (folder: string): string => path.join(folder, "agent.json");

const exitTimeoutMs = 10_000;

/**
 * Removes the leftovers of a killed process in the folder of drills: the folders, and each Consul that still runs in
 * one of them. Processes are identified by their arguments, which contain the configuration file in that folder. A
 * stored process ID could belong to another process by now.
 * @returns how many folders there were.
 */
export async function removeDrillLeftovers(parent: string): Promise<number> {
  const names = await readdir(parent).catch(() => []);
  for (const name of names) {
    const folder = path.resolve(parent, name);
    await killLeftoverConsuls(folder);
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  }
  return names.length;
}

/** Kills every Consul with its configuration in this folder, and waits until it has ended. */
export async function killLeftoverConsuls(folder: string): Promise<void> {
  const argument = `-config-file=${getTempConsulConfigPath(path.resolve(folder))}`;
  const giveUpAtMs = performance.now() + exitTimeoutMs;
  for (;;) {
    const pids = await findPidsByArgument(argument);
    if (pids.length === 0) return;
    if (performance.now() > giveUpAtMs)
      throw new Error(`Consul (process ${pids.join(", ")}) from a drill could not be stopped.`);
    for (const pid of pids) {
      try {
        process.kill(pid, "SIGKILL");
      } catch {
        // The process ended between the two lines.
      }
    }
    await sleep(20);
  }
}

async function findPidsByArgument(argument: string): Promise<number[]> {
  return process.platform === "linux" ? findPidsInProc(argument) : findPidsWithPs(argument);
}

async function findPidsInProc(argument: string): Promise<number[]> {
  const pids = (await readdir("/proc")).filter((name) => /^\d+$/.test(name));
  const hasArgument = await Promise.all(
    pids.map(async (pid) => {
      // Ended processes and zombies have no arguments.
      const line = await readFile(`/proc/${pid}/cmdline`, "utf8").catch(() => "");
      return line.split("\0").includes(argument);
    }),
  );
  return pids.filter((_, at) => hasArgument[at]).map(Number);
}

function findPidsWithPs(argument: string): Promise<number[]> {
  return new Promise((resolve) => {
    execFile("ps", ["-axww", "-o", "pid=,command="], { maxBuffer: 16 * 1024 * 1024 }, (_error, stdout) => {
      const lines = stdout.split("\n").filter((line) => line.endsWith(argument));
      resolve(lines.map((line) => Number.parseInt(line, 10)).filter((pid) => pid > 0));
    });
  });
}
