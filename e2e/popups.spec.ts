import { expectGoodLooks } from "./support/accessible.ts";
import { chooseAction, openTake, removeSchedules, send, take } from "./support/acts.ts";
import { expect, test } from "./support/fixtures.ts";

test("a row's menu works with keys, doesn't open the row, and returns the focus", async ({ page }) => {
  await take(page, { datacenter: "dc1" });
  await page.goto("/snapshots");
  const button = page.getByRole("button", { name: /^Actions for/ }).first();
  const menu = page.getByRole("menu", { name: /^Actions for/ });
  const items = menu.getByRole("menuitem", { disabled: false });
  await button.click();
  await expect(items.first()).toBeFocused();
  await menu.click({ position: { x: 100, y: 2 } });
  await page.keyboard.press("ArrowUp");
  await expect(items.last()).toBeFocused();
  await page.keyboard.press("Home");
  await page.keyboard.press("ArrowDown");
  await expect(items.nth(1)).toBeFocused();
  await page.keyboard.press("Tab");
  await expect(menu).toBeHidden();

  await button.press("Enter");
  await menu.getByRole("menuitem", { name: "Delete…" }).press("Enter");
  await expect(page.getByRole("dialog").getByRole("button", { name: "Cancel" })).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(button).toBeFocused();
  await expect(page).toHaveURL(/\/snapshots$/);
  await button.click();
  await expectGoodLooks(page, "a row's menu");
});

test("in a dialog, Escape and Tab only close the list of datacenters", async ({ page }) => {
  await take(page, { datacenter: "dc2" });
  const dialog = await openTake(page);
  const field = dialog.locator("button[aria-haspopup=listbox]");
  const list = dialog.getByRole("listbox");
  await field.click();
  await list.getByRole("option", { name: /dc2/ }).press("Enter");
  await expect(field).toContainText("dc2");
  await page.keyboard.press("Enter");
  await expect(list.getByRole("option", { name: /dc2/, selected: true })).toBeFocused();
  await expectGoodLooks(page, "the list of datacenters");
  await page.keyboard.press("Escape");
  await expect(list).toBeHidden();
  await expect(field).toBeFocused();
  await page.keyboard.press("Enter");
  await page.keyboard.press("Tab");
  await expect(list).toBeHidden();
  await expect(field).not.toBeFocused();
  await expect(dialog.locator(":focus")).toHaveCount(1);
});

test("a long filter is searched, and the arrow keys lead from its field to its items", async ({ page }) => {
  // The filter lists the actions that the log has, and only a long list has a search.
  const schedule = { clusterId: "c-environment", datacenter: "dc1", cron: "0 0 1 1 *" };
  await send(page, "put", "/schedules", schedule);
  await send(page, "put", "/drill-schedules", schedule);
  await removeSchedules(page);
  await page.goto(`/snapshots/${await take(page, { datacenter: "dc1" })}`);
  await chooseAction(page, "Pin");
  await expect(page.getByText("Pinned snapshots can't be deleted", { exact: true })).toBeVisible();
  await page.goto("/audit");
  const chip = page.getByRole("button", { name: /^Action:/ });
  await chip.click();
  await expect(page.getByRole("textbox", { name: "Search action" })).toBeFocused();
  await page.keyboard.type("Take a snapshot of a d");
  await page.keyboard.press("ArrowDown");
  await expect(page.getByRole("menuitemradio")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/action=snapshot\.take/);
  await expect(chip).toBeFocused();
  await page.getByRole("button", { name: /^Time:/ }).click();
  await expectGoodLooks(page, "the filter by time");
});
