import { readdirSync, readFileSync } from "node:fs";

const msPerTick = 10;

/** @returns null if the process has ended, or if this isn't Linux */
export function readProcess(
  pid: number,
): { parentPid: number; ownMs: number; endedChildrenMs: number } | null {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    const fields = stat
      .slice(stat.lastIndexOf(")") + 2)
      .split(" ")
      .map(Number);
    const [utime = 0, stime = 0, cutime = 0, cstime = 0] = fields.slice(11).map((ticks) => ticks * msPerTick);
    return { parentPid: fields[1] ?? 0, ownMs: utime + stime, endedChildrenMs: cutime + cstime };
  } catch {
    return null;
  }
}

/**
 * Looks at a process and its descendants once a second.
 *
 * @returns a function that stops, and returns the processor time that they were seen to use
 */
export function watchProcessTree(rootPid: number): () => number {
  const running = new Map([[rootPid, 0]]);
  let seenMs = 0;
  let previousPids = new Set<number>();
  const timer = setInterval(() => {
    const pids = readdirSync("/proc").map(Number).filter(Number.isInteger);
    for (const pid of running.keys()) if (!pids.includes(pid)) running.delete(pid);
    for (const pid of pids) {
      if (previousPids.has(pid) && !running.has(pid)) continue;
      const times = readProcess(pid);
      if (times === null || !(running.has(pid) || running.has(times.parentPid))) continue;
      seenMs += times.ownMs - (running.get(pid) ?? 0);
      running.set(pid, times.ownMs);
    }
    previousPids = new Set(pids);
  }, 1_000).unref();
  return () => {
    clearInterval(timer);
    return seenMs;
  };
}
