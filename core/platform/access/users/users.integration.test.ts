import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { noteSecret } from "#testing/evidence.ts";
import {
  address,
  everywhere,
  openAccess,
  sessionOf,
  type TestAccess,
  verdict,
} from "#testing/fixtures/access-fixture.ts";
import type { OidcSettings } from "../provider/oidc-settings.ts";

const okta: OidcSettings = {
  issuer: "https://okta.example",
  clientId: "snapkeep",
  clientSecret: null,
  name: "Okta",
  scopes: ["openid"],
  groupsClaim: "groups",
  groupRoles: [],
  defaultRole: null,
  allowedDomains: [],
  trustEmail: false,
  twoFactorAcr: [],
};
const last = "conflict: This is the last administrator for all clusters. Add another one first.";
const lastLocal =
  "conflict: This is the last administrator who can sign in without Okta. Add another one first.";

let fixture: TestAccess;
let ada: string;
beforeEach(async () => {
  fixture = await openAccess();
  ada = await fixture.addUser("ada", "administrator");
});
afterEach(() => fixture.remove());

type Tx = Parameters<Parameters<TestAccess["db"]["transaction"]>[0]>[0];
const change = (work: (tx: Tx) => Promise<unknown>) => verdict(fixture.db.transaction(work));
/** An administrator from the identity provider. */
async function addForeign(name: string): Promise<string> {
  const id = await fixture.addUser(name, "administrator");
  await fixture.db.prisma.account.updateMany({
    where: { userId: id },
    data: { providerId: "oidc", password: null },
  });
  return id;
}

describe("the last administrator", () => {
  it("can't be disabled, removed or given a weaker role, and the list says why beforehand", async () => {
    const { users } = fixture.access;
    await fixture.addUser("bob", "restorer");
    await fixture.addUser("carol", "administrator", {
      grants: [{ role: "administrator", clusterId: "c-prod", datacenter: null }],
    });
    expect(await change((tx) => users.disable(ada, tx))).toBe(last);
    expect(await change((tx) => users.remove(ada, tx))).toBe(last);
    expect(await change((tx) => users.setGrants(ada, [everywhere("viewer")], "console", tx))).toBe(last);
    const list = await users.list(ada);
    expect(list.map((one) => [one.name, one.keptBecause !== null])).toEqual([
      ["ada", true],
      ["bob", false],
      ["carol", false],
    ]);
    expect(await fixture.db.prisma.user.findUnique({ where: { id: ada } })).toMatchObject({
      disabledAt: null,
    });
  });

  it("can be removed once there is another one", async () => {
    const { users } = fixture.access;
    const bob = await fixture.addUser("bob", "administrator");
    expect(await change((tx) => users.disable(ada, tx))).toBe("ok");
    expect(await change((tx) => users.remove(bob, tx))).toBe(last);
    expect(await change((tx) => users.enable(ada, tx))).toBe("ok");
    expect(await change((tx) => users.remove(bob, tx))).toBe("ok");
  });

  it("stays when two remove each other at the same moment", async () => {
    const { users } = fixture.access;
    const bob = await fixture.addUser("bob", "administrator");
    const verdicts = await Promise.all([ada, bob].map((id) => change((tx) => users.remove(id, tx))));
    expect(verdicts.sort()).toEqual([last, "ok"]);
    expect(await fixture.db.prisma.user.count()).toBe(1);
  });

  it("has to be able to sign in without the identity provider", async () => {
    const { users } = fixture.build({ oidc: okta });
    await addForeign("grace");
    expect(await change((tx) => users.remove(ada, tx))).toBe(lastLocal);
  });

  it("has to have used their password: an unused one-time password doesn't count", async () => {
    const { users } = fixture.access;
    const add = async (name: string) => {
      const made = await fixture.db.transaction((tx) =>
        users.create(
          { name, grants: [everywhere("administrator")], breakGlass: false, from: "console", password: null },
          tx,
        ),
      );
      return { id: made.id, password: made.password ?? "" };
    };
    const eve = await add("eve");
    expect(await change((tx) => users.remove(ada, tx))).toBe(last);
    expect(await change((tx) => users.disable(ada, tx))).toBe(last);
    expect((await users.list(null)).find(({ id }) => id === ada)?.keptBecause).toMatch(/last administrator/);
    const own = noteSecret("a password of her very own");
    const input = { username: "eve", password: eve.password, newPassword: own };
    expect(await verdict(fixture.access.signIn(input, new Headers(), address))).toBe("ok");
    expect(await change((tx) => users.remove(ada, tx))).toBe("ok");
    // If no other user is left, even one with an unused password can't be removed.
    await fixture.resetPassword("eve");
    expect(await change((tx) => users.remove(eve.id, tx))).toBe(last);
  });

  it("is a break-glass account where no other local account may sign in", async () => {
    const { users } = fixture.build({ oidc: okta, localSignIn: "break-glass" });
    const glass = await fixture.addUser("glass", "administrator", { breakGlass: true });
    expect(await change((tx) => users.remove(ada, tx))).toBe("ok");
    expect(await change((tx) => users.disable(glass, tx))).toBe(lastLocal);
    expect(await change((tx) => users.setGrants(glass, [everywhere("operator")], "console", tx))).toBe(
      lastLocal,
    );
  });
});

