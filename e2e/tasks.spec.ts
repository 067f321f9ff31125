import type { Page } from "@playwright/test";
import type { ScheduleList } from "#core/backup/schedules/contract.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { expectGoodLooks } from "./support/accessible.ts";
import { send, stored } from "./support/acts.ts";
import { test as base, expect, watchConsole } from "./support/fixtures.ts";
import { signUp, startSnapkeep } from "./support/snapkeep.ts";

/** Uses its own Snapkeep, because the schedules in these tests would affect others. */
const test = base.extend<{ page: Page; consul: FaultProxy }>({
  consul: async ({ world }, use) => {
    const proxy = await startFaultProxy({ target: world.dc1.httpAddress });
    await use(proxy);
    await proxy.stop();
  },
  page: async ({ browser, world, consul }, use) => {
    const snapkeep = await startSnapkeep({
      CONSUL_HTTP_ADDR: consul.address,
      CONSUL_HTTP_TOKEN: world.federation.managementToken ?? "",
    });
    const context = await browser.newContext({
      baseURL: snapkeep.baseUrl,
      storageState: await signUp(snapkeep),
    });
    const page = await context.newPage();
    const errors = watchConsole(page);
    await use(page);
    await context.close();
    await snapkeep.stop();
    expect(errors, "errors in the browser's console").toEqual([]);
  },
});

test("a question about backups is answered within three clicks of the overview", { tag: "@long" }, async ({
  page,
  consul,
}) => {
  await page.goto("/");
  const set = (path: string, data: object) => send(page, "put", path, data);
  const datacenters = async () => (await stored<ScheduleList>(page, "/api/v1/schedules")).places;
  await expect
    .poll(async () => (await datacenters()).map(({ datacenter }) => datacenter))
    .toEqual(["dc1", "dc2"]);
  const [first] = await datacenters();
  const clusterId = first?.clusterId ?? "";
  const askSchedules = async () => {
    await page.goto("/");
    await page.getByRole("link", { name: "Schedules", exact: true }).click();
  };
  const rowOf = (name: string) =>
    page.getByRole("table", { name: "Schedules" }).getByRole("row", { name: new RegExp(`^${name}`) });

  await test.step("is the new datacenter backed up?", async () => {
    await set("/schedules", { clusterId, datacenter: "dc1", cron: "* * * * *" });
    await askSchedules();
    await expect(rowOf("dc2")).toContainText("No schedule");
    await rowOf("dc2").getByRole("link", { name: "Add schedule" }).click();
    await expect(page.getByRole("combobox", { name: "Schedule and retention apply to" })).toHaveValue(
      "Only dc2",
    );
  });

  await test.step("the top bar doesn't move while a scheduled snapshot is taken", async () => {
    const bar = page.getByRole("banner");
    const search = bar
      .getByRole("textbox")
      .or(bar.getByRole("combobox"))
      .or(bar.getByRole("searchbox"))
      .first();
    const before = await search.boundingBox();
    const held = await consul.hold("answer", { path: "/v1/snapshot", times: 1 });
    await held.reached;
    await expect(bar.getByRole("link", { name: /^Taking dc1/ })).toBeVisible();
    expect(await search.boundingBox()).toEqual(before);
    held.release();
  });

  await test.step("are all backups good?", async () => {
    await set("/schedules", { clusterId, cron: "* * * * *" });
    const states = async () => (await datacenters()).map(({ lastRun }) => lastRun?.state);
    await expect.poll(states, { timeout: 150_000 }).toEqual(["verified", "verified"]);
    await askSchedules();
    for (const name of ["dc1", "dc2"]) await expect(rowOf(name)).toContainText("Verified");
    await expect(page.getByText("Every run in the last 30 days produced a good snapshot.")).toBeVisible();
    await expect(page.getByRole("region", { name: /^Runs with problems|^Expires next/ })).toHaveCount(0);
  });

  await test.step("what does retention delete next?", async () => {
    await set("/retention", { clusterId, datacenter: "dc1", last: 1, leastDays: 0 });
    await askSchedules();
    await expect(rowOf("dc1")).toContainText("Keeps last 1");
    const next = page.getByRole("region", { name: "Expires next" }).getByRole("listitem").first();
    await expect(next).toContainText(/dc1 .*Retention keeps only the latest snapshot/);
    await next.getByRole("button", { name: /^Keep the snapshot of dc1/ }).click();
    await expect(page.getByText(/^Pinned dc1/)).toBeVisible();
  });
  const sizes = [1440, 1024, 768, 390].map((width) => ({ width, height: 900 }));
  await expectGoodLooks(page, "/schedules", sizes);
});
