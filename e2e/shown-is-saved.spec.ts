import { rmSync } from "node:fs";
import path from "node:path";
import type { Page, Route } from "@playwright/test";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import type { DestinationList } from "#core/backup/destinations/contract.ts";
import type { RetentionList } from "#core/backup/retention/contract.ts";
import type { ScheduleList } from "#core/backup/schedules/contract.ts";
import type { SnapshotPage } from "#core/backup/snapshots/contract.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, writeKey } from "#testing/consul-http.ts";
import { startClosedServer } from "#testing/faults/closed-server.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { desktop, expectGoodLooks } from "./support/accessible.ts";
import { applyPlan, ended, send, stored, take, takeCompared } from "./support/acts.ts";
import { dc1Page, partsOf } from "./support/datacenter-page.ts";
import { expect, test } from "./support/fixtures.ts";
import { type Snapkeep, signUp, startSnapkeep } from "./support/snapkeep.ts";

let consul: SingleServer;
let snapkeep: Snapkeep;
let page: Page;
const closed = await startClosedServer();

test.beforeAll(async ({ browser }) => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startSnapkeep({ CONSUL_HTTP_ADDR: consul.server.httpAddress });
  const storageState = await signUp(snapkeep);
  page = await (await browser.newContext({ baseURL: snapkeep.baseUrl, storageState })).newPage();
});
test.beforeEach(() => page.setViewportSize(desktop));
test.afterAll(async () => {
  await page?.context().close();
  await Promise.all([snapkeep?.stop(), consul?.stop(), closed.stop()]);
});

const dialog = () => page.getByRole("dialog");
const save = () => dialog().getByRole("button", { name: /^Save/ }).last();
async function chooseInRow(address: string, name: string, item: string): Promise<void> {
  await page.goto(address);
  await page.getByRole("button", { name: `Actions for ${name}` }).click();
  await page.getByRole("menuitem", { name: item }).click();
}

test("after a restore, Back shows the datacenter's new status", async () => {
  for (const name of "abcdef") await writeKey(consul.target(), `shop/${name}`, name);
  await send(page, "put", "/clusters/c-environment", { watchedFolders: ["shop/"] });
  await takeCompared(page, "before");
  await callConsul(consul.target(), "DELETE", "/v1/kv/shop/?recurse");
  await takeCompared(page, "after");
  await page.goto(dc1Page);
  const restore = partsOf(page).summary.getByRole("button", { name: /^Restore 6 keys/ });
  await expect(restore).toBeVisible();
  // The page that Back returns to must have come with the loss.
  await page.reload();
  await restore.click();
  await applyPlan(page, "6 keys");
  await expect
    .poll(async () => JSON.stringify(await stored(page, "/api/v1/clusters/c-environment/datacenters/dc1")))
    .not.toContain("Restore 6 keys");
  const statusAddress = "**/api/v1/clusters/c-environment/datacenters/dc1";
  const held = new Promise<Route>((resolve) => void page.route(statusAddress, resolve, { times: 1 }));
  await page.goBack();
  const statusRequest = await held;
  expect(await restore.count(), "the old button while the status loads").toBe(0);
  await statusRequest.continue();
  await expect(partsOf(page).summary).toBeVisible();
  await expect(restore).toBeHidden();
});

test("adding a schedule where one exists says so, and leaves it turned off", async () => {
  await send(page, "put", "/schedules", { clusterId: "c-environment", cron: "0 0 * * 1", enabled: false });
  await page.goto("/schedules");
  await page.getByRole("link", { name: "Add schedule" }).first().click();
  await expect(dialog()).toContainText("You are editing an existing schedule.");
  await expectGoodLooks(page, "adding a schedule where one exists");
  await save().click();
  await expect(dialog()).toBeHidden();
  expect((await stored<ScheduleList>(page, "/api/v1/schedules")).schedules).toMatchObject([
    { enabled: false },
  ]);
});

test("an emptied number isn't saved with its last digit, even from another tab", async () => {
  await page.goto("/schedules?add=retention&clusterId=c-environment&datacenter=dc1");
  const daily = dialog().getByLabel("Daily", { exact: true });
  await daily.fill("30");
  await daily.blur();
  for (const key of ["End", "Backspace", "Backspace"]) await daily.press(key);
  await expect(daily).toHaveAccessibleDescription(/^Enter 0 to/);
  for (const typed of ["0.5", "1,000"]) {
    await daily.pressSequentially(typed);
    await daily.blur();
    await expect(daily).toHaveAccessibleDescription(/^Enter a whole number/);
    await daily.clear();
  }
  await expectGoodLooks(page, "an empty number");
  await dialog().getByRole("tab", { name: "Schedule" }).click();
  await save().click();
  await expect(dialog()).toBeHidden();
  expect((await stored<RetentionList>(page, "/api/v1/retention")).retentions).toMatchObject([{ daily: 30 }]);
});

test("a channel without alerts can't be saved, and keeps its empty list", async () => {
  const config = { kind: "slack", url: closed.url };
  await send(page, "put", "/alerts/channels", { name: "chat", enabled: false, only: ["no-leader"], config });
  await chooseInRow("/alerts", "chat", "Edit…");
  await dialog()
    .getByText(/^1 of \d+ alerts/)
    .click();
  await dialog().getByRole("checkbox", { name: "No leader" }).click();
  await expect(
    dialog().getByRole("group", { name: "Alerts" }).getByRole("checkbox", { checked: true }),
  ).toHaveCount(0);
  await expect(save()).toBeDisabled();
});

