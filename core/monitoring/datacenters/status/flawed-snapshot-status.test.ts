import { expect, it } from "vitest";
import { judgeDatacenterStatus } from "./datacenter-status.ts";
import { protectedSituation, toTestTime } from "./situations-for-tests.ts";

const problem = { title: "", detail: "A node has two spellings.", todo: "Deregister it." };

it.each([
  [{ loadProblem: null, missingAuthMethods: null }, "good: dc1 is protected"],
  [{ missingAuthMethods: 2 }, "warning: The latest snapshot of dc1 lacks 2 auth methods"],
  [{ loadProblem: { ...problem, isCertain: true } }, "warning: Consul can't load the latest snapshot of dc1"],
  [
    { loadProblem: { ...problem, isCertain: false } },
    "warning: Consul may not be able to load the latest snapshot of dc1",
  ],
])("a latest snapshot with %j gives %s", (flaw, expected) => {
  const lastGood = { id: "s-1", takenAt: toTestTime("02:32"), ...flaw };
  const { tone, headline } = judgeDatacenterStatus({ ...protectedSituation, lastGood });
  expect(`${tone}: ${headline}`).toBe(expected);
});
