import { writeFileSync } from "node:fs";
import path from "node:path";
import { Secret, TOTP } from "otpauth";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import type { UserCaller } from "#core/kernel/operations/operation.ts";
import { browserAfter, everywhere, password, sessionOf, verdict } from "#testing/fixtures/access-fixture.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import {
  type InputOf,
  type OperationName,
  startRuntime,
  systemCaller,
  type TestRuntime,
  testRequest,
} from "#testing/runtime.ts";
import { createOidcBrowser } from "#testing/servers/oidc-browser.ts";
import {
  type OidcProvider,
  type OidcUser,
  oidcClient,
  startOidcProvider,
} from "#testing/servers/oidc-provider.ts";
import { oidcCallbackPath, type Role, type SignInPolicy, type SignInProof } from "../contract.ts";

const baseUrl = "http://localhost:8680";
const off: SignInPolicy = {
  twoFactor: "off",
  providerEnforcesTwoFactor: false,
  recentMinutes: null,
  idleMinutes: null,
};
const secretFile = path.join(makeTempFolder("snapkeep-policy-"), "secret");
let snapkeep: TestRuntime;
let okta: OidcProvider;

beforeAll(async () => {
  okta = await startOidcProvider([`${baseUrl}${oidcCallbackPath}`]);
  writeFileSync(secretFile, oidcClient.secret);
  const env = {
    SNAPKEEP_BASE_URL: baseUrl,
    SNAPKEEP_OIDC_ISSUER: okta.issuer,
    SNAPKEEP_OIDC_CLIENT_ID: oidcClient.id,
    SNAPKEEP_OIDC_CLIENT_SECRET_FILE: secretFile,
    SNAPKEEP_OIDC_NAME: "Okta",
    SNAPKEEP_OIDC_ROLES: "sre-leads=administrator",
    SNAPKEEP_OIDC_TWO_FACTOR_ACR: "gold, platinum",
  };
  snapkeep = await startRuntime({ consulAddress: "", env });
});
afterEach(async () => {
  vi.useRealTimers();
  await setPolicy({});
});
afterAll(async () => {
  await snapkeep?.remove();
  await okta?.remove();
  removeTempFolder(path.dirname(secretFile));
});

const setPolicy = (policy: Partial<InputOf<"people.setSignInPolicy">>) =>
  snapkeep.execute("people.setSignInPolicy", { ...off, ...policy }, systemCaller);
const whoIs = (cookies: Headers): Promise<UserCaller | null> =>
  snapkeep.runtime.sessions.authenticate(cookies);
/** Moves the clock of Snapkeep, of its sign-in library and of the provider. */
function pass(minutes: number): void {
  vi.useFakeTimers({ now: Date.now() + minutes * 60_000, toFake: ["Date"] });
}

/** An operation as a request with this cookie would run it. */
const run = async <Name extends OperationName>(cookies: Headers, name: Name, input: InputOf<Name>) =>
  snapkeep.execute(name, input, await whoIs(cookies));
const read = (cookies: Headers) => verdict(run(cookies, "snapshots.list", {}));
const confirm = (cookies: Headers, proof: SignInProof) => verdict(run(cookies, "account.confirm", { proof }));
let tokens = 0;
const newToken = () => ({ name: `ci-${++tokens}`, grants: [everywhere("viewer")] });
const sensitive = (cookies: Headers) => verdict(run(cookies, "tokens.create", newToken()));

async function newSession(username: string, role: Role = "restorer"): Promise<Headers> {
  const made = await snapkeep.execute("people.create", { name: username, grants: [everywhere(role)] });
  const input = { username, password: made.password, newPassword: password };
  return sessionOf(await snapkeep.runtime.sessions.signIn(input, new Headers(), testRequest())).cookies;
}

async function enroll(cookies: Headers) {
  const app = new TOTP({
    secret: Secret.fromBase32((await run(cookies, "account.beginTotp", { password })).secret),
  });
  return { app, ...(await run(cookies, "account.confirmTotp", { code: app.generate() })) };
}

it("everything is off until an administrator turns it on", async () => {
  expect(await snapkeep.execute("people.signInPolicy", {})).toEqual(off);
});

