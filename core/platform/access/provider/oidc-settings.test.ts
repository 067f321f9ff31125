import { describe, expect, it } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { isAppError } from "#core/kernel/errors.ts";
import { readOidcSettings } from "./oidc-settings.ts";
import { deriveProviderUserName, extractGroups } from "./provider-claims.ts";

const base = { SNAPKEEP_OIDC_ISSUER: "https://acme.okta.com", SNAPKEEP_OIDC_CLIENT_ID: "snapkeep" };
const read = (more: Record<string, string> = {}) => readOidcSettings(readEnv({ ...base, ...more }));

function refusal(more: Record<string, string>): string {
  try {
    read(more);
    return "ok";
  } catch (error) {
    return isAppError(error) ? error.userMessage : String(error);
  }
}

describe("the identity provider's settings", () => {
  it("are none without an issuer", () => {
    expect(readOidcSettings(readEnv({}))).toBeNull();
  });

  it("work with only an issuer and a client, and then give no roles", () => {
    expect(read()).toEqual({
      issuer: "https://acme.okta.com",
      clientId: "snapkeep",
      clientSecret: null,
      name: "single sign-on",
      scopes: ["openid", "profile", "email"],
      groupsClaim: "groups",
      groupRoles: [],
      defaultRole: null,
      allowedDomains: [],
      trustEmail: false,
      twoFactorAcr: [],
    });
  });

  it("read groups with roles, for all clusters, for one, and for a datacenter", () => {
    const roles = "sre-leads=administrator, cn=dba,ou=it=x=restorer@prod-us/dc1, sre=operator@prod-eu";
    const settings = read({ SNAPKEEP_OIDC_ROLES: roles.replace(",ou", ";ou") });
    expect(settings?.groupRoles).toEqual([
      { group: "sre-leads", role: "administrator", cluster: null, datacenter: null },
      { group: "cn=dba;ou=it=x", role: "restorer", cluster: "prod-us", datacenter: "dc1" },
      { group: "sre", role: "operator", cluster: "prod-eu", datacenter: null },
    ]);
  });

  it.each([
    [{ SNAPKEEP_OIDC_ISSUER: "http://okta.example" }, "SNAPKEEP_OIDC_ISSUER must be an https address."],
    [{ SNAPKEEP_OIDC_ISSUER: "okta" }, "SNAPKEEP_OIDC_ISSUER must be an https address."],
    [{ SNAPKEEP_OIDC_ROLES: "sre" }, "SNAPKEEP_OIDC_ROLES must have the form group=role: sre."],
    [
      { SNAPKEEP_OIDC_ROLES: "sre=operator@" },
      "SNAPKEEP_OIDC_ROLES must have the form group=role: sre=operator@.",
    ],
    [
      { SNAPKEEP_OIDC_ROLES: "sre=root" },
      /SNAPKEEP_OIDC_ROLES has an unknown role "root"\. Use folder, backup/,
    ],
    [{ SNAPKEEP_OIDC_ROLES: "audit=auditor@prod" }, /has audit=auditor@prod\. An auditor can only read/],
    [{ SNAPKEEP_OIDC_ROLES: "team=folder@prod/dc1" }, /Use group=folder@cluster\/datacenter\/path\//],
    [{ SNAPKEEP_OIDC_ROLES: "team=folder@prod/dc1/app" }, /Did you mean app\/\?$/],
    [{ SNAPKEEP_OIDC_DEFAULT_ROLE: "folder" }, /unknown role "folder"/],
    [{ SNAPKEEP_OIDC_DEFAULT_ROLE: "Viewer" }, /SNAPKEEP_OIDC_DEFAULT_ROLE has an unknown role/],
  ])("%j is refused at the start, by the variable's name", (more, words) => {
    expect(refusal(more)).toMatch(words);
  });
});

describe("the profile from the identity provider", () => {
  it("has groups as a list or a string, also in a nested claim, and other values are ignored", () => {
    expect(extractGroups({ groups: ["a", 1, null, "b"] }, "groups")).toEqual(["a", "b"]);
    expect(extractGroups({ groups: "a" }, "groups")).toEqual(["a"]);
    expect(extractGroups({ realm_access: { roles: ["a"] } }, "realm_access.roles")).toEqual(["a"]);
    for (const claims of [{}, { groups: { a: true } }, { groups: 1 }])
      expect(extractGroups(claims, "groups")).toEqual([]);
    expect(extractGroups({}, "constructor.name")).toEqual([]);
  });

  it("gives a name that no local account can have", () => {
    const issuer = "https://acme.okta.com";
    const email = "grace@acme.example";
    expect(
      deriveProviderUserName({ sub: "1", email, email_verified: true, preferred_username: "g" }, issuer),
    ).toBe(email);
    expect(deriveProviderUserName({ sub: "1", email, preferred_username: "ada" }, issuer)).toBe(
      "ada@acme.okta.com",
    );
    expect(deriveProviderUserName({ sub: "0012" }, issuer)).toBe("0012@acme.okta.com");
    expect(deriveProviderUserName({ sub: "1", preferred_username: "a\u202e<b>\n" }, issuer)).toBe(
      "a__b_@acme.okta.com",
    );
  });
});
