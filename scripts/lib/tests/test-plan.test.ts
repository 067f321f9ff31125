import { expect, it } from "vitest";
import { filesOfPart } from "../../../testing/parts.ts";
import { checks } from "./checks.ts";
import { planTests } from "./test-plan.ts";

it("npm test needs no build, and no program but Consul", () => {
  const { chosen } = planTests([], checks);
  expect(chosen.flatMap((check) => check.programs ?? [])).toEqual(["consul"]);
  expect(chosen.map(({ id }) => id)).not.toContain("build");
});

it("--all and --long only leave out the step that the integration tests include", () => {
  const chosen = ["--all", "--long"].flatMap((option) => planTests([option], checks).chosen);
  expect(checks.filter((check) => !chosen.includes(check)).map(({ id }) => id)).toEqual(["quick"]);
});

it("a later part has all steps with test files and the build, and no check of the sources", () => {
  const idsOf = (...args: string[]) => planTests(args, checks).chosen.map(({ id }) => id);
  expect(idsOf("--all", "1/5")).toEqual(idsOf("--all"));
  expect(idsOf("--all", "2/5").join(" ")).toBe("unit build integration e2e postgresql");
  expect(idsOf("--long", "2/2")).toEqual(["long"]);
});

it.each([1, 2, 5, 9])("each file is in exactly one of %i parts", (count) => {
  const files = ["a", "b", "c", "d", "e", "f", "g"];
  const parts = Array.from({ length: count }, (_, before) =>
    filesOfPart(files, { index: before + 1, count }),
  );
  expect(parts.flat().sort()).toEqual(files);
});

it.each([
  [["--all", "6/5"], 'Unknown option "6/5"'],
  [["--all", "0/5"], 'Unknown option "0/5"'],
  [["--all", "1/5", "restore"], 'Unknown option "restore"'],
  [["--al"], 'Unknown option "--al"'],
  [["--all", "restore"], 'Unknown option "restore"'],
  [["--only", "units"], 'Unknown step "units"'],
])("%j is refused instead of running other tests", (args, message) => {
  expect(() => planTests(args, checks)).toThrow(message);
});
