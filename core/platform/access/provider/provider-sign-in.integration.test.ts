import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { noProxies } from "#core/kernel/network/proxies.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import {
  address,
  browserAfter,
  everywhere,
  openAccess,
  password,
  type TestAccess,
  verdict,
} from "#testing/fixtures/access-fixture.ts";
import { createOidcBrowser } from "#testing/servers/oidc-browser.ts";
import {
  type OidcProvider,
  type OidcUser,
  oidcClient,
  oidcUsers,
  startOidcProvider,
} from "#testing/servers/oidc-provider.ts";
import type { AccessDeps, AccessService } from "../service.ts";
import { providerCallbackPath } from "../sign-in/auth.ts";
import type { OidcSettings } from "./oidc-settings.ts";
import { fetchDiscoveryDocument, toProviderConfig } from "./provider.ts";

const baseUrl = "http://127.0.0.1:8680";
const backTo = `${baseUrl}${providerCallbackPath}`;
let okta: OidcProvider;
let fixture: TestAccess;

const settings = (more: Partial<OidcSettings> = {}): OidcSettings => ({
  issuer: okta.issuer,
  clientId: oidcClient.id,
  clientSecret: oidcClient.secret,
  name: "Okta",
  scopes: ["openid", "profile", "email"],
  groupsClaim: "groups",
  groupRoles: [
    { group: "sre-leads", role: "administrator", cluster: null, datacenter: null },
    { group: "sre", role: "operator", cluster: null, datacenter: null },
    { group: "dba", role: "restorer", cluster: "prod-us", datacenter: "dc1" },
    { group: "ghosts", role: "restorer", cluster: "gone", datacenter: null },
  ],
  defaultRole: null,
  allowedDomains: ["acme.example"],
  trustEmail: false,
  twoFactorAcr: [],
  ...more,
});
const findCluster = async (name: string) => (name === "prod-us" ? "c-prod" : null);

beforeAll(async () => {
  okta = await startOidcProvider([backTo]);
});
afterAll(() => okta?.remove());
beforeEach(async () => {
  Object.assign(okta.people, oidcUsers());
  fixture = await openAccess({ baseUrl, oidc: settings(), findCluster });
});
afterEach(() => fixture.remove());

async function away(access: AccessService = fixture.access, next = "/snapshots?state=failed") {
  const begun = await access.provider?.begin(next, new Headers());
  if (begun === undefined) throw new Error("There is no provider.");
  return { url: begun.url, browser: browserAfter(begun) };
}

/** Signs in at the provider and returns its response. */
async function roundTrip(login: string, access?: AccessService) {
  const { url, browser } = await away(access);
  const back = await createOidcBrowser().signIn(url, login, backTo);
  return { browser, query: back.search.slice(1) };
}

async function finish(query: string, browser: Headers, access: AccessService = fixture.access) {
  const outcome = await access.provider?.finish(query, browser, address);
  if (outcome === undefined) throw new Error("There is no provider.");
  return outcome;
}

async function signIn(login: string, access?: AccessService) {
  const { browser, query } = await roundTrip(login, access);
  return finish(query, browser, access);
}

async function signedIn(login: string) {
  const outcome = await signIn(login);
  if (!("caller" in outcome)) throw new Error(`Refused: ${outcome.problem}`);
  return outcome;
}
const nobodyCameIn = async () => {
  expect(await fixture.db.prisma.session.count()).toBe(0);
};

