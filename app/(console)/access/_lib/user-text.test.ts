import { describe, expect, it } from "vitest";
import type { UserView } from "#core/platform/access/contract.ts";
import { describeSignInMethods, explainBlockedUserActions, isAdminWithOnlyPassword } from "./user-text.ts";

const local = { password: true, code: false, passkeys: 0, provider: null };

function user(overrides: Partial<UserView>): UserView {
  return {
    id: "u-1",
    name: "sam",
    grants: [],
    grantsFrom: "console",
    role: "viewer",
    breakGlass: false,
    disabledAt: null,
    lastSignInAt: null,
    createdAt: "2026-01-01T00:00:00.000Z",
    ways: local,
    twoFactor: "none",
    mustChangePassword: false,
    sessions: 0,
    tokens: 0,
    you: false,
    keptBecause: null,
    ...overrides,
  };
}

describe("describeSignInMethods", () => {
  it("lists a user's sign-in methods", () => {
    expect(describeSignInMethods({ ...local, passkeys: 2 })).toBe("password, 2 passkeys");
    expect(describeSignInMethods({ ...local, password: false, provider: "Okta" })).toBe("Okta");
    expect(describeSignInMethods({ ...local, password: false })).toBe("nothing");
  });
});

describe("the warning about a weak sign-in", () => {
  it("warns only about administrators with nothing but a password", () => {
    expect(isAdminWithOnlyPassword(user({ role: "administrator" }))).toBe(true);
    expect(isAdminWithOnlyPassword(user({ role: "operator" }))).toBe(false);
    expect(isAdminWithOnlyPassword(user({ role: "administrator", twoFactor: "code" }))).toBe(false);
  });
});

describe("explainBlockedUserActions", () => {
  it("keeps the last administrator, with the server's reason", () => {
    const disabledReasons = explainBlockedUserActions(
      user({ keptBecause: "This is the last administrator." }),
    );
    expect(disabledReasons.disable).toBe("This is the last administrator.");
    expect(disabledReasons.remove).toBe("This is the last administrator.");
    expect(disabledReasons.roles).toBeNull();
  });

  it("offers no password to users of the identity provider", () => {
    const elsewhere = explainBlockedUserActions(
      user({ ways: { ...local, password: false, provider: "Okta" } }),
    );
    expect(elsewhere.password).toBe("The account is managed by Okta");
    expect(elsewhere.roles).toBe("Roles come from groups in Okta");
  });
});
