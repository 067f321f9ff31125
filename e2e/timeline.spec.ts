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
let ids: Record<"earlier" | "before" | "deploy" | "mixed", string>;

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
  for (let hour = 0; hour < 14; hour++) await beatAndTake();
  const earlier = await beatAndTake();
  const before = await beatAndTake("before deploy 414");
  await write(deployed, "bad");
  const deploy = await beatAndTake("deploy 414");
  await write(["shop/cart/limit"], "hotfix");
  await write(["search/limit", "security/smtp/password"], "new");
  ids = { earlier, before, deploy, mixed: await beatAndTake() };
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

test("the page opens with the latest snapshot, and only shows its change once the user selects the row", async () => {
  const undo = parts.picked.getByRole("link", { name: "Review and undo…" });
  for (const address of [`/?snapshot=${ids.mixed}`, "/"]) {
    await page.goto(address);
    await expect(parts.picked.getByRole("link", { name: "Details" })).toHaveAttribute(
      "href",
      `/snapshots/${ids.mixed}`,
    );
    await expect(page.getByText("To undo a change, select its row.")).toBeVisible();
    await expect(undo).toBeHidden();
  }
  await expect(parts.picked).not.toContainText("A full restore discards");
  await expectGoodLooks(page, "a datacenter without a selected row", [laptop]);
  const latest = parts.timeline.getByRole("radio").first();
  await expect(latest).toBeEnabled();
  await latest.press("Space");
  await expect(undo).toBeVisible();
  await page.reload();
  await expect(undo).toBeVisible();
});

