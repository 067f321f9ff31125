import { expect, it } from "vitest";
import { type AccountFixture, prepareAccountFixtures } from "#testing/fixtures/account-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { recommendedPolicy } from "../contract.ts";
import { userKeys } from "../store.ts";
import { listFallbackAdministrators } from "../users/administrators.ts";
import { createPolicyOperations } from "./policy-operations.ts";

const newFixture = prepareAccountFixtures();

/** Ada signs in at the provider, which has reported no second factor. */
const usual = {
  providerId: "oidc",
  inSession: false as boolean | null,
  isExpired: false,
  atLastSignIn: null as boolean | null,
  providerEnforcesTwoFactor: false,
  force: false,
};
type Situation = Partial<typeof usual>;

/** Requires two-factor authentication of everyone, and checks that only a success is stored. */
async function requireTwoFactor(r: AccountFixture, caller: AccountFixture["caller"], change: Situation) {
  const { providerId, inSession, isExpired, atLastSignIn, ...choices } = { ...usual, ...change };
  const where = { userId: r.ada };
  await r.prisma.account.updateMany({ where, data: { providerId } });
  await r.prisma.session.updateMany({ where, data: { twoFactor: inSession } });
  if (isExpired) await r.prisma.session.updateMany({ where, data: { expiresAt: new Date(1) } });
  if (atLastSignIn !== null)
    await r.prisma.setting.create({
      data: { key: userKeys.reportedTwoFactor(r.ada), value: `${atLastSignIn}` },
    });

  const { run } = createPolicyOperations(r)["people.setSignInPolicy"];
  const result = await refusal(
    r.transaction(async (tx) => {
      const context = { caller, tx, changed: () => undefined } as unknown as Parameters<typeof run>[0];
      await run(context, { ...recommendedPolicy, ...choices, twoFactor: "everyone" });
    }),
  );
  expect((await r.access.policy.read()).twoFactor).toBe(result === "ok" ? "everyone" : "off");
  return result;
}

it.each<[string, boolean, Situation]>([
  ["the provider reported it for her session", true, { inSession: true }],
  ["it didn't", false, {}],
  ["her session doesn't say", false, { inSession: null }],
  ["it did for another session", false, { atLastSignIn: true }],
  ["she states that the provider enforces it", true, { providerEnforcesTwoFactor: true }],
  ["she is a local user", true, { providerId: "credential" }],
])("if %s, a user can force two-factor authentication on herself: %s", async (_, can, change) => {
  const r = await newFixture();
  expect(await requireTwoFactor(r, r.caller, { ...change, force: true })).toMatch(
    can ? /^ok$/ : "lock you out",
  );
});

it.each<[string, boolean, Situation]>([
  ["the provider reported it at her last sign-in", true, { atLastSignIn: true }],
  ["it only did for an earlier session", false, { atLastSignIn: false, inSession: true }],
  ["an earlier version recorded it in an expired session", true, { inSession: true, isExpired: true }],
  ["it was never reported", false, {}],
  ["the warning is accepted", true, { force: true }],
  ["she is a local user", true, { providerId: "credential" }],
])("if %s, another user can require two-factor authentication of her: %s", async (_, can, change) => {
  const r = await newFixture();
  const bob = { ...r.caller, userId: r.bob, sessionId: "another" };
  expect(await requireTwoFactor(r, bob, change)).toMatch(can ? /^ok$/ : "can lock out ada");
});

it.each([
  ["all", true, true],
  ["break-glass", true, false],
  ["break-glass", false, true],
] as const)(
  "if local sign-in is for %s and a break-glass account exists (%s), other administrators count: %s",
  async (mode, breakGlass, counts) => {
    const r = await newFixture();
    await r.addUser("eve", "administrator", { breakGlass });
    const users = await r.access.own.store.listUsers(r.prisma);
    expect(listFallbackAdministrators(users, mode).some(({ id }) => id === r.bob)).toBe(counts);
  },
);