describe("a user", () => {
  it("who is disabled loses every session at once, and comes back without the old ones", async () => {
    const { users } = fixture.access;
    const bob = await fixture.addUser("bob");
    const { cookies } = sessionOf(await fixture.signIn("bob"));
    await change((tx) => users.disable(bob, tx));
    expect(await fixture.access.authenticate(cookies)).toBeNull();
    expect(await verdict(fixture.signIn("bob"))).toBe(
      "forbidden: This account is disabled. Contact your Snapkeep administrator.",
    );
    await change((tx) => users.enable(bob, tx));
    expect(await fixture.access.authenticate(cookies)).toBeNull();
    expect(await verdict(fixture.signIn("bob"))).toBe("ok");
  });

  it("who is disabled learns this only with the right password", async () => {
    const bob = await fixture.addUser("bob");
    await change((tx) => fixture.access.users.disable(bob, tx));
    expect(await verdict(fixture.signIn("bob", "wrong-horse-battery"))).toMatch(/^unauthenticated/);
  });

  it("who is removed leaves no way to sign in or get access", async () => {
    const bob = await fixture.addUser("bob");
    await fixture.signIn("bob");
    await fixture.db.prisma.apiToken.create({
      data: {
        id: "k-1",
        name: "ci",
        prefix: "sk",
        hash: "h",
        grantsJson: "[]",
        makerId: bob,
        makerName: "bob",
        createdAt: new Date(),
      },
    });
    await change((tx) => fixture.access.users.remove(bob, tx));
    expect(await fixture.db.prisma.apiToken.findFirst()).toMatchObject({ revokedAt: expect.any(Date) });
    expect(await fixture.db.prisma.session.count()).toBe(0);
    expect(await fixture.db.prisma.account.count({ where: { userId: bob } })).toBe(0);
    expect((await fixture.db.prisma.setting.findMany()).filter((row) => row.key.includes(bob))).toEqual([]);
  });

  it("needs a unique name", async () => {
    expect(await verdict(fixture.addUser("ada"))).toBe("conflict: A user named ada already exists.");
  });

  it("of the identity provider has neither roles, a password nor a break-glass mark to be changed here", async () => {
    const { users } = fixture.build({ oidc: okta });
    const grace = await addForeign("grace");
    const refusals = [
      await change((tx) => users.setGrants(grace, [], "console", tx)),
      await change((tx) => users.resetPasswordAndEndSessions(grace, tx)),
      await change((tx) => users.setBreakGlass(grace, true, tx)),
    ];
    for (const refusal of refusals) expect(refusal).toMatch(/^conflict: .*Okta/);
  });

  it("whose password is reset is signed out, and the old password no longer works", async () => {
    const { cookies } = sessionOf(await fixture.signIn("ada"));
    const given = await fixture.resetPassword("ada");
    expect(await fixture.access.authenticate(cookies)).toBeNull();
    expect(await verdict(fixture.signIn("ada"))).toMatch(/^unauthenticated/);
    expect((await fixture.signIn("ada", given)).next).toBe("password");
    const [view] = await fixture.access.users.list(null);
    expect(view?.mustChangePassword).toBe(true);
  });
});
