import { expect, it } from "vitest";
import { password } from "#testing/fixtures/access-fixture.ts";
import { type AccountFixture, prepareAccountFixtures } from "#testing/fixtures/account-fixture.ts";
import { inTurn, type Step } from "#testing/fixtures/deletion-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { recommendedPolicy, type SignInProof } from "../contract.ts";

type Prove = (r: AccountFixture) => Promise<SignInProof>;
const newFixture = prepareAccountFixtures();

const confirm = (r: AccountFixture, proof: SignInProof) =>
  refusal(r.access.own.confirmation.confirm(r.caller, proof));
const requireTwoFactor: Step<AccountFixture> = (r) =>
  r.transaction((tx) =>
    r.access.policy.saveAndUpdateSessionExpiry({ ...recommendedPolicy, twoFactor: "everyone" }, tx),
  );
const failFiveTimes: Step<AccountFixture> = async (r) => {
  for (const text of "12345") await confirm(r, { with: "password", text });
};
const passwordAfter =
  (...steps: Step<AccountFixture>[]): Prove =>
  async (r) => {
    await inTurn(...steps)(r);
    return { with: "password", text: password };
  };
const code =
  (owner: "ada" | "bob", periods = 1): Prove =>
  async (r) => ({ with: "code", text: (await r.addApp(r[owner])).code(periods) });
const recoveryCode =
  (owner: "ada" | "bob"): Prove =>
  async (r) => ({ with: "recovery code", text: (await r.addApp(r[owner])).recoveryCode });
const passkey =
  (owner: "ada" | "bob"): Prove =>
  async (r) => ({ with: "passkey", response: await (await r.addPasskey(r[owner]))() });
const used =
  (prove: Prove): Prove =>
  async (r) => {
    const proof = await prove(r);
    await r.access.own.confirmation.confirm({ ...r.caller, sessionId: "another" }, proof);
    return proof;
  };

it.each<[string, "identity" | "two factors" | "nothing", Prove]>([
  ["the password", "identity", passwordAfter()],
  ["a wrong password", "nothing", async () => ({ with: "password", text: "wrong" })],
  ["the password after five wrong ones", "nothing", passwordAfter(failFiveTimes)],
  ["the password of a user with an app", "nothing", passwordAfter((r) => r.addApp())],
  ["the password beside an optional passkey", "identity", passwordAfter((r) => r.addPasskey())],
  [
    "the password beside a required passkey",
    "nothing",
    passwordAfter(requireTwoFactor, (r) => r.addPasskey()),
  ],
  ["the password of a user who has yet to enroll", "identity", passwordAfter(requireTwoFactor)],
  ["a code", "two factors", code("ada")],
  ["a used code", "nothing", used(code("ada"))],
  ["a code of two minutes later", "nothing", code("ada", 4)],
  ["another user's code", "nothing", code("bob")],
  ["a code of an unfinished setup", "nothing", async (r) => ({ with: "code", text: (await r.beginApp())() })],
  ["a recovery code", "two factors", recoveryCode("ada")],
  ["a used recovery code", "nothing", used(recoveryCode("ada"))],
  ["another user's recovery code", "nothing", recoveryCode("bob")],
  ["a passkey", "two factors", passkey("ada")],
  ["a used response of a passkey", "nothing", used(passkey("ada"))],
  ["another user's passkey", "nothing", passkey("bob")],
])("%s proves %s, and only for this session", async (_, proven, prove) => {
  const r = await newFixture();
  await r.signIn();
  expect(await confirm(r, await prove(r))).toMatch(
    proven === "nothing" ? /^(invalid_input|conflict|rate_limited)/ : /^ok$/,
  );
  expect(await r.prisma.session.findMany({ where: { confirmedAt: { not: null } } })).toMatchObject(
    proven === "nothing" ? [] : [{ id: r.caller.sessionId, twoFactor: proven === "two factors" }],
  );
});
