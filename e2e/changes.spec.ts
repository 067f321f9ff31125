import type { Locator, Page } from "@playwright/test";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { expectGoodLooks } from "./support/accessible.ts";
import { take } from "./support/acts.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { type Snapkeep, signUp, startSnapkeep } from "./support/snapkeep.ts";

test.describe.configure({ mode: "serial" });

const folder = "checkout/locks/";
const names = Array.from({ length: 12 }, (_, at) => `${folder}cart-${at}`);

let consul: SingleServer;
let snapkeep: Snapkeep;
let page: Page;
let errors: string[] = [];
let before = "";

test.beforeAll(async ({ browser }) => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startSnapkeep({ CONSUL_HTTP_ADDR: consul.server.httpAddress });
  const storageState = await signUp(snapkeep);
  page = await (await browser.newContext({ baseURL: snapkeep.baseUrl, storageState })).newPage();
  errors = watchConsole(page);
  const target = consul.target();
  for (const name of names) await writeKey(target, name, `value of ${name}`);
  await writeKey(target, "checkout/config", "one");
  before = await take(page, { datacenter: "dc1" });
  await callConsul(target, "DELETE", `/v1/kv/${folder}?recurse`);
  await writeKey(target, "checkout/config", "two");
  await take(page, { datacenter: "dc1" });
});
test.afterAll(async () => {
  await page?.context().close();
  await snapkeep?.stop();
  await consul?.stop();
});

/** Focuses and presses a button with the keyboard. */
async function press(button: Locator): Promise<void> {
  await expect(button).toBeEnabled();
  const isFocused = () => button.evaluate((one) => one === document.activeElement);
  for (let step = 0; step < 80 && !(await isFocused()); step++) await page.keyboard.press("Tab");
  await expect(button).toBeFocused();
  await page.keyboard.press("Enter");
}

test("the page says first which folder was deleted, and where its keys still are", async () => {
  await page.goto("/comparisons");
  const summary = page.getByRole("region", { name: "Summary" });
  await expect(summary).toContainText(`${folder} lost all of its 12 keys after`);
  await expect(summary).toContainText(
    "12 keys were removed from dc1 in the last 24 h and are still missing.",
  );
  const missing = page.getByRole("region", { name: "Removed and still missing" });
  await expect(missing.getByRole("checkbox")).toBeChecked();
  await expect(missing).toContainText("12 of 12 keys, last in the snapshot of");
  await expect(page.getByRole("row", { name: /^\S+ to \S+ 0 ~1 −12 / })).toBeVisible();
  await expectGoodLooks(page, "what changed");
});

test("the live state is compared on request, as one more row", async () => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto("/comparisons");
  await writeKey(consul.target(), "checkout/new", "1");
  const row = page.getByRole("row", { name: / to now / });
  await expect(row).toContainText("not compared yet; reads dc1 once");
  await row.getByRole("button", { name: "Compare" }).click();
  await expect(row).toContainText("+1");
  await row.getByRole("link", { name: "Open the live comparison" }).click();
  await expect(page.getByRole("table", { name: "Record types" })).toBeVisible();
});

test("a deleted folder comes back by keyboard alone, from the page to the plan in three steps", async () => {
  await page.goto("/");
  await page.keyboard.press("g");
  await page.keyboard.press("c");
  await expect(page.getByRole("heading", { name: "What changed" })).toBeVisible();
  await press(page.getByRole("button", { name: "Restore keys…" }));
  await press(page.getByRole("button", { name: "Review changes" }));
  await expect(page.getByRole("heading", { name: "12 keys to create" })).toBeVisible();
  await expect(page.getByRole("main")).toContainText(before);
  const reason = page.getByLabel("Reason");
  while (!(await reason.evaluate((one) => one === document.activeElement))) await page.keyboard.press("Tab");
  await page.keyboard.type("deleted by mistake");
  await press(page.getByRole("button", { name: "Restore 12 keys in dc1" }));
  await expect(page.getByRole("heading", { name: "12 keys restored in dc1" })).toBeVisible();
  for (const name of names) expect(await readKey(consul.target(), name)).toBe(`value of ${name}`);
  // Keys written after the folder was deleted stay.
  expect(await readKey(consul.target(), "checkout/config")).toBe("two");

  await take(page, { datacenter: "dc1" });
  await page.goto("/comparisons");
  await expect(page.getByRole("region", { name: "Summary" })).toContainText(
    "No removed keys are missing in dc1",
  );
  expect(errors, "errors in the browser's console").toEqual([]);
});
