import { expect, it } from "vitest";
import { toSubstringPattern } from "./substring-pattern.ts";

it.each([
  ["timeout", "*timeout*"],
  ["gateway/*", "*gateway/**"],
  ["dir\\", "*dir\\\\*"],
  ["dir\\\\", "*dir\\\\*"],
])("%s is searched as %s", (text, pattern) => {
  expect(toSubstringPattern(text)).toBe(pattern);
});
