import { startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, fetchArchive, readKey, writeKey } from "#testing/consul-http.ts";
import { desktop, expectGoodLooks } from "./support/accessible.ts";
import { takeCompared } from "./support/acts.ts";
import { partsOf } from "./support/datacenter-page.ts";
import { findDifferences } from "./support/differences-page.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { signUp, startSnapkeep } from "./support/snapkeep.ts";

test("a restore from the command line is noticed, and its lost writes are restored without undoing a hotfix", {
  tag: "@long",
}, async ({ browser }) => {
  const consul = await startConsulServer({ acl: { management: "bootstrapped" } });
  const target = consul.target();
  const snapkeep = await startSnapkeep({
    CONSUL_HTTP_ADDR: target.httpAddress,
    CONSUL_HTTP_TOKEN: target.token ?? "",
  });
  const context = await browser.newContext({
    baseURL: snapkeep.baseUrl,
    storageState: await signUp(snapkeep),
  });
  const page = await context.newPage();
  const errors = watchConsole(page);
  const keys = ["shop/password", "web/url", "vault/logical/shop"];
  try {
    for (const key of [...keys, "vault/core/keyring", "vault/core/seal-config"])
      await writeKey(target, key, "old");
    const { AccessorID } = await callConsul<{ AccessorID: string }>(target, "PUT", "/v1/acl/token", {
      Description: "contractor",
    });
    const lastWeek = await fetchArchive(target);
    for (const key of keys) await writeKey(target, key, "rotated");
    for (let n = 0; n < 12; n += 1) await writeKey(target, `shop/flag-${n}`, "on");
    await callConsul(target, "DELETE", `/v1/acl/token/${AccessorID}`);
    await takeCompared(page, "after the rotation");
    await callConsul(target, "PUT", "/v1/snapshot", lastWeek);
    for (const key of ["web/url", "orders/1"]) await writeKey(target, key, "hotfix");
    await takeCompared(page, "after the hotfix");

    await page.goto("/alerts");
    await expect(page.getByRole("main")).toContainText("dc1 went back in time.");
    await page.goto("/audit");
    await expect(page.getByRole("main")).toContainText(/found that .*dc1.* went back in time/);
    await page.goto("/");
    const { headline, timeline, summary, picked, choose } = partsOf(page);
    await expect(headline).toHaveText("dc1 went back in time");
    await expect(summary.getByRole("link").or(summary.getByRole("button"))).toHaveCount(2);
    await expect(timeline).toContainText("Possible causes");

    await expect(summary).toContainText("Also, dc1 lost 12 keys");
    await expect(timeline).toContainText(/12 keys.* were deleted/);
    await expect(timeline.getByRole("button", { name: "Mark as intended…" })).toBeHidden();
    await expectGoodLooks(page, "the offer");
    await page.getByRole("link", { name: "Review lost writes…" }).click();
    const list = page.getByRole("main");
    const { line, value, readLines } = findDifferences(page);
    /** The lines of the list, in which a section is followed by its rows. */
    const readList = async () => (await readLines()).join(" | ");
    await expect(list).toContainText("Nothing is preselected");
    await expect(page.getByRole("heading", { level: 1 })).toHaveText(/^\d+ writes may be lost$/);
    await expect.poll(readList).toMatch(/Written again since the snapshot, 1 \| web\//);
    await expect.poll(readList).toMatch(/May have been changed or deleted since, 1 \| [^|]*password/);
    await expect.poll(readList).toMatch(/Lost, but not preselected, 12 \| [^|]*12 deleted/);
    await page.setViewportSize(desktop);
    await line("12 deleted").click();
    await expect(value).toContainText(/flag-0.*flag-1.*flag-10.*flag-11.*flag-2/);
    await page.keyboard.press("ArrowLeft");
    await expect(line("12 deleted")).toHaveAttribute("aria-expanded", "false");
    await expect(list).toContainText(`consul acl token delete -id ${AccessorID}`);
    await expect(list).toContainText("1 Vault key: vault/logical/shop");
    await expect(list).not.toContainText("orders/");
    await expectGoodLooks(page, "the lost writes");
    await list.getByRole("checkbox", { name: /^May have been changed/ }).check();
    await list.getByRole("checkbox", { name: "Lost, but not preselected" }).check();
    await list.getByRole("button", { name: "Restore 13 keys…" }).click();
    await page.getByLabel("Reason").fill("the wrong file was restored");
    await page.getByRole("button", { name: "Restore 13 keys in dc1" }).click();
    await expect(page.getByRole("heading", { name: "13 keys restored in dc1" })).toBeVisible();
    expect(await Promise.all(keys.map((key) => readKey(target, key)))).toEqual(["rotated", "hotfix", "old"]);

    await page.goto("/");
    await choose("Dismiss…");
    await expect(page.getByRole("dialog")).toContainText("retention can delete the snapshot");
    await page.getByRole("dialog").getByRole("button", { name: "Dismiss", exact: true }).click();
    await expect(headline).toContainText("dc1 is backed up");
    await expect(timeline).toContainText("The datacenter went back in time");
    await page.goto("/audit");
    for (const words of ["dismissed the offer", "went back in time"])
      await expect(page.getByRole("row").filter({ hasText: words })).toContainText(
        /Snapshot .*\d\d:\d\d:\d\d/,
      );

    await test.step("a repair with the same file loses the writes from before and during an accident", async () => {
      await takeCompared(page, "before the accident");
      await callConsul(target, "DELETE", "/v1/kv/?recurse");
      await callConsul(target, "DELETE", `/v1/acl/token/${AccessorID}`);
      await takeCompared(page, "after the revocation");
      await callConsul(target, "PUT", "/v1/snapshot", lastWeek);
      await takeCompared(page, "after the repair");
      await page.goto("/");
      await expect(summary).toContainText("snapshot first, and dismiss it to get to another, older snapshot");
      await summary.getByRole("button").click();
      await expect(page.getByRole("menuitem")).toHaveText(["Dismiss…", "Show alerts", "Silence…"]);
      await page.keyboard.press("Escape");
      await timeline.getByText("The datacenter went back in time").first().click();
      await expect(picked).toContainText("A full restore would delete them again");
      await expect(picked.getByText("Restore everything…")).toBeHidden();
      await expectGoodLooks(page, "two offers");
      await page.getByRole("link", { name: "Review lost writes…" }).click();
      await expect(list).toContainText(`AccessorID ${AccessorID}`);
      await expect(list).not.toContainText("consul acl token delete");
      await expect(list.getByRole("checkbox")).toHaveCount(0);
      await expectGoodLooks(page, "the lost writes of an accident");

      await page.goto("/");
      await choose("Dismiss…");
      await expect(page.getByRole("dialog")).toContainText("once the offer is 30 days old");
      await page.getByRole("dialog").getByRole("button", { name: "Dismiss", exact: true }).click();
      await expect(summary).not.toContainText("snapshot first");
      await page.getByRole("link", { name: "Review lost writes…" }).click();
      await expect.poll(readList).toMatch(/May have been changed or deleted since, \d+ \| .*password/);
    });
    expect(errors).toEqual([]);
  } finally {
    await context.close();
    await snapkeep.stop();
    await consul.stop();
  }
});
