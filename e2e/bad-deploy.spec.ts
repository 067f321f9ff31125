import type { Locator, Page } from "@playwright/test";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { expectGoodLooks } from "./support/accessible.ts";
import { chooseAction, ended, send, takeCompared } from "./support/acts.ts";
import { partsOf } from "./support/datacenter-page.ts";
import { findDifferences } from "./support/differences-page.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { makeRemoteOnly } from "./support/remote-only.ts";
import { type Snapkeep, signUp, startSnapkeep } from "./support/snapkeep.ts";
import { signInAs } from "./support/users.ts";

let consul: SingleServer;
let snapkeep: Snapkeep;
let page: Page;
let parts: ReturnType<typeof partsOf>;
let errors: string[] = [];

test.beforeAll(async ({ browser }) => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startSnapkeep({ CONSUL_HTTP_ADDR: consul.server.httpAddress });
  const storageState = await signUp(snapkeep);
  page = await (await browser.newContext({ baseURL: snapkeep.baseUrl, storageState })).newPage();
  parts = partsOf(page);
  errors = watchConsole(page);
});
test.beforeEach(() => page.setViewportSize({ width: 1440, height: 900 }));
test.afterEach(() => expect(errors, "errors in the browser's console").toEqual([]));
test.afterAll(async () => {
  await page?.context().close();
  await snapkeep?.stop();
  await consul?.stop();
});

async function deploy(value: string, Protocol: string): Promise<void> {
  for (let n = 0; n < 260; n++) await writeKey(consul.target(), `web/config/${n}`, value);
  for (let n = 0; n < 20; n++)
    await callConsul(consul.target(), "PUT", "/v1/config", {
      Kind: "service-defaults",
      Name: `web-${n}`,
      Protocol,
    });
}

/** Presses Tab until the element has the focus. */
async function tabTo(target: Locator, key = "Tab"): Promise<void> {
  await expect(target).toBeEnabled();
  for (let presses = 0; presses < 80; presses++) {
    if (await target.evaluate((element) => element === document.activeElement)) break;
    await page.keyboard.press(key);
  }
  await expect(target).toBeFocused();
}

let clicks = 0;

test.describe.configure({ mode: "serial" });

test("a bad deploy is undone with six clicks and a reason, and other writes stay", {
  tag: "@long",
}, async () => {
  await deploy("good", "http");
  await writeKey(consul.target(), "billing/password", "old");
  const before = await takeCompared(page, "before the deploy");
  await deploy("bad", "tcp");
  await writeKey(consul.target(), "billing/password", "rotated");
  await writeKey(consul.target(), "orders/1", "new");
  const after = await takeCompared(page, "after the deploy");
  await writeKey(consul.target(), "web/config/99", "hotfix");
  await page.exposeFunction("countClick", () => clicks++);
  await page.addInitScript("addEventListener('pointerdown', () => countClick(), true)");

  await page.goto(`/?snapshot=${after}&row=${after}`);
  await parts.picked.getByRole("link", { name: "Review and undo…" }).click();
  await expect(page).toHaveURL(new RegExp(`a=${before}`));
  const { readLines, line, checkbox } = findDifferences(page);
  await expect
    .poll(readLines)
    .toEqual([
      "Changed or deleted, 280",
      "billing/password, Changed",
      "web/config/, 259 changed",
      "Config entries, 20 changed",
      "Added, 1",
      "orders/1, Added",
      "Written again since, 1",
      "web/config/99, Changed",
    ]);
  await checkbox("web/config/").check();
  await expect(page.getByText("259 of 282 selected")).toBeVisible();
  await checkbox("Config entries").check();
  await expect(line("Changed or deleted")).toHaveAttribute("aria-checked", "mixed");
  await expect(page.getByText("279 of 282 selected")).toBeVisible();
  await expectGoodLooks(page, "the list of what differs");
  await page.getByRole("button", { name: "Restore 259 keys and 20 records…" }).click();
  await expect(page.getByText('1 key that the change added stays in Consul: "orders/1".')).toBeVisible();
  await page.getByLabel("Reason").click();
  await page.keyboard.insertText("bad deploy");
  await page.getByRole("button", { name: "Restore 279 keys and records in dc1" }).click();
  await expect(page.getByRole("heading", { name: "279 keys and records restored in dc1" })).toBeVisible();

  expect(clicks).toBe(6);
  const read = (path: string) => callConsul(consul.target(), "GET", path);
  expect(await read("/v1/kv/web/?recurse")).toMatchObject([
    ...Array(259).fill({ Value: btoa("good") }),
    { Value: btoa("hotfix") },
  ]);
  expect(await readKey(consul.target(), "billing/password")).toBe("rotated");
  expect(await read("/v1/config/service-defaults")).toMatchObject(Array(20).fill({ Protocol: "http" }));
  expect(await readKey(consul.target(), "orders/1")).toBe("new");
  await page.goto("/audit");
  await expect(page.getByRole("main")).toContainText(
    "restored 259 keys and 20 records, including web/config/ in dc1",
  );
});

