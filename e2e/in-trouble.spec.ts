import type { SnapshotDetail } from "#core/snapshots/contract.ts";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { stored, take } from "./support/acts.ts";
import { partsOf } from "./support/datacenter-page.ts";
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
    const { headline, verdict, timeline } = partsOf(page);
    await expect(headline).toContainText("dc1 can be restored");
    await consul.stop();
    await snapkeep.restart();
    await page.goto("/");
    await expect(headline).toContainText("dc1 is unreachable");
    await expect(verdict).toContainText(/\d\d:\d\d/);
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
    const attention = page.getByRole("list", { name: "Open alerts" });
    await expect(attention).toContainText("staging/dc1 has no good snapshot.");
    await expect(attention).toContainText("default/dc1 has no good snapshot.");
    await expect(attention).toContainText("Snapkeep has never connected to typo.");
    await expect(page.getByRole("heading", { name: "3 of 3 datacenters are in trouble" })).toBeVisible();
    await expect(page.getByRole("table", { name: "Datacenters" }).getByRole("rowheader")).toHaveText([
      "dc1 default",
      "dc1 staging",
    ]);

    const { clusters } = await stored<{ clusters: { id: string; name: string }[] }>(page, "/api/v1/clusters");
    const clusterId = clusters.find(({ name }) => name === "staging")?.id ?? "";
    const begun = await page.request.post("/api/v1/snapshots", {
      headers,
      data: { clusterId, datacenter: "dc1" },
    });
    const { id } = (await begun.json()) as { id: string };
    const read = () => stored<SnapshotDetail>(page, `/api/v1/snapshots/${id}`);
    await expect.poll(async () => (await read()).state).toBe("verified");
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
