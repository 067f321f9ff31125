import path from "node:path";
import type { Page } from "@playwright/test";
import Database from "better-sqlite3";
import type { ChangesPage } from "#core/inspect/changes/contract.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { expectGoodLooks, expectGoodLooksOnPhone, laptop, phone } from "./support/accessible.ts";
import { send, stored, take, takeCompared } from "./support/acts.ts";
import { dc1Page, partsOf } from "./support/datacenter-page.ts";
import { findDifferences } from "./support/differences-page.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { type Snapkeep, signUp, startSnapkeep } from "./support/snapkeep.ts";

test.describe.configure({ mode: "serial" });

let consul: SingleServer;
let snapkeep: Snapkeep;
let page: Page;
let parts: ReturnType<typeof partsOf>;
let errors: string[] = [];
let ids: Record<"before" | "deploy" | "mixed", string>;

const deployed = ["shop/app.ini", "shop/cart/limit", "shop/gateway/timeout"];
const write = (keys: readonly string[], value: string) =>
  Promise.all(keys.map((key) => writeKey(consul.target(), key, value)));
const findRow = (name: RegExp) => parts.timeline.getByRole("listitem").filter({ hasText: name });
const selectRow = (name: RegExp) => findRow(name).getByRole("radio").click();

let beat = 0;
async function beatAndTake(note = ""): Promise<string> {
  beat += 1;
  await write(["heartbeats/a", "heartbeats/b", "cursors/mail", "shop/beats/a"], `beat ${beat}`);
  return take(page, { datacenter: "dc1", note });
}

test.beforeAll(async ({ browser }) => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startSnapkeep({
    CONSUL_HTTP_ADDR: consul.server.httpAddress,
    // A busy host would send a page without its data, and one test has no scripts to load it.
    SNAPKEEP_PAGE_WAIT_MS: "60000",
  });
  const storageState = await signUp(snapkeep);
  page = await (await browser.newContext({ baseURL: snapkeep.baseUrl, storageState })).newPage();
  parts = partsOf(page);
  errors = watchConsole(page);
  await write([...deployed, "search/limit", "security/smtp/password"], "good");
  for (let hour = 0; hour < 15; hour++) await beatAndTake();
  const before = await beatAndTake("before deploy 414");
  await write(deployed, "bad");
  const deploy = await beatAndTake("deploy 414");
  await write(["shop/cart/limit"], "hotfix");
  await write(["search/limit", "security/smtp/password"], "new");
  ids = { before, deploy, mixed: await beatAndTake() };
  await expect.poll(async () => (await stored<ChangesPage>(page, "/api/v1/changes")).waiting).toBe(0);
  // Only scheduled snapshots fold.
  const database = new Database(path.join(snapkeep.dataFolder, "snapkeep.db"));
  database.prepare(`UPDATE "Snapshot" SET "source" = 'schedule' WHERE "note" = ''`).run();
  database.close();
  for (const fact of ["schedule", "copy", "retention", "drill", "notified"])
    await send(page, "put", `/clusters/c-environment/not-needed/${fact}`, {});
});
test.beforeEach(() => page.setViewportSize(laptop));
test.afterEach(() => expect(errors, "errors in the browser's console").toEqual([]));
test.afterAll(async () => {
  await page?.context().close();
  await snapkeep?.stop();
  await consul?.stop();
});

test("a snapshot with the writes of several teams preselects nothing, and each of its lines only what it counts", async () => {
  await page.goto("/");
  await expect(findRow(/3 keys changed in search\/, security\/smtp\/ and 1 more/)).toContainText(
    /Latest\s*After/,
  );
  await expect(findRow(/“deploy 414”/)).toContainText("Before");
  await expect(parts.timeline).toContainText(
    "with only background writes in heartbeats/, cursors/ and 1 more",
  );
  await expect(parts.picked.getByRole("link", { name: "Review and undo…" })).not.toHaveAttribute(
    "href",
    /within/,
  );
  await parts.picked.getByRole("button", { name: /4 background writes/ }).click();
  await expect(parts.picked.getByRole("link", { name: "shop/beats/a Changed" })).toBeVisible();
  await expectGoodLooks(page, "a timeline with changes", [phone, laptop]);
  await parts.picked.getByRole("link", { name: "search/limit Changed" }).click();
  await expect(findDifferences(page).line("search/limit, Changed")).toHaveAttribute("aria-checked", "true");
  await expect(page.getByRole("button", { name: "Restore 1 key…" })).toBeVisible();
});