describe("signing in with the identity provider", () => {
  it("uses PKCE, a state and a nonce, and stores no secret in the browser", async () => {
    const { url } = await away();
    const asked = new URL(url).searchParams;
    expect(Object.fromEntries(asked)).toMatchObject({
      response_type: "code",
      client_id: oidcClient.id,
      code_challenge_method: "S256",
      redirect_uri: backTo,
    });
    expect(asked.get("code_challenge")).toMatch(/^[\w-]{43}$/);
    expect(asked.get("state")?.length).toBeGreaterThanOrEqual(32);
    expect(asked.get("nonce")?.length).toBeGreaterThanOrEqual(32);
    expect(asked.get("scope")?.split(" ").sort()).toEqual(["email", "openid", "profile"]);
  });

  it("creates a session with the roles of the groups, and opens the requested page", async () => {
    const { caller, next, setCookies } = await signedIn("grace");
    expect(caller).toMatchObject({
      name: "grace@acme.example",
      role: "administrator",
      grants: [everywhere("administrator")],
      signedInWith: "Okta",
    });
    expect(next).toBe("/snapshots?state=failed");
    expect(await fixture.access.authenticate(browserAfter({ setCookies }))).toEqual(caller);
    const [user] = await fixture.access.users.list(null);
    expect(user).toMatchObject({
      grantsFrom: "group sre-leads",
      ways: { password: false, provider: "Okta" },
      lastSignInAt: expect.stringMatching(/Z$/),
    });
    expect((await fixture.db.prisma.session.findFirst())?.ipAddress).toBe(address);
  });

  it("stores none of the provider's tokens in any column", async () => {
    await signedIn("grace");
    const [account] = await fixture.db.prisma.account.findMany();
    expect(account).toMatchObject({ accessToken: null, refreshToken: null, idToken: null, password: null });
    expect(account?.accountId).toBe(`${okta.issuer} sub-of-grace`);
  });

  it("keeps the same user for every sign-in, with the roles of the current groups", async () => {
    const first = await signedIn("linus");
    expect(first.caller.grants).toEqual([everywhere("operator")]);
    Object.assign(okta.people.linus ?? {}, { groups: ["dba", "ghosts", "sre"] });
    const second = await signedIn("linus");
    expect(second.caller.userId).toBe(first.caller.userId);
    expect(second.caller.grants).toEqual([
      everywhere("operator"),
      { role: "restorer", clusterId: "c-prod", datacenter: "dc1" },
    ]);
    // The earlier session has the same roles as the new one.
    const earlier = await fixture.access.authenticate(browserAfter(first));
    expect(earlier?.grants).toEqual(second.caller.grants);
    expect(await fixture.db.prisma.user.count()).toBe(1);
  });

  it("records every change of the roles, and gives none that can't be recorded", async () => {
    const noted: object[] = [];
    let fault: Error | null = null;
    const noteGroupRoles: AccessDeps["noteGroupRoles"] = async ({ name, from, before, after }) => {
      if (fault !== null) throw fault;
      noted.push({ name, from, before: before.grants, after: after.grants });
    };
    const access = fixture.build({ noteGroupRoles });
    const name = "linus@acme.example";
    const operator = [everywhere("operator")];
    await signIn("linus", access);
    await signIn("linus", access);
    Object.assign(okta.people.linus ?? {}, { groups: [] });
    await signIn("linus", access);
    expect(noted).toEqual([
      { name, from: "group sre", before: [], after: operator },
      { name, from: "no group", before: operator, after: [] },
    ]);

    Object.assign(okta.people.linus ?? {}, { groups: ["sre-leads"] });
    fault = new Error("The log can't be written.");
    expect(await signIn("linus", access)).toHaveProperty("problem");
    expect(await fixture.access.users.list(null)).toMatchObject([{ name, grants: [] }]);
  });

  it("follows a new e-mail address by the subject, and is never joined to a local account of that name", async () => {
    const ada = await fixture.addUser("grace", "viewer");
    const first = await signedIn("grace");
    expect(first.caller.userId).not.toBe(ada);
    expect(first.caller.name).toContain("@");
    Object.assign(okta.people.grace ?? {}, { email: "hopper@acme.example" });
    const second = await signedIn("grace");
    expect(second.caller).toMatchObject({ userId: first.caller.userId, name: "hopper@acme.example" });
    // Another user with the same e-mail address stays a separate user.
    Object.assign(okta.people.linus ?? {}, { email: "grace@acme.example" });
    expect((await signedIn("linus")).caller.userId).not.toBe(first.caller.userId);
  });
});

