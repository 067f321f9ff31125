import { afterAll, beforeAll, expect, it } from "vitest";
import { everywhere, openAccess, type TestAccess } from "#testing/fixtures/access-fixture.ts";
import { deriveProviderUserName, resolveGroupGrants } from "./provider-claims.ts";
import { resolveAuthTime } from "./provider-proof.ts";

const issuer = "https://id.example";
let fixture: TestAccess;
beforeAll(async () => {
  fixture = await openAccess();
});
afterAll(() => fixture.remove());

it.each([
  ["admins", null, [everywhere("administrator")]],
  ["sre", "viewer", [{ role: "restorer", clusterId: "c-prod", datacenter: "dc1" }]],
  ["of a removed cluster", null, undefined],
  ["others", null, undefined],
  ["others", "viewer", [everywhere("viewer")]],
] as const)("the group %s with the default role %s gives %j", async (group, defaultRole, grants) => {
  const settings: Parameters<typeof resolveGroupGrants>[1] = {
    defaultRole,
    groupRoles: [
      { group: "admins", role: "administrator", cluster: null, datacenter: null },
      { group: "sre", role: "restorer", cluster: "prod", datacenter: "dc1" },
      { group: "of a removed cluster", role: "administrator", cluster: "old", datacenter: null },
    ],
  };
  const findCluster = async (name: string) => (name === "prod" ? "c-prod" : null);
  expect((await resolveGroupGrants([group], settings, findCluster))?.grants).toEqual(grants);
});

it.each([
  [true, "ada@example.com"],
  ["true", "ada@example.com"],
  [false, "ada@id.example"],
])("with email_verified %j, a user is called %s", (email_verified, name) => {
  expect(
    deriveProviderUserName({ email: "ada@example.com", email_verified, preferred_username: "ada" }, issuer),
  ).toBe(name);
});

it.each([
  ["names its time", 5_000, { auth_time: 5 }, null],
  ["names a time in the future", 9_000, { auth_time: 99 }, null],
  ["never names a time", 9_000, {}, null],
  ["has named one before, but not now", 0, {}, issuer],
  ["has replaced one that named a time", 9_000, {}, "https://old.example"],
])(
  "a repeated sign-in at a provider that %s is dated at %i ms",
  async (_, provedMs, claims, earlierIssuer) => {
    const { store } = fixture.access.own;
    await fixture.db.prisma.setting.deleteMany();
    if (earlierIssuer !== null)
      await resolveAuthTime({ auth_time: 1 }, { issuer: earlierIssuer, again: true }, store, 1_000);
    expect(await resolveAuthTime(claims, { issuer, again: true }, store, 9_000)).toEqual(new Date(provedMs));
  },
);

it("a sign-in without a time proves nothing if the provider could reuse its session", async () => {
  const asked = { issuer: "https://silent.example", again: false };
  expect(await resolveAuthTime({}, asked, fixture.access.own.store, 9_000)).toEqual(new Date(0));
});
