import { expect, it } from "vitest";
import { parseGlob } from "#core/engine/archive/contents-index/index.ts";
import { toLineFilter } from "./line-filter.ts";

it.each<[string, Buffer, string]>([
  ["a folder", Buffer.from("config/prod/"), "config/production"],
  ["wildcards", Buffer.from("a*/b?/"), "ax/by/"],
  ["a backslash", Buffer.from("a\\b/"), "ab/"],
  ["a leading space", Buffer.from(" größe/"), "größe/"],
  ["a line break", Buffer.from("a\nb/"), "b/"],
  ["bytes that aren't UTF-8", Buffer.from([0x61, 0xff, 0x2f]), "b/"],
  ["a long name", Buffer.from("*".repeat(600)), "b/"],
])("the filter of a line with %s finds its keys, and not their neighbours", (_, name, other) => {
  const { pattern = "" } = toLineFilter({ scope: "prefix", kind: "kv", name: name.toString("latin1") });
  const { matches } = parseGlob(pattern.trim());
  const keys = [Buffer.concat([name, Buffer.from("port")]), Buffer.from(other)];
  expect(keys.map((key) => matches(key, 0, key.length))).toEqual([true, false]);
});

it("a record type filters by its type, and keys without a known folder don't filter", () => {
  expect(toLineFilter({ scope: "kind", kind: "config-entry", name: "" })).toEqual({ kind: "config-entry" });
  expect(toLineFilter({ scope: "unnamed", kind: "kv", name: "" })).toEqual({});
});
