import { expect, it } from "vitest";
import { parsePrefixPattern, toSubstringPattern } from "./names.ts";

it.each([
  ["timeout", "*timeout*"],
  ["gateway/*", "*gateway/**"],
  ["dir\\", "*dir\\\\*"],
  ["dir\\\\", "*dir\\\\*"],
])("%s is searched as %s", (text, pattern) => {
  expect(toSubstringPattern(text)).toBe(pattern);
});

it.each([
  ["checkout/", "checkout/"],
  ["checkout/*", "checkout/"],
  [" my ", " my "],
  ["checkout/*_key", null],
  ["che?kout/*", null],
])("the search for %j looks for the prefix %j", (pattern, prefix) => {
  expect(parsePrefixPattern(pattern)).toBe(prefix);
});
