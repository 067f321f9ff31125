import { startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { everyWidth, expectGoodLooks } from "./support/accessible.ts";
import { takeCompared } from "./support/acts.ts";
import { partsOf } from "./support/datacenter-page.ts";
import { expect, test } from "./support/fixtures.ts";
import { signUp, startSnapkeep } from "./support/snapkeep.ts";

test("an application's defaults keep a loss open, until a user selects and restores the old values", {
  tag: "@long",
}, async ({ browser }) => {
  const consul = await startConsulServer({ dev: true });
  const fill = (folder: string, count: number, value: string) =>
    Promise.all(Array.from({ length: count }, (_, at) => writeKey(consul.target(), `${folder}${at}`, value)));
  const snapkeep = await startSnapkeep({ CONSUL_HTTP_ADDR: consul.server.httpAddress });
  const context = await browser.newContext({
    baseURL: snapkeep.baseUrl,
    storageState: await signUp(snapkeep),
  });
  const page = await context.newPage();
  const { headline, summary, now, choose } = partsOf(page);
  try {
    await fill("shop/", 20, "right");
    await fill("search/", 60, "right");
    await takeCompared(page, "before the accident");
    await callConsul(consul.target(), "DELETE", "/v1/kv/shop/?recurse");
    await takeCompared(page, "without the folder");
    await page.goto("/");
    await expect(summary.getByRole("button", { name: "Restore 20 keys…" })).toBeVisible();
    // If the deletion check has found the loss first, only a later snapshot confirms it.
    await takeCompared(page, "still without the folder");
    await fill("shop/", 20, "default");
    await takeCompared(page, "with defaults");
    await page.goto("/");
    await expect(headline).toHaveText("dc1 lost shop/: 20 keys exist again with other values");
    await expect(now).toContainText("20 keys exist again with other values");
    await expectGoodLooks(page, "a datacenter with defaults", everyWidth);
    await choose("Mark as intended…");
    await expect(page.getByRole("dialog")).toContainText("any values written since are right");
    await page.keyboard.press("Escape");

    await summary.getByRole("link", { name: "Review differences…" }).click();
    const list = page.getByRole("main");
    const folder = list.getByRole("checkbox", { name: /shop\// }).first();
    await expect(folder).not.toBeChecked();
    await folder.check();
    await list.getByRole("button", { name: "Restore 20 keys…" }).click();
    await page.getByLabel("Reason").fill("defaults after a deletion");
    await page.getByRole("button", { name: "Restore 20 keys in dc1" }).click();
    await expect(page.getByRole("heading", { name: "20 keys restored in dc1" })).toBeVisible();
    expect(await readKey(consul.target(), "shop/7")).toBe("right");
    await page.goto("/");
    await expect(now).toContainText("Nothing missing");
  } finally {
    await context.close();
    await snapkeep.stop();
    await consul.stop();
  }
});
