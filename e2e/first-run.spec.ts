import type { Browser, Page } from "@playwright/test";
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
    await page.getByRole("textbox", { name: "ACL token" }).fill(world.dc1.token ?? "");
    await page.getByRole("button", { name: "Save and continue" }).click();
    await expect(page.getByText("The maximum age of your latest good snapshot")).toBeVisible();
    await page.getByRole("button", { name: "Save and continue" }).click();
    await page.getByRole("button", { name: "Take first snapshot" }).click();
    await page.waitForURL(/\/snapshots\/s-/);
    await expect(page.getByText("Verified").first()).toBeVisible();

    const clusters = await (await page.request.get("/api/v1/clusters")).text();
    expect(clusters).toContain("prod-us");
    expect(clusters).not.toContain(world.dc1.token ?? "no token");
    const { schedules } = await (await page.request.get("/api/v1/schedules")).json();
    expect(schedules).toMatchObject([{ clusterName: "prod-us", datacenter: null, enabled: true }]);
  });
});

test("after the setup is skipped, the overview has its styles", async ({ browser }) => {
  await onFirstStart(browser, async (page, snapkeep) => {
    await page.getByLabel("Setup token").fill(snapkeep.setupToken);
    await page.getByLabel("Username").fill(admin.username);
    await page.getByLabel("Password", { exact: true }).fill(admin.password);
    await page.getByRole("button", { name: "Create administrator" }).click();
    await page.getByRole("link", { name: "Skip setup" }).click();
    await expect(page.getByRole("heading", { name: "Overview" }).first()).toBeVisible();
  });
});