test("a row can't be selected before the scripts run, because the rail couldn't follow", async ({
  browser,
}) => {
  const storageState = await page.context().storageState();
  const reader = await browser.newPage({ baseURL: snapkeep.baseUrl, storageState, javaScriptEnabled: false });
  await reader.goto(dc1Page);
  await expect(partsOf(reader).timeline.getByRole("radio").first()).toBeDisabled();
  await reader.close();
});

test("a row stays selected while a slow browser hasn't applied the new address", async () => {
  await page.goto("/");
  await expect(findRow(/“deploy 414”/).getByRole("radio")).toBeEnabled();
  // The address changes, but Next.js doesn't hear of it.
  await page.evaluate(() => {
    history.replaceState = (_state, title, address) =>
      History.prototype.replaceState.call(history, history.state, title, address);
  });
  await selectRow(/“deploy 414”/);
  await page.waitForTimeout(500);
  await expect(findRow(/“deploy 414”/).getByRole("radio")).toBeChecked();
  await parts.picked.getByRole("link", { name: "Review and undo…" }).click();
  await expect(page).toHaveURL(new RegExp(`a=${ids.before}&.*changedIn=${ids.deploy}`));
  await expect(page.getByRole("button", { name: "Restore 2 keys…" })).toBeEnabled();
});

test("a search only filters the comparison with now", async () => {
  await page.goto(`/?key=shop/cart/&snapshot=${ids.before}`);
  await parts.picked.getByRole("link", { name: "Compare with now" }).click();
  await expect(findDifferences(page).search).toHaveValue("shop/cart/");
  await expect(page.getByText("Select what to restore")).toBeVisible();
});

test("a folder's history says what each snapshot changed, and asks which of several changes to undo", async () => {
  await page.goto("/?key=shop/cart/");
  const rows = findRow(/Changed between.*shop\/cart\/limit changed/);
  await expect(rows).toHaveCount(2);
  await expect(page.getByText("To undo a change, select its row.")).toBeVisible();
  await expect(parts.picked.getByRole("link", { name: "Review and undo…" })).toBeHidden();
  await expectGoodLooks(page, "a folder's history", [phone, laptop]);
  await rows.last().getByRole("radio").click();
  await parts.picked.getByRole("link", { name: "Review and undo…" }).click();
  await expect(findDifferences(page).line("shop/cart/limit, Changed")).toHaveAttribute(
    "aria-checked",
    "false",
  );
});

test("on a phone, nothing starts selected, and a tap opens the change as a sheet", async () => {
  await page.setViewportSize(phone);
  await page.goto("/");
  await expect(parts.timeline.getByRole("radio", { checked: true })).toHaveCount(0);
  await expect(parts.picked).toBeHidden();
  await selectRow(/“deploy 414”/);
  await expect(page.getByRole("dialog").getByRole("link", { name: "Review and undo…" })).toBeInViewport();
  await expectGoodLooksOnPhone(page, "the sheet of a change");
  await page.keyboard.press("Escape");
  await expect(parts.picked).toBeHidden();
});

