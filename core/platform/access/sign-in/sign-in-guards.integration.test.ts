import { describe, expect, it } from "vitest";
import { dayMs, hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { address, browserAfter, password } from "#testing/fixtures/access-fixture.ts";
import { type AccountFixture, prepareAccountFixtures } from "#testing/fixtures/account-fixture.ts";
import { inTurn, type Step } from "#testing/fixtures/deletion-fixture.ts";
import type { PasskeyUse } from "#testing/passkey-device.ts";
import { refusal } from "#testing/refusal.ts";
import { recommendedPolicy } from "../contract.ts";
import type { OidcSettings } from "../provider/oidc-settings.ts";
import type { CodeAttempt, SignInAnswer } from "./sign-in.ts";

type Change = Step<AccountFixture>;
type SignIn = (r: AccountFixture) => Promise<SignInAnswer>;
type App = Awaited<ReturnType<AccountFixture["addApp"]>>;
const newFixture = prepareAccountFixtures();

const nothing = () => null;
const disable: Change = (r) => r.disableAda();
const after =
  (change: Change, signIn: SignIn = (r) => r.signIn()): SignIn =>
  async (r) => {
    await change(r);
    return signIn(r);
  };
const failFiveTimes: Change = async (r) => {
  for (const wrong of "12345") await refusal(r.signIn({ password: wrong }));
};
const oneTime =
  (ageMs: number, choose: (given: string) => string | undefined): SignIn =>
  async (r) => {
    const given = await r.resetPassword("ada");
    r.pass(ageMs);
    return r.signIn({ password: given, newPassword: choose(given) });
  };
const withCode =
  (enter: (app: App) => CodeAttempt, between: Change = nothing): SignIn =>
  async (r) => {
    const app = await r.addApp();
    const browser = browserAfter(await r.signIn());
    await between(r);
    return r.access.secondFactor(enter(app), browser, address);
  };
const nextCode = (app: App) => ({ code: app.code(1) });
const withPasskey =
  (use: Partial<PasskeyUse>, between: Change = nothing): SignIn =>
  async (r) => {
    const response = await (await r.addPasskey())(use);
    await between(r);
    return r.access.passkeySignIn(response, new Headers(), address);
  };
const withClonedPasskey: SignIn = async (r) => {
  const respond = await r.addPasskey();
  await r.access.own.passkeys.finishSignIn(await respond({ counter: 5 }));
  return r.access.passkeySignIn(await respond({ counter: 5 }), new Headers(), address);
};
/** A local sign-in only uses the provider's name. */
const besideProvider =
  (localSignIn: "all" | "break-glass", username = "ada"): SignIn =>
  (r) =>
    r
      .build({ localSignIn, oidc: { name: "Okta" } as OidcSettings })
      .signIn({ username, password }, new Headers(), address);
const breakGlass: Change = (r) => r.access.own.store.changeUser(r.ada, { breakGlass: true });

it.each<[string, string, SignIn]>([
  ["the password", "done", (r) => r.signIn()],
  ["a wrong password", "unauthenticated", (r) => r.signIn({ password: "wrong" })],
  ["the password after five wrong ones", "rate_limited", after(failFiveTimes)],
  ["the password of a disabled user", "forbidden", after(disable)],
  ["the password beside a provider", "done", besideProvider("all")],
  ["the password where only break-glass accounts can", "forbidden", besideProvider("break-glass")],
  ["the password of a break-glass account", "done", after(breakGlass, besideProvider("break-glass"))],
  ["the password of the last administrator", "done", besideProvider("break-glass", "bob")],
  ["a one-time password and a new one", "done", oneTime(6 * dayMs, () => password)],
  ["a one-time password alone", "password", oneTime(0, () => undefined)],
  ["a one-time password as the new one", "invalid_input", oneTime(0, (given) => given)],
  ["an expired one-time password", "forbidden", oneTime(7 * dayMs, () => password)],
  ["only the password of a user with an app", "code", after((r) => r.addApp())],
  ["a code", "done", withCode(nextCode)],
  ["a used code", "unauthenticated", withCode((app) => ({ code: app.code() }))],
  ["a wrong code", "unauthenticated", withCode((app) => ({ code: app.code(9) }))],
  ["a code of a user who was just disabled", "forbidden", withCode(nextCode, disable)],
  [
    "a code of a user who was just signed out everywhere, as by a new password",
    "unauthenticated",
    withCode(nextCode, (r) => r.access.own.store.endSessions(r.ada, null)),
  ],
  ["a code after a password reset", "unauthenticated", withCode(nextCode, (r) => r.resetPassword("ada"))],
  ["a code after another user's password reset", "done", withCode(nextCode, (r) => r.resetPassword("bob"))],
  [
    "a code of an app that was just removed",
    "unauthenticated",
    withCode(nextCode, (r) => r.prisma.twoFactor.deleteMany()),
  ],
  [
    "a code without the password",
    "unauthenticated",
    async (r) => r.access.secondFactor(nextCode(await r.addApp()), new Headers(), address),
  ],
  ["a recovery code", "done", withCode(({ recoveryCode }) => ({ recoveryCode }))],
  ["a passkey", "done", withPasskey({})],
  ["a passkey without its PIN", "unauthenticated", withPasskey({ isVerified: false })],
  ["a passkey on another site", "unauthenticated", withPasskey({ origin: "https://other.example" })],
  ["a passkey for an unknown challenge", "unauthenticated", withPasskey({ challenge: "b3du" })],
  ["a passkey after five minutes", "unauthenticated", withPasskey({}, (r) => r.pass(5 * minuteMs))],
  ["a removed passkey", "unauthenticated", withPasskey({}, (r) => r.prisma.passkey.deleteMany())],
  ["a cloned passkey", "unauthenticated", withClonedPasskey],
  ["a passkey of a disabled user", "forbidden", withPasskey({}, disable)],
  ["a passkey after a password reset", "forbidden", withPasskey({}, (r) => r.resetPassword("ada"))],
])("a sign-in with %s ends with %s", async (_, outcome, signIn) => {
  const r = await newFixture();
  await r.prisma.session.deleteMany();
  expect(
    await signIn(r).then(
      ({ next }) => next,
      ({ code }) => code,
    ),
  ).toBe(outcome);
  expect(await r.prisma.session.count()).toBe(outcome === "done" ? 1 : 0);
});

describe("a session from a password", () => {
  const policy =
    (twoFactor: "off" | "everyone"): Change =>
    (r) =>
      r.transaction((tx) =>
        r.access.policy.saveAndUpdateSessionExpiry({ ...recommendedPolicy, twoFactor }, tx),
      );
  const manage =
    (
      action:
        | "disable"
        | "enable"
        | "resetPasswordAndEndSessions"
        | "resetTwoFactorAndEndSessions"
        | "endSessions",
      who: "ada" | "bob" = "ada",
    ): Change =>
    (r) =>
      r.transaction<unknown>((tx) => r.access.users[action](r[who], tx));
  const expire: Change = (r) => r.prisma.session.updateMany({ data: { expiresAt: new Date(0) } });
  const later: Change = (r) => r.pass(16 * minuteMs);
  const sendFormerName: Change = ({ cookies }) =>
    cookies.set("cookie", String(cookies.get("cookie")).replaceAll("__Host-", "__Secure-"));

  it.each<[string, string, Change]>([
    ["valid", "it is recent", policy("off")],
    ["ended", "its user is disabled", disable],
    ["ended", "its user was disabled and enabled", inTurn(manage("disable"), manage("enable"))],
    ["ended", "the password was reset", manage("resetPasswordAndEndSessions")],
    ["ended", "two-factor authentication was reset", manage("resetTwoFactorAndEndSessions")],
    ["ended", "an administrator has ended it", manage("endSessions")],
    ["valid", "another user's sessions were ended", manage("endSessions", "bob")],
    ["ended", "its user has signed out", (r) => r.access.signOut(r.cookies)],
    [
      "ended",
      "activity arrives after its end",
      inTurn(expire, later, (r) => r.access.noteActivity(r.caller)),
    ],
    ["ended", "its cookie has the name that other hosts can set", sendFormerName],
    ["lacking recent", "it is old", inTurn(policy("off"), later)],
    [
      "lacking recent",
      "it is old, and the policy is unreadable",
      inTurn(later, (r) => r.access.own.store.writeSetting("sign-in.policy", "{")),
    ],
    ["lacking enrollment", "two factors are required", policy("everyone")],
    [
      "lacking two-factor",
      "its user has a required passkey",
      inTurn(policy("everyone"), (r) => r.addPasskey()),
    ],
    ["lacking two-factor", "its user has a required app", inTurn(policy("everyone"), (r) => r.addApp())],
  ])("is %s if %s", async (state, _, change) => {
    const r = await newFixture();
    await change(r);
    const caller = await r.access.authenticate(r.cookies);
    const standing = caller?.lacks === undefined ? "valid" : `lacking ${caller.lacks}`;
    expect(caller === null ? "ended" : standing).toBe(state);
  });
});

it.each([
  [1, 2, 3],
  [11, 2, 12],
  [11, null, 12],
])(
  "a session that is active after %i hours, with an idle limit of %s, expires after %i",
  async (activeHours, idleHours, hours) => {
    const r = await newFixture();
    const createdAt = new Date(r.clock.nowMs() - activeHours * hourMs);
    await r.prisma.session.updateMany({ data: { createdAt, updatedAt: createdAt } });
    const idleMinutes = idleHours && idleHours * 60;
    await r.transaction((tx) =>
      r.access.policy.saveAndUpdateSessionExpiry({ ...recommendedPolicy, idleMinutes }, tx),
    );
    await r.access.noteActivity(r.caller);
    const { expiresAt } = await r.prisma.session.findFirstOrThrow();
    expect((expiresAt.getTime() - createdAt.getTime()) / hourMs).toBeCloseTo(hours, 0);
  },
);

it("of two sign-ins with one one-time password, only one sets its password", async () => {
  const r = await newFixture();
  await r.resetPassword("ada");
  const choose = (text: string) =>
    r.transaction((tx) => r.access.own.passwords.replaceOneTime(r.ada, text, tx));
  expect([await choose("the first password"), await choose("the second password")]).toEqual([true, false]);
});
