import { describe, expect, it } from "vitest";
import { type PreflightName, restoreStates } from "./contract.ts";
import { nextStepsOf } from "./next-steps.ts";
import { pass, warning } from "./preflight/line.ts";
import { otherTrustDomain } from "./preflight/target-lines.ts";

const restored = { state: "succeeded", openRepairs: null } as const;
const warned = (name: PreflightName, reason = "") =>
  warning(name, "", { reason, detail: "", todo: "", accept: "" });
const titlesOf = (...about: Parameters<typeof nextStepsOf>) =>
  nextStepsOf(...about).map(({ title }) => title);
const titles = (...names: PreflightName[]) =>
  titlesOf(
    restored,
    names.map((name) => warned(name)),
  );
const agents = "Set the agent tokens again";

describe("steps after a restore", () => {
  it("follow from each warning of the preflight", () => {
    expect(titles("token")).toEqual([agents]);
    expect(titles("administrators")).toEqual([agents]);
    expect(titles("vault")).toEqual(["Start Vault again"]);
    expect(titles("sessions")).toEqual(["Check services that use sessions and locks"]);
    expect(titles("same_cluster")).toEqual([agents]);
    expect(titlesOf(restored, [warned("same_cluster", otherTrustDomain)])).toEqual([
      agents,
      "Restart agents and proxies that were running during the restore",
    ]);
  });

  it("are listed once each, and only for warnings", () => {
    expect(titles("token", "administrators", "same_cluster", "vault", "nodes", "sessions")).toEqual([
      agents,
      "Start Vault again",
      "Check services that use sessions and locks",
    ]);
    expect(titles("age", "servers", "room", "drill")).toEqual([]);
    expect(titlesOf(restored, [pass("sessions", "")])).toEqual([]);
  });

  it("name Snapkeep's token while Consul rejects it, or may", () => {
    const update = "Update Snapkeep's ACL token";
    const openRepairs = { staleNodes: 0, unsyncedNodes: 0, isTokenRejected: true, whyNoPreviousToken: null };
    expect(titlesOf({ ...restored, openRepairs }, [])).toEqual([update]);
    expect(titlesOf({ ...restored, state: "unknown" }, [warned("token")])).toEqual([update, agents]);
  });

  it("are there exactly where data was, or may have been, replaced", () => {
    for (const state of restoreStates) {
      const isTold = state === "succeeded" || state === "unknown";
      expect(nextStepsOf({ ...restored, state }, [warned("vault")])).toHaveLength(isTold ? 1 : 0);
    }
  });
});
