import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { z } from "zod";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { toAnotherFile } from "#testing/data/another-file.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { desktop, expectGoodLooks } from "./support/accessible.ts";
import { chooseAction, ended, send } from "./support/acts.ts";
import { findDifferences } from "./support/differences-page.ts";
import { expect, test } from "./support/fixtures.ts";
import { signUp, startSnapkeep } from "./support/snapkeep.ts";

let snapkeep: Awaited<ReturnType<typeof startSnapkeep>>;
let production: SingleServer;
let staging: SingleServer;
let stagingProxy: FaultProxy;
let page: Page;

const startServer = () => startConsulServer({ acl: { management: "bootstrapped" } });
const headline = () => page.getByRole("region", { name: "Result" }).getByRole("heading");
const rowWith = (text: string) => page.getByRole("row").filter({ hasText: text });

const hostsIn = (consul: SingleServer) => callConsul(consul.target(), "GET", "/v1/catalog/service/orders-db");
const timeTravel =
  /dead addresses|after the snapshot|stopped service|revoked on purpose|valid again|orders-db/;
let formUrl: string;
let stagingId: string;
let productionSnapshotId: string;

/** Fills in the open form, and waits until staging has the data of production. */
async function copyProduction(reason: string, { savesToken }: { savesToken: boolean }): Promise<void> {
  await page.getByRole("button", { name: "Check token…" }).click();
  await page
    .getByRole("dialog")
    .getByLabel("ACL token", { exact: true })
    .fill(` ${production.managementToken} `);
  await page.keyboard.press("Enter");
  await page.getByRole("checkbox", { name: /^Save it as the token of staging/ }).setChecked(savesToken);
  await confirmCopy(reason);
}

async function confirmCopy(reason: string): Promise<void> {
  await page.getByLabel("Reason").fill(reason);
  await page.getByLabel("Type staging/dc1 to confirm").fill("staging/dc1");
  await page.getByRole("checkbox", { name: /^I confirm/ }).click();
  await page.getByRole("button", { name: "Replace staging/dc1 with production/dc1" }).click();
  await expect(headline()).toHaveText(/^staging\/dc1 was replaced with production\/dc1 as of /);
}

async function connect(
  name: string,
  consul: SingleServer,
  address = consul.server.httpAddress,
): Promise<string> {
  await writeKey(consul.target(), "owner", name);
  await writeKey(consul.target(), "vault/core/keyring", name);
  await callConsul(consul.target(), "PUT", "/v1/catalog/register", {
    Node: `${name}-db`,
    Address: "127.0.0.1",
    Service: { Service: "orders-db", Port: 5432 },
  });
  const connection = { name, addresses: [address], token: consul.managementToken };
  return (await send<{ id: string }>(page, "post", "/clusters", connection)).id;
}

test.describe.configure({ mode: "serial" });
test.beforeAll(async ({ browser }) => {
  [production, staging, snapkeep] = await Promise.all([startServer(), startServer(), startSnapkeep()]);
  stagingProxy = await startFaultProxy({ target: staging.server.httpAddress });
  page = await browser.newPage({ baseURL: snapkeep.baseUrl, storageState: await signUp(snapkeep) });
});
test.afterAll(async () => {
  await page?.close();
  await Promise.all([snapkeep?.stop(), stagingProxy?.stop(), production?.stop(), staging?.stop()]);
});