test("a bad deploy is undone with only the keyboard, and a hotfix and a deselected key stay", {
  tag: "@long",
}, async () => {
  const keys = ["api/host", "api/port", "api/timeout", "api/zone"];
  const writeAll = (value: string) => Promise.all(keys.map((key) => writeKey(consul.target(), key, value)));
  await writeAll("good");
  await takeCompared(page, "before the second deploy");
  await writeAll("bad");
  await takeCompared(page, "after the second deploy");
  await writeKey(consul.target(), "api/zone", "hotfix");
  clicks = 0;

  await page.goto("/");
  await tabTo(parts.timeline.getByRole("radio").first());
  await expect(parts.picked.getByRole("link", { name: "Review and undo…" })).toBeHidden();
  await page.keyboard.press("Space");
  await tabTo(parts.picked.getByRole("link", { name: "Review and undo…" }));
  await page.keyboard.press("Enter");
  const { tree, line, value } = findDifferences(page);
  await expect(line("api/host, Changed")).toHaveAttribute("aria-selected", "true");
  await expect(line("api/zone, Changed")).toHaveAttribute("aria-checked", "false");
  await tabTo(tree);
  for (const key of ["ArrowUp", "Space", "ArrowDown", "ArrowDown"]) await page.keyboard.press(key);
  await expect(value).toContainText(/api\/port.*Removed: bad.*Added: good/);
  await page.keyboard.press("Space");
  await tabTo(page.getByRole("button", { name: "Restore 2 keys…" }), "Shift+Tab");
  await page.keyboard.press("Enter");
  await expect(page.getByLabel("Reason")).toBeVisible();
  await page.goBack();
  await expect(line("api/port, Changed")).toHaveAttribute("aria-checked", "false");
  await page.goForward();
  await tabTo(page.getByLabel("Reason"));
  await page.keyboard.insertText("bad deploy");
  await tabTo(page.getByRole("button", { name: "Restore 2 keys in dc1" }));
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { name: "2 keys restored in dc1" })).toBeVisible();

  expect(clicks).toBe(0);
  const values = await Promise.all(keys.map((key) => readKey(consul.target(), key)));
  expect(values).toEqual(["good", "bad", "good", "hotfix"]);
});