test("a destination keeps its rules through the other option, and new keys need the old kit", async () => {
  const config = { kind: "folder", path: makeTempFolder("snapkeep-shelf-") };
  const encryption = await identityToRecipient(await generateX25519Identity());
  await send(page, "put", "/destinations", { name: "top shelf", encryption, rules: { last: 17 }, config });
  await chooseInRow("/destinations", "top shelf", "Edit…");
  for (const option of ["As long as the snapshot", "By separate rules"])
    await dialog().getByText(option).click();
  await save().click();
  await expect(dialog()).toBeHidden();
  expect((await stored<DestinationList>(page, "/api/v1/destinations")).destinations).toMatchObject([
    { rules: { last: 17 } },
  ]);

  await chooseInRow("/destinations", "top shelf", "Change encryption keys…");
  await expect(dialog()).toContainText("The old kit still decrypts them");
  await dialog().getByRole("button", { name: "Create recovery kit" }).click();
  const download = page.waitForEvent("download");
  await dialog().getByRole("button", { name: "Download recovery kit" }).click();
  expect((await download).suggestedFilename()).toMatch(
    /^snapkeep-recovery-kit-top-shelf-\d{4}-\d\d-\d\dT\d{6}Z\.txt$/,
  );
  await expectGoodLooks(page, "changing the keys");
});

test("a cluster under a removed one's name continues it by choice, and an approver reads what a request does", async () => {
  const addresses = [consul.server.httpAddress];
  const { id } = await send<{ id: string }>(page, "post", "/clusters", { name: "staging", addresses });
  await page.request.delete(`/api/v1/clusters/${id}`, { headers: { origin: snapkeep.baseUrl } });
  await page.goto("/clusters");
  await page.getByRole("button", { name: /^Add cluster/ }).click();
  await dialog().getByLabel("Cluster name").fill("staging");
  await dialog().getByLabel("Consul addresses").fill(consul.server.httpAddress);
  await dialog().getByRole("radio", { name: "Continue it, even on new servers" }).check();
  await expectGoodLooks(page, "a removed cluster's name");
  await dialog().getByRole("button", { name: /^Test/ }).click();
  await expect(dialog()).toContainText("These are the servers of");
  await save().click();
  await expect(dialog()).toContainText("Set up backups for staging");

  await send(page, "put", `/clusters/${id}`, { restoreApproval: "second-person" });
  for (const _ of [1, 2, 3]) {
    const taken = await send<{ id: string }>(page, "post", "/snapshots", {
      clusterId: id,
      datacenter: "dc1",
    });
    await ended(page, `/snapshots/${taken.id}`);
  }
  await send(page, "put", "/schedules", {
    clusterId: id,
    cron: "0 0 * * 1",
    retention: { last: 1, leastDays: 0 },
  });
  await page.goto("/schedules");
  await expect(page.getByRole("main")).toContainText(/This would delete \w+ of 3 snapshots/);
  await expect(page.getByRole("main")).toContainText(
    /Schedulenot set → Mondays at 00:00.*Retention: lastnot set → 1/,
  );
  await expectGoodLooks(page, "a request with its fields");
});

test("the download of a missing archive says why it fails", async () => {
  const id = await take(page, { datacenter: "dc1" });
  await page.goto(`/snapshots/${id}`);
  await expect(page.getByRole("button", { name: "Download archive" })).toBeEnabled();
  rmSync(path.join(snapkeep.dataFolder, "archives", `${id}.snap`));
  await page.getByRole("button", { name: "Download archive" }).click();
  await expect(page.getByRole("region", { name: "Messages" })).toContainText(`${id}.snap is missing`);
  await expect(page.getByRole("button", { name: "Download archive" })).toBeDisabled();
});

test("deleting the last page skips a snapshot that is gone, and leads to the page before it", async () => {
  const cluster = await send<{ id: string }>(page, "post", "/clusters", {
    name: "down",
    addresses: [closed.url],
  });
  for (let count = 0; count < 53; count++) {
    const { id } = await send<{ id: string }>(page, "post", "/snapshots", {
      clusterId: cluster.id,
      datacenter: "dc1",
      note: "attempt",
    });
    await ended(page, `/snapshots/${id}`);
  }
  const list = (query = "") => stored<SnapshotPage>(page, `/api/v1/snapshots?q=attempt${query}`);
  await page.goto("/snapshots?q=attempt");
  await page.getByRole("button", { name: "Next page" }).click();
  await expect(page.getByText("Rows 51 to 53 of 53")).toBeVisible();
  await page.getByRole("checkbox", { name: /^Select all/ }).check();
  await page.getByRole("button", { name: /^Delete/ }).click();
  const [gone] = (await list(`&cursor=${(await list()).nextCursor}`)).rows;
  await page.request.delete(`/api/v1/snapshots/${gone?.id}`, { headers: { origin: snapkeep.baseUrl } });
  await dialog()
    .getByRole("button", { name: /^Delete/ })
    .click();
  await expect(page.getByText("Rows 1 to 50 of 50")).toBeVisible();
  expect((await list()).total).toBe(50);
});