test("a deploy of three keys is undone with five clicks and a reason, and its hotfix stays", async () => {
  let clicks = 0;
  await page.exposeFunction("countClick", () => clicks++);
  await page.addInitScript("addEventListener('pointerdown', () => countClick(), true)");
  await page.goto("/");
  await selectRow(/3 keys changed in shop\//);
  const everything = parts.picked.getByRole("link", { name: "Restore everything…" });
  await expect(everything).toHaveAttribute("href", `/restores/new?snapshot=${ids.deploy}`);
  await expect(findRow(/before deploy 414/)).toContainText(/Only background writes.*Before/);
  await parts.picked.getByRole("link", { name: "Review and undo…" }).click();
  await expect(page.getByText(/may include other teams' writes/)).toBeVisible();
  await page.getByRole("button", { name: "Restore 2 keys…" }).click();
  await page.getByLabel("Reason").click();
  await page.keyboard.insertText("bad deploy");
  await page.getByRole("button", { name: "Restore 2 keys in dc1" }).click();
  await expect(page.getByRole("heading", { name: "2 keys restored in dc1" })).toBeVisible();
  await expect(page.getByRole("main")).not.toContainText("(differences)");

  expect(clicks).toBe(5);
  const keys = [...deployed, "shop/beats/a", "security/smtp/password"];
  expect(await Promise.all(keys.map((key) => readKey(consul.target(), key)))).toEqual([
    "good",
    "hotfix",
    "good",
    `beat ${beat}`,
    "new",
  ]);
});

test("the snapshot after that undo doesn't suggest reverting it", async () => {
  await takeCompared(page, "after the undo");
  await page.goto("/");
  await expect(parts.picked).toContainText("A restore ran between these snapshots.");
  const undo = parts.picked.getByRole("link", { name: "Review and undo…" });
  await expect(undo).toHaveAttribute("data-variant", "default");
  await expectGoodLooks(page, "the change of a restore", [laptop]);
  await undo.click();
  await expect(page.getByText("Select what to restore")).toBeVisible();
});

test("neither does its folder, nor that folder's history", async () => {
  await page.goto("/");
  await parts.picked.getByRole("list", { name: "What changed" }).getByRole("link").first().click();
  await expect(page.getByText("Select what to restore")).toBeVisible();
  await page.goto("/?key=shop/");
  await parts.timeline.getByRole("radio").first().click();
  await expect(parts.picked).toContainText("A restore ran between these snapshots.");
  const undo = parts.picked.getByRole("link", { name: "Review and undo…" });
  await expect(undo).toHaveAttribute("data-variant", "default");
  await expectGoodLooks(page, "a restore in a folder's history", [laptop]);
  await undo.click();
  await expect(page.getByText(/^No keys are preselected/)).toBeVisible();
  await expect(page.getByText("Select what to restore")).toBeVisible();
});

test("a change outlives its snapshots, and says why it can't be undone", async () => {
  for (const id of [ids.before, ids.deploy]) await send(page, "delete", `/snapshots/${id}`, {});
  await page.goto("/");
  await selectRow(/3 keys changed in shop\/.*snapshot is gone/);
  await expect(parts.picked).toContainText("shop/gateway/timeout");
  await expect(parts.picked.getByRole("button", { name: "Review and undo…" })).toHaveAccessibleDescription(
    /was deleted/,
  );
  await expect(parts.picked.getByText("Restore everything…")).toBeHidden();
});

test("if defaults have replaced deleted keys, the page doesn't suggest deleting them again", async () => {
  await callConsul(consul.target(), "DELETE", "/v1/kv/search/limit");
  await takeCompared(page, "the accident");
  await write(["search/limit"], "default");
  await takeCompared(page, "the restart");
  await page.goto("/");
  await selectRow(/search\/limit added/);
  const undo = parts.picked.getByRole("link", { name: "Review and undo…" });
  await expect(parts.picked).toContainText("undoing it deletes them");
  await expect(undo).toHaveAttribute("data-variant", "default");
  await selectRow(/search\/limit deleted/);
  await expect(parts.picked).toContainText("may have written its defaults");
  await undo.click();
  await findDifferences(page).line("search/limit, Changed").click();
  await expect(findDifferences(page).value).toContainText(/Removed: default.*Added: new/);
});
