import type { Browser, Page } from "@playwright/test";
import { Secret, TOTP } from "otpauth";
import { noteSecret } from "#testing/evidence.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { type OidcProvider, oidcClient, startOidcProvider } from "#testing/servers/oidc-provider.ts";
import { addAuthenticator } from "./support/authenticator.ts";
import { closeContextOf, expect, test, watchConsole } from "./support/fixtures.ts";
import { admin, type Snapkeep, signUp, startSnapkeep } from "./support/snapkeep.ts";

// A Snapkeep with an identity provider and a host name, which passkeys need.
let snapkeep: Snapkeep;
let okta: OidcProvider;
let release: () => void;

test.beforeAll(async () => {
  const reserved = await reservePorts(1);
  release = reserved.release;
  const baseUrl = `http://localhost:${reserved.ports[0]}`;
  okta = await startOidcProvider([`${baseUrl}/api/auth/callback/oidc`]);
  const env = {
    SNAPKEEP_OIDC_ISSUER: okta.issuer,
    SNAPKEEP_OIDC_CLIENT_ID: oidcClient.id,
    SNAPKEEP_OIDC_CLIENT_SECRET: noteSecret(oidcClient.secret),
    SNAPKEEP_OIDC_NAME: "Okta",
    SNAPKEEP_OIDC_ROLES: "sre-leads=administrator, sre=operator",
  };
  snapkeep = await startSnapkeep(env, baseUrl);
  await signUp(snapkeep);
});
test.afterAll(async () => {
  await snapkeep?.stop();
  await okta?.remove();
  release?.();
});

async function open(browser: Browser, path = "/sign-in") {
  const context = await browser.newContext({ baseURL: snapkeep.baseUrl });
  const tab = await context.newPage();
  const errors = watchConsole(tab, [401]);
  await tab.goto(path);
  return { tab, close: () => closeContextOf(tab), errors };
}

async function typePassword(tab: Page): Promise<void> {
  await tab.getByLabel("Username").fill(admin.username);
  await tab.getByLabel("Password", { exact: true }).fill(admin.password);
  await tab.getByRole("button", { name: "Sign in", exact: true }).click();
}

async function signOut(tab: Page, name = admin.username): Promise<void> {
  await tab.getByRole("button", { name: new RegExp(name) }).click();
  await tab.getByRole("menuitem", { name: "Sign out" }).click();
  await expect(tab).toHaveURL(/\/sign-in/);
}

const inTheConsole = (tab: Page) =>
  expect(tab.getByRole("link", { name: "Snapshots" }).first()).toBeVisible();

async function continueWithOkta(tab: Page, login: string): Promise<void> {
  await tab.getByRole("button", { name: "Continue with Okta" }).click();
  await tab.getByLabel("Login").fill(login);
  await tab.getByRole("button", { name: "Continue" }).click();
}

test("users of the identity provider sign in with the roles of their groups, and return to the requested page", async ({
  browser,
}) => {
  const { tab, close, errors } = await open(browser, "/sign-in?next=%2Fsnapshots%3Fstate%3Dfailed");
  await continueWithOkta(tab, "grace");
  await expect(tab).toHaveURL(`${snapkeep.baseUrl}/snapshots?state=failed`);
  await inTheConsole(tab);
  const session = await (await tab.request.get("/api/v1/session")).json();
  expect(session).toMatchObject({ name: "grace@acme.example", role: "administrator" });
  expect(errors).toEqual([]);
  await close();
});

test("a user without a matching group sees the reason, and gets no session", async ({ browser }) => {
  const { tab, close } = await open(browser);
  await continueWithOkta(tab, "mallory");
  await expect(tab.getByText("None of your groups in Okta has a role in Snapkeep.")).toBeVisible();
  expect((await tab.request.get("/api/v1/session")).status()).toBe(401);
  await close();
});

test("while the identity provider is unavailable, the button shows it and a local account can sign in", async ({
  browser,
}) => {
  await okta.stop();
  const { tab, close } = await open(browser);
  await tab.getByRole("button", { name: "Continue with Okta" }).click();
  await expect(tab.getByText("Okta is not responding. Local accounts still work.")).toBeVisible();
  await typePassword(tab);
  await inTheConsole(tab);
  await okta.start();
  await close();
});

// sign-in-schemas.test.ts has the other ways to name another site.
test("after signing in, next=//evil.example only leads to the start page", async ({ browser }) => {
  const { tab, close } = await open(browser, "/sign-in?next=%2F%2Fevil.example");
  await typePassword(tab);
  await inTheConsole(tab);
  expect(tab.url()).toBe(`${snapkeep.baseUrl}/`);
  await close();
});

test("missing code for passkeys isn't taken for a lost response", async ({ browser }) => {
  const { tab, close } = await open(browser);
  const removeUnloadedCode = () =>
    tab.route("**/_next/static/chunks/**", (route) =>
      route.continue({ url: `${snapkeep.baseUrl}/_next/static/chunks/of-an-older-version.js` }),
    );
  await removeUnloadedCode();
  await tab.getByRole("button", { name: "Sign in with a passkey" }).click();
  await expect(tab.getByText("Could not load the support for passkeys.")).toBeVisible();
  await tab.unrouteAll();

  await typePassword(tab);
  await inTheConsole(tab);
  await tab.goto("/account");
  await tab.getByRole("button", { name: "Add passkey…" }).click();
  const dialog = tab.getByRole("dialog");
  await dialog.getByLabel("Your password").fill(admin.password);
  await removeUnloadedCode();
  await dialog.getByRole("button", { name: "Add passkey" }).click();
  await expect(dialog.getByRole("alert")).toContainText(
    /^Could not add the passkey\.\s*Could not load the support for passkeys\./,
  );
  await close();
});

