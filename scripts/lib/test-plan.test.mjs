import { expect, it } from "vitest";
import { checks } from "./checks.mjs";
import { planTests } from "./test-plan.mjs";

it("npm test needs no build, and no program but Consul", () => {
  const { chosen } = planTests([], checks);
  expect(chosen.flatMap((check) => ("programs" in check ? check.programs : []))).toEqual(["consul"]);
  expect(chosen.map(({ id }) => id)).not.toContain("build");
});

it("--all and --long only leave out the step that the integration tests include", () => {
  const chosen = ["--all", "--long"].flatMap((option) => planTests([option], checks).chosen);
  expect(checks.filter((check) => !chosen.includes(check)).map(({ id }) => id)).toEqual(["quick"]);
});

it.each([
  [["--al"], 'Unknown option "--al"'],
  [["--all", "restore"], 'Unknown option "restore"'],
  [["--only", "units"], 'Unknown step "units"'],
])("%j is refused instead of running other tests", (args, message) => {
  expect(() => planTests(args, checks)).toThrow(message);
});
