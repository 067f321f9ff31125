import { expect, it } from "vitest";
import { isRecord } from "./is-record.ts";

it("an object is a record, but null, an array and a string aren't", () => {
  expect([{}, null, [], "text"].map(isRecord)).toEqual([true, false, false, false]);
});
