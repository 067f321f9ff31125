import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it, onTestFinished, vi } from "vitest";
import { createLogger } from "./logger.ts";
import { createRounds, pausedWorkers } from "./rounds.ts";

const options = {
  name: "retention" as const,
  everyMs: 5,
  firstAfterMs: 0,
  log: createLogger("silent"),
  failure: "a round failed",
};

it("continues after a failed round, one at a time, until it is stopped", async () => {
  let [begun, ended, most] = [0, 0, 0];
  const rounds = createRounds(async () => {
    begun += 1;
    most = Math.max(most, begun - ended);
    await sleep(15);
    ended += 1;
    if (begun === 1) throw new Error("the first one");
  }, options);
  rounds.start();
  expect(begun).toBe(1);
  while (begun < 3) await sleep(5);
  await rounds.stop();
  expect([most, ended]).toEqual([1, begun]);
  const before = begun;
  await sleep(30);
  expect(begun).toBe(before);
});

it("a stop aborts the running round, and logs no failure", async () => {
  const log = createLogger("silent");
  const warn = vi.spyOn(log, "warn");
  async function workUntilAborted(): Promise<void> {
    await once(rounds.signal, "abort");
    rounds.signal.throwIfAborted();
  }
  const rounds = createRounds(workUntilAborted, { ...options, log });
  rounds.start();
  await rounds.stop();
  expect(warn).not.toHaveBeenCalled();
});

it("a paused worker only runs its round at the start, until it is resumed", async () => {
  vi.useFakeTimers();
  onTestFinished(() => {
    pausedWorkers.clear();
    vi.useRealTimers();
  });
  pausedWorkers.add(options.name);
  const work = vi.fn();
  const rounds = createRounds(work, options);
  rounds.start();
  await vi.advanceTimersByTimeAsync(10 * options.everyMs);
  expect(work).toHaveBeenCalledTimes(1);
  pausedWorkers.clear();
  await vi.advanceTimersByTimeAsync(options.everyMs);
  expect(work).toHaveBeenCalledTimes(2);
  await rounds.stop();
});
