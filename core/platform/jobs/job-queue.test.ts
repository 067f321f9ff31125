import { expect, it } from "vitest";
import { createJobQueue } from "./job-queue.ts";

const { signal } = new AbortController();
const nextTurn = () => new Promise(setImmediate);

it("a limited number of jobs run at once, and the others follow in order", async () => {
  const turns = createJobQueue(2);
  const begun: number[] = [];
  const ends = await Promise.all([turns.take(signal), turns.take(signal)]);
  expect(turns.isFree()).toBe(false);
  const later = [1, 2, 3].map(async (number) => {
    const end = await turns.take(signal);
    begun.push(number);
    return end;
  });
  await nextTurn();
  expect(begun).toEqual([]);
  ends[0]?.();
  await nextTurn();
  expect(begun).toEqual([1]);
  ends[1]?.();
  (await later[0])?.();
  await nextTurn();
  expect(begun).toEqual([1, 2, 3]);
  for (const end of await Promise.all(later.slice(1))) end();
  expect(turns.isFree()).toBe(true);
});

it("a job cancelled while waiting ends with the reason, and doesn't delay others", async () => {
  const turns = createJobQueue(1);
  const end = await turns.take(signal);
  const cancel = new AbortController();
  const cancelled = turns.take(cancel.signal);
  const next = turns.take(signal);
  cancel.abort(new Error("cancelled"));
  await expect(cancelled).rejects.toThrow("cancelled");
  await expect(turns.take(cancel.signal)).rejects.toThrow("cancelled");
  end();
  (await next)();
  expect(turns.isFree()).toBe(true);
});
