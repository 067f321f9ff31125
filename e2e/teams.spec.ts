import { readdirSync } from "node:fs";
import path from "node:path";
import type { Page } from "@playwright/test";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { readKey, writeKey } from "#testing/consul-http.ts";
import { listEndpoints } from "#testing/endpoints.ts";
import { askRecords } from "#testing/test-records.ts";
import { expectGoodLooks, laptop, phone } from "./support/accessible.ts";
import { takeCompared } from "./support/acts.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { type Snapkeep, signUp, startSnapkeep } from "./support/snapkeep.ts";
import { signInAs } from "./support/users.ts";

test.describe.configure({ mode: "serial" });

const folder = "config/orders/";
const buildConfig = (max: number, ttl: number): string =>
  `pool:\n  min: 1\n  max: ${max}\nretries: 3\ncache:\n  size: 100\n  ttl: ${ttl}\n`;

let consul: SingleServer;
let snapkeep: Snapkeep;
let page: Page;
let adminPage: Page;
/** Every response of the member's browser. What belongs to the sibling team has a mark. */
const responses: Promise<string>[] = [];

test.beforeAll(async ({ browser }) => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startSnapkeep({ CONSUL_HTTP_ADDR: consul.server.httpAddress });
  adminPage = await browser.newPage({
    baseURL: snapkeep.baseUrl,
    storageState: await signUp(snapkeep),
  });
  const deploy = async (values: Record<string, string>) => {
    for (const [key, value] of Object.entries(values)) await writeKey(consul.target(), key, value);
    await takeCompared(adminPage, "MARKED note");
  };
  await deploy({
    [`${folder}app.yml`]: buildConfig(40, 60),
    [`${folder}level`]: "info",
    "flags/orders/cart": "on",
  });
  await deploy({ [`${folder}app.yml`]: buildConfig(4, 0), "config/orders-admin/MARKED": "MARKED" });
  await deploy({ [`${folder}level`]: "debug" });
  const role = ["--role", "folder", "--cluster", "default", "--datacenter", "dc1"];
  const storageState = await signInAs(snapkeep, "maria", [
    ...role,
    "--folder",
    folder,
    "--folder",
    "flags/orders/",
  ]);
  page = await browser.newPage({ baseURL: snapkeep.baseUrl, storageState, viewport: laptop });
  page.on("response", (response) => {
    if (!response.url().includes("/_next/")) responses.push(response.text().catch(() => ""));
  });
});
test.afterEach(async () =>
  expect((await Promise.all(responses)).join()).not.toMatch(/MARKED|orders-admin|ops-primary/),
);
test.afterAll(async () => {
  await page?.close();
  await adminPage?.close();
  await snapkeep?.stop();
  await consul?.stop();
});

test("a member finds a changed line, and undoes only that change with three clicks", async () => {
  const errors = watchConsole(page);
  await page.goto("/");
  await expect(page.getByRole("link", { name: folder })).toHaveAttribute("aria-current", "page");
  const step = page.locator("ol > li").filter({ hasText: "app.yml" }).first();
  await step.getByRole("button", { name: "1 key changed" }).click();
  await expect(step).toContainText(/pool:.*min: 1.*max: 40 → 4.*cache:.*ttl: 60 → 0/);
  await expectGoodLooks(page, "a member's folder", [phone, laptop]);
  const revert = page.getByRole("button", { name: "Revert this folder to here…" }).first();
  const overlapPx = await revert.evaluate((button) => {
    button.style.fontSize = "24px";
    const neighborEnd = button.previousElementSibling?.getBoundingClientRect().right ?? Number.NaN;
    return neighborEnd - button.getBoundingClientRect().left;
  });
  expect(overlapPx, "with large text").toBeLessThanOrEqual(0);
  await step.getByRole("button", { name: "Undo only this change…" }).click();
  const dialog = page.getByRole("dialog");
  await expect(dialog.getByLabel("Reason")).toBeFocused();
  await dialog.getByLabel("Reason").fill("the pool is too small");
  await dialog.getByRole("button", { name: "Revert 1 key" }).click();
  await expect(dialog).toContainText("The keys were reverted.");
  expect(await readKey(consul.target(), `${folder}app.yml`)).toBe(buildConfig(40, 60));
  expect(await readKey(consul.target(), `${folder}level`)).toBe("debug");
  await expect(page.getByText("maria restored 1 key here")).toBeVisible();

  await page.goto("/account");
  await expect(page.getByRole("main")).toContainText(
    `${folder} in default/dc1, flags/orders/ in default/dc1`,
  );
  expect(errors).toEqual([]);
});

