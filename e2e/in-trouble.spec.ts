import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { startFleetFront } from "#testing/consul/fleet-front.ts";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { ended, send, stored, take } from "./support/acts.ts";
import { cardOf, partsOf } from "./support/datacenter-page.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { signUp, startSnapkeep } from "./support/snapkeep.ts";

test("without Consul and after a restart of Snapkeep, the overview shows what could be restored", async ({
  browser,
}) => {
  const consul = await startConsulServer({ dev: true });
  const snapkeep = await startSnapkeep({ CONSUL_HTTP_ADDR: consul.server.httpAddress });
  const context = await browser.newContext({
    baseURL: snapkeep.baseUrl,
    storageState: await signUp(snapkeep),
  });
  const page = await context.newPage();
  try {
    await take(page, { datacenter: "dc1", note: "before the outage" });
    await page.goto("/");
    const { headline, summary, timeline } = partsOf(page);
    await expect(headline).toContainText("dc1 is backed up");
    await consul.stop();
    await snapkeep.restart();
    await page.goto("/");
    await expect(headline).toContainText("dc1 is unreachable");
    await expect(summary).toContainText(/\d\d:\d\d/);
    await expect(timeline).toContainText("before the outage");
    await expect(page.getByRole("list", { name: "In trouble" })).toContainText("Unreachable");
  } finally {
    await context.close();
    await snapkeep.stop();
    await consul.stop();
  }
});

test("two clusters with a dc1 have different names, also in the confirmation of a restore", async ({
  browser,
}) => {
  const [one, two] = await Promise.all([startConsulServer({ dev: true }), startConsulServer({ dev: true })]);
  const snapkeep = await startSnapkeep({ CONSUL_HTTP_ADDR: one.server.httpAddress });
  const context = await browser.newContext({
    baseURL: snapkeep.baseUrl,
    storageState: await signUp(snapkeep),
  });
  const page = await context.newPage();
  const errors = watchConsole(page);
  try {
    const headers = { origin: snapkeep.baseUrl };
    for (const [name, address] of [
      ["staging", two.server.httpAddress],
      ["typo", "127.0.0.1:1"],
    ]) {
      const answer = await page.request.post("/api/v1/clusters", {
        headers,
        data: { name, addresses: [address] },
      });
      expect(answer.ok()).toBe(true);
    }
    await page.goto("/");
    const attention = page.getByRole("list", { name: "Alerts by cause" });
    for (const label of ["default/dc1", "staging/dc1"])
      await expect(cardOf(page, label).getByRole("heading")).toHaveText(
        `Snapkeep hasn't taken a good snapshot of ${label}`,
      );
    await expect(attention).toContainText("Snapkeep has never connected to typo.");
    await expect(page.getByText("Both datacenters are in trouble")).toBeVisible();

    const { clusters } = await stored<{ clusters: { id: string; name: string }[] }>(page, "/api/v1/clusters");
    const clusterId = clusters.find(({ name }) => name === "staging")?.id ?? "";
    const begun = await page.request.post("/api/v1/snapshots", {
      headers,
      data: { clusterId, datacenter: "dc1" },
    });
    const { id } = (await begun.json()) as { id: string };
    const read = () => stored<SnapshotDetail>(page, `/api/v1/snapshots/${id}`);
    await expect.poll(async () => (await read()).state).toBe("verified");
    await expect(page.getByRole("table", { name: "Latest snapshots" })).toContainText("staging/dc1");
    await expect(cardOf(page, "staging/dc1")).toContainText("None stale or failed");
    await expect(cardOf(page, "default/dc1")).toContainText("No snapshots");
    await page.goto(`/restores/new?snapshot=${id}`);
    await expect(page.getByRole("heading", { name: /staging\/dc1/ }).first()).toBeVisible();
    const word = page.getByLabel(/Type staging\/dc1/);
    await expect(word).toBeEnabled();
    await word.fill("dc1");
    await page.getByLabel("Reason").fill("the wrong one was changed");
    for (const box of await page
      .getByRole("group", { name: "Warnings to accept" })
      .getByRole("checkbox")
      .all())
      await box.check();
    const restore = page.getByRole("button", { name: /^Restore staging\/dc1 to / });
    await expect(restore).toBeDisabled();
    await word.fill("staging/dc1");
    await restore.click();
    await page.waitForURL(/\/restores\/r-/);
    await expect(page.getByRole("heading", { name: /staging\/dc1/ }).first()).toBeVisible();
    await expect
      .poll(async () => (await read()).restored)
      .toMatchObject({ id: expect.stringMatching(/^r-/) });
    expect(errors).toEqual([]);
  } finally {
    await context.close();
    await snapkeep.stop();
    await Promise.all([one.stop(), two.stop()]);
  }
});

