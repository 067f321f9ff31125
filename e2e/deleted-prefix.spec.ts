import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { expectGoodLooks } from "./support/accessible.ts";
import { applyPlan, openSnapshotTab, press, take } from "./support/acts.ts";
import { dc1Page, partsOf } from "./support/datacenter-page.ts";
import { findDifferences } from "./support/differences-page.ts";
import { expect, test } from "./support/fixtures.ts";

const prefix = "payments/gateway/";

test("a deleted prefix is found and restored using only the keyboard", async ({ page, world }) => {
  for (const name of ["limits", "url", "timeout"])
    await writeKey(world.dc1, `${prefix}${name}`, `the ${name}`);
  await take(page, { datacenter: "dc1", note: "before the slip" });
  await callConsul(world.dc1, "DELETE", `/v1/kv/${prefix}?recurse`);
  await take(page, { datacenter: "dc1", note: "after it" });

  await page.goto("/");
  await expect(page.getByRole("combobox", { name: "Search" })).toBeVisible();
  await page.keyboard.press("Control+k");
  await page.keyboard.type("gateway/");
  await page.keyboard.press("Enter");
  const history = page.getByRole("region", { name: "History of the folder" });
  const lastFullStep = history.getByRole("listitem").filter({ hasText: "before the slip" });
  await press(lastFullStep.getByRole("button", { name: "Revert this folder to here…" }));
  await applyPlan(page, "3 keys");
  expect(await readKey(world.dc1, `${prefix}url`)).toBe("the url");
});

test("a snapshot lists the keys removed since the previous one, and so does the history", async ({
  page,
}) => {
  await page.goto("/snapshots");
  const row = page.getByRole("row").filter({ hasText: "after it" });
  await expect(row).toContainText("3 removed since the previous snapshot");
  await row.getByRole("link").first().click();
  await openSnapshotTab(page, "Changes");
  const panel = page.getByRole("region", { name: "What changed" });
  const { line, value } = findDifferences(page);
  await expect(line("Deleted, 3")).toBeVisible();
  await expect(panel.getByRole("checkbox")).toHaveCount(0);
  await line(`${prefix}url, Deleted`).click();
  await expect(value).toContainText("Doesn't exist");
  await expectGoodLooks(page, "a snapshot with changes");
  await page.goto("/snapshots");
  await expect(page.getByText("3 removed since the previous snapshot")).toBeAttached();
  await expectGoodLooks(page, "the history with changes");
});

test("the history of a deleted folder is accessible and fits the screen", async ({ page }) => {
  await page.goto(dc1Page);
  const { timeline } = partsOf(page);
  await timeline.getByLabel("Find a key or folder").fill(` ${prefix} `);
  await page.keyboard.press("Enter");
  const history = page.getByRole("region", { name: "History of the folder" });
  await expect(history).toContainText(/3 keys deleted.*No keys.*url.*before the slip.*Same as now/);
  await expectGoodLooks(page, "the history of a deleted folder");
});

test("removed records in a comparison can be restored from there", async ({ page }) => {
  await page.goto("/snapshots");
  await page.getByRole("row").filter({ hasText: "after it" }).getByRole("link").first().click();
  await openSnapshotTab(page, "Changes");
  const { line, checkbox } = findDifferences(page);
  await line(`${prefix}url, Deleted`).click();
  await page.getByRole("link", { name: "Open comparison" }).click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(/differences between/);
  await expect(line(`${prefix}url, Deleted`)).toHaveAttribute("aria-selected", "true");
  await page.getByRole("button", { name: "Restore differences…" }).click();
  await checkbox("Deleted or changed").check();
  await expect(page.getByRole("button", { name: "Restore 3 keys…" })).toBeVisible();
  await expect(page.getByRole("button", { name: "Target datacenter" })).toContainText("dc1");
  await expectGoodLooks(page, "a comparison with its list to restore");
});

test("the delete dialog says that a loss needs a snapshot, and then the earlier one", async ({
  page,
  world,
}) => {
  await take(page, { datacenter: "dc1", note: "earlier with the team" });
  await take(page, { datacenter: "dc1", note: "last with the team" });
  const teamKeys = await callConsul<{ Key: string; Value: string }[]>(
    world.dc1,
    "GET",
    "/v1/kv/teams/?recurse",
  );
  await callConsul(world.dc1, "DELETE", "/v1/kv/teams/?recurse");
  await take(page, { datacenter: "dc1", note: "without the team" });
  const dialog = page.getByRole("dialog");
  async function askToDelete(...notes: string[]): Promise<void> {
    await page.goto("/snapshots");
    for (const hasText of notes)
      await page.getByRole("row").filter({ hasText }).getByRole("checkbox").check();
    await page
      .getByRole("main")
      .getByRole("button", { name: /^Delete/ })
      .click();
    await expect(dialog).toContainText(/1 snapshot that is still needed.*120 keys \(teams\//, {
      timeout: 30_000,
    });
  }
  await askToDelete("last with the team", "after it");
  await dialog.getByRole("button", { name: "Delete 2 snapshots" }).click();
  await expect(dialog).toBeHidden();
  await askToDelete("earlier with the team");
  await expectGoodLooks(page, "the delete dialog with a needed snapshot");

  // Later tests share this datacenter, and its page looks different while a loss is open.
  for (const { Key, Value } of teamKeys)
    await callConsul(world.dc1, "PUT", "/v1/txn", [{ KV: { Verb: "set", Key, Value } }]);
  await take(page, { datacenter: "dc1", note: "the team is back" });
  await page.goto(dc1Page);
  await expect(partsOf(page).headline).not.toContainText("teams/");
});
