import { expect, it } from "vitest";
import { createSecretBox } from "#core/kernel/secret-box.ts";
import { type AccountFixture, prepareAccountFixtures } from "#testing/fixtures/account-fixture.ts";
import { changeSignInKey } from "./key-change.ts";

const newFixture = prepareAccountFixtures();
const boxOf = (name: string) => createSecretBox(name.padEnd(40, "-"));
/** Neither key is that of the fixture, which therefore counts as lost. */
const changeKey = (r: AccountFixture) =>
  r.transaction((tx) => changeSignInKey(boxOf("old"), boxOf("next"), tx));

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