it("these operations need a recent sign-in, and cancelling, declining and rolling back never do", () => {
  const operations = Object.values(snapkeep.runtime.operations);
  const needing = (signIn: string) =>
    operations.filter((one) => one.signIn === signIn).map(({ name }) => name);
  const always = ["snapshot.download", "secret.reveal", "access.manage", "token.make", "destination.manage"];
  const exceptions = ["copies.test", "copies.retry", "retention.release"];
  const wanted = operations.filter((one) => always.includes(one.permission ?? "") && one.audit !== "none");
  expect(needing("recent")).toEqual(
    expect.arrayContaining([
      ...wanted.map(({ name }) => name).filter((name) => !exceptions.includes(name)),
      "restores.start",
      "restores.request",
      "restores.approve",
      "recoveries.apply",
      "recoveries.request",
      "approvals.agree",
    ]),
  );
  expect(needing("recent").filter((name) => /cancel|decline|returnToSafety|undo/i.test(name))).toEqual([]);
  expect(needing("any")).toEqual(["account.confirmation", "account.confirm"]);
  // A page asks again only for what the user starts.
  expect(operations.filter((one) => one.signIn === "recent" && one.audit === "none")).toEqual([]);
});

it("a user without required two-factor authentication can only enroll, and API tokens work as before", async () => {
  const cookies = await newSession("ada", "administrator");
  const created = await run(cookies, "tokens.create", {
    name: "deploy",
    grants: [everywhere("administrator")],
  });
  const viewer = await newSession("vic", "viewer");
  await setPolicy({ twoFactor: "secrets", recentMinutes: 15 });
  const refused = "unauthenticated: Two-factor authentication is required. Set it up to continue.";
  expect([await read(cookies), await sensitive(cookies), await read(viewer)]).toEqual([
    refused,
    refused,
    "ok",
  ]);
  // The way of streams, metrics and the JSON API.
  expect(await verdict(snapkeep.runtime.identifyCaller(cookies, "127.0.0.1"))).toBe(refused);
  expect(await confirm(cookies, { with: "password", text: password })).toBe("ok");
  expect(await read(cookies)).toBe(refused);

  pass(60);
  const program = await snapkeep.runtime.identifyCaller(
    new Headers({ authorization: `Bearer ${created.text}` }),
    "::1",
  );
  expect(await verdict(snapkeep.execute("tokens.revoke", { id: created.token.id }, program))).toBe("ok");
  await enroll(cookies);
  expect(await sensitive(cookies)).toBe("ok");
});

it("an old sign-in is confirmed with the password, and guesses are limited and logged", async () => {
  const cookies = await newSession("bob");
  await setPolicy({ recentMinutes: 15 });
  expect(await sensitive(cookies)).toBe("ok");
  pass(16);
  expect(await read(cookies)).toBe("ok");
  expect(await sensitive(cookies)).toMatch(/^confirmation_required/);
  expect(await snapkeep.auditRows()).toContainEqual(
    expect.objectContaining({ actorName: "bob", action: "token.create", outcome: "denied" }),
  );
  for (let guess = 0; guess < 5; guess += 1)
    expect(await confirm(cookies, { with: "code", text: "123456" })).toMatch(/^invalid_input/);
  expect(await confirm(cookies, { with: "password", text: password })).toMatch(/^rate_limited/);
  pass(6);
  expect(await confirm(cookies, { with: "password", text: "wrong" })).toBe(
    "invalid_input: The password is wrong.",
  );
  expect(await sensitive(cookies)).toMatch(/^confirmation_required/);
  expect(await confirm(cookies, { with: "password", text: password })).toBe("ok");
  expect(await snapkeep.auditRows()).toContainEqual(
    expect.objectContaining({ actorName: "bob", action: "session.confirm", detail: "password" }),
  );
  expect(await sensitive(cookies)).toBe("ok");
});

it("with an authenticator app, the password neither confirms nor removes it, and each code works once", async () => {
  const cookies = await newSession("cyd");
  const { app, recoveryCodes } = await enroll(cookies);
  await setPolicy({ recentMinutes: 15 });
  pass(16);
  expect(await confirm(cookies, { with: "password", text: password })).toMatch(/^conflict/);
  expect(await verdict(run(cookies, "account.disableTotp", { password }))).toMatch(/^confirmation_required/);
  for (const kind of ["code", "recovery code"] as const) {
    const proof = {
      with: kind,
      text: kind === "code" ? app.generate() : ` ${recoveryCodes[0]?.toUpperCase()} `,
    };
    expect((await Promise.all([confirm(cookies, proof), confirm(cookies, proof)])).sort()).toEqual([
      expect.stringMatching(/^invalid_input/),
      "ok",
    ]);
    expect(await sensitive(cookies)).toBe("ok");
    pass(16);
  }
  expect((await run(cookies, "account.get", {})).recoveryCodesLeft).toBe(9);
});

it("a session expires without activity, and stays expired when the policy is turned off", async () => {
  const open = await newSession("dan");
  await setPolicy({ idleMinutes: 30 });
  const signIn = () =>
    snapkeep.runtime.sessions.signIn({ username: "dan", password }, new Headers(), testRequest());
  const [later, active] = [sessionOf(await signIn()), sessionOf(await signIn())];
  const reads = () => Promise.all([open, later.cookies, active.cookies].map(read));
  pass(20);
  expect(await reads()).toEqual(["ok", "ok", "ok"]);
  await snapkeep.runtime.sessions.noteActivity(active.caller);
  pass(20);
  await snapkeep.runtime.sessions.noteActivity(later.caller);
  await setPolicy({});
  pass(60);
  const ended = "unauthenticated: Sign in to continue.";
  expect(await reads()).toEqual([ended, ended, "ok"]);
});