test("among 37 datacenters, each of the four in trouble is found without scrolling", async ({ browser }) => {
  const consul = await startConsulServer({ dev: true });
  const front = await startFleetFront(consul.server.httpAddress, 37);
  front.down.set("site-20", "unreachable").set("site-21", "unreachable").set("site-36", "no_leader");
  const snapkeep = await startSnapkeep({ CONSUL_HTTP_ADDR: front.address });
  const page = await browser.newPage({
    baseURL: snapkeep.baseUrl,
    storageState: await signUp(snapkeep),
    viewport: { width: 1440, height: 900 },
  });
  const errors = watchConsole(page);
  const troubles = [
    ["site-20", "Unreachable"],
    ["site-21", "Unreachable"],
    ["site-36", "No leader"],
    ["site-37", "No good snapshot"],
  ] as const;
  try {
    for (const datacenter of front.names.filter((name) => !troubles.some(([one]) => one === name))) {
      if (datacenter === "site-35") await writeKey(consul.target(), "only/here", "x");
      const { id } = await send<{ id: string }>(page, "post", "/snapshots", {
        clusterId: "c-environment",
        datacenter,
      });
      expect(await ended(page, `/snapshots/${id}`)).toMatchObject({ state: "verified" });
    }
    await page.goto("/");
    await expect(page.getByRole("heading", { name: "4 of 37 datacenters are in trouble" })).toBeVisible();
    await expect(page.getByRole("list", { name: "Alerts by cause" }).locator("li b")).toHaveText([
      "2 datacenters in default are unreachable.",
    ]);
    const table = page.getByRole("table", { name: "Datacenters" });
    for (const sentence of ["site-36 has no leader.", "site-37 has no good snapshot."])
      await expect(table.getByRole("listitem").filter({ hasText: sentence })).toBeInViewport();
    for (const [name, label] of troubles)
      await expect(table.getByRole("row", { name: `${name} ${label}` })).toBeInViewport({
        ratio: 0.9,
      });

    await page.setViewportSize({ width: 1280, height: 720 });
    await expect(table.getByRole("button", { name: "Silence…" }).first()).toBeInViewport({ ratio: 1 });
    await page.setViewportSize({ width: 1440, height: 900 });

    await page.getByRole("button", { name: "With warnings 33" }).click();
    await table.getByRole("button", { name: "Datacenter" }).dblclick();
    await expect(page).toHaveURL("/?state=warnings&sort=-datacenter");
    await expect(table.getByRole("rowheader").first()).toHaveText("site-35");
    await table.getByRole("button", { name: "37 need attention: Retention" }).click();
    await expect(page).toHaveURL(/gap=retention/);

    await page.goto("/snapshots");
    await expect(page.getByRole("region", { name: "Trouble" })).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole("link", { name: /^Alerts/ })).toBeInViewport({ ratio: 1 });
    for (const [name, label] of troubles) {
      const link = page.getByRole("list", { name: "In trouble" }).getByRole("link", { name });
      await expect(link).toContainText(label);
      await expect(link).toBeInViewport({ ratio: 1 });
    }
    await page.keyboard.press("Control+k");
    await page.getByRole("combobox", { name: "Search" }).fill("only/");
    await page.keyboard.press("Enter");
    await expect(page).toHaveURL("/datacenters/c-environment/site-35?key=only%2F");

    await page.goto("/schedules");
    const forecast = page.getByText("Loading the next deletions…");
    await expect(page.getByRole("row", { name: /^site-35/ })).toContainText("Off, keeps everything");
    await expect(forecast).toBeVisible();
    await forecast.scrollIntoViewIfNeeded();
    await expect(page.getByText("No snapshots are deleted automatically.")).toBeVisible();
    expect(errors).toEqual([]);
  } finally {
    await page.close();
    await snapkeep.stop();
    await front.stop();
    await consul.stop();
  }
});
