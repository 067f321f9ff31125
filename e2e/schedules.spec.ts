import type { RetentionList } from "#core/backup/retention/contract.ts";
import { usualRules } from "#core/backup/retention/names.ts";
import type { ScheduleList } from "#core/backup/schedules/contract.ts";
import { desktop, expectGoodLooks, laptop, phone } from "./support/accessible.ts";
import { send, stored } from "./support/acts.ts";
import { dc1Page, partsOf } from "./support/datacenter-page.ts";
import { expect, test } from "./support/fixtures.ts";

test("a schedule is previewed before it is saved, refused if it is invalid, changed and removed", async ({
  page,
}) => {
  const schedules = async () => (await stored<ScheduleList>(page, "/api/v1/schedules")).schedules;
  await page.goto("/schedules");
  await expect(page.getByRole("table", { name: "Schedules" })).toContainText("No schedule");
  await page.getByRole("link", { name: "Add schedule" }).first().click();
  const next = page.getByRole("list", { name: "Next runs" });
  await page.getByText("Daily", { exact: true }).click();
  await expect(page.getByLabel("Cron expression")).toHaveCount(0);
  await page.getByLabel("Time", { exact: true }).fill("04:30");
  await page.getByLabel("Time zone").fill("Asia/Kolkata");
  await expect(next.getByRole("listitem").first()).toContainText("23:00");
  await expect(next.getByRole("listitem").first()).toContainText("04:30 in Kolkata");
  await expect(next.getByRole("listitem")).toHaveCount(5);
  await expectGoodLooks(page, "the schedule's tab", [phone, laptop]);
  await page.getByRole("button", { name: "Save" }).click();
  const list = page.getByRole("table", { name: "Schedules" });
  await expect(list).toContainText("Daily at 04:30 Asia/Kolkata");
  expect(await schedules()).toMatchObject([{ datacenter: null, timeZone: "Asia/Kolkata", enabled: true }]);

  await list.getByRole("link", { name: "Edit dc1" }).click();
  await page.getByText("Custom", { exact: true }).click();
  await page.getByLabel("Cron expression").fill("0 4 31 2 *");
  await expect(page.getByText("never runs").first()).toBeVisible();
  await page.getByRole("tab", { name: "Schedule Unsaved changes" }).press("ArrowLeft");
  await expect(page.getByRole("tab", { selected: true })).toHaveText("Restore drills");
  await expect(page.getByRole("radio", { name: "Weekly" })).toBeDisabled();
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByRole("tab", { selected: true }), "the tab with the error").toHaveText("Schedule");
  expect(await schedules()).toMatchObject([{ cron: "30 4 * * *" }]);
  await page.getByLabel("Cron expression").fill("*/15 * * * *");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(list).toContainText("Every 15 minutes");

  await list.getByRole("link", { name: "Off, keeps everything" }).first().click();
  await page.getByRole("switch", { name: /^Delete old snapshots/ }).click();
  await expect(page.getByLabel("Time zone")).toHaveValue("Asia/Kolkata");
  await expect(page.getByText(/of 35,0\d\d snapshots/)).toBeVisible();
  await expect(page.getByText("Saving won't delete anything.")).toBeVisible();
  await expectGoodLooks(page, "the form of the settings", [phone, desktop]);
  await page.getByLabel("Daily", { exact: true }).last().fill("7");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByRole("dialog")).toHaveCount(0);
  const { retentions } = await stored<RetentionList>(page, "/api/v1/retention");
  expect(retentions).toMatchObject([{ datacenter: null, enabled: true, daily: 7, hourly: 96 }]);
  await page.setViewportSize(laptop);
  const row = list.getByRole("row", { name: /^dc1/ });
  await expect(row).toContainText("Keeps 12 monthly +5 rules");
  expect((await row.boundingBox())?.height, "a row has two lines").toBeLessThan(60);
  await expect(page.getByRole("region", { name: "Runs with problems" })).toHaveCount(0);

  await row.getByRole("link", { name: /^Keeps 12 monthly/ }).click();
  await page.getByRole("combobox", { name: "Schedule and retention apply to" }).click();
  await page.getByRole("option", { name: "Only dc1" }).click();
  await expect(page.getByText("Saving won't delete anything.")).toBeVisible();
  await page.getByRole("button", { name: "Save" }).click();
  const readRuleScopes = async () =>
    (await stored<RetentionList>(page, "/api/v1/retention")).retentions.map(({ datacenter }) => datacenter);
  await expect.poll(readRuleScopes, "a change of only the scope").toContain("dc1");
  // The row looks the same with its own rules, so nothing shows when it has them.
  await page.goto("/schedules");
  await page.getByRole("button", { name: "Actions for dc1" }).click();
  await page.getByRole("menuitem", { name: "Remove retention rules…" }).click();
  await page.getByRole("button", { name: "Remove rules" }).click();
  await expect.poll(readRuleScopes).toEqual([null]);
  await expect(page.getByRole("dialog")).toHaveCount(0);

  await page.getByRole("button", { name: "Actions for dc1" }).click();
  await page.getByRole("menuitem", { name: "Remove schedule…" }).click();
  const dialog = page.getByRole("dialog");
  const remove = dialog.getByRole("button", { name: /^Remove schedule for / });
  await expect(remove).toBeDisabled();
  await dialog.getByLabel("Remove the rules").click();
  await remove.click();
  await expect(list).toContainText("No schedule");
  expect(await schedules()).toEqual([]);
  expect((await stored<RetentionList>(page, "/api/v1/retention")).retentions).toEqual([]);
});