test("a member undoes one of two fresh edits with four clicks, and reads what was kept", async () => {
  const errors = watchConsole(page);
  await page.goto("/folders?folder=flags/orders/new/");
  await expect(page.getByText("This folder has no keys yet.")).toBeVisible();
  errors.length = 0;
  await takeCompared(adminPage, "MARKED note");
  await writeKey(consul.target(), "flags/orders/cart", "broken");
  await writeKey(consul.target(), "flags/orders/banner", "wanted");
  await page.goto("/folders?folder=flags/orders/");
  await page.getByRole("button", { name: "1 key changed, 1 added" }).click();
  await page.getByRole("button", { name: "Undo these changes…" }).click();
  const dialog = page.getByRole("dialog");
  await expect(dialog.getByLabel("Reason")).toBeFocused();
  await page.keyboard.type("the cart is broken");
  await expect(dialog).toContainText("broken → on");
  await dialog.getByRole("checkbox", { name: "banner" }).click();
  await expect(dialog.getByRole("button", { name: "Revert 1 key" })).toBeEnabled();
  await expectGoodLooks(page, "a member's plan", [phone, laptop]);
  await dialog.getByRole("button", { name: "Revert 1 key" }).click();
  await expect(dialog.getByRole("listitem")).toHaveText([/cart.*Written/, /banner.*Kept/]);
  expect(await readKey(consul.target(), "flags/orders/cart")).toBe("on");
  expect(await readKey(consul.target(), "flags/orders/banner")).toBe("wanted");
  expect(errors).toEqual([]);

  await page.keyboard.press("Escape");
  const loseFolderSql = `UPDATE "User" SET "grantsJson" = REPLACE("grantsJson", 'flags/orders/', 'flags/other/')`;
  await askRecords(snapkeep.dataFolder, loseFolderSql);
  await page.getByRole("button", { name: "7 d" }).click();
  await expect(page.getByRole("main")).toContainText("flags/orders/ is no longer your folder");
  await expect(page.getByRole("main")).not.toContainText("cart");
});

test("every other page leads a member back, and every other route and stream refuses her", async () => {
  const send = (method: string, address: string) =>
    page.request.fetch(address, {
      method,
      maxRedirects: 0,
      headers: { origin: snapkeep.baseUrl },
      data: method === "GET" ? undefined : {},
    });
  const pagePaths = readdirSync("app/(console)", { recursive: true, encoding: "utf8" })
    .filter((file) => path.basename(file) === "page.tsx")
    .map((file) => path.join("/", path.dirname(file)).replaceAll(/\[\w+\]/g, "dc1"))
    .filter((address) => !["/folders", "/account"].includes(address));
  expect(pagePaths.length).toBeGreaterThan(20);
  for (const address of pagePaths) {
    const response = await send("GET", address);
    responses.push(response.text());
    expect(response.headers().location, address).toBe("/folders");
  }
  const routes = (await listEndpoints())
    .filter(({ operation, method }) => !operation.startsWith("folders.") && method !== "HEAD")
    .map(({ method, path: route }) => [method, `/api/v1${route.replaceAll(/\{\w+\}/g, "dc1")}`]);
  const streams = ["changes", "downloads/t", "exports/t", "audit-exports/t", "folder-exports/t"].map(
    (name) => `/stream/${name}`,
  );
  for (const [method = "", address = ""] of [
    ...routes,
    ...[...streams, "/metrics", "/v1/snapshot"].map((name) => ["GET", name]),
  ])
    expect([401, 403], `${method} ${address}`).toContain((await send(method, address)).status());
  expect((await send("GET", "/manual/teams")).status()).toBe(200);
});
