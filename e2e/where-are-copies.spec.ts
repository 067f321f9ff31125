import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { CopyCoverage } from "#core/backup/destinations/contract.ts";
import { startS3Server } from "#testing/s3-server.ts";
import { everyWidth, expectGoodLooks } from "./support/accessible.ts";
import { stored, take } from "./support/acts.ts";
import { dc1Page, partsOf } from "./support/datacenter-page.ts";
import { expect, test } from "./support/fixtures.ts";
import { signUp, startSnapkeep } from "./support/snapkeep.ts";

test("one click from the page of dc1 shows where its copies are, and which snapshots have no off-host copy", {
  tag: "@long",
}, async ({ browser, world: { dc1 } }) => {
  test.skip(process.platform !== "linux", "needs Linux to tell disks apart");
  const folder = mkdtempSync(path.join(tmpdir(), "snapkeep-e2e-where-"));
  const s3 = await startS3Server();
  // Uses its own Snapkeep, without snapshots of other tests.
  const snapkeep = await startSnapkeep({
    CONSUL_HTTP_ADDR: dc1.httpAddress,
    CONSUL_HTTP_TOKEN: dc1.token ?? "",
  });
  try {
    await s3.createBucket("where");
    const context = await browser.newContext({
      baseURL: snapkeep.baseUrl,
      storageState: await signUp(snapkeep),
    });
    const page = await context.newPage();
    const headers = { origin: snapkeep.baseUrl };
    const add = async (name: string, config: object): Promise<string> => {
      const answer = await page.request.put("/api/v1/destinations", {
        headers,
        data: { name, config, encryption: "none" },
      });
      return ((await answer.json()) as { id: string }).id;
    };
    const coverage = async () => (await stored<CopyCoverage>(page, "/api/v1/copies/coverage")).datacenters[0];
    await add("second folder", { kind: "folder", path: folder });
    const id = await take(page, { datacenter: "dc1" });
    await expect.poll(async () => (await coverage())?.copies[0]?.state).toBe("good");

    await page.goto(dc1Page);
    await partsOf(page).facts.getByRole("link", { name: "No off-host copy" }).click();
    const table = page.getByRole("table", { name: "If this host is lost" });
    const row = table.getByRole("row", { name: /^dc1/ });
    await expect(table).toContainText("second folder (not off-host)");
    await expect(row).toContainText(/1 snapshot$/);
    await expectGoodLooks(page, "destinations, in danger", everyWidth);

    const { endpoint, accessKeyId, secretAccessKey } = s3;
    const away = await add("away", { kind: "s3", bucket: "where", endpoint, accessKeyId, secretAccessKey });
    await page.request.post(`/api/v1/destinations/${away}/copy-older`, { headers, data: {} });
    await expect.poll(async () => (await coverage())?.onlyHere).toBe(0);
    await page.goto(dc1Page);
    await partsOf(page).facts.getByRole("link", { name: "Off-host copy", exact: true }).click();
    const { takenAt } = await stored<{ takenAt: string }>(page, `/api/v1/snapshots/${id}`);
    const time = `${takenAt.slice(11, 16)} UTC`;
    await expect(row).toHaveText(new RegExp(`^dc1.*${time}${time}${time}None$`));
    await expectGoodLooks(page, "destinations, all well", everyWidth);
    await context.close();
  } finally {
    await snapkeep.stop();
    s3.stop();
    rmSync(folder, { recursive: true, force: true });
  }
});
