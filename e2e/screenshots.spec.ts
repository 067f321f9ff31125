// Follows the guides "Getting started" and "Snapshots", and the demo's story. With `npm run screenshots`, it replaces the
// pictures of the guides and the README.
import { readFileSync } from "node:fs";
import path from "node:path";
import type { Page } from "@playwright/test";
import { seedKeys } from "#testing/consul/consul-seed.ts";
import { startConsulCluster } from "#testing/consul-cluster.ts";
import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { applyPlan, ended, openTake, send } from "./support/acts.ts";
import { cardOf, dc1Page, partsOf } from "./support/datacenter-page.ts";
import { commandOf, type Demo, startDemo, tryItOf } from "./support/demo.ts";
import { findDifferences } from "./support/differences-page.ts";
import { expect, test } from "./support/fixtures.ts";
import { admin, startSnapkeep } from "./support/snapkeep.ts";

const key = "tutorial/greeting";

const screen = { width: 1280, height: 736 };

const fileOf = (name: string) => path.join(process.env.SCREENSHOTS ?? test.info().outputDir, `${name}.png`);

async function shoot(page: Page, name: string, clip = { x: 0, y: 0, ...screen }): Promise<void> {
  await page.mouse.move(0, 0);
  await page.screenshot({ path: fileOf(name), clip });
}

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();

async function setUp(page: Page, consulAddress: string): Promise<void> {
  await expect(page.getByLabel("Username")).toBeFocused();
  await page.getByLabel("Username").fill(admin.username);
  await page.getByLabel("Password", { exact: true }).fill(admin.password);
  await press(page, "Create administrator");
  await page.getByLabel(/^Cluster name/).fill("prod");
  await page.getByLabel(/^Consul addresses/).fill(consulAddress);
  await press(page, "Save and continue");
  await expect(page.getByRole("switch", { checked: true })).toHaveCount(3);
  await shoot(page, "setup", { x: 280, y: 28, width: 720, height: 576 });
  await press(page, "Finish setup");
  await expect(partsOf(page).headline).toContainText("is backed up, but");
  await expect(partsOf(page).now).toContainText("3 of 3 servers");
  await expect(partsOf(page).picked).toContainText("Verified");
  await expect(partsOf(page).timeline).toContainText("First snapshot");
  await shoot(page, "gaps");
}

async function take(page: Page, mode: "consistent" | "stale", note: string): Promise<string> {
  const input = { clusterId: "c-environment", datacenter: "dc1", mode, note };
  const { id } = await send<{ id: string }>(page, "post", "/snapshots", input);
  return (await ended(page, `/snapshots/${id}`)).state;
}

async function takeOnPage(page: Page, note: string): Promise<void> {
  const dialog = page.getByRole("dialog");
  await partsOf(page).summary.getByRole("button", { name: "Take snapshot" }).click();
  await dialog.getByLabel(/^Note/).fill(note);
  await dialog.getByRole("button", { name: "Take snapshot" }).click();
  await expect(page.getByText("Stored and verified.", { exact: true })).toBeVisible();
  await dialog.getByRole("button", { name: "Done", exact: true }).click();
}

async function expectPicturesInManual(page: Page): Promise<void> {
  for (const guide of ["getting-started", "snapshots"]) {
    await page.goto(`/manual/${guide}`);
    const widths = await page.evaluate(() => [...document.images].map((image) => image.naturalWidth));
    expect(widths).not.toEqual([]);
    expect(widths).not.toContain(0);
  }
}

