import { expect, it } from "vitest";
import type { UserCaller } from "#core/kernel/operations/operation.ts";
import { recommendedPolicy, roles, type SignInPolicy } from "../contract.ts";
import { hasTwoFactorClaim } from "../provider/provider-proof.ts";
import { toGrantsJson } from "../users/grants.ts";
import { findUnmetRequirement, needsTwoFactor } from "./policy.ts";
import { isProviderReportNewlyNeeded } from "./policy-lockout.ts";
import { findSessionPolicyError } from "./session-needs.ts";

const inOneDatacenter = (role: string) => [{ role, clusterId: "c-1", datacenter: "dc1" }];
const fine = {
  grants: inOneDatacenter("restorer"),
  isUnenrolled: false,
  isFromProvider: false,
  usedTwoFactor: true,
  sinceProofMs: 0,
};
const off: SignInPolicy = {
  twoFactor: "off",
  providerEnforcesTwoFactor: false,
  recentMinutes: null,
  idleMinutes: null,
};

it("the roles that reach secrets need two-factor authentication, also for one datacenter", () => {
  const needing = roles.filter((role) => needsTwoFactor(recommendedPolicy, inOneDatacenter(role)));
  expect(needing).toEqual(["backup", "restorer", "administrator"]);
  expect(needsTwoFactor({ ...off, twoFactor: "everyone" }, [])).toBe(true);
});

it.each([
  ["everything is there", {}, null],
  ["the last app or passkey was removed", { isUnenrolled: true }, "enrollment"],
  ["a user with a passkey signed in with the password", { usedTwoFactor: false }, "two-factor"],
  ["the sign-in is exactly as old as allowed", { sinceProofMs: 15 * 60_000 }, null],
  ["the sign-in is older", { sinceProofMs: 15 * 60_000 + 1 }, "recent"],
  ["the clock was set back by a day", { sinceProofMs: -86_400_000 }, "recent"],
])("finds which requirement of the sign-in policy a session fails if %s", (_, change, lack) => {
  expect(findUnmetRequirement(recommendedPolicy, { ...fine, ...change })).toBe(lack);
  expect(findUnmetRequirement(off, { ...fine, ...change })).toBeNull();
});

it.each([
  ["enrollment", ["unauthenticated", "unauthenticated", "runs", "runs"]],
  ["two-factor", ["unauthenticated", "unauthenticated", "unauthenticated", "runs"]],
  ["recent", ["runs", "confirmation_required", "confirmation_required", "runs"]],
] as const)(
  "a session that fails the requirement %s can only run the operations that allow that",
  (lacks, wanted) => {
    const names = { userId: "u", name: "ada", role: "none", sessionId: "s", signedInWith: "password" };
    const caller: UserCaller = { kind: "person", ...names, grants: [], lacks };
    const needs = [undefined, "recent", "enrolling", "any"] as const;
    expect(needs.map((need) => findSessionPolicyError(caller, need)?.code ?? "runs")).toEqual(wanted);
  },
);

it.each([
  [{ amr: ["pwd", "mfa"] }, true],
  [{ amr: "MFA" }, true],
  [{ amr: ["pwd", "otp"] }, true],
  [{ amr: ["hwk", "pin"] }, true],
  [{ acr: "gold" }, true],
  [{}, false],
  [{ amr: ["pwd"], acr: "silver" }, false],
  [{ amr: ["otp"] }, false],
  [{ amr: ["pwd", "kba"] }, false],
  [{ amr: null, acr: ["gold"] }, false],
])("the claims %j report two-factor authentication: %s", (claims, isReported) => {
  expect(hasTwoFactorClaim(claims, { twoFactorAcr: ["gold"] })).toBe(isReported);
});

it.each([
  ["a user of the provider", true, { isFromProvider: true }, null],
  ["a user of the provider", false, { isFromProvider: true }, "two-factor"],
  ["a user of the provider after an hour", true, { isFromProvider: true, sinceProofMs: 3_600_000 }, "recent"],
  ["a local user", true, {}, "two-factor"],
  ["a local user without an app", true, { isUnenrolled: true }, "enrollment"],
])("%s without a reported second factor, if the provider enforces one: %s", (_, isStated, change, lack) => {
  const policy = { ...recommendedPolicy, providerEnforcesTwoFactor: isStated };
  expect(findUnmetRequirement(policy, { ...fine, usedTwoFactor: false, ...change })).toBe(lack);
});

const stated = { ...recommendedPolicy, providerEnforcesTwoFactor: true };

it.each<[string, object, SignInPolicy, SignInPolicy, boolean]>([
  ["a restorer of the provider", {}, off, recommendedPolicy, true],
  [
    "a restorer once the provider is no longer trusted to enforce two factors",
    {},
    stated,
    recommendedPolicy,
    true,
  ],
  ["a restorer while the provider is trusted to enforce two factors", {}, off, stated, false],
  ["a restorer who already needed two factors", {}, recommendedPolicy, recommendedPolicy, false],
  ["a viewer", { grantsJson: toGrantsJson(inOneDatacenter("viewer")) }, off, recommendedPolicy, false],
  ["a user without roles", { grantsJson: "[]" }, off, { ...off, twoFactor: "everyone" }, false],
  ["a local user", { accounts: [{ providerId: "credential" }] }, off, recommendedPolicy, false],
  ["a disabled user", { disabledAt: new Date(0) }, off, recommendedPolicy, false],
])("decides whether a new policy can lock out %s", (_, change, before, after, can) => {
  const user = {
    accounts: [{ providerId: "oidc" }],
    disabledAt: null,
    grantsJson: toGrantsJson(fine.grants),
  };
  expect(isProviderReportNewlyNeeded({ ...user, ...change }, before, after)).toBe(can);
});
