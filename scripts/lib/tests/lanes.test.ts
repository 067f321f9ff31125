import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, it } from "vitest";
import { runInLanes } from "./lanes.ts";

it("a step that waits for another one leaves its lane to a later step", async () => {
  const ends = new Map<string, () => void>();
  const steps = [{ id: "build" }, { id: "e2e", after: ["build"] }, { id: "lint" }, { id: "unit" }];
  const all = runInLanes(
    steps,
    2,
    ({ id }, before: string[]) =>
      new Promise<string>((resolve) => ends.set(id, () => resolve([...before, id].join(" > ")))),
  );
  const end = async (id: string) => {
    ends.get(id)?.();
    ends.delete(id);
    await nextTurn();
    return [...ends.keys()];
  };
  expect([...ends.keys()]).toEqual(["build", "lint"]);
  expect(await end("build")).toEqual(["lint", "e2e"]);
  expect(await end("lint")).toEqual(["e2e", "unit"]);
  await end("unit");
  await end("e2e");
  expect(await all).toEqual(["build", "build > e2e", "lint", "unit"]);
});

it("a step doesn't wait for one that wasn't chosen", async () => {
  expect(await runInLanes([{ id: "unit", after: ["build"] }], 2, async ({ id }) => id)).toEqual(["unit"]);
});

it("steps that wait for each other fail instead of hanging", async () => {
  const steps = [
    { id: "a", after: ["b"] },
    { id: "b", after: ["a"] },
  ];
  await expect(runInLanes(steps, 2, async () => null)).rejects.toThrow("wait for each other");
});
