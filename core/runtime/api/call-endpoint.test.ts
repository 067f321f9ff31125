import { expect, it } from "vitest";
import { parseWaitSeconds } from "./call-endpoint.ts";

it.each([
  ["wait=10", 10],
  ["wait", 50],
  ["wait=3600", 50],
  ['respond-async, WAIT = "5"; x=y', 5],
  ["wait=0", 0],
  ["return=minimal", null],
  ["wait=soon", null],
  [null, null],
])("Prefer: %s waits for %s seconds", (prefer, seconds) => {
  expect(parseWaitSeconds(prefer)).toBe(seconds);
});
