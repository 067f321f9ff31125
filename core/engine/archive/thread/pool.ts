import type { Worker } from "node:worker_threads";
import { startThread } from "#core/kernel/start-thread.ts";
import type { ThreadPriority } from "./messages.ts";

/** Long enough for the next step of a restore or the next datacenter of a schedule. */
export const idleMs = 10_000;

/** One per priority, because only root can raise the priority of a thread again. */
const idle = new Map<ThreadPriority, { worker: Worker; timer: NodeJS.Timeout }>();

/** The idle thread or a new one. Starting one takes 0.1 s, which is more than reading a small archive. */
export function takeThread(priority: ThreadPriority): Worker {
  const worker = removeIdle(priority) ?? start(priority);
  worker.ref();
  return worker;
}

/** Keeps a thread that has finished its job for the next one. It doesn't keep the process running. */
export function returnThread(priority: ThreadPriority, worker: Worker): void {
  const endIdle = (): void => void removeIdle(priority)?.terminate();
  endIdle();
  worker.unref();
  idle.set(priority, { worker, timer: setTimeout(endIdle, idleMs).unref() });
}

function removeIdle(priority: ThreadPriority): Worker | undefined {
  const found = idle.get(priority);
  idle.delete(priority);
  clearTimeout(found?.timer);
  return found?.worker;
}

function start(priority: ThreadPriority): Worker {
  const worker = startThread("archive-thread", "core/engine/archive/thread/worker.ts", {
    workerData: priority,
    // Buffers are freed whenever the young generation is full, so it is as small as possible.
    resourceLimits: { maxYoungGenerationSizeMb: 1 },
  });
  const forget = (): void => {
    if (idle.get(priority)?.worker === worker) removeIdle(priority);
  };
  return worker.on("error", forget).on("exit", forget);
}
