import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { stored } from "./support/acts.ts";
import { expect, test } from "./support/fixtures.ts";

test("a cluster is tested, added, edited without its token, and removed", async ({ page, world }) => {
  await page.goto("/clusters");
  await page.getByRole("button", { name: "Add cluster…" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Cluster name").fill("second-door");
  await dialog
    .getByLabel(/Consul address/)
    .first()
    .fill(world.dc2.httpAddress);
  await dialog.getByRole("textbox", { name: "ACL token" }).fill(world.federation.managementToken ?? "");
  await dialog.getByRole("button", { name: /Test/ }).first().click();
  await expect(dialog.getByText("Connected", { exact: true })).toBeVisible();
  await expect(dialog.getByText("Leader found")).toBeVisible();
  // The other datacenter of the same cluster.
  await expect(dialog.getByText(/^Already connected as/)).toBeVisible();
  await dialog.getByRole("button", { name: "Save anyway" }).click();
  await expect(page.getByRole("heading", { name: "Set up backups for second-door" })).toBeVisible();
  await expect(dialog.getByRole("switch", { name: /^Take a snapshot every hour/ })).toBeChecked();
  await dialog.getByRole("button", { name: "Cancel" }).click();
  await expect(page.getByRole("heading", { name: "Clusters", level: 1 })).toBeVisible();
  await expect(page.getByRole("row").filter({ hasText: "second-door" })).toBeVisible();
  const read = async () =>
    (await stored<{ clusters: ClusterView[] }>(page, "/api/v1/clusters")).clusters.find(
      (one) => one.source === "console",
    );
  expect(await read()).toMatchObject({
    hasToken: true,
    objectiveFollows: true,
    addresses: [world.dc2.httpAddress],
  });

  await page.getByRole("row").filter({ hasText: "second-door" }).getByRole("button").last().click();
  await page.getByRole("menuitem", { name: /^Edit/ }).click();
  await page.getByRole("dialog").getByLabel("Cluster name").fill("renamed-door");
  await page.getByRole("dialog").getByRole("button", { name: /^Save/ }).click();
  await expect(page.getByRole("row").filter({ hasText: "renamed-door" })).toBeVisible();
  expect(await read()).toMatchObject({ name: "renamed-door", hasToken: true });

  await page.getByRole("row").filter({ hasText: "renamed-door" }).getByRole("button").last().click();
  await page.getByRole("menuitem", { name: /^Remove/ }).click();
  await page
    .getByRole("dialog")
    .getByRole("button", { name: /^Remove/ })
    .click();
  await expect(page.getByRole("row").filter({ hasText: "renamed-door" })).toHaveCount(0);
  expect(await read()).toBeUndefined();
});

test("the cluster of CONSUL_HTTP_ADDR can get another RPO, but its connection can't be edited", async ({
  page,
}) => {
  const read = async () =>
    (await stored<{ clusters: ClusterView[] }>(page, "/api/v1/clusters")).clusters.find(
      (one) => one.source === "environment",
    );
  await page.goto("/clusters");
  const row = page.getByRole("row").filter({ hasText: "environment" });
  const choose = async (objective: string, followsSchedule: boolean) => {
    await row.getByRole("button").last().click();
    await page.getByRole("menuitem", { name: /^Edit/ }).click();
    const dialog = page.getByRole("dialog");
    await expect(dialog.getByLabel(/Consul address/)).toHaveCount(0);
    await dialog.getByRole("switch", { name: /^RPO follows/ }).setChecked(followsSchedule);
    await dialog.getByText(objective, { exact: true }).click();
    await dialog.getByRole("button", { name: "Save" }).click();
    await expect(dialog).toHaveCount(0);
    await expect(row).toContainText(followsSchedule ? "follows schedule" : objective);
  };
  await choose("6 h", false);
  expect(await read()).toMatchObject({ objectiveMinutes: 360, hasToken: true });
  await choose("24 h", true);
});

test("an unreachable second address is reported before it is saved", async ({ page }) => {
  const consul = await startConsulServer({ dev: true });
  const { ports, release } = await reservePorts(1);
  const deadAddress = `http://127.0.0.1:${ports[0]}`;
  try {
    await page.goto("/clusters");
    await page.getByRole("button", { name: "Add cluster…" }).click();
    const dialog = page.getByRole("dialog");
    await dialog.getByLabel(/Consul address/).fill(`${consul.server.httpAddress}\n${deadAddress}`);
    await dialog.getByLabel("Cluster name").fill("half-dead");
    await dialog.getByLabel("Cluster name").press("Enter");
    await expect(dialog.getByText(`Can't use ${deadAddress}`)).toBeVisible();
    await expect(dialog.getByRole("button", { name: "Save anyway" })).toBeEnabled();
    const { clusters } = await stored<{ clusters: ClusterView[] }>(page, "/api/v1/clusters");
    expect(clusters.map(({ name }) => name)).not.toContain("half-dead");
  } finally {
    release();
    await consul.stop();
  }
});
