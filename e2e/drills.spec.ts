import type { Page } from "@playwright/test";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { DrillPage, DrillRow, DrillSchedule } from "#core/restore/drills/contract.ts";
import { expectGoodLooks } from "./support/accessible.ts";
import { chooseDatacenter, stored, take } from "./support/acts.ts";
import { test as base, closeContextOf, expect, watchConsole } from "./support/fixtures.ts";
import { type Snapkeep, signUp, startSnapkeep } from "./support/snapkeep.ts";

let snapkeep: Snapkeep;
let storageState: Awaited<ReturnType<typeof signUp>>;

const test = base.extend<{ page: Page }>({
  page: async ({ browser }, use) => {
    const page = await (await browser.newContext({ baseURL: snapkeep.baseUrl, storageState })).newPage();
    const errors = watchConsole(page);
    await use(page);
    await closeContextOf(page);
    expect(errors, "errors in the browser's console").toEqual([]);
  },
});

test.describe.configure({ mode: "serial" });

// A Snapkeep with a consul program, which drills need. As a fixture of the worker, it would need a new worker and world.
test.beforeAll(async ({ world }) => {
  snapkeep = await startSnapkeep({
    CONSUL_HTTP_ADDR: world.dc1.httpAddress,
    CONSUL_HTTP_TOKEN: world.dc1.token ?? "",
    CONSUL_BIN: process.env.CONSUL_BIN ?? "consul",
    // Pages come with their data, whatever the speed of this host.
    SNAPKEEP_PAGE_WAIT_MS: "60000",
  });
  storageState = await signUp(snapkeep);
});
test.afterAll(() => snapkeep?.stop());

let snapshotId = "";
let drill: DrillRow;

test("a manual drill proves the archive, and the snapshot shows the proof", async ({ page }) => {
  snapshotId = await take(page, { datacenter: "dc1", note: "drill me" });
  await page.goto(`/snapshots/${snapshotId}#drill`);
  const panel = page.getByRole("region", { name: "Restore drill" });
  await expect(panel).toContainText("This snapshot has never been fully restored or tested in a drill");
  await panel.getByRole("button", { name: "Run drill…" }).click();
  const dialog = page.getByRole("dialog", { name: /^Run drill: dc1/ });
  await expect(dialog.getByText(/^Found Consul \d+\.\d+\.\d+/)).toBeVisible();
  await dialog.getByRole("button", { name: "Run drill", exact: true }).click();
  await expect(dialog).toHaveCount(0);
  await expect(panel.getByText(/records? match/)).toBeVisible();

  const { rows } = await stored<DrillPage>(page, `/api/v1/drills?snapshotId=${snapshotId}`);
  expect(rows).toHaveLength(1);
  const [only] = rows;
  if (only === undefined) throw new Error("a drill was started");
  drill = only;
  expect(drill).toMatchObject({ state: "passed", trigger: "manual", datacenter: "dc1" });
  expect(drill.report).toMatchObject({ matches: true, unexplained: 0 });
  expect(drill.report?.sampledKeys).toBeGreaterThan(0);
  expect(drill.report?.sampledEqual).toBe(drill.report?.sampledKeys);
  const detail = await stored<SnapshotDetail>(page, `/api/v1/snapshots/${snapshotId}`);
  expect(detail.drill).toMatchObject({ id: drill.id, state: "passed" });

  await panel.getByRole("link", { name: "Open the drill" }).click();
  await page.waitForURL(`**/drills/${drill.id}`);
  await expect(page.getByRole("heading", { name: "Restore proven" })).toBeVisible();
  await page.getByText("Details", { exact: true }).click();
  const kinds = page.getByRole("table", { name: "Records by type" });
  const wanted = drill.report?.kinds.find(({ kind }) => kind === "kv")?.wanted ?? 0;
  expect(wanted).toBeGreaterThan(0);
  await expect(kinds.getByRole("row", { name: /^Keys/ })).toContainText(wanted.toLocaleString("en-US"));

  await page.goto("/snapshots");
  const row = page.locator(`[data-row-id="${snapshotId}"]`);
  await expect(row.getByRole("img", { name: /^Restore proven by a drill on Consul / })).toBeVisible();
  await page.goto("/drills");
  await page.getByRole("link", { name: `Open drill of snapshot ${snapshotId}` }).click();
  await page.waitForURL(`**/drills/${drill.id}`);
});