test("a filter keeps the selection, a long folder loads while scrolling, and its last row is restored alone", {
  tag: "@long",
}, async () => {
  const writes = Array.from({ length: 700 }, (_, n) => `long/list/${String(n).padStart(3, "0")}`);
  const writeAll = async (value: string) => {
    for (let start = 0; start < writes.length; start += 50) {
      const operations = writes
        .slice(start, start + 50)
        .map((Key) => ({ KV: { Verb: "set", Key, Value: btoa(value) } }));
      await callConsul(consul.target(), "PUT", "/v1/txn", operations);
    }
  };
  await writeAll("good");
  const snapshotId = await takeCompared(page, "with the long folder");
  await writeAll("bad");
  await page.goto(`/comparisons?a=${snapshotId}&b=live`);
  const { tree, lines, line, checkbox, search } = findDifferences(page);
  await expect(page.getByText("Select what to restore")).toBeVisible();
  await checkbox("long/list/").check();
  // Until the filter has arrived, the folder's checkbox stands above all 700 rows, and must not change them.
  let releaseFilter = () => {};
  const isReleased = new Promise<void>((resolve) => (releaseFilter = resolve));
  await page.route("**/outline?*", (route) => isReleased.then(() => route.continue()), { times: 1 });
  await search.fill("long/list/00");
  await checkbox("long/list/").click();
  releaseFilter();
  await expect(page.getByText("690 selected are filtered out")).toBeVisible();
  await checkbox("long/list/").uncheck();
  await expect(page.getByRole("button", { name: "Restore 690 keys…" })).toBeVisible();

  await search.fill("");
  await line("long/list/, 700 changed").click();
  await expect(async () => {
    await tree.press("End");
    await expect(line("long/list/699")).toHaveAttribute("aria-selected", "true", { timeout: 500 });
  }).toPass();
  expect(await lines.count()).toBeLessThan(60);
  await checkbox("long/list/699").uncheck();
  await expect(page.getByRole("button", { name: "Restore 689 keys…" })).toBeVisible();
  // All rows, none, and the last one.
  for (const key of ["Home", "Space", "Space", "End", "Space"]) await tree.press(key);
  await page.getByRole("button", { name: "Restore 1 key…" }).click();
  await expect(page.getByRole("heading", { name: "1 key to update" })).toBeVisible();
  await expect(page.getByRole("main")).toContainText("long/list/699");
});

test("a folder includes its subfolders, and a selection stays after a reload, and in the next comparison without what was written since", {
  tag: "@long",
}, async () => {
  const keys = ["cart/limit", "cart/ttl", "gateway/retries", "gateway/timeout", "port"].map(
    (key) => `store/${key}`,
  );
  const writeAll = (value: string) => Promise.all(keys.map((key) => writeKey(consul.target(), key, value)));
  await writeAll("good");
  const snapshotId = await takeCompared(page, "with the store");
  await writeAll("bad");
  await page.goto(`/comparisons?a=${snapshotId}&b=live`);
  const { checkbox } = findDifferences(page);
  const restoreButton = page.getByRole("button", { name: /^Restore( \d+ keys?)?…$/ });
  await expect(restoreButton).toHaveText("Restore…");
  await expect(() => checkbox("store/").check()).toPass();
  await checkbox("store/cart/ttl").uncheck();
  await expect(restoreButton).toHaveText("Restore 4 keys…");

  await page.reload();
  await expect(restoreButton).toHaveText("Restore 4 keys…");
  await expect(checkbox("store/cart/ttl")).not.toBeChecked();
  const storedText = await page.evaluate(() => JSON.stringify([{ ...sessionStorage }, { ...localStorage }]));
  expect(storedText).toContain("snapkeep.compare.selection");
  expect(storedText).not.toMatch(/store|cart/);

  // This key takes the ID of another one.
  await writeKey(consul.target(), "store/a", "new");
  await chooseAction(page, "Compare again");
  await expect(checkbox("store/a")).not.toBeChecked();
  await expect(restoreButton).toHaveText("Restore 4 keys…");
  await expect(checkbox("store/cart/ttl")).not.toBeChecked();
  await expect(page.getByText("no longer selected")).toHaveCount(0);

  await checkbox("store/a").check();
  await writeKey(consul.target(), "store/port", "hotfix");
  await chooseAction(page, "Compare again");
  await expect(page.getByText("1 row is no longer selected.")).toBeVisible();
  await expect(checkbox("store/port")).not.toBeChecked();
  await expect(checkbox("store/a")).toBeChecked();
  await expect(page.getByRole("button", { name: "Restore 3 keys, delete 1…" })).toBeVisible();

  // Snapkeep keeps twelve comparisons, so these replace the one on the page.
  const sides = { a: { snapshotId }, b: { clusterId: "c-environment", datacenter: "dc1" } };
  for (let count = 0; count < 12; count++)
    await ended(page, `/comparisons/${(await send<{ id: string }>(page, "post", "/comparisons", sides)).id}`);
  await chooseAction(page, "Compare again");
  await expect(page.getByText("4 rows are no longer selected.")).toBeVisible();
  await expect(restoreButton).toHaveText("Restore…");
  await expect(checkbox("store/cart/")).not.toBeChecked();
  await expectGoodLooks(page, "a selection that could not be kept");
});

