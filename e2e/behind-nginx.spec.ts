import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { SnapshotPage } from "#core/backup/snapshots/contract.ts";
import { saveWithConsul } from "#testing/backup-script.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { makeToken } from "#testing/records-command.ts";
import { stored, takeInDialog } from "./support/acts.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { sampleWithPassword, startNginx } from "./support/nginx.ts";
import { admin, signUp, startSnapkeep } from "./support/snapkeep.ts";

test("behind nginx with default settings, users sign in, take and download snapshots, and see which limit an upload exceeded", async ({
  browser,
  world,
}) => {
  const reserved = await reservePorts(1);
  const front = `http://127.0.0.1:${reserved.ports[0]}`;
  const snapkeep = await startSnapkeep({
    SNAPKEEP_BASE_URL: front,
    CONSUL_HTTP_ADDR: world.dc1.httpAddress,
    CONSUL_HTTP_TOKEN: world.dc1.token ?? "",
  });
  const proxy = await startNginx(front, snapkeep.baseUrl);
  const context = await browser.newContext({ baseURL: front });
  const page = await context.newPage();
  const errors = watchConsole(page, [413]);
  try {
    await signUp({ ...snapkeep, baseUrl: front });
    await page.goto("/snapshots");
    await page.getByLabel("Username").fill(admin.username);
    await page.getByLabel("Password", { exact: true }).fill(admin.password);
    await page.getByRole("button", { name: "Sign in", exact: true }).click();
    await expect(page).toHaveURL(`${front}/snapshots`);

    const id = await takeInDialog(page, { datacenter: "dc1" });
    const started = page.waitForEvent("download");
    await page.getByRole("button", { name: "Download" }).first().click();
    const file = await (await started).path();
    const { rows } = await stored<SnapshotPage>(page, "/api/v1/snapshots");
    expect(rows[0]).toMatchObject({ id, state: "verified", archiveBytes: readFileSync(file).length });

    // nginx lets bodies of 1 MB through.
    await page.goto("/snapshots");
    await page.getByRole("button", { name: "Upload" }).first().click();
    const dialog = page.getByRole("dialog");
    const big = { name: "big.snap", mimeType: "application/gzip", buffer: randomBytes(1_100_000) };
    await dialog.locator("input[type=file]").setInputFiles(big);
    await dialog.getByRole("button", { name: "Upload", exact: true }).click();
    await expect(dialog.getByRole("alert").filter({ hasText: "client_max_body_size" })).toContainText(
      "A proxy in front of Snapkeep rejected the file because it is too large. Nothing was stored.",
    );
    expect(errors).toEqual([]);
  } finally {
    await context.close();
    await proxy.stop();
    await snapkeep.stop();
    reserved.release();
  }
});

test.describe("behind deploy/nginx.conf", () => {
  const staff = { username: "ops", password: "word" };
  const sample = sampleWithPassword(staff.username, staff.password);

  test("with a password in nginx, users stay signed in, and a backup script works", async ({
    browser,
    world,
  }) => {
    const reserved = await reservePorts(1);
    const front = `http://127.0.0.1:${reserved.ports[0]}`;
    const snapkeep = await startSnapkeep({
      SNAPKEEP_BASE_URL: front,
      SNAPKEEP_TRUSTED_PROXIES: "1",
      CONSUL_HTTP_ADDR: world.dc1.httpAddress,
      CONSUL_HTTP_TOKEN: world.dc1.token ?? "",
    });
    const proxy = await startNginx(front, snapkeep.baseUrl, sample);
    const context = await browser.newContext({ baseURL: front, httpCredentials: staff });
    const page = await context.newPage();
    try {
      await signUp({ ...snapkeep, baseUrl: front }, staff);
      await page.goto("/snapshots");
      await page.getByLabel("Username").fill(admin.username);
      await page.getByLabel("Password", { exact: true }).fill(admin.password);
      await page.getByRole("button", { name: "Sign in", exact: true }).click();
      await expect(page).toHaveURL(`${front}/snapshots`);
      const id = await takeInDialog(page, { datacenter: "dc1" });
      const { rows } = await stored<SnapshotPage>(page, "/api/v1/snapshots");
      expect(rows[0]).toMatchObject({ id, state: "verified" });

      const token = await makeToken(snapkeep.dataFolder, "backup");
      const auth = `${staff.username}:${staff.password}`;
      expect(await saveWithConsul({ address: front, token, auth })).toMatchObject({ code: 0 });
    } finally {
      await context.close();
      await proxy.stop();
      await snapkeep.stop();
      reserved.release();
    }
  });

  test("an interrupted download doesn't look complete", async () => {
    const breakingOff = createServer((_req, res) => void res.write("half", () => res.destroy()));
    await new Promise<void>((resolve) => breakingOff.listen(0, "127.0.0.1", resolve));
    const reserved = await reservePorts(1);
    const front = `http://127.0.0.1:${reserved.ports[0]}`;
    const target = `http://127.0.0.1:${(breakingOff.address() as AddressInfo).port}`;
    const proxy = await startNginx(front, target, sample);
    try {
      const Authorization = `Basic ${btoa(`${staff.username}:${staff.password}`)}`;
      const answer = await fetch(`${front}/stream/x`, { headers: { Authorization } });
      await expect(answer.text()).rejects.toThrow();
    } finally {
      await proxy.stop();
      breakingOff.close();
      reserved.release();
    }
  });
});

test("a firewall that blocks the sign-in isn't reported as a lost connection", async ({ browser, world }) => {
  const firewall = await startFaultProxy({ target: world.snapkeep.baseUrl });
  const page = await browser.newPage();
  try {
    await firewall.use(
      { kind: "answer-at-once", status: 403, text: "<html><title>403 Forbidden</title></html>" },
      { headers: (headers) => String(headers["content-type"]).startsWith("text/plain") },
    );
    await page.goto(`${firewall.address}/sign-in`);
    await page.getByLabel("Username").fill(admin.username);
    await page.getByLabel("Password", { exact: true }).fill(admin.password);
    await page.getByRole("button", { name: "Sign in", exact: true }).click();
    await expect(page.getByRole("alert").filter({ hasText: "web application firewall" })).toContainText(
      "The sign-in got an unexpected response.",
    );
  } finally {
    await page.close();
    await firewall.stop();
  }
});
