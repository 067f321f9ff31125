import type { Browser, Page } from "@playwright/test";
import type { SnapshotPage } from "#core/backup/snapshots/contract.ts";
import { stored } from "./support/acts.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { admin, type Snapkeep, startSnapkeep } from "./support/snapkeep.ts";

/** Opens a new Snapkeep. The browser must report no errors, such as a blocked style. */
async function onFirstStart(
  browser: Browser,
  work: (page: Page, snapkeep: Snapkeep) => Promise<void>,
): Promise<void> {
  const snapkeep = await startSnapkeep();
  const context = await browser.newContext({ baseURL: snapkeep.baseUrl });
  const page = await context.newPage();
  const errors = watchConsole(page);
  try {
    await page.goto("/");
    await work(page, snapkeep);
    expect(errors).toEqual([]);
  } finally {
    await context.close();
    await snapkeep.stop();
  }
}

/** With a fixed RPO, both forms and the page warn, and one click makes the RPO follow the schedule again. */
async function followsAWeeklySchedule(page: Page): Promise<void> {
  const datacenterPage = page.url();
  const dialog = page.getByRole("dialog");
  const save = async () => {
    await dialog.getByRole("button", { name: /^Save/ }).click();
    await expect(dialog).toHaveCount(0);
  };
  const scheduleForm = `/schedules?edit=schedule&clusterId=${/c-\w+/.exec(datacenterPage)?.[0]}&datacenter=dc1`;
  await page.goto(scheduleForm);
  await dialog.getByRole("radio", { name: "Weekly" }).check();
  await expect(dialog.getByText(/^RPO: (7 d|169 h).*based on this schedule/)).toBeVisible();
  await save();

  await page.getByRole("link", { name: "Clusters" }).first().click();
  await page.getByRole("row").filter({ hasText: "follows schedule" }).getByRole("button").last().click();
  await page.getByRole("menuitem", { name: /^Edit/ }).click();
  await dialog.getByRole("switch", { name: /^RPO follows/ }).uncheck();
  const warning = page.getByText("can't meet the RPO of 24 h");
  await expect(warning).toBeVisible();
  await save();

  await page.goto(scheduleForm);
  await expect(dialog).toContainText("can't meet the RPO of 24 h");
  await page.goto(datacenterPage);
  await expect(warning).toBeVisible();
  await page.getByRole("button", { name: "Follow the schedule" }).click();
  await expect(warning).toHaveCount(0);
}

test("the setup creates the administrator with the printed link, connects a cluster and takes a snapshot", async ({
  browser,
  world,
}) => {
  await onFirstStart(browser, async (page, snapkeep) => {
    await expect(page).toHaveURL(/\/setup/);
    await page.getByLabel("Setup token").fill("not-the-token");
    await page.getByLabel("Username").fill(admin.username);
    await page.getByLabel("Password", { exact: true }).fill(admin.password);
    await page.getByRole("button", { name: "Create administrator" }).click();
    await expect(page.getByText("Wrong setup token.")).toBeVisible();
    await page.goto("about:blank");
    await page.goto(snapkeep.setupLink);
    await expect(page.getByLabel("Setup token")).toHaveValue(snapkeep.setupToken);
    await expect(page.getByLabel("Username")).toBeFocused();
    await expect(page).toHaveURL(/\/setup$/);
    await page.getByLabel("Username").fill(admin.username);
    await page.getByLabel("Password", { exact: true }).fill(admin.password);
    await page.getByRole("button", { name: "Create administrator" }).click();

    await page.getByLabel("Cluster name").fill("prod-us");
    await expect(page).toHaveURL(/\/setup$/);
    await page
      .getByLabel(/Consul address/)
      .first()
      .fill(world.dc1.httpAddress);
    await page.getByText("Create a token for Snapkeep").click();
    await expect(page.getByText("consul acl token create")).toBeVisible();
    const token = page.getByRole("textbox", { name: "ACL token" });
    await token.fill("00000000-0000-0000-0000-00000000dead");
    await page.getByRole("button", { name: "Save and continue" }).click();
    await expect(page.getByText("Unknown token")).toBeVisible();
    await token.fill(world.dc1.token ?? "");
    await page.getByRole("button", { name: "Save and continue" }).click();
    await expect(page.getByText("takes the first snapshot of dc1")).toBeVisible();
    await page.getByRole("button", { name: "Finish setup" }).click();
    await page.waitForURL(/\/datacenters\/c-\w+\/dc1$/);
    await expect(page.getByRole("heading", { name: /^dc1 is backed up, but/ })).toBeVisible();
    await expect(page.getByText("RPO: 2 h")).toBeVisible();

    const clusters = await (await page.request.get("/api/v1/clusters")).text();
    expect(clusters).toContain("prod-us");
    expect(clusters).not.toContain(world.dc1.token ?? "no token");
    const { schedules } = await (await page.request.get("/api/v1/schedules")).json();
    expect(schedules).toMatchObject([{ clusterName: "prod-us", datacenter: null, enabled: true }]);
    await followsAWeeklySchedule(page);
  });
});

test("after the setup is skipped, the overview has its styles, and an added cluster gets a snapshot of each datacenter", async ({
  browser,
  world,
}) => {
  await onFirstStart(browser, async (page, snapkeep) => {
    await page.getByLabel("Setup token").fill(snapkeep.setupToken);
    await page.getByLabel("Username").fill(admin.username);
    await page.getByLabel("Password", { exact: true }).fill(admin.password);
    await page.getByRole("button", { name: "Create administrator" }).click();
    await page.getByRole("link", { name: "Skip setup" }).click();
    await expect(page.getByRole("heading", { name: "Overview" }).first()).toBeVisible();

    await page.goto("/clusters");
    await page.getByRole("button", { name: "Add cluster…" }).first().click();
    const dialog = page.getByRole("dialog");
    await dialog.getByLabel("Cluster name").fill("prod");
    await dialog
      .getByLabel(/Consul address/)
      .first()
      .fill(world.dc1.httpAddress);
    await dialog.getByRole("textbox", { name: "ACL token" }).fill(world.dc1.token ?? "");
    await dialog.getByRole("button", { name: "Save and continue" }).click();
    await expect(dialog).toContainText("takes the first snapshot of dc1, dc2");
    await dialog.getByRole("button", { name: "Finish", exact: true }).click();
    const verified = async () => {
      const { rows } = await stored<SnapshotPage>(page, "/api/v1/snapshots");
      return rows.filter(({ state }) => state === "verified").map(({ datacenter }) => datacenter);
    };
    await expect.poll(verified).toEqual(expect.arrayContaining(["dc1", "dc2"]));
  });
});