test("a download of production is restored into staging and rolled back, and production stays as it was", async () => {
  test.slow();
  const clusterId = await connect("production", production);
  stagingId = await connect("staging", staging, stagingProxy.address);
  const { id } = await send<{ id: string }>(page, "post", "/snapshots", { clusterId, datacenter: "dc1" });
  await ended(page, `/snapshots/${id}`);
  productionSnapshotId = id;
  await page.goto(`/snapshots/${id}`);
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Download" }).click(),
  ]);

  await page.goto("/snapshots");
  await page.getByRole("button", { name: "Upload" }).first().click();
  const dialog = page.getByRole("dialog");
  const buffer = toAnotherFile(readFileSync(await download.path()));
  await dialog
    .locator("input[type=file]")
    .setInputFiles({ name: "production.snap", mimeType: "application/gzip", buffer });
  await dialog.getByRole("button", { name: "Upload", exact: true }).click();
  await dialog.getByRole("link", { name: "Open" }).click();
  await page.getByRole("link", { name: "Restore everything…" }).click();
  // The file has joined production, so that is its first target.
  await expect(page.getByLabel("Type production/dc1 to confirm")).toBeEnabled();
  await page.getByRole("button", { name: "Change target" }).click();
  await page.getByLabel("Target", { exact: true }).first().click();
  await page.getByRole("option", { name: /staging/ }).click();

  const decisions = page.getByRole("group", { name: "Warnings to accept" });
  await expect(decisions).toContainText("replace staging/dc1 with data from production/dc1");
  await expect(decisions).not.toContainText("losing the last");
  await expect(page.getByRole("link", { name: "Compare with now" })).toHaveAttribute(
    "href",
    new RegExp(stagingId),
  );
  await expect(page.getByRole("list", { name: "Preflight checks" }).getByRole("listitem")).toHaveText([
    /live hosts.*loses its data, and gets all secrets and tokens of production/,
    /token stops working/,
    /source's Vault.*If a Vault stores its data in staging/,
    /same name but a new ID.*Both datacenters/,
  ]);
  await expect(page.getByRole("main")).not.toContainText(/reverted|rebuilding/i);
  await expectGoodLooks(page, "the form for another cluster");
  formUrl = page.url().replace(/&?preflight=[^&]+/, "");
  await copyProduction("fill staging", { savesToken: true });
  await expect(headline()).not.toContainText("but");
  await expect(page.getByText("Reason: fill staging")).toBeVisible();
  await expect(page.getByRole("main")).toContainText(/create a new token for it.*Start Vault here only if/);
  await expect(page.getByRole("main")).not.toContainText(/Start Vault again|reverted/);
  const restoreUrl = page.url();

  await page.getByRole("button", { name: "Roll back…" }).click();
  await dialog.getByLabel("Reason").fill("wrong file");
  await dialog.getByLabel("Type staging/dc1 to confirm").fill("staging/dc1");
  await dialog.getByRole("button", { name: /^Roll back staging\/dc1 to / }).click();
  await expect(headline()).toHaveText(/^staging\/dc1 was rolled back to [^,]+$/);
  await page.getByRole("button", { name: "Reverse this rollback…" }).click();
  await expect(dialog).toContainText("another datacenter's live hosts");
  await expect(dialog).toContainText("The rollback removes");
  await page.goto(`/datacenters/${stagingId}/dc1`);
  await expect(page.getByText("before the restore, pinned").first()).toBeVisible();
  await page.goto(restoreUrl);
  await expect(headline()).toHaveText("This restore of staging/dc1 was rolled back");
  await expect(page.getByText("Next steps")).toBeHidden();
  await page.goto("/restores");
  const restoreWith = (reason: string) => page.getByRole("listitem").filter({ hasText: reason });
  await expect(restoreWith("fill staging")).toHaveText(
    /restored everything from production\/dc1.*Full restore.*Rolled back/,
  );
  await expect(restoreWith("wrong file")).toHaveText(/rolled back to the .* safety snapshot/);

  await page.goto("/audit");
  for (const deed of [
    "downloaded",
    "uploaded",
    "sent data from production/dc1 to staging/dc1",
    "restored everything in staging/dc1",
    "set a new ACL token",
    "rolled back staging/dc1",
  ])
    await expect(rowWith(deed).first()).toBeVisible();
  await expect(rowWith("ran the preflight")).toHaveCount(4);
  await expect(
    rowWith("restored everything in staging/dc1").getByRole("link", { name: /^snapshot .*\d:\d\d/ }),
  ).toBeVisible();
  await expectGoodLooks(page, "the audit log of a copy");
  await rowWith("sent data from").getByRole("link", { name: "Who accessed them" }).click();
  await expect(page).toHaveURL(new RegExp(`cluster=${stagingId}&action=snapshot.download`));
  await expect(rowWith("sent data from")).toBeHidden();
  await page.setViewportSize(desktop);
  await page.goto("/snapshots");
  await page
    .getByRole("link", { name: /^before the restore to / })
    .last()
    .click();
  await expect(page).toHaveURL(restoreUrl);
  expect(await readKey(staging.target(), "owner")).toBe("staging");
  expect(await readKey(production.target(), "owner")).toBe("production");
  expect(await callConsul(production.target(), "GET", "/v1/agent/members")).toHaveLength(1);
});

