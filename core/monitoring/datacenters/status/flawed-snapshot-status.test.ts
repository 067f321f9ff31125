import { expect, it } from "vitest";
import { createTestLoss, missingKeysPart, protectedSituation, toTestTime } from "#testing/data/situations.ts";
import { judgeDatacenterStatus } from "./datacenter-status.ts";

const problem = { title: "", detail: "A node has two spellings.", todo: "Deregister it." };
const unloadable = { id: "s-2", loadProblem: { ...problem, isCertain: true } };

it.each([
  [{ loadProblem: null, missingAuthMethods: null }, "good: dc1 is protected"],
  [{ missingAuthMethods: 2 }, "warning: The latest snapshot of dc1 lacks 2 auth methods"],
  [
    { loadProblem: { ...problem, isCertain: false } },
    "warning: Consul may not be able to load the latest snapshot of dc1",
  ],
])("a latest snapshot with %j gives %s", (flaw, expected) => {
  const lastGood = { id: "s-1", takenAt: toTestTime("02:32"), ...flaw };
  const { tone, headline } = judgeDatacenterStatus({ ...protectedSituation, lastGood });
  expect(`${tone}: ${headline}`).toBe(expected);
});

it.each([
  [protectedSituation.lastGood, "warning", "A node has two spellings."],
  [{ id: "s-1", takenAt: "2020-01-01T00:00:00Z" }, "overdue", "The latest snapshot doesn't count"],
  [null, "none", "The latest snapshot doesn't count"],
])(
  "after the good snapshot %j, an unloadable one gives the status %s, which leads to it",
  (lastGood, kind, text) => {
    const status = judgeDatacenterStatus({ ...protectedSituation, lastGood, unloadable });
    expect(status).toMatchObject({ kind, sentence: expect.stringContaining(text) });
    expect(status.actions[0]).toMatchObject({ href: "/snapshots/s-2" });
  },
);

it("with only unloadable snapshots, the status still names a loss", () => {
  const live = { ...protectedSituation.live, losses: [createTestLoss(missingKeysPart)] };
  const { sentence } = judgeDatacenterStatus({ ...protectedSituation, lastGood: null, unloadable, live });
  expect(sentence).toMatch(/Also, it lost \d+ keys/);
});
