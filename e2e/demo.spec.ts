import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Page } from "@playwright/test";
import type { FleetOverviewData, TimelinePage } from "#core/monitoring/datacenters/contract.ts";
import type { AuditEntry } from "#core/platform/audit/contract.ts";
import { applyPlan, stored } from "./support/acts.ts";
import { cardOf, dc1Page, partsOf } from "./support/datacenter-page.ts";
import { commandOf, type Demo, startDemo, tryItOf } from "./support/demo.ts";
import { findDifferences } from "./support/differences-page.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";

async function expectStatuses(page: Page, expected: { dc1: string; dc2: string }): Promise<void> {
  const statuses = async () => {
    const { datacenters } = await stored<FleetOverviewData>(page, "/api/v1/verdicts");
    return Object.fromEntries(datacenters.map(({ datacenter, verdict }) => [datacenter, verdict.kind]));
  };
  await expect.poll(statuses).toEqual(expected);
}

async function expectStory(page: Page): Promise<void> {
  const { datacenters } = await stored<FleetOverviewData>(page, "/api/v1/verdicts");
  for (const { facts } of datacenters)
    expect(facts.filter(({ state }) => state !== "ok")).toMatchObject([
      { name: "copy", state: "not_needed" },
    ]);
  for (const { clusterId, datacenter } of datacenters) {
    const timeline = await stored<TimelinePage>(
      page,
      `/api/v1/clusters/${clusterId}/datacenters/${datacenter}/timeline`,
    );
    const folded = timeline.rows.find(({ kind }) => kind === "folded");
    expect(folded?.title.map(({ text }) => text).join(""), datacenter).toContain(
      "with only background writes in heartbeats/",
    );
  }
  const snapshots = await stored<{ rows: { takenAt: string }[] }>(page, "/api/v1/snapshots?limit=200");
  expect(new Set(snapshots.rows.map(({ takenAt }) => takenAt.slice(0, 10))).size).toBeGreaterThanOrEqual(7);
  const { rows } = await stored<{ rows: AuditEntry[] }>(page, "/api/v1/audit?limit=200");
  expect(rows.map(({ actorName, action, outcome }) => `${actorName} ${action} ${outcome}`)).toEqual(
    expect.arrayContaining([
      "api:deploy snapshot.take ok",
      "developer secret.reveal denied",
      "on-call secret.reveal ok",
      "on-call recovery.apply ok",
      "on-call snapshot.download ok",
    ]),
  );
}

async function restoreWithTwoClicks(page: Page, demo: Demo): Promise<void> {
  await expect(tryItOf(page)).toContainText("a week of sample data");
  expect((await tryItOf(page).boundingBox())?.height).toBeLessThan(48);
  await expectStatuses(page, { dc1: "loss", dc2: "protected" });
  await expect.poll(demo.output).toContain("Alert: dc1 is missing 30 keys.");
  await expect(cardOf(page, "dc1").getByRole("button", { name: "Restore 30 keys…" })).toBeInViewport();
  await tryItOf(page).getByRole("button", { name: "Restore it…" }).click();
  await page.getByRole("button", { name: "Restore 30 keys in dc1" }).click();
  await expect(page.getByRole("heading", { name: "30 keys restored in dc1" })).toBeVisible();
  await expect(tryItOf(page)).toContainText("2 of 8");
  await page.getByRole("link", { name: "Back to dc1" }).click();
  await expect(partsOf(page).headline).toHaveText("dc1 is protected");
  await expectStatuses(page, { dc1: "protected", dc2: "protected" });
  await expect.poll(demo.output).toMatch(/Resolved: dc1 .* 30 keys/);
}

async function restoreOverwrittenValue(page: Page): Promise<void> {
  const rows = page.getByRole("listbox", { name: "Versions" }).getByRole("option");
  const selected = page.getByRole("region", { name: "Selected version" });
  const openHistory = () => tryItOf(page).getByRole("link", { name: "checkout/config.yaml" }).click();
  await openHistory();
  await rows.filter({ hasText: /Latest\s+In Consul/ }).click();
  await expect(selected.locator("mark")).toHaveText([/^\d{4}$/, "2"]);
  await expect(selected).toContainText(/secrets? (?:is|are) redacted/);
  await expect(selected).not.toContainText(/password: [\w-]{16}/);
  const goodSize = await rows
    .nth(2)
    .getByText(/^\d+\sB$/)
    .textContent();
  await rows.nth(2).click();
  await selected.getByRole("button", { name: "Restore this version…" }).click();
  await expect(page.getByRole("region", { name: "Plan" }).locator("mark")).toHaveText(["2", /^\d{4}$/]);
  await page.getByLabel("Reason").fill("the deploy's timeout was wrong");
  await page.getByRole("button", { name: "Restore 1 key in dc1" }).click();
  await expect(page.getByRole("heading", { name: "1 key restored in dc1" })).toBeVisible();
  await openHistory();
  // A scheduled snapshot may have added a version meanwhile, so the good one is recognized by its size.
  await expect(rows.filter({ hasText: "In Consul" })).toContainText(goodSize ?? "no size");
}

