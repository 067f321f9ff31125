import { expect, it } from "vitest";
import { setRecentlyUsed } from "./recently-used.ts";

it("a full cache drops the entry that was used least recently", () => {
  const cache = new Map<string, number>();
  for (const [index, key] of ["a", "b", "a", "c"].entries()) setRecentlyUsed(cache, key, index, 2);
  expect([...cache]).toEqual([
    ["a", 2],
    ["c", 3],
  ]);
});
