import type { Worker } from "node:worker_threads";
import { startThread } from "#core/kernel/start-thread.ts";
import type { ThreadOrder } from "./messages.ts";

/** Long enough for the next step of a restore or the next datacenter of a schedule. */
export const idleMs = 10_000;

/** Only one is kept, because each holds about 25 MB. */
let idle: { worker: Worker; timer: NodeJS.Timeout } | null = null;
let threadCount = 0;

/**
 * Starts a thread for a job that will follow soon. If there is a thread already, even a busy one, the job may get that
 * one, and a second would need more memory.
 */
export function prepareArchiveThread(): void {
  if (threadCount === 0) returnThread(startArchiveThread());
}

/** The idle thread or a new one, which is slower until V8 has compiled its code. */
export function takeThread(): Worker {
  const worker = removeIdle() ?? startArchiveThread();
  worker.ref();
  return worker;
}

/** Keeps a thread without a job for the next job. It doesn't keep the process running. */
export function returnThread(worker: Worker): void {
  const endIdle = (): void => {
    const previous = removeIdle();
    if (previous !== undefined) endThread(previous);
  };
  endIdle();
  worker.unref();
  idle = { worker, timer: setTimeout(endIdle, idleMs).unref() };
}

/**
 * Tells a thread to end itself between two steps of its work. `terminate` could interrupt it while it sets up zlib, and
 * Node then aborts the whole process with "close before init".
 */
export function endThread(worker: Worker): void {
  const order: ThreadOrder = "end";
  worker.postMessage(order);
}

function removeIdle(): Worker | undefined {
  const removed = idle;
  idle = null;
  clearTimeout(removed?.timer);
  return removed?.worker;
}

function startArchiveThread(): Worker {
  const worker = startThread("archive-thread", "core/engine/archive/thread/worker.ts", {
    // Buffers are freed whenever the young generation is full, so it is as small as possible.
    resourceLimits: { maxYoungGenerationSizeMb: 1 },
  });
  threadCount += 1;
  worker.once("exit", () => {
    threadCount -= 1;
  });
  const forgetWorkerIfIdle = (): void => {
    if (idle?.worker === worker) removeIdle();
  };
  return worker.on("error", forgetWorkerIfIdle).on("exit", forgetWorkerIfIdle);
}
