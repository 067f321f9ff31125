import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { expectGoodLooks, laptop } from "./support/accessible.ts";
import { stored } from "./support/acts.ts";
import { expect, test } from "./support/fixtures.ts";

test("the form for a snapshot fits a laptop's screen, and names the leader", async ({ page }) => {
  await page.setViewportSize(laptop);
  await page.goto("/snapshots");
  await page.getByRole("button", { name: "Take snapshot" }).first().click();
  const dialog = page.getByRole("dialog", { name: "Take snapshot" });
  await expect(dialog.getByLabel(/^Note/)).toBeFocused();
  const { datacenters } = await stored<{ datacenters: DatacenterHealth[] }>(page, "/api/v1/datacenters");
  const leader = datacenters[0]?.servers?.find(({ isLeader }) => isLeader);
  await expect(dialog.getByRole("button", { name: "Datacenter" })).toContainText(`leader ${leader?.name}`);
  await dialog.getByRole("radio", { name: "Stale" }).click();
  expect(await dialog.evaluate((element) => element.scrollHeight - element.clientHeight)).toBe(0);
  await expect(dialog).toBeInViewport({ ratio: 1 });

  await dialog.getByText("Advanced", { exact: true }).click();
  await expect(dialog.getByRole("combobox", { name: "Maximum staleness" })).toBeEnabled();
  await expect(dialog.getByRole("button", { name: "Copy consul command" })).toBeVisible();
  await expectGoodLooks(page, "the form for a snapshot");
});