test("retention is set without a schedule, for snapshots that scripts take", async ({ page }) => {
  const rules = async () => (await stored<RetentionList>(page, "/api/v1/retention")).retentions;
  await page.goto("/schedules");
  await page.getByRole("link", { name: "Off, keeps everything" }).first().click();
  await page.getByRole("switch", { name: /^Delete old snapshots/ }).click();
  await expect(page.getByRole("img", { name: "in the same hour count as one" })).toBeVisible();
  const effect = page.getByText("Saving won't delete anything.");
  await expect(effect).toBeVisible();
  await page.getByLabel("Minimum age").fill("0.5");
  await expect(effect).toBeHidden();
  expect((await page.getByText("Enter a whole number").boundingBox())?.height).toBeLessThan(24);
  await page.getByLabel("Minimum age").fill("1");
  await expect(effect).toBeVisible();
  await page.getByLabel("Daily", { exact: true }).fill("7");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await expect(page.getByRole("table", { name: "Schedules" })).toContainText("No schedule");
  expect(await rules()).toMatchObject([{ datacenter: "dc1", enabled: true, daily: 7 }]);

  await page.getByRole("link", { name: "Edit dc1" }).click();
  await page.getByRole("tab", { name: "Retention" }).click();
  await expect(page.getByLabel("Daily", { exact: true })).toHaveValue("7");
  await page.getByLabel("Weekly", { exact: true }).fill("8");
  // Meanwhile, a colleague changes another rule.
  await send(page, "put", "/retention", { clusterId: "c-environment", datacenter: "dc1", ...usualRules });
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByRole("dialog").getByRole("alert")).toContainText("daily: 7 → 30");
  expect(await rules()).toMatchObject([{ daily: 30, weekly: 12 }]);
  await page.getByRole("switch", { name: /^Delete old snapshots/ }).click();
  await page.getByRole("button", { name: "Save" }).click();
  await expect.poll(rules).toMatchObject([{ enabled: false, daily: 30, weekly: 8 }]);
  expect((await stored<ScheduleList>(page, "/api/v1/schedules")).schedules).toEqual([]);
  await send(page, "delete", `/retention/${(await rules())[0]?.id}`, {});
});

test("a missing schedule and missing retention are added on the page of their datacenter", async ({
  page,
}) => {
  await page.goto(dc1Page);
  const { facts } = partsOf(page);
  for (const [name, fact] of [
    ["Add schedule…", "Snapshots are scheduled"],
    ["Turn on retention…", "Retention is on"],
  ] as const) {
    await facts.getByRole("button", { name }).click();
    await page.getByRole("button", { name: "Save" }).click();
    await expect(facts).toContainText(fact);
  }
  await expect(page).toHaveURL(dc1Page);
  const { schedules } = await stored<ScheduleList>(page, "/api/v1/schedules");
  const { retentions } = await stored<RetentionList>(page, "/api/v1/retention");
  expect([...schedules, ...retentions]).toMatchObject([{ datacenter: "dc1" }, { datacenter: "dc1" }]);
  await send(page, "delete", `/schedules/${schedules[0]?.id}`, {});
  await send(page, "delete", `/retention/${retentions[0]?.id}`, {});
});