test("an archive without a proof can be drilled from its preflight, which then shows the result", async ({
  page,
}) => {
  const id = await take(page, { datacenter: "dc1", note: "prove me first" });
  await page.goto(`/restores/new?snapshot=${id}`);
  const prove = page.getByRole("button", { name: "Run drill" });
  const lines = page.getByRole("list", { name: "Passed checks" });
  await expect(prove).toBeEnabled();
  await expect(page.getByRole("button", { name: /^Restore dc1 to / })).toBeVisible();
  await page.getByText(/^\d+ passed$/).click();
  await expect(lines.getByText(/The target is reachable and has a leader/)).toBeVisible();
  await page.waitForURL(/preflight=p-/);
  const beforeDrill = page.url();
  await prove.click();
  await expect(page.getByRole("button", { name: "Cancel drill" })).toBeVisible();
  // The preflight runs again after the drill, and its passed checks stay open.
  const proven = lines.getByText("Restore proven", { exact: true });
  await expect(proven).toBeVisible({ timeout: 180_000 });
  await expect(prove).toHaveCount(0);

  // The same if the drill has ended while the page was closed, and the checks are opened before the scripts run.
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route("**/_next/static/chunks/**/*.js", (route) => released.then(() => route.continue()));
  await page.goto(beforeDrill, { waitUntil: "commit" });
  await page.getByText(/^\d+ passed$/).click();
  await expect(proven).toHaveCount(0);
  release();
  await expect(proven).toBeVisible();
  const { rows } = await stored<DrillPage>(page, `/api/v1/drills?snapshotId=${id}`);
  expect(rows).toMatchObject([{ state: "passed", trigger: "manual" }]);
});

test("the page of a snapshot opens the dialog of a drill from its summary and from a link", async ({
  page,
}) => {
  const dialog = page.getByRole("dialog", { name: /^Run drill: dc1/ });
  const id = await take(page, { datacenter: "dc1", note: "never drilled" });
  await page.goto(`/snapshots/${id}#run-drill`);
  await dialog.getByRole("button", { name: "Cancel" }).click();
  await expect(page).toHaveURL(`/snapshots/${id}?tab=details`);
  await page.goto(`/snapshots/${id}`);
  await page.getByRole("link", { name: "Run drill…" }).click();
  await expect(dialog).toBeVisible();
});

test("a drill schedule is set, refused if it is invalid, changed and removed", async ({ page }) => {
  const schedules = async () =>
    (await stored<{ schedules: DrillSchedule[] }>(page, "/api/v1/drill-schedules")).schedules;
  await page.goto("/drills");
  await page.getByRole("link", { name: "Schedule drills…" }).click();
  const row = page.getByRole("table", { name: "Schedules" }).getByRole("row", { name: /^dc1/ });
  const dialog = page.getByRole("dialog");
  const save = async () => {
    await dialog.getByRole("button", { name: "Save" }).click();
    await expect(dialog).toHaveCount(0);
  };
  await chooseDatacenter(page, dialog, "dc1");
  await dialog.getByText("Daily", { exact: true }).click();
  await save();
  const days = row.getByRole("link", { name: "Daily" });
  await expect(days).toHaveAttribute("title", /^Daily at 04:00/);
  expect(await schedules()).toMatchObject([{ datacenter: "dc1", cron: "0 4 * * *", enabled: true }]);

  await days.click();
  await dialog.getByText("Custom", { exact: true }).click();
  await dialog.getByLabel("Cron expression").fill("0 4 31 2 *");
  await dialog.getByRole("button", { name: "Save" }).click();
  await expect(dialog).toContainText("never runs");
  expect(await schedules()).toMatchObject([{ cron: "0 4 * * *" }]);
  await dialog.getByLabel("Cron expression").fill("30 5 * * 3");
  await save();
  await expect(row.getByRole("link", { name: "Wednesdays" })).toHaveAttribute(
    "title",
    /^Wednesdays at 05:30/,
  );

  await row.getByRole("button", { name: "Actions for dc1" }).click();
  await page.getByRole("menuitem", { name: "Remove drill schedule…" }).click();
  await dialog.getByRole("button", { name: "Remove drill schedule for dc1" }).click();
  await expect(row.getByRole("link", { name: "Schedule restore drills of dc1" })).toBeVisible();
  expect(await schedules()).toEqual([]);
});

test("the drill pages are accessible and fit the screen", async ({ page }) => {
  const panel = page.getByRole("region", { name: "Restore drill" });
  const addresses = [
    { path: "/drills", seen: page.getByRole("region", { name: "Drills" }) },
    { path: `/drills/${drill.id}`, seen: page.getByRole("heading", { name: "Restore proven" }) },
    { path: `/snapshots/${snapshotId}#drill`, seen: panel.getByText(/records? match/) },
  ];
  for (const { path, seen } of addresses) {
    await page.goto(path);
    await expect(seen).toBeVisible();
    await expectGoodLooks(page, path);
  }
});
