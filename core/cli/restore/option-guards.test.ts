import { expect, it } from "vitest";
import { readRestoreOptions } from "./options.ts";

const read = (flags: string[]) => readRestoreOptions(["a.snap", "--confirm", "dc1", ...flags]);

it.each([
  [[], { repair: "no", endSessions: false, withoutSafety: null }],
  [["--repair-nodes"], { repair: "afterwards", endSessions: false }],
  [["--repair-nodes", "--repair-only", "--end-sessions"], { repair: "only", endSessions: true }],
])("the flags %j allow %j", (flags, allowed) => {
  expect(read(flags)).toMatchObject(allowed);
});

it.each([
  [["--dc", "dc1", "--datacenter", "dc2"], "not both"],
  [["--without-safety", " "], "requires a reason"],
  [["--without-safety", "a test", "--safety-out", "b.snap"], "not both"],
  [["--accept", "ages"], "Unknown warning"],
])("the flags %j restore nothing: %s", (flags, words) => {
  expect(() => read(flags)).toThrow(words);
});

it("an archive from stdin restores nothing", () => {
  expect(() => readRestoreOptions(["-", "--confirm", "dc1"])).toThrow("from a pipe");
});
