import path from "node:path";
import type { Page } from "@playwright/test";
import Sqlite from "better-sqlite3";
import { Secret, TOTP } from "otpauth";
import { noteSecret } from "#testing/evidence.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { type OidcProvider, oidcClient, startOidcProvider } from "#testing/servers/oidc-provider.ts";
import { expectGoodLooks } from "./support/accessible.ts";
import { addAuthenticator } from "./support/authenticator.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { admin, type Snapkeep, startSnapkeep } from "./support/snapkeep.ts";

// One installation from its setup on, because the first test turns the policy on.
test.describe.configure({ mode: "serial" });

let snapkeep: Snapkeep;
let okta: OidcProvider;
let release: () => void;
let tab: Page;
let errors: string[];
let app: TOTP;

test.beforeAll(async ({ browser }) => {
  const reserved = await reservePorts(1);
  release = reserved.release;
  const baseURL = `http://localhost:${reserved.ports[0]}`;
  okta = await startOidcProvider([`${baseURL}/api/auth/callback/oidc`]);
  const env = {
    SNAPKEEP_OIDC_ISSUER: okta.issuer,
    SNAPKEEP_OIDC_CLIENT_ID: oidcClient.id,
    SNAPKEEP_OIDC_CLIENT_SECRET: noteSecret(oidcClient.secret),
    SNAPKEEP_OIDC_NAME: "Okta",
    SNAPKEEP_OIDC_ROLES: "sre-leads=administrator",
  };
  snapkeep = await startSnapkeep(env, baseURL);
  tab = await (await browser.newContext({ baseURL, reducedMotion: "reduce" })).newPage();
  errors = watchConsole(tab, [401]);
});
test.afterEach(() => expect(errors).toEqual([]));
test.afterAll(async () => {
  await tab?.context().close();
  await snapkeep?.stop();
  await okta?.remove();
  release?.();
});

/** @returns the number of sessions that the statement matched. */
function onSessions(sql: string): number {
  const db = new Sqlite(path.join(snapkeep.dataFolder, "snapkeep.db"), { timeout: 30_000 });
  try {
    const statement = db.prepare(sql);
    return statement.reader ? statement.all().length : statement.run().changes;
  } finally {
    db.close();
  }
}
const longAgo = "'2020-01-01T00:00:00.000+00:00'";
const ageSignIn = () => onSessions(`UPDATE Session SET confirmedAt = ${longAgo}`);

const button = (name: string) => tab.getByRole("button", { name, exact: true });
const dialog = (name: string) => tab.getByRole("dialog", { name });
const confirming = () => dialog("Confirm your identity");

/** Fills in a form whose action needs a recent sign-in, and sends it. */
async function addUser(name: string): Promise<void> {
  await tab.goto("/access");
  await button("Add user…").click();
  await dialog("Add user").getByLabel("Username").fill(name);
  ageSignIn();
  await button("Add user").click();
  await expect(confirming()).toBeVisible();
}
const expectUser = (name: string) =>
  expect(tab.getByRole("table").getByText(name, { exact: true })).toBeAttached();

test("the setup offers the policy, and the administrator can then only set up two-factor authentication", async () => {
  await tab.goto("/setup");
  await tab.getByLabel("Setup token").fill(snapkeep.setupToken);
  await tab.getByLabel("Username").fill(admin.username);
  await tab.getByLabel("Password", { exact: true }).fill(admin.password);
  await tab.getByRole("switch", { name: "Require two-factor authentication" }).check();
  await button("Create administrator").click();
  await expect(tab).toHaveURL(/\/sign-in\/two-factor\?next=%2Fsetup/);
  await expectGoodLooks(tab, "required two-factor authentication");
  for (const address of ["/api/v1/snapshots", "/api/v1/session", "/stream/changes", "/metrics"])
    expect((await tab.request.get(address)).status(), address).toBe(401);
  expect((await tab.request.get("/snapshots")).url()).toContain("/sign-in/two-factor");

  await button("Set up authenticator app…").click();
  await tab.getByLabel("Your password").fill(admin.password);
  await button("Continue").click();
  const key = (await tab.getByRole("dialog").locator("code").first().textContent()) ?? "";
  app = new TOTP({ secret: Secret.fromBase32(noteSecret(key.replaceAll(" ", ""))) });
  await tab.getByLabel("Code from the app").fill(app.generate());
  await button("Confirm").click();
  await button("I have saved them").click();
  await expect(tab.getByText("Setup, step 2 of 3")).toBeVisible();
  await tab.setViewportSize({ width: 1440, height: 900 });
});

