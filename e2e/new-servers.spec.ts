import type { Page } from "@playwright/test";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import type { PreflightView } from "#core/restore/full/contract.ts";
import { preflightNames } from "#core/restore/full/names.ts";
import { createToken } from "#testing/consul/consul-token.ts";
import {
  buildCluster,
  type Generation,
  holdLock,
  lookUp,
  newAddress,
  nodeNames,
  oldAddress,
} from "#testing/consul/rebuilt-cluster.ts";
import { callConsul, writeKey } from "#testing/consul-http.ts";
import { expectGoodLooks } from "./support/accessible.ts";
import { ended, send } from "./support/acts.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { signUp, startSnapkeep } from "./support/snapkeep.ts";

test.skip(process.platform !== "linux", "needs Linux");
test.describe.configure({ mode: "serial" });

let snapkeep: Awaited<ReturnType<typeof startSnapkeep>>;
let lost: Generation;
let rebuilt: Generation;
let page: Page;
let errors: string[];
let clusterId: string;
let snapshotId: string;

const addressesOf = ({ cluster }: Generation) => cluster.servers.map(({ httpAddress }) => httpAddress);
const restored = () => ({ ...rebuilt.cluster.target(), token: lost.token });
const web = () => lookUp(restored(), "web");
const headline = () => page.getByRole("region", { name: "Result" }).getByRole("heading");

async function snapshot(): Promise<SnapshotDetail> {
  const { id } = await send<{ id: string }>(page, "post", "/snapshots", { clusterId, datacenter: "dc1" });
  return ended<SnapshotDetail>(page, `/snapshots/${id}`);
}

test.beforeAll(async ({ browser }) => {
  [lost, snapkeep] = await Promise.all([buildCluster(oldAddress), startSnapkeep()]);
  page = await browser.newPage({ baseURL: snapkeep.baseUrl, storageState: await signUp(snapkeep) });
  errors = watchConsole(page);
  await holdLock(lost.cluster.target(), "client-1", "jobs/leader");
  await writeKey(lost.cluster.target(), "vault/core/keyring", "encrypted");
  const connection = { name: "prod", addresses: addressesOf(lost), token: lost.token };
  clusterId = (await send<ClusterView>(page, "post", "/clusters", connection)).id;
  snapshotId = (await snapshot()).id;
  await lost.stop();
  rebuilt = await buildCluster(newAddress);
  await callConsul(rebuilt.cluster.target(rebuilt.client), "PUT", "/v1/agent/service/deregister/web");
});
test.afterAll(async () => {
  await page?.close();
  await Promise.all([snapkeep?.stop(), rebuilt?.stop()]);
});

test("rebuilt servers are restored in one form, five clicks from the datacenter's page", async () => {
  let clicks = 0;
  await page.exposeFunction("countClick", () => clicks++);
  await page.addInitScript("addEventListener('pointerdown', () => countClick(), true)");
  await page.goto(`/datacenters/${clusterId}/dc1`);
  await page.getByRole("link", { name: "Restore onto new servers…" }).click();

  // Typing only reaches the field with the focus, so the clicks into fields count, too.
  await expect(page.getByLabel("New addresses")).toBeFocused();
  await page.keyboard.insertText(` ${addressesOf(rebuilt).join(", \r\n")}\n`);
  await page.getByLabel("Bootstrap token").click();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("alert").filter({ hasText: "ACL token required" })).toContainText(
    "The cluster hasn't changed.",
  );
  await page.keyboard.insertText(`${rebuilt.token} `);
  await page.keyboard.press("Enter");
  await expect(page.getByLabel("Reason")).toBeFocused();
  await page.keyboard.insertText("the cluster was lost");
  await expect(page.getByText("The preflight found dc1 empty.")).toBeVisible();
  await page.getByLabel("Type dc1 to confirm").click();
  await page.keyboard.insertText("dc1");
  const decisions = page.getByRole("group", { name: "Warnings to accept" });
  await expect(decisions.getByRole("listitem")).toHaveText([/^Vault is stopped/]);
  await expectGoodLooks(page, "the form for new servers");
  await decisions.getByRole("checkbox").click();
  await page.getByRole("button", { name: /^Restore dc1 to / }).click();

  await expect(headline()).toHaveText(/^dc1 was restored to [\d:]+ UTC$/);
  expect(clicks).toBe(5);
  expect(await web()).toEqual([newAddress]);
  expect(await callConsul(restored(), "GET", "/v1/session/list")).toHaveLength(1);
  expect(await snapshot()).toMatchObject({ state: "verified" });
  expect(errors).toEqual([]);
});

test("repairs that a restore has left open are two actions on its page", async () => {
  const token = await createToken(restored(), "newer", 'acl = "write" node_prefix "" { policy = "read" }');
  await send(page, "put", `/clusters/${clusterId}`, { name: "prod", addresses: addressesOf(rebuilt), token });
  const target = { snapshotId, clusterId, datacenter: "dc1" };
  const { id: preflightId } = await send<PreflightView>(page, "post", "/restores/preflights", target);
  await ended(page, `/restores/preflights/${preflightId}`);
  const input = {
    ...target,
    preflightId,
    accepted: preflightNames,
    confirmDatacenter: "dc1",
    reason: "by a script",
  };
  const { id } = await send<{ id: string }>(page, "post", "/restores", input);
  await page.goto(`/restores/${id}`);
  const result = headline();
  await expect(result).toContainText("was restored");
  expect(await result.textContent()).toMatch(/, but 4 nodes have old addresses$/);
  expect(await web()).toEqual([oldAddress]);
  await expect(page.getByText("Snapshots of dc1 are failing.")).toBeVisible();
  await expectGoodLooks(page, "a restore with open repairs");
  await page.setViewportSize({ width: 1440, height: 900 });
  const restore = page.url();
  await page.goto("/");
  await expect(page.getByRole("heading", { level: 1 }).last()).toContainText("4 nodes have old addresses");

  await page.goto(restore);
  await page.getByRole("button", { name: "Use the previous token again" }).click();
  await expect(page.getByText("Snapshots of dc1 are failing.")).toBeHidden();
  await page.getByRole("button", { name: "Repair nodes…" }).click();
  const dialog = page.getByRole("dialog");
  await expect(dialog.getByRole("row")).toHaveText([
    /^Node/,
    ...nodeNames.map((name) => `${name}${oldAddress}${newAddress}`),
  ]);
  await expect(dialog.getByLabel("End 1 session of the old hosts")).not.toBeChecked();
  await expect(dialog).toContainText("locks jobs/leader");
  await dialog.getByLabel("Reason").fill("new servers");
  await expectGoodLooks(page, "the repair of nodes");
  await dialog.getByRole("button", { name: "Repair 4 nodes in dc1" }).click();
  await expect(result).toHaveText(/^dc1 was restored to [\d:]+ UTC$/);
  expect(await web()).toEqual([newAddress]);
  expect(await snapshot()).toMatchObject({ state: "verified" });
  expect(errors).toEqual([]);
});
