import { expect, it } from "vitest";
import { createSecretBox } from "#core/kernel/encryption/secret-box.ts";
import { address, browserAfter, password, verdict } from "#testing/fixtures/access-fixture.ts";
import { type AccountFixture, prepareAccountFixtures } from "#testing/fixtures/account-fixture.ts";
import { reencryptTwoFactorAndEndSessions } from "./key-change.ts";

const newFixture = prepareAccountFixtures();
const boxOf = (name: string) => createSecretBox(name.padEnd(40, "-"));
/** Neither key is that of the fixture, which therefore counts as lost. */
const changeKey = (r: AccountFixture) =>
  r.transaction((tx) => reencryptTwoFactorAndEndSessions(boxOf("old"), boxOf("next"), tx));

it.each(["Session", "Verification", "Ticket"])("no %s outlasts a rotation", async (table) => {
  const r = await newFixture();
  const unexpired = { id: crypto.randomUUID(), expiresAt: new Date(Date.now() + 60_000) };
  await r.prisma.verification.create({ data: { ...unexpired, identifier: "challenge", value: r.ada } });
  await r.prisma.ticket.create({
    data: {
      ...unexpired,
      kind: "download",
      objectId: "s",
      userId: r.ada,
      contextJson: "{}",
      correlationId: "c",
    },
  });
  await changeKey(r);
  expect(await r.prisma.$queryRawUnsafe(`SELECT "id" FROM "${table}"`)).toEqual([]);
});

it("a rotation doesn't overwrite the secrets of an app that a lost key encrypted", async () => {
  const r = await newFixture();
  await r.addApp();
  const { secret, backupCodes } = await r.prisma.twoFactor.findFirstOrThrow();
  await changeKey(r);
  expect(await r.prisma.twoFactor.findMany()).toMatchObject([{ secret, backupCodes }]);
});

it.each(["code", "recovery code"] as const)(
  "after the key is lost, a correct %s is refused with the remedy",
  async (way) => {
    const r = await newFixture();
    const { code, recoveryCode } = await r.addApp();
    const access = r.build({ box: boxOf("next") });
    const signIn = () => access.signIn({ username: "ada", password }, new Headers(), address);
    const remedy = /^conflict: .* instance key that is lost.*"snapkeep user reset-second-factor ada"/;
    const input = way === "code" ? { code: code(1) } : { recoveryCode };
    expect(await verdict(access.secondFactor(input, browserAfter(await signIn()), address))).toMatch(remedy);
    const proof = { with: way, text: input.code ?? recoveryCode };
    expect(await verdict(access.own.confirmation.confirm(r.caller, proof))).toMatch(remedy);
    expect(await access.own.account.get(r.caller)).toMatchObject({ recoveryCodesLeft: 0 });

    expect((await signIn()).next).toBe("code");
    await r.transaction((tx) => access.users.resetTwoFactorAndEndSessions(r.ada, tx));
    expect((await signIn()).next).toBe("done");
  },
);