async function undoDeploy(page: Page): Promise<void> {
  await tryItOf(page).getByRole("button", { name: "Next step" }).click();
  const link = tryItOf(page).getByRole("link", { name: "its row" });
  await expect(link).toHaveAttribute("href", /row=/);
  await link.click();
  const { timeline, picked } = partsOf(page);
  const deploy = timeline.getByRole("listitem").filter({ hasText: "after deploy 411" });
  await expect(deploy).toContainText("3 keys changed in shop/");
  await expect(deploy.getByRole("radio")).toBeChecked();
  await expect(picked.getByRole("button", { name: /12 background writes/ })).toBeVisible();
  await picked.getByRole("link", { name: "Review and undo…" }).click();
  await findDifferences(page).checkbox("Changed or deleted").check();
  await page.getByRole("button", { name: "Restore 2 keys…" }).click();
  await expect(page.getByRole("region", { name: "Plan" })).toContainText(/cart-ttl.*page-size/);
  await page.getByLabel("Reason").fill("deploy 411 was wrong");
  await page.getByRole("button", { name: "Restore 2 keys in dc1" }).click();
  await expect(page.getByRole("heading", { name: "2 keys restored in dc1" })).toBeVisible();
}

async function showFolderHistory(page: Page): Promise<void> {
  await tryItOf(page).getByRole("button", { name: "Next step" }).click();
  await tryItOf(page).getByRole("link", { name: "history of shop/" }).click();
  const history = page.getByRole("region", { name: "History of the folder" });
  await expect(history).toContainText(/restored 2 keys here.*3 keys changed.*after deploy 411.*cart-ttl/);
}

async function followLinks(page: Page): Promise<void> {
  await tryItOf(page).getByRole("button", { name: "Next step" }).click();
  for (const [name, text] of [
    ["history", "from a follower"],
    ["drills", "Passed"],
    ["audit log", "on-call"],
  ] as const) {
    await page.goto("/");
    await tryItOf(page).getByRole("link", { name }).click();
    await expect(page.getByRole("row").filter({ hasText: text }).first()).toBeVisible();
  }
}

async function expectOnlyAllowedLinks(page: Page, demo: Demo): Promise<void> {
  await page.evaluate(() => localStorage.clear());
  await page.goto("about:blank");
  await demo.signIn(page, "developer");
  await expect(tryItOf(page)).toContainText("Sign in as admin to see the line");
  await tryItOf(page).getByRole("button", { name: "Next step" }).click();
  await expect(tryItOf(page)).toContainText("Sign in as admin to undo the deploy");
  await tryItOf(page).getByRole("button", { name: "Next step" }).click();
  await expect(tryItOf(page)).toContainText("Sign in as admin to see the values");
  await tryItOf(page).getByRole("button", { name: "Next step" }).click();
  await expect(tryItOf(page).getByRole("link")).toHaveText(["history", "drills"]);
  await commandOf(page, "curl -o");
  await expect(tryItOf(page).getByRole("link")).toHaveCount(0);
}

async function deleteAndRestore(page: Page, demo: Demo): Promise<void> {
  const { headline, summary, picked } = partsOf(page);
  await page.goto(dc1Page);
  demo.run(await commandOf(page, "curl -X DELETE"));
  await expect(headline).toContainText("dc1 lost payments/routes/");
  await summary.getByRole("button", { name: "Restore 30 keys…" }).click();
  await applyPlan(page, "30 keys");
  await page.goto(dc1Page);
  await picked.getByRole("link", { name: "Restore everything…" }).click();
  await page.waitForURL(/preflight=p-/);
  await expect(page.getByText(/no blockers/).first()).toBeVisible();
  await page.getByLabel("Reason").fill("trying it");
  await page.getByLabel(/^Type .* to confirm$/).fill("dc1");
  for (const box of await page.getByRole("group", { name: "Warnings to accept" }).getByRole("checkbox").all())
    await box.check();
  await page.getByRole("button", { name: /^Restore dc1 to / }).click();
  await expect(page.getByRole("heading", { name: /^dc1 was restored to / })).toBeVisible();
}

async function saveAndUpload(page: Page, demo: Demo): Promise<void> {
  await page.goto("/");
  demo.run(await commandOf(page, "curl -o"));
  await tryItOf(page).getByRole("link", { name: "upload it" }).click();
  const upload = page.getByRole("dialog");
  await upload.locator("input[type=file]").setInputFiles(join(dirname(demo.dataFolder), "demo.snap"));
  await upload.getByRole("button", { name: /^Upload/ }).click();
  await expect(upload).toContainText(/verified/i);
}

async function pauseAndResume(page: Page, demo: Demo): Promise<void> {
  await page.goto(dc1Page);
  demo.run(await commandOf(page, "kill -STOP"));
  await expect(partsOf(page).headline).toContainText("dc1 has no leader");
  await expect(partsOf(page).steps).toBeVisible();
  demo.run(await commandOf(page, "kill -CONT"));
  await expectStatuses(page, { dc1: "protected", dc2: "protected" });
}

test("the demo opens with a lost folder, two clicks restore it, and each step to try works", async ({
  browser,
}) => {
  test.slow();
  const demo = await startDemo();
  const page = await browser.newPage({ baseURL: demo.address, viewport: { width: 1440, height: 900 } });
  try {
    const errors = watchConsole(page);
    await demo.signIn(page, "admin");
    const cookies = (await page.context().cookies()).map(({ name }) => name);
    expect(cookies.filter((name) => name.includes("session"))).toEqual(["snapkeep-demo.session_token"]);
    await expectStory(page);
    await restoreWithTwoClicks(page, demo);
    await restoreOverwrittenValue(page);
    await undoDeploy(page);
    await showFolderHistory(page);
    await followLinks(page);
    await deleteAndRestore(page, demo);
    await saveAndUpload(page, demo);
    await pauseAndResume(page, demo);
    await expectOnlyAllowedLinks(page, demo);
    expect(errors).toEqual([]);
    expect(existsSync(demo.dataFolder)).toBe(true);
  } finally {
    await page.close();
    await demo.stop();
  }
  expect(existsSync(demo.dataFolder)).toBe(false);
});
