// Follows the guides "Getting started" and "Snapshots". With `npm run screenshots`, it replaces their pictures and the README's.
import { execFile } from "node:child_process";
import path from "node:path";
import { promisify } from "node:util";
import type { Page } from "@playwright/test";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { seedKeys } from "#testing/consul/consul-seed.ts";
import { startConsulCluster, startConsulServer } from "#testing/consul-cluster.ts";
import { type ConsulTarget, callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { startWebhookReceiver } from "#testing/servers/webhook-receiver.ts";
import { applyPlan, ended, openTake, send, stored } from "./support/acts.ts";
import { partsOf } from "./support/datacenter-page.ts";
import { expect, test } from "./support/fixtures.ts";
import { admin, type Snapkeep, signUp, startSnapkeep } from "./support/snapkeep.ts";
import { signInAs } from "./support/users.ts";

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
  await shoot(page, "gaps");
}

async function prodId(page: Page): Promise<string | undefined> {
  const { clusters } = await stored<{ clusters: ClusterView[] }>(page, "/api/v1/clusters");
  return clusters.find(({ name }) => name === "prod")?.id;
}

async function take(page: Page, mode: "consistent" | "stale", note: string): Promise<string> {
  const input = { clusterId: await prodId(page), datacenter: "dc1", mode, note };
  const { id } = await send<{ id: string }>(page, "post", "/snapshots", input);
  return (await ended(page, `/snapshots/${id}`)).state;
}

async function takeOnPage(page: Page, note: string): Promise<void> {
  const dialog = page.getByRole("dialog");
  await partsOf(page).verdict.getByRole("button", { name: "Take snapshot" }).click();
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
    // This removes the message about the snapshot from the picture.
    await page.reload();
    await expect(
      partsOf(page)
        .picked.getByRole("checkbox", { name: /tutorial/ })
        .first(),
    ).toBeChecked();
    await shoot(page, "missing");
    await press(page, "Restore selected…");
    await applyPlan(page, "1 key");
    expect(await readKey(consul, key)).toBe("hello");

    await page.setViewportSize({ ...screen, height: 900 });
    await (await openTake(page)).screenshot({ path: fileOf("take") });
    await expectPicturesInManual(page);
  } finally {
    await page.close();
    await snapkeep.stop();
    await cluster.stop();
  }
});

/** Two weeks take some minutes, so a test run has only enough to fill the screen. */
async function sampleHistory(clusters: string[]): Promise<string> {
  const folder = makeTempFolder("snapkeep-sample-");
  const days = process.env.SCREENSHOTS === undefined ? "0.35" : "14";
  await promisify(execFile)(process.execPath, [
    "--import",
    "tsx",
    "testing/sample-history.ts",
    folder,
    days,
    ...clusters,
  ]);
  return folder;
}

async function drillLatest(page: Page): Promise<void> {
  const { rows } = await stored<{ rows: { id: string }[] }>(page, "/api/v1/snapshots?limit=1");
  const { id } = await send<{ id: string }>(page, "post", "/drills", { snapshotId: rows[0]?.id });
  await expect
    .poll(async () => (await stored<{ state: string }>(page, `/api/v1/drills/${id}`)).state)
    .toBe("passed");
}

/** The engineer on call restores a deleted folder. */
async function restoreFolder(page: Page, snapkeep: Snapkeep, consul: ConsulTarget): Promise<void> {
  const adminCookies = await page.context().cookies();
  await page.context().addCookies((await signInAs(snapkeep, "on-call", ["--role", "restorer"])).cookies);
  await callConsul(consul, "DELETE", "/v1/kv/payments/?recurse");
  await page.goto(`/datacenters/${await prodId(page)}/dc1`);
  await expect(partsOf(page).headline).toContainText("lost payments/");
  await expect(
    partsOf(page)
      .picked.getByRole("checkbox", { name: /payments/ })
      .first(),
  ).toBeChecked();
  await shoot(page, "deleted-folder");
  await press(page, "Restore 242 keys…");
  await page.getByLabel("Reason").fill("INC-215: a cleanup job deleted the routes");
  await page.getByRole("button", { name: /^Restore 242 keys in / }).click();
  await expect(page.getByRole("heading", { name: /^242 keys restored in / })).toBeVisible();
  await page.context().addCookies(adminCookies);
}

test("a small laptop shows twelve snapshots in one line each, a deleted folder, and who restored it", async ({
  browser,
}) => {
  test.slow(process.env.SCREENSHOTS !== undefined);
  const [prod, staging] = await Promise.all([
    startConsulCluster({ servers: 3 }),
    startConsulServer({ datacenter: "eu1", dev: true }),
  ]);
  const leader = await prod.leader();
  const follower = prod.servers.find((server) => server !== leader) ?? leader;
  const others = prod.servers.filter((server) => server !== follower);
  const snapkeep = await startSnapkeep({
    CONSUL_BIN: process.env.CONSUL_BIN ?? "consul",
    SNAPKEEP_DATA: await sampleHistory([
      `prod=${follower.httpAddress}`,
      `staging=${staging.server.httpAddress}`,
    ]),
  });
  const laptop = { width: 1280, height: 720 };
  const page = await browser.newPage({
    baseURL: snapkeep.baseUrl,
    storageState: await signUp(snapkeep),
    viewport: laptop,
  });
  const knownLeader = async () => (await fetch(`${follower.httpAddress}/v1/status/leader`)).json();
  const receiver = await startWebhookReceiver();
  try {
    await send(page, "put", "/alerts/channels", { name: "pager", config: receiver.config });
    expect(await take(page, "stale", "from a follower")).toBe("verified");
    for (const server of others) await server.kill("SIGKILL");
    await expect.poll(knownLeader).toBe("");
    expect(await take(page, "stale", "during the outage")).toBe("stale");
    await Promise.all(others.map((server) => server.restart()));
    await expect.poll(knownLeader).not.toBe("");
    await writeKey(prod.target(), key, "hello");
    expect(await take(page, "consistent", "after the outage")).toBe("verified");

    await page.goto("/snapshots");
    const rows = page.locator("[data-row-id]");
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
    await shoot(page, "history", { x: 0, y: 0, ...tall });

    await page.setViewportSize(screen);
    await drillLatest(page);
    await restoreFolder(page, snapkeep, prod.target());
    await page.goto("/audit");
    await expect(page.getByText(/^Hash chain verified up to entry [\d,]+$/)).toBeVisible();
    await expect(rows.filter({ hasText: /restored .*payments/ }).first()).toContainText("on-call");
    await shoot(page, "audit");
  } finally {
    await page.close();
    await snapkeep.stop();
    receiver.stop();
    await Promise.all([prod.stop(), staging.stop()]);
  }
});
