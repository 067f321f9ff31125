import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import {
  buildCluster,
  type Generation,
  holdLock,
  lookUp,
  newAddress,
  nodeNames,
  oldAddress,
} from "#testing/consul/rebuilt-cluster.ts";
import { expectGoodLooks } from "./support/accessible.ts";
import { ended, send } from "./support/acts.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { signUp, startSnapkeep } from "./support/snapkeep.ts";

const connection = ({ cluster, token }: Generation) => ({
  name: "prod",
  addresses: cluster.servers.map(({ httpAddress }) => httpAddress),
  token,
});

test.skip(process.platform !== "linux", "needs Linux");

test("a rebuilt cluster is restored with only its bootstrap token, and two actions later lookups and snapshots work", async ({
  browser,
}) => {
  const [lost, snapkeep] = await Promise.all([buildCluster(oldAddress), startSnapkeep()]);
  const page = await browser.newPage({ baseURL: snapkeep.baseUrl, storageState: await signUp(snapkeep) });
  const errors = watchConsole(page);
  await holdLock(lost.cluster.target(), "client-1", "jobs/leader");
  const { id: clusterId } = await send<ClusterView>(page, "post", "/clusters", connection(lost));
  const snapshot = async () => {
    const { id } = await send<{ id: string }>(page, "post", "/snapshots", { clusterId, datacenter: "dc1" });
    return ended<SnapshotDetail>(page, `/snapshots/${id}`);
  };
  const { id } = await snapshot();
  await lost.stop();
  const rebuilt = await buildCluster(newAddress);
  await send(page, "put", `/clusters/${clusterId}`, connection(rebuilt));
  const web = () => lookUp({ ...rebuilt.cluster.target(), token: lost.token }, "web");

  await page.goto(`/restores/new?snapshot=${id}`);
  const confirm = page.getByLabel(/^Type .* to confirm$/);
  await expect(page.getByText(/no blockers/).first()).toBeVisible();
  await expect(page.getByText("4 nodes have the same name but a new ID")).toBeVisible();
  await expect(page.getByRole("table", { name: "Impact" })).toBeVisible();
  for (const box of await page.getByRole("group", { name: "Warnings to accept" }).getByRole("checkbox").all())
    await box.check();
  await page.getByLabel("Reason").fill("the cluster was lost");
  await confirm.fill("dc1");
  await page.getByRole("button", { name: /^Restore dc1 to / }).click();

  const result = page.getByRole("region", { name: "Result" }).getByRole("heading");
  await expect(result).toContainText("was restored");
  expect(await result.textContent()).toMatch(/, but 4 nodes have old addresses$/);
  expect(await web()).toEqual([oldAddress]);
  await expect(page.getByText("Snapshots of dc1 fail.")).toBeVisible();
  await expectGoodLooks(page, "a restore with open repairs");
  await page.setViewportSize({ width: 1440, height: 900 });
  const restore = page.url();
  await page.goto("/");
  await expect(page.getByRole("heading", { level: 1 }).last()).toContainText("4 nodes have old addresses");

  await page.goto(restore);
  await page.getByRole("button", { name: "Use the previous token again" }).click();
  await expect(page.getByText("Snapshots of dc1 fail.")).toBeHidden();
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
  await dialog.getByRole("button", { name: "Repair 4 nodes" }).click();
  await expect(result).toHaveText(/^dc1 was restored to [\d:]+$/);
  expect(await web()).toEqual([newAddress]);
  expect(await snapshot()).toMatchObject({ state: "verified" });
  expect(errors).toEqual([]);
  await page.close();
  await Promise.all([snapkeep.stop(), rebuilt.stop()]);
});