test("the guides lead from the setup to a restored key", async ({ browser }) => {
  const cluster = await startConsulCluster({ servers: 3 });
  const consul = cluster.target();
  const snapkeep = await startSnapkeep({ CONSUL_BIN: process.env.CONSUL_BIN ?? "consul" });
  const page = await browser.newPage({ baseURL: snapkeep.baseUrl, viewport: screen });
  try {
    await seedKeys({ client: consul, count: 1_200 });
    await page.goto(snapkeep.setupLink);
    await setUp(page, consul.httpAddress);

    await writeKey(consul, key, "hello");
    await takeOnPage(page, "before the deploy");
    await callConsul(consul, "DELETE", `/v1/kv/${key}`);
    const tall = { ...screen, height: 900 };
    await page.setViewportSize(tall);
    // This removes the message about the snapshot from the picture.
    await page.reload();
    await expect(
      partsOf(page)
        .picked.getByRole("checkbox", { name: /tutorial/ })
        .first(),
    ).toBeChecked();
    await shoot(page, "missing", { x: 0, y: 0, ...tall });
    await press(page, "Restore selected…");
    await applyPlan(page, "1 key");
    expect(await readKey(consul, key)).toBe("hello");

    await (await openTake(page)).screenshot({ path: fileOf("take") });
    await expectPicturesInManual(page);
  } finally {
    await page.close();
    await snapkeep.stop();
    await cluster.stop();
  }
});

/** The engineer on call restores the folder that the story has left deleted. */
async function restoreFolder(page: Page, demo: Demo): Promise<void> {
  const { headline, picked, timeline, summary } = partsOf(page);
  await demo.signIn(page, "on-call");
  await expect(cardOf(page, "dc1").getByRole("button", { name: "Restore 30 keys…" })).toBeEnabled();
  for (const label of ["dc1", "dc2"])
    await expect(cardOf(page, label).getByRole("definition")).toHaveCount(3);
  await shoot(page, "overview");
  await page.goto(dc1Page);
  await expect(headline).toContainText("lost payments/routes/");
  await expect(picked.getByRole("checkbox", { name: /payments/ }).first()).toBeChecked();
  await expect(timeline).toContainText("before deploy 413");
  await shoot(page, "deleted-folder");
  await summary.getByRole("button", { name: "Restore 30 keys…" }).click();
  await page.getByLabel("Reason").fill("INC-215: deploy 413 deleted the routes");
  await press(page, "Restore 30 keys in dc1");
  await expect(page.getByRole("heading", { name: "30 keys restored in dc1" })).toBeVisible();
}

async function showEarlierValue(page: Page): Promise<void> {
  await page.goto(`${dc1Page}?key=checkout/config.yaml`);
  await page
    .getByRole("listbox", { name: "Versions" })
    .getByRole("option")
    .filter({ hasText: "Latest" })
    .click();
  await expect(page.getByRole("region", { name: "Selected version" }).locator("mark").first()).toBeVisible();
  await expect(page.getByRole("button", { name: "Restore this version…" })).toBeEnabled();
  await shoot(page, "key-history");
}

async function showDeploy(page: Page): Promise<void> {
  const { picked, timeline } = partsOf(page);
  await page.goto(dc1Page);
  await timeline.getByRole("listitem").filter({ hasText: "after deploy 411" }).getByRole("radio").click();
  await picked.getByRole("link", { name: "Review and undo…" }).click();
  const differences = findDifferences(page);
  await differences.checkbox("Changed or deleted").check();
  await expect(page.getByRole("button", { name: "Restore 2 keys…" })).toBeEnabled();
  await differences.line("shop/cart-ttl, Changed").click();
  await expect(differences.value).toContainText("30m");
  await shoot(page, "differences");
}

async function showFolderHistory(page: Page): Promise<void> {
  await page.goto(`${dc1Page}?key=shop/&since=7d`);
  const steps = page.getByRole("region", { name: "History of the folder" }).locator("ol > li");
  const deploy = steps.filter({ hasText: "after deploy 411" });
  await expect(async () => {
    await deploy.getByRole("button", { name: "3 keys changed", expanded: false }).click();
    await expect(deploy.getByRole("button", { expanded: true })).toBeVisible({ timeout: 1_000 });
  }).toPass();
  await expect(deploy).toContainText("30m → 30s");
  await deploy.locator("~ li").getByRole("button", { name: "Revert this folder to here…" }).first().focus();
  await shoot(page, "folder-history");
}