test("the rollback of a copy waits for a token that works, and leaves the services of staging alone", async () => {
  test.slow();
  await page.goto(formUrl);
  await copyProduction("load test", { savesToken: false });
  await expect(
    page.getByText("Keep applications away from the hosts of production/dc1", { exact: true }),
  ).toBeVisible();
  await expect(page.getByRole("main")).not.toContainText(timeTravel);

  const restorePath = new URL(page.url()).pathname;

  // The ordinary form has the same blocker, and opens the same field.
  await page.goto(formUrl);
  const typedName = page.getByLabel("Type staging/dc1 to confirm");
  await expect(page.getByText("Blockers can't be overridden.")).toBeVisible();
  await expect(typedName).toBeDisabled();
  await page.getByLabel("Token for this restore", { exact: true }).fill(` ${production.managementToken} `);
  await expect(page.getByText(/no blockers/).first()).toBeVisible();
  await expect(typedName).toBeEnabled();

  // A script has no dialog that stops it.
  const failed = await send<{ id: string }>(page, "post", `${restorePath}/return`, {
    confirmDatacenter: "dc1",
    reason: "test is over",
  });
  await page.goto(`/restores/${failed.id}`);
  await page.getByRole("button", { name: "Roll back again…" }).click();
  const dialog = page.getByRole("dialog");
  const rollBack = dialog.getByRole("button", { name: /^Roll back staging/ });
  await expect(dialog.getByLabel("Reason")).toHaveValue("test is over");
  await dialog.getByLabel("Type staging/dc1 to confirm").fill("staging/dc1");
  await expect(dialog).toContainText("The token can't restore snapshots");
  await expect(rollBack).toBeDisabled();
  await expectGoodLooks(page, "a rollback without a token");
  await dialog.getByLabel("Token for this restore", { exact: true }).fill(` ${production.managementToken} `);
  await expect(dialog).toContainText("The rollback removes");
  await expect(dialog).not.toContainText(timeTravel);
  await rollBack.click();

  await expect(headline()).toHaveText(/^staging\/dc1 was rolled back to [^,]+$/);
  await expect(
    page.getByText("Restart workloads that started since the copy", { exact: true }),
  ).toBeVisible();
  await expect(page.getByRole("main")).not.toContainText(timeTravel);
  expect(await hostsIn(staging)).toMatchObject([{ Node: "staging-db" }]);
  expect(await hostsIn(production)).toMatchObject([{ Node: "production-db" }]);
});

test("a preflight that hangs doesn't block a rollback, and reversing a rollback is a copy", async () => {
  await page.clock.install();
  await page.reload();
  const held = await stagingProxy.hold("answer", { path: "/v1/snapshot", times: 1 });
  await page.getByRole("button", { name: "Reverse this rollback…" }).click();
  const dialog = page.getByRole("dialog");
  const rollBack = dialog.getByRole("button", { name: /^Roll back staging/ });
  await dialog.getByLabel("Reason").fill("one more test");
  // The dialog demands it once the check of the token has ended, which doesn't wait for the live data.
  await dialog.getByLabel("Token after the restore", { exact: true }).fill(production.managementToken ?? "");
  await dialog.getByLabel("Type staging/dc1 to confirm").fill("staging/dc1");
  await held.reached;
  await expect(rollBack).toBeDisabled();
  await page.clock.fastForward(30_000);
  await expect(dialog).toContainText("Checking the impact…");
  await rollBack.click();

  await expect(page.getByRole("main")).toContainText(/Keep applications away.*Start Vault here only if/);
  expect(await readKey({ ...production.target(), httpAddress: staging.server.httpAddress }, "owner")).toBe(
    "production",
  );
});

