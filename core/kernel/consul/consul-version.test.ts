import { expect, it } from "vitest";
import { isAtLeast, isOlder, parseConsulVersion } from "./consul-version.ts";

it("reads a version in Consul's format, including build metadata", () => {
  expect(parseConsulVersion("1.21.4+ent")).toEqual([1, 21, 4]);
  expect(parseConsulVersion("v2.1.0-dev")).toEqual([2, 1, 0]);
  expect(parseConsulVersion("")).toBeNull();
  expect(parseConsulVersion(null)).toBeNull();
});

it("orders versions by their numbers, not by their text", () => {
  expect(isOlder([1, 9, 5], [1, 10, 0])).toBe(true);
  expect(isOlder([1, 10, 0], [1, 10, 0])).toBe(false);
  expect(isOlder([2, 0, 0], [1, 21, 4])).toBe(false);
  expect(isAtLeast("1.22.5", 1, 22, 5)).toBe(true);
  expect(isAtLeast("1.22.4", 1, 22, 5)).toBe(false);
});
