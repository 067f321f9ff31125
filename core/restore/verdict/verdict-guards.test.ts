import { describe, expect, it } from "vitest";
import { identityReport } from "#testing/identity-report.ts";
import { toNextSteps } from "./next-steps.ts";
import { decideRestoreVerdict } from "./verdict.ts";

const exact = identityReport();
const near = identityReport({ writtenSince: 5 });
const far = identityReport({ writtenSince: 400 });
const moved = (count: number) => identityReport({ moved: count });
const wrong = (unexplained: number) => identityReport({ matches: false, unexplained });

describe("the verdict", () => {
  it.each([
    ["the snapshot, if it matches and there is no safety snapshot", far, null, "snapshot"],
    ["neither, if it doesn't match and there is no safety snapshot", wrong(1), null, "neither"],
    ["the snapshot, if only it matches", exact, wrong(3), "snapshot"],
    ["the safety snapshot, if only it matches", wrong(3), exact, "safety"],
    // After a restore into an empty datacenter, everything looks like it was written since.
    ["the snapshot, if both match and it is closer", near, far, "snapshot"],
    ["the safety snapshot, if both match and it is closer", moved(12), moved(1), "safety"],
    ["neither, if the snapshot is closer but doesn't match", wrong(1), far, "neither"],
    ["neither, if the safety snapshot is closer but doesn't match", far, wrong(1), "neither"],
    ["both, if there is no difference to either", exact, exact, "both"],
    ["neither, if both are equally close but differ from each other", near, moved(5), "neither"],
  ])("is %s", async (_, snapshot, safety, verdict) => {
    expect(await decideRestoreVerdict(snapshot, safety)).toBe(verdict);
  });

  it.each([
    ["both, if both match and are equally close", near, moved(5), "both"],
    ["neither, if the snapshot doesn't match", wrong(5), near, "neither"],
    ["neither, if the safety snapshot doesn't match", near, wrong(5), "neither"],
    ["the closer one", near, far, "snapshot"],
  ])("for two archives with the same data is %s", async (_, snapshot, safety, verdict) => {
    expect(await decideRestoreVerdict(snapshot, safety, async () => true)).toBe(verdict);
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
