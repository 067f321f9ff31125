import type { Page } from "@playwright/test";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { expectGoodLooks } from "./support/accessible.ts";
import { takeCompared } from "./support/acts.ts";
import { partsOf } from "./support/datacenter-page.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { type Snapkeep, signUp, startSnapkeep } from "./support/snapkeep.ts";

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

test("a bad deploy is undone with five clicks and a reason, and other writes stay", async () => {
  const deploy = async (value: string, Protocol: string) => {
    for (let n = 0; n < 260; n++) await writeKey(consul.target(), `web/config/${n}`, value);
    for (let n = 0; n < 20; n++)
      await callConsul(consul.target(), "PUT", "/v1/config", {
        Kind: "service-defaults",
        Name: `web-${n}`,
        Protocol,
      });
  };
  await deploy("good", "http");
  await writeKey(consul.target(), "billing/password", "old");
  const before = await takeCompared(page, "before the deploy");
  await deploy("bad", "tcp");
  await writeKey(consul.target(), "billing/password", "rotated");
  await writeKey(consul.target(), "orders/1", "new");
  await takeCompared(page, "after the deploy");
  await writeKey(consul.target(), "web/config/99", "hotfix");
  let clicks = 0;
  await page.exposeFunction("countClick", () => clicks++);
  await page.addInitScript("addEventListener('pointerdown', () => countClick(), true)");

  await page.goto("/");
  await parts.timeline.getByRole("button", { name: /keys .*changed.*web.config/ }).click();
  await expect(parts.picked.getByRole("link", { name: "Details" })).toHaveAttribute(
    "href",
    `/snapshots/${before}`,
  );
  await parts.picked.getByRole("button", { name: "Compare with now" }).click();
  await expect(parts.picked.getByRole("listitem")).toHaveText([
    /web.config.259 changed/,
    /Config entries20 changed/,
    /billing.1 changed/,
    /web.config.1 changed/,
    /orders.1 added/,
  ]);
  await expect(parts.picked.getByRole("list", { name: /^Written again/ })).toContainText(
    /web.config.1 changed/,
  );
  await expect(parts.picked).toContainText("excludes locks, Vault's storage, the catalog and issued tokens");
  await expectGoodLooks(page, "the list of what differs");
  await parts.picked.getByRole("button", { name: "Review 279 changes" }).click();
  await page.getByLabel("Reason").click();
  await page.keyboard.insertText("bad deploy");
  await page.getByRole("button", { name: "Restore 279 keys and records in dc1" }).click();
  await expect(page.getByRole("heading", { name: "279 keys and records restored in dc1" })).toBeVisible();

  expect(clicks).toBe(5);
  const read = (path: string) => callConsul(consul.target(), "GET", path);
  expect(await read("/v1/kv/web/?recurse")).toMatchObject([
    ...Array(259).fill({ Value: btoa("good") }),
    { Value: btoa("hotfix") },
  ]);
  expect(await readKey(consul.target(), "billing/password")).toBe("rotated");
  expect(await read("/v1/config/service-defaults")).toMatchObject(Array(20).fill({ Protocol: "http" }));
  expect(await readKey(consul.target(), "orders/1")).toBe("new");
});