test("a passkey is added with the password, and signs in without name, password or code", async ({
  browser,
}) => {
  const { tab, close, errors } = await open(browser);
  await addAuthenticator(tab);
  await typePassword(tab);
  await inTheConsole(tab);
  await tab.goto("/account");
  await tab.getByRole("button", { name: "Add passkey…" }).click();
  const dialog = tab.getByRole("dialog");
  await dialog.getByLabel("Name").fill("laptop");
  await dialog.getByLabel("Your password").fill(admin.password);
  await dialog.getByRole("button", { name: "Add passkey" }).click();
  await expect(tab.getByRole("list", { name: "Passkeys" }).getByText("laptop")).toBeVisible();
  await signOut(tab);
  await tab.getByRole("button", { name: "Sign in with a passkey" }).click();
  await inTheConsole(tab);
  expect(errors).toEqual([]);
  await close();
});

test("a code is required after the password; each code and recovery code works once", async ({ browser }) => {
  const { tab, close, errors } = await open(browser);
  await typePassword(tab);
  await inTheConsole(tab);
  await tab.goto("/account");
  await tab.getByRole("button", { name: "Set up authenticator app…" }).click();
  const dialog = tab.getByRole("dialog");
  await dialog.getByLabel("Your password").fill(admin.password);
  await dialog.getByRole("button", { name: "Continue" }).click();
  await expect(dialog.getByRole("img", { name: /^QR code/ })).toBeVisible();
  const key = noteSecret(((await dialog.locator("code").first().textContent()) ?? "").replaceAll(" ", ""));
  const app = new TOTP({ secret: Secret.fromBase32(key) });
  const used = app.generate();
  await dialog.getByLabel("Code from the app").fill(used);
  await dialog.getByRole("button", { name: "Confirm" }).click();
  const codes = dialog.getByRole("list", { name: "Recovery codes" }).locator("code");
  await expect(codes).toHaveCount(10);
  const [recoveryCode] = (await codes.allTextContents()).map((code) => noteSecret(code));
  // They are shown only once, so a slip of the finger must not close them.
  await dialog.getByRole("button", { name: "Download" }).press("Escape");
  await dialog.getByRole("button", { name: "I have saved them" }).click();
  await expect(tab.getByText("10 recovery codes left")).toBeVisible();
  await signOut(tab);

  await typePassword(tab);
  await tab.getByLabel("Code").fill(used);
  await tab.getByRole("button", { name: "Sign in", exact: true }).click();
  await expect(tab.getByText("This code is wrong or has already been used.")).toBeVisible();
  await tab.getByLabel("Code").fill(app.generate({ timestamp: Date.now() + 30_000 }));
  await tab.getByRole("button", { name: "Sign in", exact: true }).click();
  await inTheConsole(tab);
  await signOut(tab);

  await typePassword(tab);
  await tab.getByRole("button", { name: "Use a recovery code" }).click();
  await tab.getByLabel("Recovery code").fill(recoveryCode ?? "");
  await tab.getByRole("button", { name: "Sign in", exact: true }).click();
  await inTheConsole(tab);

  // This also restores the earlier state for later tests.
  await tab.goto("/account");
  await tab.getByRole("button", { name: "Remove…" }).click();
  await dialog.getByLabel("Your password").fill(admin.password);
  // Enter does nothing here, because the action can't be undone.
  await tab.keyboard.press("Enter");
  await dialog.getByRole("button", { name: "Remove authenticator app" }).click();
  await expect(tab.getByRole("button", { name: "Set up authenticator app…" })).toBeVisible();
  expect(errors).toEqual([]);
  await close();
});

test("an ended session keeps unsaved text, and continues after a sign-in in another tab", async ({
  browser,
}) => {
  const { tab, close, errors } = await open(browser, "/clusters");
  await typePassword(tab);
  await tab.getByRole("button", { name: "Add cluster…" }).first().click();
  const name = tab.getByRole("dialog").getByLabel("Cluster name");
  await name.fill("payments-eu");

  // Ends the session, like an administrator or a sign-out in another tab.
  const elsewhere = await tab.context().newPage();
  await elsewhere.goto("/");
  await signOut(elsewhere);
  const notice = tab.getByRole("link", { name: "Use a new tab to sign in" });
  await expect(notice).toBeVisible();
  await expect(name).toHaveValue("payments-eu");

  const [beside] = await Promise.all([tab.context().waitForEvent("page"), notice.click()]);
  await typePassword(beside);
  await inTheConsole(beside);
  await tab.bringToFront();
  await expect(notice).toBeHidden();
  await expect(name).toHaveValue("payments-eu");
  expect(errors).toEqual([]);
  await close();
});

test("a sign-in before the scripts have loaded keeps its input, and only the manual may be translated", async ({
  browser,
}) => {
  const tab = await browser.newPage({ baseURL: snapkeep.baseUrl });
  let sendScripts = (): void => undefined;
  const slowLine = new Promise<void>((resolve) => {
    sendScripts = resolve;
  });
  await tab.route("**/_next/**/*.js*", (route) => slowLine.then(() => route.continue()));
  await tab.goto("/sign-in", { waitUntil: "commit" });
  await tab.getByLabel("Username").fill("early-bird");
  await tab.getByLabel("Password", { exact: true }).fill("not the password");
  await tab.keyboard.press("Enter");
  sendScripts();
  await expect(tab.locator("form").getByRole("alert")).toContainText(/password/i);
  await expect(tab.getByLabel("Username")).toHaveValue("early-bird");

  await expect(tab.locator("h1")).toHaveJSProperty("translate", false);
  await tab.goto("/manual");
  await expect(tab.locator("h1")).toHaveJSProperty("translate", true);
  await tab.close();
});
