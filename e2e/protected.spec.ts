import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { Locator } from "@playwright/test";
import type { DestinationList } from "#core/backup/destinations/contract.ts";
import { startS3Server } from "#testing/s3-server.ts";
import { stored } from "./support/acts.ts";
import { partsOf } from "./support/datacenter-page.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { admin, startSnapkeep } from "./support/snapkeep.ts";

test("a new user reaches a protected datacenter in 4 screens and 12 clicks", { tag: "@long" }, async ({
  browser,
  world,
}) => {
  const s3 = await startS3Server();
  const snapkeep = await startSnapkeep({ CONSUL_BIN: process.env.CONSUL_BIN ?? "consul" });
  const receiver = createServer((_, response) => response.end());
  await new Promise<void>((resolve) => receiver.listen(0, "127.0.0.1", resolve));
  const page = await browser.newPage({ baseURL: snapkeep.baseUrl });
  const errors = watchConsole(page);
  const { headline, facts } = partsOf(page);

  // A screen is an address, or a step of the setup. Users move between text fields with the Tab key.
  const screenOfEachClick: string[] = [];
  const click = async (target: Locator) => {
    await expect(target).toBeEnabled();
    const step = await page.locator("[aria-current=step] h2").allInnerTexts();
    screenOfEachClick.push(`${new URL(page.url()).pathname} ${step}`);
    await target.click();
  };
  const press = (name: string) => click(page.getByRole("button", { name, exact: true }));
  const fill = (label: string | RegExp, text: string) => page.getByLabel(label, { exact: true }).fill(text);

  try {
    await s3.createBucket("protected");
    await page.goto(snapkeep.setupLink);
    await expect(page.getByLabel("Username")).toBeFocused();
    await fill(/^Username/, admin.username);
    await fill("Password", admin.password);
    await press("Create administrator");
    await fill(/^Cluster name/, "prod");
    await fill(/^Consul addresses/, world.dc1.httpAddress);
    await fill("ACL token", world.dc1.token ?? "");
    await press("Save and continue");
    await expect(page.getByRole("switch", { checked: true })).toHaveCount(3);
    await expect(page.getByText(/dc1.*dc2/)).toBeVisible();
    await press("Finish setup");

    await press("Run drill");
    await press("Add destination…");
    await fill("Bucket", "protected");
    await fill(/^Endpoint/, s3.endpoint);
    await fill("Access key", s3.accessKeyId);
    await fill("Secret key", s3.secretAccessKey);
    await press("Save");
    const [kit] = await Promise.all([page.waitForEvent("download"), press("Download recovery kit")]);
    await fill("Key from the recovery kit", readFileSync(await kit.path(), "utf8"));
    await press("Encrypt");

    await press("Add channel…");
    await click(page.getByRole("combobox", { name: "Type" }));
    await click(page.getByRole("option", { name: "Slack" }));
    await fill("URL", `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/hook`);
    await press("Save and test");

    await expect(facts.locator("[data-state=ok]")).toHaveCount(5);
    await expect(headline).toHaveText("dc1 is protected");
    expect(new Set(screenOfEachClick).size).toBeLessThanOrEqual(4);
    expect(screenOfEachClick.length).toBeLessThanOrEqual(12);

    const { destinations } = await stored<DestinationList>(page, "/api/v1/destinations");
    expect(destinations).toMatchObject([{ isSealed: true, backup: { needs: "kit" } }]);
    await expect
      .poll(async () => (await stored<{ alarms: object[] }>(page, "/api/v1/alerts")).alarms)
      .toEqual([]);
    const { schedules } = await stored<{ schedules: object[] }>(page, "/api/v1/drill-schedules");
    expect(schedules).toContainEqual(expect.objectContaining({ datacenter: "dc1", enabled: true }));
    expect(errors).toEqual([]);
  } finally {
    await page.close();
    await snapkeep.stop();
    s3.stop();
    receiver.close();
  }
});
