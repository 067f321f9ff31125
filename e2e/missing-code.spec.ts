import type { Page } from "@playwright/test";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { desktop, expectGoodLooks } from "./support/accessible.ts";
import { chooseAction, take } from "./support/acts.ts";
import { findDifferences } from "./support/differences-page.ts";
import { expect, test } from "./support/fixtures.ts";
import { type Snapkeep, signUp, startSnapkeep } from "./support/snapkeep.ts";

let consul: SingleServer;
let snapkeep: Snapkeep;
let storageState: Awaited<ReturnType<typeof signUp>>;
let page: Page;
let address: string;

const findFailedDialog = () => page.getByRole("dialog", { name: "Could not open this dialog" });
const openShortcuts = () => page.getByRole("button", { name: "More actions" }).press("?");
/** A new version doesn't have the files of an older one. */
const removeUnloadedCode = () =>
  page.route("**/_next/static/chunks/**", (route) =>
    route.continue({ url: `${snapkeep.baseUrl}/_next/static/chunks/of-an-older-version.js` }),
  );

test.beforeAll(async ({ browser }) => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startSnapkeep({ CONSUL_HTTP_ADDR: consul.server.httpAddress });
  storageState = await signUp(snapkeep);
  const owner = await browser.newPage({ baseURL: snapkeep.baseUrl, storageState });
  // A folder of more than five keys doesn't open its first value.
  const write = (value: string) =>
    Promise.all([..."abcdef"].map((name) => writeKey(consul.target(), `shop/${name}`, value)));
  await write("before");
  const a = await take(owner, { datacenter: "dc1" });
  await write("after");
  address = `/comparisons?a=${a}&b=${await take(owner, { datacenter: "dc1" })}&restore=true`;
  await owner.close();
});
test.beforeEach(async ({ browser }) => {
  page = await browser.newPage({ baseURL: snapkeep.baseUrl, storageState, viewport: desktop });
  await page.goto(address);
  await findDifferences(page).checkbox("shop/").check();
});
test.afterEach(() => page.close());
test.afterAll(async () => {
  await snapkeep?.stop();
  await consul?.stop();
});

test("while Snapkeep is stopped, menus open, a dialog waits for another try, and the selection stays", {
  tag: "@long",
}, async () => {
  const dialog = findFailedDialog();
  await snapkeep.restart(async () => {
    await page.getByRole("button", { name: /^Filter/ }).click();
    await expect(page.getByRole("dialog", { name: "Filter" }).getByRole("checkbox")).toHaveCount(3);
    await page.keyboard.press("Escape");
    await page.getByRole("button", { name: /account, theme and sign out/ }).click();
    await expect(page.getByRole("menuitem", { name: "Sign out" })).toBeVisible();
    await page.keyboard.press("Escape");
    await page.getByRole("combobox", { name: "Search" }).fill("alerts");
    await expect(page.getByRole("option", { name: /Alerts/ }).first()).toBeVisible();
    await page.keyboard.press("Escape");

    await openShortcuts();
    await expect(dialog.getByRole("button", { name: "Try again" })).toBeFocused();
    await page.keyboard.press("Escape");
    await expect(dialog).toBeHidden();
    await expect(page.getByRole("button", { name: "More actions" })).toBeFocused();
    await expect(findDifferences(page).checkbox("shop/")).toBeChecked();

    await openShortcuts();
    const failedRequest = page.waitForEvent("requestfailed", (request) => request.url().includes("/chunks/"));
    await dialog.getByRole("button", { name: "Try again" }).click();
    await failedRequest;
    await expect(dialog.getByRole("button", { name: "Try again" })).toBeVisible();
    await expectGoodLooks(page, "a dialog without its code");
  });
  await dialog.getByRole("button", { name: "Try again" }).click();
  await expect(page.getByRole("dialog", { name: "Keyboard shortcuts" })).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("button", { name: "Restore 6 keys…" })).toBeVisible();
});

test("after an upgrade, a value and a dialog offer a reload, which keeps the selection", async () => {
  const { line, value, checkbox } = findDifferences(page);
  await removeUnloadedCode();
  await line(/^shop\//).press("ArrowRight");
  await line("shop/a, Changed").click();
  await expect(value.getByRole("alert")).toContainText("Could not show this value.");
  await expect(checkbox("shop/a")).toBeChecked();
  await expectGoodLooks(page, "a value without its code");
  await page.setViewportSize(desktop);
  await openShortcuts();
  await expect(findFailedDialog()).toBeVisible();
  await expect(page.locator("body")).not.toContainText("chunk");

  await page.unrouteAll();
  await findFailedDialog().getByRole("button", { name: "Reload" }).click();
  await expect(value).toContainText("before");
  await expect(page.getByRole("button", { name: "Restore 6 keys…" })).toBeVisible();
});

test("the messages about lost responses go away with the next comparison", { tag: "@long" }, async () => {
  const messages = page.getByText("Snapkeep's response didn't arrive.");
  const restoreButton = page.getByRole("button", { name: "Restore 6 keys…" });
  await page.goto(address.replace(/&b=.*/, "&b=live"));
  await findDifferences(page).checkbox("shop/").check();
  await snapkeep.restart(async () => {
    await restoreButton.click();
    await expect(messages).toHaveCount(1);
    await chooseAction(page, "Export diff");
    await expect(messages).toHaveCount(2);
  });
  await chooseAction(page, "Compare again");
  await expect(page.getByText("6 rows are no longer selected.")).toBeVisible();
  await expect(messages).toHaveCount(0);
});