async function showTeamPage(page: Page, demo: Demo): Promise<void> {
  await demo.signIn(page, "member");
  await page.getByRole("button", { name: "7 d" }).click();
  const step = page
    .locator("ol > li")
    .filter({ hasText: "config.yaml" })
    .filter({ hasText: "Revert this folder" })
    .first();
  await step.getByRole("button", { name: "1 key changed" }).click();
  await expect(step).toContainText("timeout_ms");
  await shoot(page, "team");
}

async function showEvidence(page: Page): Promise<void> {
  await page.goto("/audit");
  await press(page, "Evidence report…");
  await page.getByLabel("Last day").fill(new Date().toISOString().slice(0, 10));
  const download = page.waitForEvent("download");
  await press(page, "Save report");
  const report = readFileSync(await (await download).path(), "utf8");
  await page.goto("about:blank");
  await page.setContent(report);
  const firstPage = page.locator(".first");
  await expect(firstPage).toContainText("Were snapshots taken on time?");
  await firstPage.screenshot({ path: fileOf("evidence") });
}

async function takeWithoutLeader(page: Page, demo: Demo, commands: { pause: string; resume: string }) {
  await page.goto(dc1Page);
  demo.run(commands.pause);
  await expect(partsOf(page).headline).toContainText("has no leader");
  expect(await take(page, "stale", "during the outage")).toBe("stale");
  demo.run(commands.resume);
  await expect(partsOf(page).now).toContainText("3 of 3 servers healthy");
  expect(await take(page, "consistent", "after the outage")).toBe("verified");
}

test("a small laptop shows twelve snapshots in one line each, a deleted folder, and who restored it", {
  tag: "@long",
}, async ({ browser }) => {
  test.slow();
  // More snapshots take longer, so a test run has those of the demo.
  const more = process.env.SCREENSHOTS === undefined ? {} : { DEMO_EVERY_HOURS: "2" };
  const demo = await startDemo({ env: { ...process.env, ...more } });
  const page = await browser.newPage({ baseURL: demo.address, viewport: screen });
  const rows = page.locator("[data-row-id]");
  try {
    await demo.signIn(page, "admin");
    const [pause, resume] = [await commandOf(page, "kill -STOP"), await commandOf(page, "kill -CONT")];
    await tryItOf(page).getByRole("button", { name: "Close" }).click();
    const adminCookies = await page.context().cookies();
    await showTeamPage(page, demo);
    await restoreFolder(page, demo);
    await page.context().addCookies(adminCookies);
    await page.goto("/audit");
    await expect(page.getByText(/^Hash chain verified up to entry [\d,]+$/)).toBeVisible();
    await expect(rows.filter({ hasText: /restored .*payments/ }).first()).toContainText("on-call");
    await shoot(page, "audit");
    await showEarlierValue(page);
    await showDeploy(page);
    await showFolderHistory(page);
    await showEvidence(page);

    await takeWithoutLeader(page, demo, { pause, resume });
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.goto("/snapshots");
    await expect(rows.filter({ hasText: "during the outage" })).toContainText("No leader");
    await expect(rows.filter({ hasText: "from a follower" })).toContainText("dc1-server-");
    await expect(page.getByRole("button", { name: "Show the values as a table" })).toBeEnabled();
    await expect(rows.nth(11)).toBeInViewport({ ratio: 0.99 });
    expect(Math.max(...(await rows.evaluateAll((all) => all.map((row) => row.clientHeight))))).toBeLessThan(
      32,
    );
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(rows.getByText("No leader", { exact: true })).toBeVisible();

    const tall = { ...screen, height: 860 };
    await page.setViewportSize(tall);
    await page.goto("/snapshots?chart=size");
    await expect(page.getByRole("slider").first()).toBeVisible();
    await expect(page.getByRole("button", { name: "Show the values as a table" })).toBeEnabled();
    await shoot(page, "history", { x: 0, y: 0, ...tall });
  } finally {
    await page.close();
    await demo.stop();
  }
});
