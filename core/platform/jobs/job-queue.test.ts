import { PassThrough } from "node:stream";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { createJobQueue } from "./job-queue.ts";
import type { Turn } from "./turn.ts";

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }));
afterEach(() => void vi.useRealTimers());

const pass = (seconds: number) => vi.advanceTimersByTimeAsync(seconds * 1_000);
const after = (seconds: number) => new Promise((resolve) => setTimeout(resolve, seconds * 1_000));
const works = (seconds: number) => () => after(seconds);
const waits = (seconds: number) => (turn: Turn) => turn.waitFor(after(seconds));

function open(limit: number) {
  const queue = createJobQueue(limit);
  const events: string[] = [];
  const add = (name: string, work: (turn: Turn) => Promise<unknown>, job = {}) =>
    void queue
      .run({ system: name, signal: new AbortController().signal, ...job }, async (turn) => {
        events.push(name);
        await work(turn);
        events.push(`${name} ended`);
      })
      .catch((reason: unknown) => events.push(`${name} ${reason}`));
  return { queue, events, add };
}

it("a limited number of jobs work at once, however long they take, and the others follow in order", async () => {
  const { queue, events, add } = open(2);
  add("a", works(60));
  for (const name of ["b", "c", "d"]) add(name, works(100));
  expect(queue.isFree("e")).toBe(false);
  await pass(61);
  expect(events).toEqual(["a", "b", "a ended", "c"]);
  await pass(200);
  expect(queue.isFree("e")).toBe(true);
});

it("waiting jobs start by their current rank, not the rank that they were added with", async () => {
  const { events, add } = open(1);
  let rank = 0;
  add("a", works(1));
  add("b", works(9), { rank: () => rank });
  add("c", works(9), { rank: () => 1 });
  rank = 2;
  await pass(2);
  expect(events).toEqual(["a", "a ended", "c"]);
});

it("a job without a response lets the next one start, and continues within the limit, before new ones", async () => {
  const { events, add } = open(1);
  add("slow", waits(20), { rank: () => 9 });
  add("b", works(30));
  add("c", works(30));
  await pass(2);
  expect(events).toEqual(["slow"]);
  await pass(38);
  expect(events).toEqual(["slow", "b", "b ended", "slow ended", "c"]);
});

it("a system that doesn't respond gets no more jobs than the limit, and doesn't block other systems", async () => {
  const { queue, events, add } = open(2);
  for (const name of ["a", "b", "c"]) add(name, waits(100), { system: "silent" });
  add("other", works(1));
  await pass(50);
  expect(events).toEqual(["a", "b", "other", "other ended"]);
  expect([queue.isFree("silent"), queue.isFree("other")]).toEqual([false, true]);
  await pass(51);
  expect(events).toContain("c");
});

it("a stream keeps its turn while it flows, and loses nothing if it stalls", async () => {
  const { events, add } = open(1);
  const stream = new PassThrough({ objectMode: true });
  add("a", async (turn) => {
    for await (const piece of turn.streamYieldingTurnOnStall<string>(stream)) events.push(piece);
  });
  add("b", works(1));
  for (const piece of ["1", "2"]) {
    await pass(8);
    stream.write(piece);
  }
  await pass(20);
  stream.end("3");
  await pass(1);
  expect(events).toEqual(["a", "1", "2", "b", "b ended", "3", "a ended"]);
});

it("a job that is cancelled while it waits for a turn ends with the reason, and frees no other job's turn", async () => {
  const { events, add } = open(1);
  const cancel = new AbortController();
  add("back", waits(5), { signal: cancel.signal });
  add("b", works(30));
  add("new", works(1), { signal: cancel.signal });
  add("c", works(30));
  await pass(10);
  cancel.abort("cancelled");
  add("late", works(1), { signal: cancel.signal });
  await pass(1);
  expect(events.splice(0).sort()).toEqual(["b", "back", "back cancelled", "late cancelled", "new cancelled"]);
  await pass(30);
  expect(events).toEqual(["b ended", "c"]);
});

it("a response that arrives after its job has ended takes no turn", async () => {
  const { queue, add } = open(1);
  add("a", async (turn) => void waits(5)(turn));
  await pass(10);
  expect(queue.isFree("a")).toBe(true);
});
