import { AsyncLocalStorage } from "node:async_hooks";
import type { ChildProcess } from "node:child_process";
import { readProcess, watchProcessTree } from "./process-times.ts";

const accounts = new AsyncLocalStorage<{ processorMs: number }>();
let takenMs = 0;

/** What this process and its ended children have used since the last call. */
function takeNewMs(): number {
  const { ownMs = 0, endedChildrenMs = 0 } = readProcess(process.pid) ?? {};
  const newMs = ownMs + endedChildrenMs - takenMs;
  takenMs += newMs;
  return newMs;
}

/**
 * Adds a child's processor time to the work that has started it. Linux reports that time at the child's exit, but leaves
 * out the descendants that nobody has waited for, such as Chromium's renderers. Watching finds those, and misses short
 * processes instead, so the larger figure counts.
 */
export function countProcessorTime(child: ChildProcess): void {
  const account = accounts.getStore();
  if (account === undefined || child.pid === undefined) return;
  const stopWatching = watchProcessTree(child.pid);
  child.once("exit", () => {
    account.processorMs += Math.max(takeNewMs(), stopWatching());
  });
}

/** `processorMs` is null if this isn't Linux. */
export async function withProcessorTime<Result>(
  work: () => Promise<Result>,
): Promise<{ result: Result; processorMs: number | null }> {
  if (process.platform !== "linux") return { result: await work(), processorMs: null };
  takeNewMs();
  const account = { processorMs: 0 };
  const result = await accounts.run(account, work);
  return { result, processorMs: account.processorMs + takeNewMs() };
}