describe("users of the identity provider are rejected", () => {
  it("if none of their groups has a role, and no account is created", async () => {
    expect(await signIn("mallory")).toMatchObject({
      problem: "groups",
      who: "mallory@acme.example",
      groupsText: 'The claim groups had "interns".',
    });
    expect(await fixture.db.prisma.user.count()).toBe(0);
    await nobodyCameIn();
  });

  it("if their only group refers to a removed cluster", async () => {
    Object.assign(okta.people.mallory ?? {}, { groups: ["ghosts"] });
    expect(await signIn("mallory")).toMatchObject({ problem: "groups" });
  });

  it("after they lost their groups, unless there is a default role", async () => {
    await signedIn("linus");
    Object.assign(okta.people.linus ?? {}, { groups: [] });
    expect(await signIn("linus")).toMatchObject({ problem: "groups" });
    const lenient = fixture.build({ oidc: settings({ defaultRole: "viewer" }) });
    expect(await signIn("linus", lenient)).toMatchObject({ caller: { grants: [everywhere("viewer")] } });
  });

  it("with the reason when they are in more groups than the provider sends", async () => {
    const cut = {
      groups: undefined,
      _claim_names: { groups: "src1" },
      _claim_sources: { src1: { endpoint: "" } },
    };
    Object.assign(okta.people.linus ?? {}, cut);
    expect(await signIn("linus")).toMatchObject({ problem: "many-groups" });
    const lenient = fixture.build({ oidc: settings({ defaultRole: "viewer" }) });
    await signIn("linus", lenient);
    const [linus] = await fixture.db.prisma.user.findMany();
    expect(linus?.grantsFrom).toMatch(/^default role, since .* didn't send the groups: too many$/);
  });

  it.each([
    ["groups", { groups: [] }],
    ["domain", { email: "linus@elsewhere.example" }],
  ])(
    "and keep nothing of an earlier sign-in: no session, and no permissions for their API tokens (%s)",
    async (problem, change) => {
      const { caller, setCookies } = await signedIn("linus");
      const other = await signedIn("grace");
      expect(await fixture.access.readUserGrants(caller.userId)).toEqual([everywhere("operator")]);
      Object.assign(okta.people.linus ?? {}, change);
      expect(await signIn("linus")).toMatchObject({ problem });
      expect(await fixture.access.authenticate(browserAfter({ setCookies }))).toBeNull();
      expect(await fixture.access.readUserGrants(caller.userId)).toEqual([]);
      // Other users keep their roles, and this user gets them again with the next sign-in.
      expect(await fixture.access.authenticate(browserAfter(other))).toEqual(other.caller);
      Object.assign(okta.people, oidcUsers());
      expect((await signedIn("linus")).caller).toEqual({
        ...caller,
        sessionId: expect.not.stringContaining(caller.sessionId),
      });
    },
  );

  it("with an e-mail address from another domain, or an unverified one", async () => {
    for (const change of [
      { email: "grace@elsewhere.example" },
      { email: "grace@acme.example.evil.example" },
      { email_verified: false },
    ]) {
      Object.assign(okta.people, oidcUsers());
      Object.assign(okta.people.grace ?? {}, change);
      expect(await signIn("grace"), JSON.stringify(change)).toMatchObject({ problem: "domain" });
    }
    await nobodyCameIn();
  });

  it("with an address whose verification the provider doesn't report, like Microsoft Entra, until an administrator trusts such addresses", async () => {
    const { grace } = okta.people;
    delete grace?.email_verified;
    const trusting = fixture.build({ oidc: settings({ trustEmail: true }) });
    expect(await signIn("grace")).toMatchObject({ problem: "domain" });
    expect(await signIn("grace", trusting)).toMatchObject({ caller: { role: "administrator" } });
    for (const change of [{ email: "grace@elsewhere.example" }, { email_verified: false }]) {
      Object.assign(okta.people, oidcUsers());
      delete okta.people.grace?.email_verified;
      Object.assign(okta.people.grace ?? {}, change);
      expect(await signIn("grace", trusting), JSON.stringify(change)).toMatchObject({ problem: "domain" });
    }
  });

  it("when they are disabled here", async () => {
    const { caller, setCookies } = await signedIn("grace");
    await fixture.addUser("ada", "administrator");
    await fixture.db.transaction((tx) => fixture.access.users.disable(caller.userId, tx));
    expect(await fixture.access.authenticate(browserAfter({ setCookies }))).toBeNull();
    expect(await signIn("grace")).toMatchObject({ problem: "disabled" });
    await nobodyCameIn();
  });

  it("with a forged state, one from another browser, or none", async () => {
    const { browser, query } = await roundTrip("grace");
    const forged = new URLSearchParams(query);
    forged.set("state", "a".repeat(32));
    expect(await finish(forged.toString(), browser)).toMatchObject({ problem: "expired" });
    expect(await finish(query, new Headers())).toMatchObject({ problem: "expired" });
    const other = await away();
    expect(await finish(query, other.browser)).toMatchObject({ problem: "expired" });
    forged.delete("state");
    expect(await finish(forged.toString(), browser)).toMatchObject({ problem: "expired" });
    await nobodyCameIn();
  });

  it("if the callback is used twice", async () => {
    const { browser, query } = await roundTrip("grace");
    expect(await finish(query, browser)).toHaveProperty("caller");
    expect(await finish(query, browser)).toMatchObject({ problem: "expired" });
    expect(await fixture.db.prisma.session.count()).toBe(1);
  });

  it("with a code from another user's sign-in, because this browser has no verifier for it", async () => {
    const theirs = await roundTrip("grace");
    const own = await away();
    const mixed = new URLSearchParams(theirs.query);
    mixed.set("state", new URL(own.url).searchParams.get("state") ?? "");
    expect(await finish(mixed.toString(), own.browser)).toMatchObject({ problem: "refused" });
    await nobodyCameIn();
  });

  it("with a made-up code, and when the provider refuses them", async () => {
    const { url, browser } = await away();
    const state = new URL(url).searchParams.get("state") ?? "";
    const query = new URLSearchParams({ code: "made-up", state, iss: okta.issuer });
    expect(await finish(query.toString(), browser)).toMatchObject({ problem: "refused" });
    expect(await signIn("nobody-of-that-name")).toMatchObject({
      problem: "refused",
      error: expect.stringContaining("access_denied"),
    });
  });

  it("with the provider's reason if it doesn't accept the client's secret", async () => {
    await fixture.remove();
    fixture = await openAccess({
      baseUrl,
      oidc: settings({ clientSecret: "an-expired-secret" }),
      findCluster,
    });
    const outcome = await signIn("grace");
    expect(outcome).toMatchObject({ problem: "refused", error: expect.stringContaining("invalid_client") });
    expect(JSON.stringify(outcome)).not.toContain("an-expired-secret");
    await nobodyCameIn();
  });
});

describe("while the identity provider is down", () => {
  afterEach(() => okta.start());

  it("local accounts can sign in, and the provider's button shows the problem", async () => {
    await fixture.addUser("ada", "administrator");
    await okta.stop();
    expect(fixture.access.offer).toMatchObject({ provider: "Okta", localSignIn: "all" });
    expect(await verdict(fixture.signIn("ada"))).toBe("ok");
    expect(await verdict(away())).toBe("conflict: Okta is not responding. Local accounts still work.");
    await okta.start();
    expect(await signIn("grace")).toHaveProperty("caller");
  });

  it("a sign-in in progress fails, and works afterwards", async () => {
    const { browser, query } = await roundTrip("grace");
    await okta.stop();
    expect(await finish(query, browser)).toHaveProperty("problem");
    await nobodyCameIn();
    await okta.start();
    expect(await signIn("grace")).toHaveProperty("caller");
  });

  it("if only break-glass accounts can sign in locally, other users are sent to the provider", async () => {
    const access = fixture.build({ localSignIn: "break-glass" });
    await fixture.addUser("ada", "administrator");
    await fixture.addUser("bob", "administrator");
    const local = (username: string) =>
      verdict(access.signIn({ username, password }, new Headers(), address));
    // No break-glass account exists yet, so the setting locks out nobody.
    expect(await local("bob")).toBe("ok");
    await fixture.addUser("glass", "administrator", { breakGlass: true });
    expect(await local("bob")).toBe(
      "forbidden: Only break-glass accounts can sign in with a password. Continue with Okta, or use a break-glass account if it is down.",
    );
    expect(await local("glass")).toBe("ok");
  });
});

describe("if the userinfo endpoint fails", () => {
  afterEach(() => void delete okta.faults.userInfo);
  const email = ["email", "email_verified"];
  const elsewhere = "linus@elsewhere.example";
  const anyDomain = { allowedDomains: [] };

  it.each<[string, number | "reset", Partial<OidcUser>, Partial<OidcSettings>, string, string[]]>([
    ["nothing", 503, {}, {}, "unreachable", ["operator"]],
    ["no groups", 429, { inIdToken: email }, {}, "unreachable", ["operator"]],
    ["no groups", "reset", { inIdToken: email }, {}, "unreachable", ["operator"]],
    [
      "no groups, with a default role",
      500,
      { inIdToken: email },
      { defaultRole: "viewer" },
      "unreachable",
      ["operator"],
    ],
    [
      "higher groups, but no email",
      503,
      { inIdToken: ["groups"], groups: ["sre-leads"] },
      {},
      "unreachable",
      ["operator"],
    ],
    [
      "no email_verified",
      503,
      { inIdToken: ["email"] },
      { groupRoles: [], defaultRole: "viewer" },
      "unreachable",
      ["operator"],
    ],
    ["all that counts", 503, { inIdToken: ["groups"] }, anyDomain, "signed in", ["operator"]],
    [
      "no groups, which don't count",
      503,
      {},
      { ...anyDomain, groupRoles: [], defaultRole: "viewer" },
      "signed in",
      ["viewer"],
    ],
    ["groups without a role", 503, { inIdToken: ["groups"], groups: [] }, {}, "groups", []],
    ["another domain", 503, { inIdToken: ["email"], email: elsewhere }, {}, "domain", []],
    ["an unverified email", 503, { inIdToken: email, email_verified: false }, {}, "domain", []],
    ["no groups, and the endpoint refuses", 401, { inIdToken: email }, {}, "groups", []],
  ])("and the ID token has %s (%s)", async (_, fault, user, more, result, roles) => {
    const earlier = await signedIn("linus");
    Object.assign(okta.people.linus ?? {}, user);
    okta.faults.userInfo = fault;
    const outcome = await signIn("linus", fixture.build({ oidc: settings(more) }));
    expect("problem" in outcome ? outcome.problem : "signed in").toBe(result);
    expect((await fixture.access.readUserGrants(earlier.caller.userId))?.map(({ role }) => role)).toEqual(
      roles,
    );
    expect((await fixture.access.authenticate(browserAfter(earlier))) !== null).toBe(roles.length > 0);
  });
});

it("another issuer's discovery document is rejected", async () => {
  const { port } = new URL(okta.issuer);
  const access = fixture.build({ oidc: settings({ issuer: `http://localhost:${port}` }) });
  expect(await verdict(away(access))).toBe("conflict: Okta is not responding. Local accounts still work.");
});

it("a sign-in never continues on another site", async () => {
  const { url, browser } = await away(fixture.access, "//other.invalid/page");
  const back = await createOidcBrowser().signIn(url, "grace", backTo);
  expect(await finish(back.search.slice(1), browser)).toMatchObject({ next: "/" });
});

it.each<[string, idToken: object, userInfo: object, judged: object[]]>([
  ["adds groups", { sub: "a" }, { sub: "a", groups: ["sre"] }, [{ sub: "a", groups: ["sre"] }]],
  ["of another user is ignored", { sub: "a" }, { sub: "b", groups: ["sre"] }, [{ sub: "a" }]],
  [
    "replaces no signed claim",
    { sub: "a", groups: [] },
    { sub: "a", groups: ["sre"] },
    [{ sub: "a", groups: [] }],
  ],
  ["without a subject admits nobody", { sub: "" }, { sub: "", groups: ["sre"] }, []],
])("the provider's user info %s", async (_, claims, userInfo, expected) => {
  const proxy = await startFaultProxy({ target: okta.issuer });
  onTestFinished(() => proxy.stop());
  await proxy.use({ kind: "answer-at-once", status: 200, text: JSON.stringify(userInfo) });
  const discovered = {
    ...(await fetchDiscoveryDocument(okta.issuer, noProxies)),
    userinfo_endpoint: `${proxy.address}/me`,
  };
  const judged: object[] = [];
  const config = toProviderConfig(settings(), discovered, async (all) => {
    judged.push(all);
    return true;
  });
  const idToken = `.${Buffer.from(JSON.stringify(claims)).toString("base64url")}.`;
  await config.getUserInfo?.({ idToken, accessToken: "token" });
  expect(judged).toEqual(expected);
});