test("an action asks for the code and goes on, and cancelling keeps the input", async () => {
  await addUser("night-shift");
  await tab.keyboard.press("Escape");
  await expect(confirming()).toBeHidden();
  await expect(dialog("Add user").getByLabel("Username")).toHaveValue("night-shift");

  await button("Add user").click();
  await expect(confirming().getByLabel("Code")).toBeFocused();
  await confirming().getByLabel("Code").fill("000000");
  await tab.keyboard.press("Enter");
  await expect(confirming().getByText("This code is wrong")).toBeVisible();
  await confirming()
    .getByLabel("Code")
    .fill(app.generate({ timestamp: Date.now() + 30_000 }));
  await tab.keyboard.press("Enter");
  await expectUser("night-shift");
});

test("a passkey confirms, and then the password is neither enough to sign in nor to enroll", async () => {
  await addAuthenticator(tab);
  await tab.goto("/account");
  await button("Add passkey…").click();
  await tab.getByLabel("Your password").fill(admin.password);
  await button("Add passkey").click();
  await expect(tab.getByRole("list", { name: "Passkeys" })).toBeVisible();
  await addUser("day-shift");
  await button("Use a passkey").click();
  await expectUser("day-shift");

  await tab.goto("/account");
  await button("Remove…").click();
  await tab.getByLabel("Your password").fill(admin.password);
  await tab
    .getByRole("dialog")
    .getByRole("button", { name: /Remove/ })
    .click();
  await expect(button("Set up authenticator app…")).toBeVisible();
  await tab.context().clearCookies();
  await tab.goto("/access?tab=sign-in");
  await tab.getByLabel("Username").fill(admin.username);
  await tab.getByLabel("Password", { exact: true }).fill(admin.password);
  await button("Sign in").click();
  await expect(tab.getByText("You signed in without two-factor authentication.")).toBeVisible();
  await expect(button("Set up authenticator app…")).toBeHidden();
  await button("Use a passkey").click();
  await expect(tab.getByText("Required for roles with access to secrets")).toBeVisible();
});

test("only the user's input keeps a session from being idle, not the page's requests", async () => {
  await tab.clock.install();
  await tab.goto("/access?tab=sign-in");
  await button("Change policy…").click();
  await tab.getByRole("combobox", { name: "Sign out idle users" }).click();
  await tab.getByRole("option", { name: "After 30 min" }).click();
  await button("Save").click();
  await expect(tab.getByText("Expire after 30 min")).toBeVisible();

  const activeSessions = () => onSessions("SELECT id FROM Session WHERE updatedAt > '2021-01-01'");
  onSessions(`UPDATE Session SET updatedAt = ${longAgo}`);
  await Promise.all([tab.waitForResponse(/\/api\/v1\//), tab.clock.fastForward("02:00")]);
  expect(activeSessions()).toBe(0);
  await tab.keyboard.press("Shift");
  await expect.poll(activeSessions).toBe(1);

  onSessions(`UPDATE Session SET expiresAt = ${longAgo}`);
  await tab.clock.fastForward("02:00");
  await expect(tab).toHaveURL(/\/sign-in\?next=/);
});

test("a user of the identity provider authenticates there in another tab", async () => {
  async function atOkta(page: Page, amr: string[]): Promise<void> {
    Object.assign(okta.people.grace ?? {}, { login: { amr } });
    await page.getByLabel("Login").fill("grace");
    await page.getByRole("button", { name: "Continue" }).click();
  }
  const inNewTab = async () =>
    (await Promise.all([tab.context().waitForEvent("page"), button("Continue with Okta").click()]))[0];
  await button("Continue with Okta").click();
  await atOkta(tab, ["pwd"]);
  await expect(tab.getByText("Okta didn't report it for this session.")).toBeVisible();
  await atOkta(await inNewTab(), ["pwd", "otp"]);
  await expect(tab).toHaveURL(/\/access/);

  await addUser("weekend");
  await atOkta(await inNewTab(), ["mfa"]);
  await expectUser("weekend");
});

test("an administrator states that the provider enforces two factors, and is told who depends on that", async () => {
  const statement = tab.getByRole("switch", { name: "Okta enforces two-factor authentication" });
  const fact = tab.getByText("Enforces two-factor authentication, according to an administrator");
  await tab.goto("/access?tab=sign-in");
  await button("Change policy…").click();
  await statement.check();
  await button("Save").click();
  await expect(fact).toBeVisible();

  onSessions("UPDATE Setting SET value = 'false' WHERE key LIKE 'sign-in.twoFactor:%'");
  await button("Change policy…").click();
  await statement.uncheck();
  await button("Save").click();
  await expect(tab.getByText("This policy can lock out grace")).toBeVisible();
  await tab.getByLabel("Save even though this locks out users").check();
  await button("Save").click();
  await expect(fact).toHaveCount(0);
});
