import { expect, it } from "vitest";
import type { AuditSubject } from "#core/platform/audit/index.ts";
import { userWith } from "#testing/runtime.ts";
import { createPassedCheck, createPreflightWarning } from "../preflight/check-result.ts";
import { decideTokenPlan } from "./token-plan.ts";

const by = (role: "administrator" | "restorer", datacenter: string | null = null) =>
  ({ caller: userWith(role, { clusterId: "c-1", datacenter }) }) as AuditSubject;
const gone = createPreflightWarning("token", "", { reason: "gone", detail: "", todo: "", accept: "" });
const secrets = { token: undefined, tokenAfter: undefined, repairRequest: by("administrator") };
const cluster = { id: "c-1", source: "console" };
const request = { cluster, checks: [{ ...gone, hasPreviousToken: true }], secrets };

it.each<[string, Partial<Parameters<typeof decideTokenPlan>[0]>, string | null]>([
  ["an administrator has asked for the repair", {}, "source"],
  ["nobody has", { secrets: { ...secrets, repairRequest: undefined } }, "none"],
  ["a restorer has", { secrets: { ...secrets, repairRequest: by("restorer") } }, "none"],
  [
    "an administrator of one datacenter has",
    { secrets: { ...secrets, repairRequest: by("administrator", "dc1") } },
    "none",
  ],
  ["the settings file has the token", { cluster: { ...cluster, fixed: "It is in the file." } }, "none"],
  ["the source's token is unknown", { checks: [gone] }, "none"],
  [
    "a token was entered",
    { secrets: { ...secrets, tokenAfter: "t", saveTokenRequest: by("administrator") } },
    "entered",
  ],
  ["Snapkeep was restarted", { secrets: undefined }, "dropped"],
  ["the current token keeps working", { checks: [createPassedCheck("token", "")] }, null],
])("what an approver is told about the token if %s", (_, change, plan) => {
  expect(decideTokenPlan({ ...request, ...change })).toBe(plan);
});
