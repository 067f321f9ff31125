import { afterAll, beforeAll, expect, it } from "vitest";
import { openAccess, type TestAccess } from "#testing/fixtures/access-fixture.ts";
import { recommendedPolicy, type TwoFactorScope } from "../names.ts";

let fixture: TestAccess;
beforeAll(async () => {
  fixture = await openAccess();
  for (const role of ["administrator", "viewer"]) {
    const userId = await fixture.addUser(role, role);
    const passkey = {
      id: userId,
      userId,
      publicKey: "",
      credentialID: userId,
      counter: 0,
      deviceType: "",
      backedUp: false,
    };
    await fixture.db.prisma.passkey.create({ data: passkey });
  }
});
afterAll(() => fixture.remove());

it.each<[TwoFactorScope, object]>([
  ["off", { administrator: "none", viewer: "none" }],
  ["secrets", { administrator: "passkey", viewer: "none" }],
  ["everyone", { administrator: "passkey", viewer: "passkey" }],
])(
  "under the policy %s, a passkey only counts for those whose password isn't enough",
  async (twoFactor, states) => {
    const { db, access } = fixture;
    await db.transaction((tx) =>
      access.policy.saveAndUpdateSessionExpiry({ ...recommendedPolicy, twoFactor }, tx),
    );
    const users = await access.users.list(null);
    expect(Object.fromEntries(users.map((user) => [user.name, user.twoFactor]))).toEqual(states);
  },
);
