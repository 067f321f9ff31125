import { expect, it } from "vitest";
import { identityReport } from "#testing/identity-report.ts";
import { describeNextSteps, exitCodeByOutcome, summarizeComparison, summarizeRefusal } from "./outcome.ts";

it("counts the additional records if their origin is unknown", () => {
  const sent = { state: "unknown", text: "No response.", consulStatus: null } as const;
  const snapshot = identityReport({ writtenSince: 2 });
  const found = { verdict: "snapshot", snapshot, safety: null, tokenAt: 0 } as const;
  const { outcome, text } = summarizeComparison("dc1", sent, found, false);
  expect(outcome).toBe("unproven");
  expect(text).toContain("dc1 has the restored data and 2 more records.");
});

it("names the next steps, starting with the most important one", () => {
  const replaced = {
    hasAclTokens: false,
    hasSessions: false,
    isSecondary: false,
    hasOtherCa: false,
    nodeSteps: [],
  };
  const steps = describeNextSteps({ outcome: "unproven", safetyFile: "safety.snap" }, replaced);
  expect(steps[0]).toBe(
    "Compare manually. Take a new snapshot, and compare it with FILE. Run: consul snapshot save now.snap && snapkeep diff FILE now.snap",
  );
  expect(steps.at(-1)).toMatch(/^To roll back, .* Run: snapkeep restore --rollback safety\.snap$/);
  expect(steps.join()).not.toContain("token from");
  expect(steps.join()).not.toContain("Vault");
  expect(steps.join()).toContain("consul watch");
  expect(describeNextSteps({ outcome: "unchanged", safetyFile: null }, replaced)).toEqual([]);
});

it.each(["refused", "failed"] as const)("a restore ends with 1 if sending ends as %s", (state) => {
  expect(exitCodeByOutcome[summarizeRefusal({ state, text: "", consulStatus: null }).outcome]).toBe(1);
});

it.each([
  ["the whole archive", "unproven", true],
  ["a part of the archive", "unchanged", false],
])("if a new leader has the previous data after %s was sent, the outcome is %s", (_, outcome, isAllSent) => {
  const sent = { state: "unknown", text: "No response.", consulStatus: null, isAllSent } as const;
  const examination = { snapshot: identityReport({}), safety: null, tokenAt: 0, isMissingOnNewLeader: true };
  expect(summarizeComparison("dc1", sent, { ...examination, verdict: "safety" }, true).outcome).toBe(outcome);
});

it("says that the servers may differ although the second comparison has failed", () => {
  const sent = { state: "unknown", text: "No response.", consulStatus: null, isAllSent: true } as const;
  const failure = { problem: "No leader", code: "consul_no_leader", isMissingOnNewLeader: true } as const;
  expect(summarizeComparison("dc1", sent, failure, true).text).toContain(
    "the servers may have different data",
  );
});
