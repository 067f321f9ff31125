import { describe, expect, it } from "vitest";
import { type PreflightCheckName, restoreStates } from "./contract.ts";
import { buildRestoreNextSteps } from "./next-steps.ts";
import { createPassedCheck, createPreflightWarning } from "./preflight/check-result.ts";
import { otherTrustDomain } from "./preflight/origin-check.ts";

const restored = {
  state: "succeeded",
  verdict: null,
  openRepairs: null,
  origin: null,
  returnOf: null,
  isRolledBack: false,
  hasMetOtherServers: false,
} as const;
const warned = (name: PreflightCheckName, reason = "") =>
  createPreflightWarning(name, "", { reason, detail: "", todo: "", accept: "" });
const watchers = "If an application still has a value from before the restore, restart it";
/** Without the step that every restore has. */
const titlesOf = (...about: Parameters<typeof buildRestoreNextSteps>) =>
  buildRestoreNextSteps(...about)
    .map(({ title }) => title)
    .filter((title) => title !== watchers);
const titles = (...names: PreflightCheckName[]) =>
  titlesOf(
    restored,
    names.map((name) => warned(name)),
  );
const agents = "If an agent logs ACL not found, set its token again";

describe("steps after a restore", () => {
  it("follow from each warning of the preflight", () => {
    expect(titles("token")).toEqual([agents]);
    expect(titles("administrators")).toEqual([agents]);
    expect(titles("vault")).toEqual(["Start Vault again"]);
    expect(titles("sessions")).toEqual(["If a service keeps waiting for a lock, check who holds it"]);
    expect(titles("same_cluster")).toEqual([agents]);
    expect(titlesOf(restored, [warned("same_cluster", otherTrustDomain)])).toEqual([
      agents,
      "If an agent or proxy logs a different trust domain, restart it",
    ]);
  });

  it("are listed once each, and only for warnings", () => {
    expect(titles("token", "administrators", "same_cluster", "vault", "nodes", "sessions")).toEqual([
      agents,
      "Start Vault again",
      "If a service keeps waiting for a lock, check who holds it",
    ]);
    expect(titles("age", "servers", "room", "drill")).toEqual([]);
    expect(titlesOf(restored, [createPassedCheck("sessions", "")])).toEqual([]);
  });

  it.each<[boolean | null, PreflightCheckName, string[]]>([
    [false, "vault", []],
    [true, "age", ["Start Vault again"]],
    [null, "vault", ["If Vault uses this Consul as storage, start it again"]],
    [null, "age", []],
  ])("of a rollback follow its own data: Vault %s, after the warning %s", (hasVault, name, expected) => {
    for (const copyRole of ["rollback", null] as const) {
      const steps = titlesOf({ ...restored, returnOf: "r-1", copyRole, hasVault }, [warned(name)]);
      expect(steps.filter((title) => title.includes("Vault"))).toEqual(expected);
    }
  });

  it("begin with the command for clients that can't find the servers", () => {
    const nodes = { ...warned("nodes"), stranded: ["10.0.0.7", "10.0.0.8"] };
    expect(buildRestoreNextSteps(restored, [warned("vault"), nodes])[0]?.command).toBe(
      "consul join 10.0.0.7 10.0.0.8",
    );
  });

  it("name Snapkeep's token while Consul rejects it, or may", () => {
    const update = "Update Snapkeep's ACL token";
    const openRepairs = { staleNodes: 0, unsyncedNodes: 0, isTokenRejected: true, whyNoPreviousToken: null };
    expect(titlesOf({ ...restored, openRepairs }, [])).toEqual([update]);
    expect(titlesOf({ ...restored, state: "unknown" }, [warned("token")])).toEqual([update, agents]);
  });

  it("are only listed if data was, or may have been, replaced", () => {
    for (const state of restoreStates) {
      const isTold = state === "succeeded" || state === "unknown";
      const steps = buildRestoreNextSteps({ ...restored, state }, [warned("vault")]);
      expect(steps.map(({ title }) => title)).toEqual(isTold ? ["Start Vault again", watchers] : []);
    }
    expect(
      buildRestoreNextSteps({ ...restored, state: "unknown", verdict: "safety" }, [warned("vault")]),
    ).toEqual([]);
  });
});
