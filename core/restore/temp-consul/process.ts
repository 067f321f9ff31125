import { type ChildProcess, spawn } from "node:child_process";
import { createWriteStream, rmSync } from "node:fs";
import { rm } from "node:fs/promises";
import type { ConsulBinary } from "./binary.ts";
import { getTempConsulConfigPath, killLeftoverConsuls } from "./leftovers.ts";

const logCharsMax = 64 * 1024;

export type TempConsulProcess = ReturnType<typeof startTempConsulProcess>;

/**
 * Starts the consul program with the configuration in `folder`. It ends with our own process, except after a SIGKILL.
 */
export function startTempConsulProcess(binary: ConsulBinary, folder: string) {
  // The environment is nearly empty, because Consul must not see our other CONSUL_* variables.
  const child: ChildProcess = spawn(
    binary.file,
    ["agent", `-config-file=${getTempConsulConfigPath(folder)}`],
    {
      cwd: folder,
      env: {
        NODE_ENV: "production",
        TMPDIR: `${folder}/tmp`,
        HOME: folder,
        ...binary.license,
        // Consul Enterprise would report the restored services to its vendor as usage.
        OPTOUT_LICENSE_REPORTING: "true",
      },
      stdio: ["ignore", "pipe", "pipe"],
    },
  );
  let log = "";
  let hasEnded = false;
  let killedBy: NodeJS.Signals | null = null;
  // For debugging during a drill. The file is removed with the folder.
  const file = createWriteStream(`${folder}/consul.log`, { flags: "a", mode: 0o600 });
  file.on("error", () => undefined);
  const appendToLog = (text: string): void => {
    log = (log + text).slice(-logCharsMax);
    if (!file.destroyed) file.write(text);
  };
  const ended = new Promise<void>((resolve) => {
    child.once("close", (_code, signal) => {
      killedBy = signal;
      resolve();
    });
    child.once("error", (error) => {
      appendToLog(`${error.message}\n`);
      resolve();
    });
  }).then(() => {
    hasEnded = true;
  });
  child.stdout?.setEncoding("utf8").on("data", appendToLog);
  child.stderr?.setEncoding("utf8").on("data", appendToLog);
  // Cleans up if our process exits unexpectedly. Exit handlers can't wait, so this is synchronous.
  const onExit = () => {
    child.kill("SIGKILL");
    tryRemoveFolderSync(folder);
  };
  process.on("exit", onExit);

  return {
    pid: child.pid ?? null,
    getLog: () => log,
    hasEnded: () => hasEnded,
    getKillSignal: () => killedBy,
    ended,
    /** Kills the process, and removes its folder after it has ended. */
    async killAndRemoveFolder(): Promise<void> {
      if (!hasEnded) child.kill("SIGKILL");
      await ended;
      file.destroy();
      await killConsulsAndRemoveFolder(folder);
      process.off("exit", onExit);
    },
  };
}

/** Kills all processes that use a folder, then removes it. */
export async function killConsulsAndRemoveFolder(folder: string): Promise<void> {
  await killLeftoverConsuls(folder);
  await rm(folder, { recursive: true, force: true, maxRetries: 5 });
}

function tryRemoveFolderSync(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  } catch {
    // The killed Consul may still be writing. The next start removes the rest.
  }
}
