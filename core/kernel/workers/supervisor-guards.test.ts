import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { createLogger } from "../logger.ts";
import { createRounds } from "../rounds.ts";
import { systemClock } from "../time/clock.ts";
import { dayMs, hourMs, minuteMs } from "../time/durations.ts";
import { noteFailure, noteProgress } from "./round-state.ts";
import { createSupervisor } from "./supervisor.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

type Work = (round: number) => unknown;
const log = createLogger("silent");
const pass = (minutes: number) => vi.advanceTimersByTimeAsync(minutes * minuteMs);
const take = (minutes: number) => new Promise((resolve) => setTimeout(resolve, minutes * minuteMs));
const hang = () => new Promise(() => undefined);
const fail = () => Promise.reject(new Error("a bug"));

async function workForAnHour(): Promise<void> {
  for (let step = 0; step < 3; step++) await take(20).then(noteProgress);
}

/** Starts a worker beside a busy one, whose progress must not count. @returns a function that gives its state. */
function start(work: Work, { everyMs = minuteMs, clock = systemClock } = {}) {
  let round = 0;
  const supervisor = createSupervisor({ clock, log });
  const options = { everyMs, firstAfterMs: 0, log, failure: "a round failed" };
  supervisor.start(() => {
    createRounds(() => work(round++), { ...options, name: "retention" }).start();
    createRounds(noteProgress, { ...options, name: "health" }).start();
  });
  return () => supervisor.listWorkerStates()[0]?.state;
}

it.each<[string, number, string, Work]>([
  ["has nothing to do", 31, "works", () => undefined],
  ["hangs", 29, "unproven", hang],
  ["hangs", 30, "hangs", hang],
  ["has ended a round that hung", 41, "works", () => take(40)],
  ["works for an hour in each round", 119, "works", workForAnHour],
  ["hangs after an hour of work", 90, "hangs", () => workForAnHour().then(hang)],
  ["fails", 29, "unproven", fail],
  ["fails", 30, "fails", fail],
  ["catches its failures", 30, "fails", noteFailure],
  ["succeeded once between failures", 40, "unproven", (round) => round === 20 || fail()],
  ["no longer fails", 36, "works", (round) => round > 35 || fail()],
])("the state of a worker that %s, after %i minutes: %s", async (_, minutes, expected, work) => {
  const state = start(work);
  await pass(minutes);
  expect(state()).toBe(expected);
});

it("one failed round of an hourly worker isn't enough", async () => {
  const state = start(fail, { everyMs: hourMs });
  await pass(59);
  expect(state()).toBe("unproven");
  await pass(1);
  expect(state()).toBe("fails");
});

it.each([
  ["hangs", hang],
  ["fails", fail],
])("a day in which the host is suspended doesn't count for a worker that %s", async (expected, work) => {
  const state = start(work);
  await pass(1);
  const awakeMs = performance.now.bind(performance);
  vi.spyOn(performance, "now").mockImplementation(() => awakeMs() + dayMs);
  vi.setSystemTime(Date.now() + dayMs);
  expect(state()).toBe("unproven");
  await pass(28);
  expect(state()).toBe("unproven");
  await pass(2);
  expect(state()).toBe(expected);
});

it("a round that has just begun doesn't count as hanging if the clocks jump", () => {
  let ms = 0;
  const state = start(hang, { clock: { nowMs: () => ms, monotonicMs: () => ms } });
  ms += dayMs;
  expect(state()).toBe("unproven");
});
