import { expect, it } from "vitest";
import type { OperationRunContext } from "#core/engine/db/index.ts";
import { address, everywhere, password, sessionOf } from "#testing/fixtures/access-fixture.ts";
import { type AccountFixture, prepareAccountFixtures } from "#testing/fixtures/account-fixture.ts";
import { inTurn, type Step } from "#testing/fixtures/deletion-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { createAccountOperations } from "./account-operations.ts";

type Action = (r: AccountFixture) => Promise<unknown>;
const newFixture = prepareAccountFixtures();

/** Runs an operation on ada's own account. */
const run = (r: AccountFixture, name: keyof ReturnType<typeof createAccountOperations>, input: object) =>
  r.transaction(async (tx) => {
    const context = {
      caller: r.caller,
      request: { address },
      tx,
      changed: (_before, _after) => {},
    } as OperationRunContext;
    await createAccountOperations(r)[name].run(context, input as never);
  });

it.each([
  "account.changePassword",
  "account.beginTotp",
  "account.disableTotp",
  "account.newRecoveryCodes",
  "account.beginPasskey",
] as const)("%s needs the current password", async (name) => {
  const r = await newFixture();
  if (name !== "account.beginTotp") await r.addApp();
  const runWith = (typed: string) =>
    refusal(run(r, name, { password: typed, currentPassword: typed, newPassword: "another password" }));
  expect(await runWith("wrong")).toMatch("password is wrong");
  expect(await runWith(password)).toBe("ok");
});

it.each<[string, Action]>([
  [
    "a new password",
    (r) => run(r, "account.changePassword", { currentPassword: password, newPassword: "another one" }),
  ],
  ["a new app", async (r) => run(r, "account.confirmTotp", { code: (await r.beginApp())() })],
])("%s ends the user's other sessions, and changes no other account", async (_, action) => {
  const r = await newFixture();
  await r.signIn();
  await action(r);
  expect(await r.prisma.session.findMany()).toMatchObject([{ id: r.caller.sessionId }]);
  expect(await r.signIn({ username: "bob" })).toMatchObject({ next: "done" });
});

const onPasskey =
  (name: "account.removePasskey" | "account.renamePasskey", owner: "ada" | "bob"): Action =>
  async (r) => {
    await r.addPasskey(r[owner]);
    await run(r, name, await r.prisma.passkey.findFirstOrThrow());
  };
const endSessionOf =
  (username: string): Action =>
  async (r) =>
    run(r, "account.endSession", { id: sessionOf(await r.signIn({ username })).caller.sessionId });

it.each<[string, string, Action]>([
  ["removing an own passkey", "ok", onPasskey("account.removePasskey", "ada")],
  ["removing another user's passkey", "not_found", onPasskey("account.removePasskey", "bob")],
  ["renaming another user's passkey", "not_found", onPasskey("account.renamePasskey", "bob")],
  ["ending an own session", "ok", endSessionOf("ada")],
  ["ending another user's session", "not_found", endSessionOf("bob")],
  ["adding a passkey without a PIN", "invalid_input", (r) => r.addPasskey(r.ada, { isVerified: false })],
  [
    "adding a passkey with the challenge of a sign-in",
    "invalid_input",
    async (r) => r.addPasskey(r.ada, await r.access.beginPasskeySignIn()),
  ],
  [
    "keeping the password as the new one",
    "invalid_input",
    (r) => run(r, "account.changePassword", { currentPassword: password, newPassword: password }),
  ],
  ["creating a user with a taken name", "conflict", (r) => r.addUser("bob")],
  ["replacing an app", "conflict", (r) => r.addApp().then(() => r.beginApp())],
  [
    "finishing a setup with a wrong code",
    "invalid_input",
    async (r) => run(r, "account.confirmTotp", { code: (await r.beginApp())(9) }),
  ],
  [
    "finishing a setup twice",
    "conflict",
    async (r) => run(r, "account.confirmTotp", { code: (await r.addApp()).code(1) }),
  ],
  [
    "asking for recovery codes during a setup",
    "conflict",
    (r) => r.beginApp().then(() => run(r, "account.newRecoveryCodes", { password })),
  ],
])("%s ends with %s", async (_, outcome, action) => {
  expect(await refusal(action(await newFixture()))).toMatch(new RegExp(`^${outcome}`));
});

it("a reset removes the app and the passkeys of one user", async () => {
  const r = await newFixture();
  for (const id of [r.ada, r.bob]) await r.addApp(id).then(() => r.addPasskey(id));
  await r.transaction((tx) => r.access.users.resetTwoFactorAndEndSessions(r.ada, tx));
  expect(await r.prisma.passkey.findMany()).toMatchObject([{ userId: r.bob }]);
  expect(await r.prisma.twoFactor.findMany()).toMatchObject([{ userId: r.bob }]);
});

const promote: Action = (r) =>
  r.transaction((tx) => r.access.users.setGrants(r.ada, [everywhere("administrator")], "console", tx));
const moveToProvider: Action = (r) =>
  r.prisma.account.updateMany({ where: { userId: r.ada }, data: { providerId: "oidc" } });

it.each<[string, boolean, Step<AccountFixture>]>([
  ["there is another one", true, promote],
  ["there is no other", false, () => null],
  ["there is no other, and the password was reset", false, (r) => r.resetPassword("bob")],
  ["the other is disabled", false, inTurn(promote, (r) => r.disableAda())],
  ["the other has a one-time password", false, inTurn(promote, (r) => r.resetPassword("ada"))],
  ["the other needs the identity provider", false, inTurn(promote, moveToProvider)],
  [
    "the other has one cluster",
    false,
    (r) => r.addUser("eve", "", { grants: [{ ...everywhere("administrator"), clusterId: "c" }] }),
  ],
])("if %s, an administrator can lose access: %s", async (_, isAllowed, change) => {
  const r = await newFixture();
  await change(r);
  const { users } = r.access;
  const outcome = isAllowed ? /^ok$/ : "last administrator";
  expect(await refusal(r.transaction((tx) => users.setGrants(r.bob, [], "console", tx)))).toMatch(outcome);
  expect(await refusal(r.transaction((tx) => users.disable(r.bob, tx)))).toMatch(outcome);
  expect(await refusal(r.transaction((tx) => users.remove(r.bob, tx)))).toMatch(outcome);
});

it.each<[string, Action]>([
  ["roles", promote],
  ["password", (r) => r.resetPassword("ada")],
  ["break-glass access", (r) => r.transaction((tx) => r.access.users.setBreakGlass(r.ada, true, tx))],
])("a user of the identity provider gets no %s here", async (_, action) => {
  const r = await newFixture();
  await moveToProvider(r);
  expect(await refusal(action(r))).toMatch(/^conflict/);
});

it.each<[string, RegExp, Step<AccountFixture>]>([
  ["nothing has happened", /^ok$/, () => null],
  ["a later start has printed another one", /Wrong setup token/, (r) => r.access.issueSetupTokenIfNoUsers()],
  ["a command has created a user", /already set up/, (r) => r.addUser("eve")],
])("if %s, the setup token gets %s", async (_, outcome, change) => {
  const r = await newFixture();
  expect(await r.access.issueSetupTokenIfNoUsers()).toBeNull();
  await r.prisma.user.deleteMany();
  const input = { setupToken: (await r.access.issueSetupTokenIfNoUsers()) ?? "", username: "ada", password };
  await change(r);
  expect(await refusal(r.access.createFirstAdmin(input, new Headers(), address))).toMatch(outcome);
});
