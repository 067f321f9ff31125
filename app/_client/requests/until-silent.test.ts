import { expect, it } from "vitest";
import { streamUntilSilent } from "./until-silent.ts";

async function read(end: () => Promise<unknown>, silentMs: number): Promise<number[]> {
  async function* stream() {
    yield* [1, 2];
    await end();
  }
  const items: number[] = [];
  for await (const item of streamUntilSilent(stream(), silentMs)) items.push(item);
  return items;
}

it("a stream is read to its end", async () => {
  expect(await read(async () => undefined, 60_000)).toEqual([1, 2]);
});

it("a stream that stays open without items ends", async () => {
  expect(await read(() => new Promise(() => undefined), 10)).toEqual([1, 2]);
});

it("a cut stream fails", async () => {
  await expect(read(() => Promise.reject(new Error("cut")), 60_000)).rejects.toThrow("cut");
});
