// Follows the guides "Getting started" and "Snapshots". With `npm run screenshots`, it replaces their pictures.
import path from "node:path";
import type { Locator, Page } from "@playwright/test";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { seedKeys } from "#testing/consul/consul-seed.ts";
import { startConsulCluster } from "#testing/consul-cluster.ts";
import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { applyPlan, ended, openTake, send, stored } from "./support/acts.ts";
import { partsOf } from "./support/datacenter-page.ts";
import { expect, test } from "./support/fixtures.ts";
import { admin, startSnapkeep } from "./support/snapkeep.ts";

const key = "tutorial/greeting";

async function shoot(part: Page | Locator, name: string): Promise<void> {
  await part.screenshot({ path: path.join(process.env.SCREENSHOTS ?? test.info().outputDir, `${name}.png`) });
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
  await shoot(page, "setup");
  await press(page, "Finish setup");
  await expect(partsOf(page).headline).toContainText("can be restored to");
  await expect(partsOf(page).now).toContainText("3 of 3 servers");
  await shoot(page, "gaps");
}

async function take(page: Page, mode: "consistent" | "stale", note: string): Promise<string> {
  const { clusters } = await stored<{ clusters: ClusterView[] }>(page, "/api/v1/clusters");
  const input = { clusterId: clusters[0]?.id, datacenter: "dc1", mode, note };
  const { id } = await send<{ id: string }>(page, "post", "/snapshots", input);
  return (await ended(page, `/snapshots/${id}`)).state;
}

test("the guides lead from the setup to a restored key, and to a history with a stale snapshot", async ({
  browser,
}) => {
  const cluster = await startConsulCluster({ servers: 3 });
  const leader = await cluster.leader();
  const follower = cluster.servers.find((server) => server !== leader) ?? leader;
  const consul = cluster.target();
  const snapkeep = await startSnapkeep({ CONSUL_BIN: process.env.CONSUL_BIN ?? "consul" });
  const page = await browser.newPage({ baseURL: snapkeep.baseUrl, viewport: { width: 1280, height: 760 } });
  try {
    await seedKeys({ client: consul, count: 1_200 });
    await page.goto(snapkeep.setupLink);
    await setUp(page, follower.httpAddress);

    await writeKey(consul, key, "hello");
    await take(page, "consistent", "before the deploy");
    await callConsul(consul, "DELETE", `/v1/kv/${key}`);
    await expect(
      partsOf(page)
        .picked.getByRole("checkbox", { name: /tutorial/ })
        .first(),
    ).toBeChecked();
    await shoot(page, "missing");
    await press(page, "Restore part…");
    await applyPlan(page, "1 key");
    expect(await readKey(consul, key)).toBe("hello");

    await shoot(await openTake(page), "take");
    expect(await take(page, "stale", "from a follower")).toBe("verified");
    await take(page, "consistent", "before the upgrade");
    const others = cluster.servers.filter((server) => server !== follower);
    for (const server of others) await server.kill("SIGKILL");
    await expect
      .poll(async () => (await fetch(`${follower.httpAddress}/v1/status/leader`)).text())
      .toBe('""');
    expect(await take(page, "stale", "during the outage")).toBe("stale");
    await Promise.all(others.map((server) => server.restart()));
    await page.goto("/");
    await expect(partsOf(page).now).toContainText("3 of 3 servers");
    await cluster.leader();
    await take(page, "consistent", "after the outage");
    await page.goto("/snapshots");
    await expect(page.getByRole("row").filter({ hasText: "during the outage" })).toContainText(
      /no.* leader/i,
    );
    await shoot(page, "history");
  } finally {
    await page.close();
    await snapkeep.stop();
    await cluster.stop();
  }
});
