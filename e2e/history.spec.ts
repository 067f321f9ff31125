import type { Locator } from "@playwright/test";
import type { SnapshotPage } from "#core/backup/snapshots/contract.ts";
import { chooseAction, moreAction, stored, take } from "./support/acts.ts";
import { expect, test } from "./support/fixtures.ts";

test.describe.configure({ mode: "serial" });

test("filters and search are part of the URL and survive a reload", async ({ page }) => {
  await take(page, { datacenter: "dc1", note: "needle in the haystack" });
  await take(page, { datacenter: "dc2" });
  await page.goto("/snapshots?q=needle");
  await expect(page.getByRole("row").filter({ hasText: "dc1" })).toHaveCount(1);
  await expect(page.getByRole("row").filter({ hasText: "dc2" })).toHaveCount(0);
  await page.goto("/snapshots");
  await page.getByRole("button", { name: /^Datacenter/ }).click();
  await page.getByRole("menuitemradio", { name: /dc2/ }).click();
  await expect(page).toHaveURL(/dc2/);
  await expect(page.getByRole("row").filter({ hasText: "dc1" })).toHaveCount(0);
  await page.reload();
  await expect(page.getByRole("row").filter({ hasText: "dc2" })).not.toHaveCount(0);
  await expect(page.getByRole("row").filter({ hasText: "dc1" })).toHaveCount(0);
});

test("a pinned snapshot can't be deleted, an unpinned one is deleted with its archive", async ({ page }) => {
  const id = await take(page, { datacenter: "dc1", note: "to be deleted" });
  await page.goto(`/snapshots/${id}`);
  await chooseAction(page, "Pin");
  await expect(page.getByText("Pinned snapshots can't be deleted", { exact: true })).toBeVisible();
  const message = await page.getByRole("region", { name: "Messages" }).boundingBox();
  const headline = await page.getByRole("heading", { level: 1 }).boundingBox();
  expect(message?.y).toBeGreaterThan((headline?.y ?? 0) + (headline?.height ?? 0));
  await expect(await moreAction(page, "Delete…")).toBeDisabled();
  await page.getByRole("menuitem", { name: "Unpin" }).click();
  await chooseAction(page, "Delete…");
  const dialog = page.getByRole("dialog");
  await expect(dialog).toContainText("dc1");
  await dialog.getByRole("button", { name: /^Delete/ }).click();
  await expect(page).toHaveURL(/\/snapshots(\?|$)/);
  const { rows } = await stored<SnapshotPage>(page, "/api/v1/snapshots?limit=200");
  expect(rows.map((row) => row.id)).not.toContain(id);
});

test("Back leads to the row that was opened, wherever the list had been scrolled to", async ({ page }) => {
  const { rows } = await stored<SnapshotPage>(page, "/api/v1/snapshots?limit=200");
  const oldest = rows.at(-1)?.id ?? "";
  await page.setViewportSize({ width: 1280, height: 420 });
  await page.goto("/snapshots");
  const link = page.locator(`a[href="/snapshots/${oldest}"]`).first();
  await link.click();
  await expect(page).toHaveURL(new RegExp(oldest));
  await expect(page.getByRole("button", { name: "Download archive" })).toBeVisible();
  await page.goBack();
  await expect(link).toBeFocused();
  await expect(link).toBeInViewport();
});

test("a failed snapshot stays in the history with Consul's message", async ({ page, world }) => {
  await page.request.post("/api/v1/snapshots", {
    headers: { origin: world.snapkeep.baseUrl },
    data: { clusterId: "c-environment", datacenter: "nope" },
  });
  await page.goto("/snapshots?q=nope");
  await expect(page.getByRole("row").filter({ hasText: "nope" })).toContainText("No path to datacenter");
});

test("ages and the filter for the last hour use the server's clock, although the browser is three hours ahead", async ({
  page,
}) => {
  const id = await take(page, { datacenter: "dc1" });
  await page.clock.install({ time: Date.now() + 3 * 3_600_000 });
  const expectAfterTicks = async (address: string, locator: Locator, text: RegExp) => {
    await Promise.all([page.goto(address), page.waitForResponse("**/stream/changes?*")]);
    await page.clock.runFor(2_000);
    await expect(page.getByRole("main").locator("[aria-busy=true]")).toHaveCount(0);
    await expect(locator).toContainText(text);
  };
  await expectAfterTicks("/snapshots", page.locator(`[data-row-id="${id}"] time`).nth(1), /^\d+ (s|min)$/);
  await expectAfterTicks("/audit?time=1h", page.getByRole("table"), /dc1/);
});

test("a bar shows while the next page loads, and the audit log asks for its check at once", async ({
  page,
}) => {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route("**/audit?_rsc=*", (route) => released.then(() => route.continue()));
  await Promise.all([page.goto("/snapshots"), page.waitForResponse("**/stream/changes?*")]);
  const bar = page.getByRole("progressbar", { name: "Loading page" });
  await page.getByRole("link", { name: "Audit log" }).click();
  await expect(bar).toBeVisible();
  // Without intervals, only the opening of the page can send the request.
  await page.evaluate("window.setInterval = () => 0");
  await Promise.all([page.waitForRequest("**/api/v1/audit/chain"), release()]);
  await expect(page).toHaveURL("/audit");
  await expect(bar).toHaveCount(0);
});
