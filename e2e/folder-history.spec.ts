import type { Page } from "@playwright/test";
import type { AuditEntry } from "#core/platform/audit/contract.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { expectGoodLooks, laptop, phone } from "./support/accessible.ts";
import { stored, takeCompared } from "./support/acts.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { type Snapkeep, signUp, startSnapkeep } from "./support/snapkeep.ts";
import { signInAs } from "./support/users.ts";

test.describe.configure({ mode: "serial" });

const folder = "config/prod/orders/";
const neighbour = "config/prod/orders-admin/url";
const routes = ["a", "b", "c", "d", "e", "f"].map((name) => `routes/${name}`);

let consul: SingleServer;
let snapkeep: Snapkeep;
let page: Page;
let errors: string[] = [];

const write = (name: string, value: string) => writeKey(consul.target(), folder + name, value);
const findHistory = (reader = page) => reader.getByRole("region", { name: "History of the folder" });
const findStep = (text: string | RegExp) => findHistory().locator("ol > li").filter({ hasText: text });
const findRevertButton = (text: string) =>
  findStep(text).getByRole("button", { name: "Revert this folder to here…" });

async function countValueReads(): Promise<number> {
  const { rows } = await stored<{ rows: AuditEntry[] }>(page, "/api/v1/audit?limit=200");
  return rows.filter(({ action }) => action === "folder.values").length;
}

test.beforeAll(async ({ browser }) => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startSnapkeep({ CONSUL_HTTP_ADDR: consul.server.httpAddress });
  const storageState = await signUp(snapkeep);
  page = await (
    await browser.newContext({ baseURL: snapkeep.baseUrl, storageState, viewport: laptop })
  ).newPage();
  errors = watchConsole(page);
  await write("db/url", "postgres://orders-db:5432/orders");
  await write("db/password", "first secret");
  await write("flags/legacy-cart", "true");
  await write("log_level", "info");
  await writeKey(consul.target(), neighbour, "old");
  await takeCompared(page, "");
  for (const route of routes) await write(route, "on");
  await takeCompared(page, "orders 42");
  await takeCompared(page, "before orders 43");
  await write("db/url", "postgres://staging:5432/orders");
  await write("db/password", "second secret");
  await write("flags/new-checkout", "true");
  await callConsul(consul.target(), "DELETE", `/v1/kv/${folder}flags/legacy-cart`);
  await writeKey(consul.target(), neighbour, "new");
  await takeCompared(page, "deployed 43");
  await write("log_level", "debug");
});
test.afterEach(() => expect(errors, "errors in the browser's console").toEqual([]));
test.afterAll(async () => {
  await page?.context().close();
  await snapkeep?.stop();
  await consul?.stop();
});

test("each step names its keys, and only a click reads their values", async () => {
  await page.goto("/");
  const search = page.getByLabel("Find a key or folder");
  await search.fill("config/prod/orders");
  await search.press("Enter");
  await expect(findStep(/^Now/)).toContainText(/1 key changed.*since the .* snapshot.*log_level/);
  await expect(search).toHaveValue(folder);
  await expect(findStep("deployed 43").getByRole("link")).toHaveText([
    /Changed: db\/password/,
    /Changed: db\/url/,
    /Deleted: flags\/legacy-cart/,
    /Added: flags\/new-checkout/,
  ]);
  await expect(findHistory()).not.toContainText("orders-admin");
  await findStep("orders 42").getByRole("button", { name: "and 2 more" }).click();
  await expect(findStep("orders 42").getByRole("link")).toHaveCount(routes.length);
  expect(await countValueReads()).toBe(0);

  await findStep("deployed 43").getByRole("button", { name: "2 keys changed, 1 added, 1 deleted" }).click();
  await expect(findStep("deployed 43")).toContainText(
    "postgres://orders-db:5432/orders → postgres://staging:5432/orders",
  );
  await expect(findStep("deployed 43")).toContainText("Redacted");
  await expect(findHistory()).not.toContainText("secret");
  expect(await countValueReads()).toBe(1);
  await findStep(/^Now/).getByRole("button", { name: "1 key changed" }).click();
  await expect(findStep(/^Now/)).toContainText("info → debug");
  await write("log_level", "trace");
  await findHistory().getByRole("button", { name: "7 d" }).click();
  await expect(findStep(/^Now/)).toContainText("info → trace");
  expect(await countValueReads()).toBe(3);
  await expectGoodLooks(page, "a folder's history", [phone, laptop]);
});

