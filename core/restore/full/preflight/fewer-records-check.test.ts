import { expect, it } from "vitest";
import { checkFewerRecords } from "./fewer-records-check.ts";

const live = { keys: 1_204, nodes: 28, config: 3 };

it("warns if the snapshot has less than half of the current records, and lists the types", () => {
  expect(checkFewerRecords("dc1", { snapshot: { keys: 4, nodes: 28, config: 0 }, live }, 50)).toMatchObject({
    name: "fewer",
    result: "warning",
    reason: "keys",
    extent: 1_200,
    detail: expect.stringContaining("It lacks 1,200 of 1,204 keys."),
  });
});

it("doesn't warn if the snapshot has most of the current records, or more", () => {
  expect(checkFewerRecords("dc1", { snapshot: { keys: 700, nodes: 90, config: 0 }, live }, 50)).toBeNull();
});
