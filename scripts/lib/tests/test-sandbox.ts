import { chmodSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { readFreeBytes } from "../free-bytes.mjs";
import type { Variables } from "../run.ts";

type Leftover = { pid: number; command: string };

const keptVariables = new Set(["CONSUL_BIN"]);

/** Removes the developer's own variables for Consul and Snapkeep, which must not affect tests or the demo. */
export function withoutOwnSettings(env: Variables = process.env): Variables {
  const names = Object.keys(env).filter(
    (name) => /^(CONSUL|SNAPKEEP)_/.test(name) && !keptVariables.has(name),
  );
  return Object.fromEntries([...names, "NODE_ENV", "FORCE_COLOR"].map((name) => [name, undefined]));
}

const memoryFolder = "/dev/shm";
const memoryBytesMin = 8 * 1024 ** 3;

/**
 * Tests sync and remove many thousands of files, which is cheaper in memory. They start programs from their folders,
 * and a folder that the developer has chosen stays.
 */
function chooseFastestFolder(): string {
  // The TMPDIR of macOS is so long that the path of a socket below it would exceed 104 bytes.
  if (process.platform === "darwin") return "/tmp";
  if (process.platform !== "linux" || process.env.TMPDIR !== undefined) return tmpdir();
  const mounts = readFileSync("/proc/self/mounts", "utf8").split("\n");
  const mount = mounts.findLast((line) => line.includes(` ${memoryFolder} tmpfs rw`));
  if (mount === undefined || mount.includes("noexec")) return tmpdir();
  return readFreeBytes(memoryFolder) >= memoryBytesMin ? memoryFolder : tmpdir();
}

/**
 * The temporary folder of one test run. All its processes use it as TMPDIR (Consul servers have a folder below it), so
 * that leftover processes can be identified.
 */
export class TestSandbox {
  readonly folder: string;
  /** Files that tests record for the search for secrets. */
  readonly evidence: string;

  constructor(parentFolder = chooseFastestFolder()) {
    this.folder = mkdtempSync(path.join(realpathSync(parentFolder), "snapkeep-run-"));
    // Tests can start programs as another user, who needs access to the test's folder.
    chmodSync(this.folder, 0o711);
    this.evidence = path.join(this.folder, "evidence");
  }

  createEnvironment(): Variables {
    mkdirSync(this.evidence, { recursive: true });
    return {
      ...withoutOwnSettings(),
      TMPDIR: this.folder,
      TEST_EVIDENCE: this.evidence,
      // Consul, the S3 server and the type checker are Go programs. Fewer garbage collections save processor time.
      GOGC: "400",
      NO_COLOR: "1",
      NEXT_TELEMETRY_DISABLED: "1",
    };
  }

  /** The remaining processes. Only works on Linux. */
  listLeftovers(): Leftover[] {
    if (process.platform !== "linux") return [];
    return readdirSync("/proc")
      .filter((name) => /^\d+$/.test(name) && Number(name) !== process.pid)
      .map((name) => ({ pid: Number(name), command: this.#readOwnCommand(name) }))
      .filter((entry): entry is Leftover => entry.command !== null);
  }

  #readOwnCommand(pid: string): string | null {
    try {
      const variables = readFileSync(`/proc/${pid}/environ`, "utf8").split("\0");
      if (!variables.some((variable) => variable.startsWith(`TMPDIR=${this.folder}`))) return null;
      return readFileSync(`/proc/${pid}/cmdline`, "utf8").split("\0").join(" ").trim();
    } catch {
      // The process belongs to another user or has just ended.
      return null;
    }
  }

  /** Waits a moment, kills the remaining processes and removes the folder. Resolves with the killed processes. */
  async close(graceMs = 5_000): Promise<Leftover[]> {
    const giveUpAt = Date.now() + graceMs;
    while (this.listLeftovers().length > 0 && Date.now() < giveUpAt) await sleep(100);
    const killed = this.listLeftovers();
    for (const { pid } of killed) {
      try {
        process.kill(pid, "SIGKILL");
      } catch {
        // The process ended in the meantime.
      }
    }
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
    return killed;
  }
}
