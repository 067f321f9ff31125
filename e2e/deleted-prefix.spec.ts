import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { expectGoodLooks } from "./support/accessible.ts";
import { chooseDatacenter, take } from "./support/acts.ts";
import { expect, test } from "./support/fixtures.ts";

const prefix = "payments/gateway/";

test("a deleted prefix is found and restored using only the keyboard", async ({ page, world }) => {
  for (const name of ["limits", "url", "timeout"])
    await writeKey(world.dc1, `${prefix}${name}`, `the ${name}`);
  const held = await take(page, { datacenter: "dc1", note: "before the slip" });
  await callConsul(world.dc1, "DELETE", `/v1/kv/${prefix}?recurse`);
  await take(page, { datacenter: "dc1", note: "after it" });

  await page.goto("/");
  await expect(page.getByRole("combobox", { name: "Search" })).toBeVisible();
  await page.keyboard.press("Control+k");
  await page.keyboard.type("gateway/");
  await page.keyboard.press("Enter");
  const answer = page.getByRole("region", { name: "Result" });
  await expect(answer).toContainText(`${prefix} no longer exists.`);
  await expect(answer).toContainText("snapshot with 3 keys.");
  await expect(answer.getByRole("link", { name: "View in snapshot" })).toHaveAttribute(
    "href",
    new RegExp(held),
  );

  const press = async (name: RegExp) => {
    const button = page.getByRole("button", { name });
    await expect(button).toBeEnabled();
    // Presses Tab until the button has the focus.
    for (let step = 0; step < 80 && !(await button.evaluate((one) => one === document.activeElement)); step++)
      await page.keyboard.press("Tab");
    await expect(button).toBeFocused();
    await page.keyboard.press("Enter");
  };
  await press(/^Restore payments\/gateway\/…$/);
  await press(/^Review changes$/);
  await expect(page.getByRole("heading", { name: "3 keys to create" })).toBeVisible();
  const reason = page.getByLabel("Reason");
  for (let step = 0; step < 80 && !(await reason.evaluate((one) => one === document.activeElement)); step++)
    await page.keyboard.press("Tab");
  await page.keyboard.type("deleted by mistake");
  await press(/^Restore 3 keys in dc1$/);
  await expect(page.getByRole("heading", { name: "3 keys restored in dc1" })).toBeVisible();
  expect(await readKey(world.dc1, `${prefix}url`)).toBe("the url");
});

test("a snapshot lists the keys removed since the previous one, and so does the history", async ({
  page,
}) => {
  await page.goto("/snapshots");
  const row = page.getByRole("row").filter({ hasText: "after it" });
  await expect(row).toContainText("3 removed since the snapshot before");
  await row.getByRole("link").first().click();
  const panel = page.getByRole("region", { name: "What changed" });
  await expect(panel.getByRole("row", { name: "KV keys 0 0 3" })).toBeVisible();
  await expect(panel).toContainText(`${prefix}url`);
  await expectGoodLooks(page, "a snapshot with changes");
  await page.goto("/snapshots");
  await expect(page.getByText("3 removed since the snapshot before")).toBeAttached();
  await expectGoodLooks(page, "the history with changes");
});

test("the history of a key is accessible and fits", async ({ page }) => {
  await page.goto("/keys");
  await expectGoodLooks(page, "/keys");
  await chooseDatacenter(page, page.getByRole("main"), "dc1");
  await page.getByLabel("Key or prefix").fill(prefix);
  await page.getByRole("button", { name: "Search snapshots" }).click();
  await expect(page.getByRole("region", { name: "Steps" }).getByRole("listitem")).not.toHaveCount(0);
  await expectGoodLooks(page, "the history of a key");
});

test("removed records in a comparison can be restored from there", async ({ page }) => {
  await page.goto("/comparisons");
  const removed = page.getByRole("row").filter({ hasText: "−3" });
  await expect(removed).toBeVisible();
  await removed.getByRole("link", { name: /^Open/ }).click();
  await expect(page.getByRole("table", { name: "Record types" })).toBeVisible();
  await page.getByRole("button", { name: "Restore the 3 removed" }).click();
  const tray = page.getByRole("region", { name: "Partial restore" });
  await expect(tray.getByRole("listitem")).toHaveCount(3);
  await expectGoodLooks(page, "a comparison with its tray");
});