test("comparing again doesn't select a hotfix or a new difference", { tag: "@long" }, async () => {
  const write = (key: string, value: string) => writeKey(consul.target(), `mail/${key}`, value);
  for (const key of ["host", "port", "user"]) await write(key, "good");
  const snapshotId = await takeCompared(page, "with mail");
  for (const key of ["host", "port"]) await write(key, "bad");
  await page.goto(`/comparisons?a=${snapshotId}&b=live`);
  await expect(() => findDifferences(page).checkbox("mail/").check()).toPass();
  await expect(page.getByRole("button", { name: "Restore 2 keys…" })).toBeVisible();
  for (const key of ["port", "user"]) await write(key, "hotfix");
  await chooseAction(page, "Compare again");
  await expect(page.getByText("1 row is no longer selected.")).toBeVisible();
  await expect(page.getByRole("button", { name: "Restore 1 key…" })).toBeVisible();
  await expect(findDifferences(page).checkbox("mail/host")).toBeChecked();
});

test("a selection that the user has left doesn't come back with the next link", {
  tag: "@long",
}, async () => {
  const writeBoth = (value: string) =>
    Promise.all(["left/a", "left/b"].map((key) => writeKey(consul.target(), key, value)));
  await writeBoth("good");
  const snapshotId = await takeCompared(page, "before leaving");
  await writeBoth("bad");
  for (const key of ["left/a", "left/b"]) {
    await page.goto(`/comparisons?a=${snapshotId}&b=live`);
    const checkbox = findDifferences(page).checkbox(key);
    await expect(() => checkbox.check()).toPass();
    await expect(page.getByRole("button", { name: "Restore 1 key…" })).toBeVisible();
  }
});

test("a viewer sees the sizes of a difference, and nothing to select", { tag: "@long" }, async ({
  browser,
}) => {
  await writeKey(consul.target(), "viewed/port", "80");
  const a = await takeCompared(page, "before the viewer");
  await writeKey(consul.target(), "viewed/port", "8080");
  const b = await takeCompared(page, "after the viewer");
  const storageState = await signInAs(snapkeep, "reader", ["--role", "viewer"]);
  const context = await browser.newContext({ baseURL: snapkeep.baseUrl, storageState });
  const viewer = await context.newPage();
  await viewer.goto(`/comparisons?a=${a}&b=${b}&restore=true`);
  await expect(findDifferences(viewer).value).toContainText(
    /You can't view values.*Size: 4 B at .*, 2 B in the/,
  );
  await expect(viewer.getByRole("main").getByRole("checkbox")).toHaveCount(0);
  await expect(viewer.getByRole("button", { name: "Restore…" })).toHaveAttribute("aria-disabled", "true");
  await context.close();
});

test("a snapshot's changes wait for the user if an archive would have to be downloaded", {
  tag: "@long",
}, async () => {
  const previous = await takeCompared(page, "only at its destinations");
  await writeKey(consul.target(), "viewed/port", "8443");
  const id = await takeCompared(page, "local");
  await makeRemoteOnly(page, snapkeep, previous);
  await page.goto(`/snapshots/${id}?tab=changes`);
  await expect(page.getByRole("button", { name: "Download and compare" })).toBeEnabled();
  await expect(page.getByRole("row", { name: "Keys 0 1 0" })).toBeVisible();
  await expect(page.getByText("Comparing the snapshots…")).toBeHidden();
  await expect(page.getByRole("tree")).toBeHidden();
});