describe("users of the identity provider", () => {
  type Way = { again?: boolean; browser?: ReturnType<typeof createOidcBrowser>; without?: string[] };
  /** Without these parameters, the provider sends no `auth_time`. */
  const demands = ["max_age", "prompt"];

  async function signIn(login: NonNullable<OidcUser["login"]>, way: Way = {}): Promise<Headers> {
    Object.assign(okta.people.grace ?? {}, { login });
    const { sessions } = snapkeep.runtime;
    const begun = await sessions.beginProvider("/", new Headers(), way.again);
    const url = new URL(begun.url);
    for (const name of way.without ?? []) url.searchParams.delete(name);
    const back = await (way.browser ?? createOidcBrowser()).signIn(url.href, "grace", baseUrl);
    return browserAfter(
      await sessions.finishProvider(back.search.slice(1), browserAfter(begun), testRequest()),
    );
  }

  it("sign in with the client secret that its file has now", async () => {
    writeFileSync(secretFile, "a revoked secret");
    expect(await whoIs(await signIn({}))).toBeNull();
    writeFileSync(secretFile, oidcClient.secret);
    expect(await read(await signIn({ amr: ["mfa"] }))).toBe("ok");
  });

  it("need two-factor authentication there, reported by amr or acr", async () => {
    await setPolicy({ twoFactor: "everyone" });
    expect(await read(await signIn({ amr: ["pwd"], acr: "silver" }))).toMatch(/^unauthenticated: Two-factor/);
    expect(await read(await signIn({ amr: ["pwd", "otp"] }))).toBe("ok");
    expect(await read(await signIn({ acr: "gold" }))).toBe("ok");
    const asked = okta.seen.findLast((url) => url.searchParams.has("code_challenge"));
    expect(asked?.searchParams.get("acr_values")).toBe("gold platinum");
    expect(asked?.searchParams.get("claims")).toContain("amr");
  });

  it("can't require it if the provider didn't report it for themselves", async () => {
    const require = async (cookies: Headers) =>
      verdict(run(cookies, "people.setSignInPolicy", { ...off, twoFactor: "secrets" }));
    expect(await require(await signIn({}))).toMatch(/^conflict: Okta didn't report/);
    expect(await require(await signIn({ amr: ["mfa"] }))).toBe("ok");
  });

  it("are named before a policy locks them out, and can work once the provider is said to enforce it", async () => {
    const cookies = await signIn({});
    const policy = { twoFactor: "secrets" } as const;
    expect(await verdict(setPolicy({ ...policy, force: false }))).toMatch(
      /^conflict: This policy can lock out grace/i,
    );
    expect(await read(cookies)).toBe("ok");
    expect((await setPolicy(policy)).warning).toMatch(/lock out grace/i);
    expect(await read(cookies)).toMatch(/Okta didn't report it.*that Okta enforces it/);
    expect((await setPolicy({ ...policy, idleMinutes: 60 })).warning).toBeNull();
    await setPolicy({ ...policy, providerEnforcesTwoFactor: true });
    expect(await read(cookies)).toBe("ok");
    expect((await setPolicy(policy)).warning).toMatch(/lock out grace/i);
  });

  it("confirm by signing in again at a provider that has never sent a time", async () => {
    await setPolicy({ recentMinutes: 15 });
    expect(await sensitive(await signIn({}))).toMatch(/^confirmation_required/);
    const asked = okta.seen.findLast((url) => url.searchParams.has("code_challenge"));
    expect(asked?.searchParams.has("max_age")).toBe(false);
    expect(await sensitive(await signIn({}, { again: true, without: demands }))).toBe("ok");
  });

  it("have a recent sign-in only if they authenticated there recently", async () => {
    await setPolicy({ recentMinutes: 15 });
    const browser = createOidcBrowser();
    expect(await sensitive(await signIn({}, { browser, again: true }))).toBe("ok");
    pass(10);
    const silent = await signIn({}, { browser });
    pass(10);
    expect(await sensitive(silent)).toMatch(/^confirmation_required/);
    expect(await confirm(silent, { with: "password", text: password })).toMatch(/^conflict/);
    expect(await sensitive(await signIn({}, { browser, again: true, without: demands }))).toMatch(
      /^confirmation_required/,
    );
    expect(await sensitive(await signIn({}, { browser, again: true }))).toBe("ok");
  });
});
