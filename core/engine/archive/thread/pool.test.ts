import { once } from "node:events";
import type { Worker } from "node:worker_threads";
import { expect, it, onTestFinished, vi } from "vitest";

/** A pool without the threads of other tests, and the threads that start from now on. */
async function openEmptyPool() {
  vi.resetModules();
  const pool = await import("./pool.ts");
  const started: Worker[] = [];
  const noteThread = (worker: Worker) => void started.push(worker);
  process.on("worker", noteThread);
  onTestFinished(() => {
    process.off("worker", noteThread);
    for (const worker of started) pool.endThread(worker);
  });
  /** Node announces a thread on the next tick. */
  const listStartedThreads = async (): Promise<Worker[]> => {
    await new Promise((resolve) => setImmediate(resolve));
    return started;
  };
  return { ...pool, listStartedThreads };
}

it("starts one thread in advance, and gives it to the next job", async () => {
  const pool = await openEmptyPool();
  pool.prepareArchiveThread();
  pool.prepareArchiveThread();
  const started = await pool.listStartedThreads();
  expect(started).toHaveLength(1);
  expect(pool.takeThread()).toBe(started[0]);
});

it("starts no second thread in advance until a busy one has ended", async () => {
  const pool = await openEmptyPool();
  const busy = pool.takeThread();
  pool.prepareArchiveThread();
  expect(await pool.listStartedThreads()).toHaveLength(1);
  pool.endThread(busy);
  await once(busy, "exit");
  pool.prepareArchiveThread();
  expect(await pool.listStartedThreads()).toHaveLength(2);
});