test("a snapshot with the writes of several teams preselects nothing, and each of its lines only filters", async () => {
  await page.goto("/");
  await selectRow(/1 key changed in search\//);
  await expect(findRow(/1 key changed in search\/, 1 in security\/smtp\/, 1 in shop\/cart\//)).toContainText(
    /Latest\s*After/,
  );
  await expect(findRow(/“deploy 414”/)).toContainText("Before");
  await expect(parts.timeline).toContainText(
    "with only background writes in heartbeats/, cursors/ and 1 more",
  );
  await parts.picked.getByRole("button", { name: /4 background writes/ }).click();
  await expect(parts.picked.getByRole("link", { name: "shop/beats/a Changed" })).toBeVisible();
  await expectGoodLooks(page, "a timeline with changes", [phone, laptop]);
  await parts.picked.getByRole("link", { name: "search/limit Changed" }).click();
  const { readLines, checkbox } = findDifferences(page);
  await expect.poll(readLines).toEqual(["Changed or deleted, 1", "search/limit, Changed"]);
  await expect(page.getByText("Select what to restore")).toBeVisible();
  await checkbox("Changed or deleted").check();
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
  await expect(page.getByRole("heading", { level: 1 })).toContainText("1 key changed in shop/");
});

test("a search only filters the comparison with now", async () => {
  await page.goto(`/?key=shop/car&snapshot=${ids.before}`);
  await parts.picked.getByRole("link", { name: "Compare with now" }).click();
  await expect(findDifferences(page).search).toHaveValue("shop/car");
  await expect(page.getByText("Select what to restore")).toBeVisible();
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

test("an undo starts with the change's own keys, and folds all other differences", async () => {
  await page.goto(`/?snapshot=${ids.deploy}&row=${ids.deploy}`);
  await parts.picked.getByRole("link", { name: "Review and undo…" }).click();
  const { readLines, line, checkbox, tree } = findDifferences(page);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(
    /^Undo “1 key changed in shop\/, 1 in shop\/cart\/, 1 in shop\/gateway\/” \(.*\d\d:\d\d\)$/,
  );
  await expect
    .poll(readLines)
    .toEqual([
      "Changed or deleted, 2",
      "shop/, 2 changed",
      "shop/gateway/timeout, Changed",
      "shop/app.ini, Changed",
      "Written again since, 5",
      "cursors/mail, Changed",
      "heartbeats/, 2 changed",
      "heartbeats/a, Changed",
      "heartbeats/b, Changed",
      "shop/, 2 changed",
      "shop/beats/a, Changed",
      "shop/cart/limit, Changed",
      "Other differences, 2",
    ]);
  await expect(tree.getByRole("treeitem", { checked: true })).toHaveCount(0);
  await expectGoodLooks(page, "the undo of a change", [phone, laptop]);
  await checkbox("Other differences").check();
  await expect(page.getByRole("button", { name: "Restore 2 keys…" })).toBeVisible();
  await expect(line("Changed or deleted")).toHaveAttribute("aria-checked", "false");
  for (const key of ["End", "Space", "ArrowRight"]) await tree.press(key);
  await expect(line("Other differences")).toHaveAttribute("aria-expanded", "true");
  await expect(line("search/limit, Changed")).toHaveAttribute("aria-checked", "false");
  await line("Other differences").click();
  await expect(line("search/limit, Changed")).toBeHidden();
});

test("a snapshot inside a folded row can be undone, too", async () => {
  await page.goto("/");
  await parts.timeline
    .getByRole("button", { name: /with only background writes/ })
    .first()
    .click();
  await findRow(/Only background writes/)
    .getByRole("radio")
    .nth(1)
    .click();
  await parts.picked.getByRole("link", { name: "Review and undo…" }).click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(/^Undo the .* change$/);
  await findDifferences(page).checkbox("Written again since").check();
  await expect(page.getByRole("button", { name: "Restore 4 keys…" })).toBeVisible();
});

test("a deploy of three keys is undone with six clicks and a reason, and its hotfix stays", async () => {
  let clicks = 0;
  await page.exposeFunction("countClick", () => clicks++);
  await page.addInitScript("addEventListener('pointerdown', () => countClick(), true)");
  await page.goto("/");
  await selectRow(/1 key changed in shop\//);
  const everything = parts.picked.getByRole("link", { name: "Restore everything…" });
  await expect(everything).toHaveAttribute("href", `/restores/new?snapshot=${ids.deploy}`);
  await expect(findRow(/before deploy 414/)).toContainText(/Only background writes.*Before/);
  await parts.picked.getByRole("link", { name: "Review and undo…" }).click();
  await expect(page.getByText(/May include other teams' writes/)).toBeVisible();
  await findDifferences(page).checkbox("Changed or deleted").check();
  await page.getByRole("button", { name: "Restore 2 keys…" }).click();
  await page.getByLabel("Reason").click();
  await page.keyboard.insertText("bad deploy");
  await page.getByRole("button", { name: "Restore 2 keys in dc1" }).click();
  await expect(page.getByRole("heading", { name: "2 keys restored in dc1" })).toBeVisible();
  await expect(page.getByRole("main")).not.toContainText("(differences)");

  expect(clicks).toBe(6);
  const keys = [...deployed, "shop/beats/a", "security/smtp/password"];
  expect(await Promise.all(keys.map((key) => readKey(consul.target(), key)))).toEqual([
    "good",
    "hotfix",
    "good",
    `beat ${beat}`,
    "new",
  ]);
});

test("the snapshot after that undo warns of reverting it", async () => {
  await page.goto("/");
  await selectRow(/changed in shop\/.*after a restore/);
  await expect(parts.picked).toContainText("A restore ran between these snapshots.");
  const undo = parts.picked.getByRole("link", { name: "Review and undo…" });
  await expectGoodLooks(page, "the change of a restore", [laptop]);
  await undo.click();
  await expect(page.getByText("Select what to restore")).toBeVisible();
});

test("a change outlives its snapshots, and is then compared with the nearest earlier one", async () => {
  await write(["shop/app.ini"], "bad");
  await takeCompared(page, "bad again");
  const undo = parts.picked.getByRole("link", { name: "Review and undo…" });
  const { readLines } = findDifferences(page);
  await send(page, "delete", `/snapshots/${ids.before}`, {});
  await page.goto("/");
  await selectRow(/“deploy 414”/);
  await expect(parts.picked).toContainText("this is the nearest earlier one");
  await expect(undo).toHaveAttribute("href", new RegExp(`a=${ids.earlier}&`));
  await undo.click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(/^\d+ differences since the/);
  await expect(page.getByText(/so this list can also have earlier writes/)).toBeVisible();
  await expect
    .poll(async () => (await readLines()).slice(0, 2))
    .toEqual(["Deleted or changed, 1", "shop/app.ini, Changed"]);
  await expectGoodLooks(page, "an undo without the snapshot before its change", [phone, laptop]);

  await send(page, "delete", `/snapshots/${ids.deploy}`, {});
  await page.goto("/");
  await selectRow(/1 key changed in shop\/.*snapshot is gone/);
  await expect(parts.picked).toContainText("shop/gateway/timeout");
  await expect(parts.picked.getByText("Restore everything…")).toBeHidden();
  await undo.click();
  await expect(page.getByText(/can't tell the change from later writes/)).toBeVisible();
  await expect.poll(async () => (await readLines())[1]).toMatch(/^shop\//);
  await expect(page.getByText("Select what to restore")).toBeVisible();
});

test("if defaults have replaced deleted keys, the page warns of deleting them again", async () => {
  await callConsul(consul.target(), "DELETE", "/v1/kv/search/limit");
  await takeCompared(page, "the accident");
  await write(["search/limit"], "default");
  await takeCompared(page, "the restart");
  await page.goto("/");
  await selectRow(/search\/limit added/);
  const undo = parts.picked.getByRole("link", { name: "Review and undo…" });
  await expect(parts.picked).toContainText("undoing it deletes them");
  await selectRow(/search\/limit deleted/);
  await expect(parts.picked).toContainText("may have written its defaults");
  await undo.click();
  await findDifferences(page).line("search/limit, Changed").click();
  await expect(findDifferences(page).value).toContainText(/Removed: default.*Added: new/);
});
