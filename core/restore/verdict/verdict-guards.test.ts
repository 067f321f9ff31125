import { describe, expect, it } from "vitest";
import { identityReport } from "#testing/identity-report.ts";
import { toNextSteps } from "./next-steps.ts";
import { decideRestoreVerdict } from "./verdict.ts";

const own = identityReport();
const other = identityReport({ fromElsewhere: 5 });
const wrong = (fromElsewhere: number) => identityReport({ matches: false, unexplained: 1, fromElsewhere });
const reaped = identityReport({ moved: 30 });

describe("the verdict", () => {
  it.each([
    ["the snapshot, if it matches and there is no safety snapshot", other, null, "snapshot"],
    ["neither, if it doesn't match and there is no safety snapshot", wrong(0), null, "neither"],
    ["the snapshot, if only it matches", own, wrong(0), "snapshot"],
    ["the safety snapshot, if only it matches", wrong(0), own, "safety"],
    // After a restore into an empty datacenter, everything looks like it was written since.
    ["the snapshot, if both match and its records have arrived", own, other, "snapshot"],
    ["the snapshot, however many of its nodes are reaped", reaped, other, "snapshot"],
    ["the safety snapshot, if both match and its records are left", other, reaped, "safety"],
    ["neither, if the snapshot has arrived but doesn't match", wrong(0), other, "neither"],
    ["neither, if the safety snapshot is left but doesn't match", other, wrong(0), "neither"],
    ["neither, if none matches", wrong(0), wrong(0), "neither"],
    ["both, if there is no difference to either", own, own, "both"],
    ["both, if only reaped nodes tell them apart", reaped, own, "both"],
  ])("is %s", (_, snapshot, safety, verdict) => {
    expect(decideRestoreVerdict(snapshot, safety)).toBe(verdict);
  });
});

describe("the steps after a restore", () => {
  const titles = (needed: Parameters<typeof toNextSteps>[0]) => toNextSteps(needed).map(({ title }) => title);

  it("are only those that are needed", () => {
    expect(titles({ vault: true, leader: false })).toEqual(["Start Vault again"]);
  });

  it("have the order in which they must be done", () => {
    const later = { sessions: true, mesh: true, vault: true, agentTokens: true };
    expect(
      titles({ ...later, oldTokens: true, replicatedToken: true, snapkeepToken: true, leader: true }),
    ).toEqual([
      "Restart the leader",
      "Update Snapkeep's ACL token",
      "Check Snapkeep's ACL token",
      "Use ACL tokens from the snapshot",
      "If an agent logs ACL not found, set its token again",
      "Start Vault again",
      "If an agent or proxy logs a different trust domain, restart it",
      "If a service keeps waiting for a lock, check who holds it",
    ]);
  });
});