test("a viewer sees the keys, but neither values nor buttons", async ({ browser }) => {
  const storageState = await signInAs(snapkeep, "reader", ["--role", "viewer"]);
  const viewer = await browser.newPage({ baseURL: snapkeep.baseUrl, storageState });
  await viewer.goto(`/?key=${folder}`);
  await expect(findHistory(viewer)).toContainText("flags/new-checkout");
  await expect(findHistory(viewer).locator("ol").getByRole("button")).toHaveText(["and 2 more"]);
  await viewer.close();
});

// Before any restore, because the snapshot that follows one would have this folder.
test("a folder that no snapshot has yet shows its own keys, and not those of its neighbour", async () => {
  await writeKey(consul.target(), "config/prod/order/url", "brand new");
  await page.goto("/?key=config/prod/order");
  await findStep(/^Now/).getByRole("button", { name: "1 key added" }).click();
  await expect(findStep(/^Now/)).toContainText("brand new");
  await expect(findHistory().locator("ol > li").last()).toContainText(/deployed 43.*No keys/);
});

test("the folder goes back to a step, its neighbour stays, and the restore stands between the steps", async () => {
  await page.goto(`/?key=${folder}`);
  await expect(async () => {
    await findRevertButton("orders 42").focus();
    await findRevertButton("before orders 43").focus();
    await expect(findStep("before orders 43")).toContainText("Reverts the 2 steps above", { timeout: 500 });
  }).toPass();
  await page.keyboard.press("Enter");
  await page.getByLabel("Reason").fill("smoke failed");
  expect(await readKey(consul.target(), `${folder}log_level`)).toBe("trace");
  await page.getByRole("button", { name: /in dc1$/ }).click();
  await expect(page.getByRole("button", { name: /^Undo/ })).toBeVisible();
  const names = ["log_level", "flags/legacy-cart", "flags/new-checkout"].map((name) => folder + name);
  const values = await Promise.all([...names, neighbour].map((key) => readKey(consul.target(), key)));
  expect(values).toEqual(["info", "true", null, "new"]);

  const restoreAddress = new URL(page.url()).pathname;
  await takeCompared(page, "");
  await page.goto(`/?key=${folder}`);
  await expect(findStep(/^Now/)).toContainText("Same as the");
  await expect(findStep("before orders 43")).toContainText("Same as now");
  await expect(findStep("includes the restore below")).toContainText("flags/legacy-cart");
  const restore = findStep(/reverted this folder to .*“smoke failed”/);
  await expect(restore.getByRole("link", { name: "Open restore" })).toHaveAttribute("href", restoreAddress);
  await expectGoodLooks(page, "a restore in a folder's history", [phone, laptop]);
  await page.getByRole("button", { name: "Back to the timeline" }).click();
  await expect(page.getByRole("region", { name: "Timeline" })).toBeVisible();
});

test("one change is undone, and a key that was written again since stays and is named", async () => {
  await write("routes/a", "off");
  await write("log_level", "warn");
  await page.goto(`/?key=${folder}`);
  await findStep("orders 42").getByRole("button", { name: "6 keys added" }).click();
  await findStep("orders 42").getByRole("button", { name: "Undo only this change…" }).click();
  await expect(page.getByText(/written again after this change.*routes\/a/)).toBeVisible();
  await page.getByLabel("Reason").fill("wrong routes");
  await page.getByRole("button", { name: /in dc1$/ }).click();
  await expect(page.getByRole("button", { name: /^Undo/ })).toBeVisible();
  const values = await Promise.all(
    ["log_level", ...routes].map((name) => readKey(consul.target(), folder + name)),
  );
  expect(values).toEqual(["warn", "off", null, null, null, null, null]);
});
