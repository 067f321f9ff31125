import type { DestinationList } from "#core/backup/destinations/contract.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { expectGoodLooks } from "./support/accessible.ts";
import { removeSchedules, send, stored, take } from "./support/acts.ts";
import { expect, test } from "./support/fixtures.ts";

test("removing a datacenter's own rules shows what the cluster's would delete", async ({ page }) => {
  const dc = { clusterId: "c-environment", datacenter: "dc1" };
  for (const _ of [1, 2, 3]) await take(page, { datacenter: "dc1" });
  await send(page, "put", "/retention", { clusterId: dc.clusterId, last: 1, leastDays: 0 });
  await send(page, "put", "/schedules", { ...dc, cron: "0 0 1 1 *", retention: { last: 100 } });
  await page.goto("/schedules");
  await page.getByRole("button", { name: "Actions for dc1" }).click();
  await page.getByRole("menuitem", { name: "Remove schedule…" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Remove the rules").click();
  await expect(dialog).toContainText(/Retention will delete \d snapshots? \(.+\) one hour after you save/);
  await expectGoodLooks(page, "the removal of a schedule");
  await removeSchedules(page);
});

test("a destination without a decision about encryption asks for one", async ({ page }) => {
  const config = { kind: "folder", path: makeTempFolder("snapkeep-shelf-") };
  await send(page, "put", "/destinations", { name: "shelf", enabled: false, config });
  await page.goto("/destinations");
  const question = page.getByText("Snapkeep writes nothing there until you decide on encryption.");
  await expect(question).toBeVisible();
  await expectGoodLooks(page, "a destination without a decision");
  await page.getByRole("button", { name: "Leave unencrypted…" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Leave unencrypted" }).click();
  await expect(question).toHaveCount(0);
  const { destinations } = await stored<DestinationList>(page, "/api/v1/destinations");
  expect(destinations).toMatchObject([{ encryptionState: "none" }]);
  await send(page, "delete", `/destinations/${destinations[0]?.id}`, {});
});