test("backups of the target continue after another cluster's snapshot was restored into it", async () => {
  test.slow();
  // The last copy has left staging with production's tokens, and this token is in none of production's snapshots.
  const target = { ...production.target(), httpAddress: staging.server.httpAddress };
  const policies = [{ Name: "global-management" }];
  const created = await callConsul(target, "PUT", "/v1/acl/token", { Policies: policies });
  const token = z.object({ SecretID: z.string() }).parse(created).SecretID;
  const connection = { name: "staging", addresses: [stagingProxy.address], token };
  await send(page, "put", `/clusters/${stagingId}`, connection);

  await page.goto(`/snapshots/${productionSnapshotId}`);
  await chooseAction(page, "Copy into…");
  await expect(page.getByRole("heading", { name: "Copy into another cluster" })).toBeVisible();
  await page.getByLabel("Target", { exact: true }).first().click();
  await expect(page.getByRole("option")).toHaveText([/staging/]);
  await page.getByRole("option").click();
  await expect(page.getByRole("checkbox", { name: "Keep backing up staging" })).toBeChecked();
  await expect(page.getByRole("main")).not.toContainText("Have a token ready");
  await confirmCopy("one flow");
  await expect(headline()).not.toContainText("but");
  await page.getByText("Details", { exact: true }).click();
  await expect(page.getByText(/Snapshot age.*The form doesn't list these/)).toBeVisible();
  const { id } = await send<{ id: string }>(page, "post", "/snapshots", {
    clusterId: stagingId,
    datacenter: "dc1",
  });
  expect(await ended(page, `/snapshots/${id}`)).toMatchObject({ state: "verified" });
});

test("a selection for staging keeps its target after Back and a reload, and never applies to production", async () => {
  await writeKey(production.target(), "owner", "changed");
  const address = `/comparisons?a=${productionSnapshotId}&b=live&pattern=owner`;
  const row = findDifferences(page).checkbox("owner");
  const target = page.getByRole("button", { name: "Target datacenter" });
  const expectSelectionForStaging = async () => {
    await expect(target).toContainText("staging");
    await expect(row).toBeChecked();
  };
  await page.goto(address);
  await row.check();
  await chooseAction(page, "Restore into another datacenter…");
  await target.click();
  await page.getByRole("option", { name: /staging/ }).click();
  await expect(page).toHaveURL(new RegExp(`targetCluster=${stagingId}`));
  await page.reload();
  await expectSelectionForStaging();
  await page.getByRole("button", { name: "Restore 1 key…" }).click();
  await expect(page).toHaveURL(/recoveries/);
  await page.goBack();
  await expectSelectionForStaging();

  await page.goto(address);
  await expect(page.getByText("Your selection was for another target datacenter.")).toBeVisible();
  await expect(row).not.toBeChecked();
  await expectGoodLooks(page, "a selection for another target");
  await page.goBack();
  await expectSelectionForStaging();
});

test("comparing production again keeps no row for staging, which may have a hotfix", async () => {
  await writeKey(production.target(), "owner", "changed");
  await page.goto(
    `/comparisons?a=${productionSnapshotId}&b=live&pattern=owner&targetCluster=${stagingId}&targetDatacenter=dc1`,
  );
  const row = findDifferences(page).checkbox("owner");
  await row.check();
  // Staging has the tokens of production since it was replaced.
  await writeKey({ ...production.target(), httpAddress: staging.server.httpAddress }, "owner", "hotfix");
  await chooseAction(page, "Compare again");
  await expect(page.getByText("1 row is no longer selected.")).toBeVisible();
  await expect(page.getByText("The target isn't the compared datacenter")).toBeVisible();
  await expect(row).not.toBeChecked();
  await expectGoodLooks(page, "a selection for a target that wasn't compared");
});
