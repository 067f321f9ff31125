import type { Page } from "@playwright/test";
import type { SnapshotPage } from "#core/backup/snapshots/contract.ts";
import { startConsulCluster } from "#testing/consul-cluster.ts";
import { expectGoodLooks, phone } from "./support/accessible.ts";
import { openTake, press, stored, tabTo, take } from "./support/acts.ts";
import { partsOf } from "./support/datacenter-page.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { signUp, startSnapkeep } from "./support/snapkeep.ts";

/** The page of the datacenter lists the servers and the steps, until a snapshot is picked. Uses only the keyboard. */
async function expectStepsForLeader(page: Page, staleId: string): Promise<void> {
  const { headline, now, steps, timeline, picked } = partsOf(page);
  await page.goto("/");
  await expect(headline).toContainText("eu-west has no leader");
  await expect(now.getByRole("list", { name: "Servers" }).getByRole("listitem")).toHaveCount(3);
  await expect(steps).toContainText("peers.json");
  await expectGoodLooks(page, "a datacenter without a leader");
  await page.setViewportSize(phone);
  await expect(steps.getByRole("heading", { name: /^Start / })).toBeInViewport({ ratio: 1 });

  await tabTo(timeline.getByRole("radio", { name: /stale|no known leader/ }));
  await page.keyboard.press("Space");
  await expect(picked.getByRole("link", { name: "Details" })).toHaveAttribute(
    "href",
    `/snapshots/${staleId}`,
  );
  await press(picked.getByRole("button", { name: "Next steps" }));
  await expect(steps).toContainText("restart Snapkeep with it in CONSUL_HTTP_ADDR");
}

test("without a leader, Consul's message and the next steps are shown, and a stale snapshot is stored and marked", async ({
  browser,
}) => {
  const cluster = await startConsulCluster({ servers: 3, datacenter: "eu-west" });
  const leader = await cluster.leader();
  const [survivor, ...others] = [leader, ...cluster.servers.filter((server) => server !== leader)].reverse();
  if (survivor === undefined) throw new Error("a cluster has servers");
  const snapkeep = await startSnapkeep({ CONSUL_HTTP_ADDR: survivor.httpAddress });
  const context = await browser.newContext({
    baseURL: snapkeep.baseUrl,
    storageState: await signUp(snapkeep),
  });
  const page = await context.newPage();
  const errors = watchConsole(page);
  try {
    await page.goto("/");
    await expect(partsOf(page).now).toContainText("3 of 3 servers");
    for (const server of others) await server.kill("SIGKILL");
    // Until it has noticed the missing leader, the server still forwards requests to it, with another error.
    const known = () => fetch(`${survivor.httpAddress}/v1/status/leader`).then((answer) => answer.text());
    await expect.poll(known).toBe('""');
    const dialog = await openTake(page);
    await dialog.getByRole("textbox", { name: /^Note/ }).fill("before peers.json");
    await dialog.getByRole("checkbox", { name: /^Pin/ }).check();
    await dialog.getByRole("button", { name: "Take snapshot" }).click();
    await expect(page.getByRole("heading", { name: "No cluster leader in eu-west" })).toBeVisible();
    await expect(page.getByRole("dialog")).toContainText("No cluster leader");
    await page.getByRole("button", { name: /^Take stale snapshot from/ }).click();
    await expect(page.getByText("Stored, but marked Stale.", { exact: true })).toBeVisible();
    const { rows } = await stored<SnapshotPage>(page, "/api/v1/snapshots");
    expect(rows.map((row) => [row.state, row.mode])).toEqual([
      ["stale", "stale"],
      ["failed", "consistent"],
    ]);
    expect(rows[0]).toMatchObject({ pinned: true, note: "before peers.json" });
    expect(rows[1]?.failureText).toContain("No cluster leader");
    await expectStepsForLeader(page, rows[0]?.id ?? "");
    await page.goto("/snapshots");
    for (const width of [1280, 390]) {
      await page.setViewportSize({ width, height: 900 });
      await expect(page.locator(`[data-row-id="${rows[0]?.id}"]`).getByText("No leader")).toBeVisible();
    }
    expect(errors).toEqual([]);
  } finally {
    await context.close();
    await snapkeep.stop();
    await cluster.stop();
  }
});

test("a restored datacenter that loses its leader turns the page of its restore red, and the page keeps the time of that", {
  tag: "@long",
}, async ({ browser }) => {
  const cluster = await startConsulCluster({ servers: 2 });
  const snapkeep = await startSnapkeep({ CONSUL_HTTP_ADDR: cluster.target().httpAddress });
  const context = await browser.newContext({
    baseURL: snapkeep.baseUrl,
    storageState: await signUp(snapkeep),
  });
  const page = await context.newPage();
  try {
    await page.goto(`/restores/new?snapshot=${await take(page, { datacenter: "dc1" })}`);
    const word = page.getByLabel(/Type dc1/);
    await expect(word).toBeEnabled();
    await word.fill("dc1");
    await page.getByLabel("Reason").fill("the wrong keys were deleted");
    for (const box of await page
      .getByRole("group", { name: "Warnings to accept" })
      .getByRole("checkbox")
      .all())
      await box.check();
    await page.getByRole("button", { name: /^Restore dc1 to / }).click();
    const result = page.getByRole("region", { name: "Result" });
    await expect(result.getByRole("heading", { name: /^dc1 was restored to/ })).toBeVisible();
    const [, other] = cluster.servers;
    await other?.kill("SIGKILL");
    await expect(result.getByRole("heading", { name: "dc1 has no leader" })).toBeVisible();
    await expect(result).toContainText(/dc1 has been down since \d\d:/);
    await other?.restart();
    await expect(result).toContainText(/dc1 was down from .+ UTC to .+ UTC \(/);
    await expect(result.getByRole("heading", { name: /^dc1 was restored to/ })).toBeVisible();
  } finally {
    await context.close();
    await snapkeep.stop();
    await cluster.stop();
  }
});
