import { expect, it } from "vitest";
import { toInsidePattern } from "./inside-pattern.ts";

it.each([
  ["timeout", "*timeout*"],
  ["gateway/*", "*gateway/**"],
  ["dir\\", "*dir\\\\*"],
  ["dir\\\\", "*dir\\\\*"],
])("%s is searched as %s", (text, pattern) => {
  expect(toInsidePattern(text)).toBe(pattern);
});
