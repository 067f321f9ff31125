import { expect, it } from "vitest";
import { assertEnoughMemoryForDrill } from "./memory.ts";

const small = { stateBytes: 1e6, records: { total: 1_000 } };
const manyKeys = { stateBytes: 30e6, records: { total: 400_000 } };
const host = { limitBytes: 512 * 2 ** 20, ownBytes: 200e6 };

it.each([
  ["the state is small", small, {}],
  ["Snapkeep has much garbage at the moment", small, { ownBytes: 900e6 }],
  ["the estimate is only just above the limit", { ...small, stateBytes: 320e6 }, {}],
  ["the limit is 0", manyKeys, { limitBytes: 0 }],
  ["the limit is unknown", manyKeys, { limitBytes: undefined }],
  ["the limit is the largest number", manyKeys, { limitBytes: 2 ** 64 }],
])("a drill runs if %s", (_, state, change) => {
  expect(() => assertEnoughMemoryForDrill(state, { ...host, ...change })).not.toThrow();
});

it.each([
  ["many records", manyKeys],
  ["large values", { ...small, stateBytes: 400e6 }],
])("a drill is refused if %s clearly don't fit beside Snapkeep", (_, state) => {
  expect(() => assertEnoughMemoryForDrill(state, host)).toThrow("Not enough memory");
});
