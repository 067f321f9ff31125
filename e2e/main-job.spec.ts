import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { desktop, phone } from "./support/accessible.ts";
import { openSnapshotTab, stored, take, takeInDialog } from "./support/acts.ts";
import { expect, test } from "./support/fixtures.ts";

const consul = process.env.CONSUL_BIN ?? "consul";

test.describe.configure({ mode: "serial" });
test.use({ contextOptions: { reducedMotion: "no-preference" } });

// Each choice of the dialog once. take.integration.test.ts has the other combinations.
for (const [datacenter, stale] of [
  ["dc1", false],
  ["dc2", true],
] as const) {
  test(`a ${stale ? "stale" : "consistent"} snapshot of ${datacenter} is stored with the headers that Consul sent`, async ({
    page,
  }) => {
    const note = `CHG-${datacenter}-${stale}`;
    const id = await takeInDialog(page, { datacenter, stale, note });
    const detail = await stored<SnapshotDetail>(page, `/api/v1/snapshots/${id}`);
    expect(detail).toMatchObject({
      state: "verified",
      datacenter,
      mode: stale ? "stale" : "consistent",
      note,
    });
    expect(detail.requestLine).toContain(`dc=${datacenter}${stale ? "&stale=" : ""}`);
    expect(detail.raftIndex).toBe(detail.meta?.index);

    await expect(page.getByRole("heading", { level: 1 })).toContainText(datacenter);
    await expect(page.getByRole("region", { name: "Summary" })).toContainText(
      /Staleness.*X-Consul-Lastcontact: \d.*Leader.*X-Consul-Knownleader: true.*Raft index.*X-Consul-Index: \d/i,
    );
    await openSnapshotTab(page, "Details");
    for (const [name, value] of detail.responseHeaders) {
      await expect(page.getByText(name, { exact: true })).toBeVisible();
      if (!/^\d+$/.test(value)) await expect(page.getByText(value, { exact: true }).first()).toBeVisible();
    }
    await page.goto("/snapshots");
    await expect(page.getByRole("row").filter({ hasText: datacenter }).first()).toContainText("Verified");
  });
}

test("a download is identical to the stored archive, and Consul's own tool accepts it", async ({ page }) => {
  const id = await take(page, { datacenter: "dc1" });
  await page.goto(`/snapshots/${id}`);
  const detail = await stored<SnapshotDetail>(page, `/api/v1/snapshots/${id}`);
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Download" }).click(),
  ]);
  expect(download.suggestedFilename()).toMatch(/^consul-dc1-\d+-\d{8}T\d{6}Z\.snap$/);
  const file = await download.path();
  expect(createHash("sha256").update(readFileSync(file)).digest("hex")).toBe(detail.archiveSha256);
  const said = execFileSync(consul, ["snapshot", "inspect", file], { encoding: "utf8" });
  expect(said).toContain(String(detail.raftIndex));
});

test("a deleted key is back after a restore in the browser, and gone again after the rollback", async ({
  page,
  world,
}) => {
  const key = "checkout/config/limits";
  await writeKey(world.dc1, key, "before the accident");
  const id = await take(page, { datacenter: "dc1", note: "before the accident" });
  await callConsul(world.dc1, "DELETE", `/v1/kv/${key}`);
  expect(await readKey(world.dc1, key)).toBeNull();

  await page.goto(`/snapshots/${id}/restore`);
  const ways = page.getByRole("region", { name: "Ways to restore" }).getByRole("link");
  await expect(ways).toHaveText([
    "Browse the snapshot",
    "Compare with now",
    "Restore everything…",
    "Copy into…",
  ]);
  await ways.filter({ hasText: "Restore everything…" }).click();
  await page.waitForURL(/preflight=p-/);
  await expect(page.getByText(/no blockers/).first()).toBeVisible();
  const impact = page.getByRole("region", { name: "Impact" });
  await expect(impact.getByRole("heading")).toHaveText(/^\d+ (key|record)s? comes? back/);
  await expect(page.getByRole("row", { name: / 0 0 0$/ })).toHaveCount(0);
  await expect(page.getByRole("switch", { name: /safety snapshot/ })).toHaveCount(0);
  await expect(page.getByRole("list", { name: "Keys that change" })).toContainText(key);
  await impact.getByRole("button", { name: key }).click();
  await expect(impact).toContainText(/Before the restore.*After the restore.*before the accident/);
  const confirm = page.getByRole("button", { name: /^Restore dc1 to / });
  await page.setViewportSize({ width: 1280, height: 720 });
  await expect(confirm).toBeInViewport({ ratio: 1 });
  await page.setViewportSize(desktop);
  await page.getByLabel("Reason").fill("a key was deleted, CHG-4821");
  await page.getByLabel(/^Type .* to confirm$/).fill("dc1");
  await tickWarnings(page);
  await page.getByLabel(/^Type .* to confirm$/).fill("dc2");
  await expect(confirm).toBeDisabled();
  await page.getByLabel(/^Type .* to confirm$/).fill("dc1");
  await page.getByLabel(/^Type .* to confirm$/).press("Enter");
  await expect(confirm).toBeEnabled();
  expect(page.url()).toContain("/restores/new");
  await writeKey(world.dc1, "billing/after-the-preflight", "x");
  await confirm.click();

  await page.waitForURL(/\/restores\/r-/);
  await expect(page.getByRole("heading", { name: /^dc1 was restored to / })).toBeVisible();
  expect(await readKey(world.dc1, key)).toBe("before the accident");
  const first = new URL(page.url()).pathname.split("/").at(-1) ?? "";
  const detail = await stored<RestoreDetail>(page, `/api/v1/restores/${first}`);
  expect(detail).toMatchObject({ state: "succeeded", verdict: "snapshot" });
  expect(detail.safetySnapshot).toMatchObject({ state: "verified", pinned: true });

  await expect(page.getByText(/^The restore removed 1 key/)).toBeVisible();
  await page.getByRole("link", { name: "Select records to restore…" }).click();
  await expect(page.getByRole("tree")).toContainText("billing/");
  await page.goto(`/restores/${first}`);

  await page.getByRole("button", { name: "Roll back…" }).click();
  const dialog = page.getByRole("dialog", { name: "Roll back dc1 to the safety snapshot" });
  await expect(dialog.getByRole("button", { name: "Cancel" })).toBeFocused();
  await expect(dialog.getByRole("list", { name: "Keys that change" })).toContainText(`${key}Removed`);
  await expect(dialog.getByRole("status")).toHaveText(/^The rollback removes [1-9]\d* record/);
  await expect(dialog.getByLabel(/^Type .* to confirm$/)).toBeInViewport();
  await dialog.getByLabel("Reason").fill("it was the wrong one");
  await dialog.getByLabel(/^Type .* to confirm$/).fill("dc1");
  await dialog.getByRole("button", { name: /^Roll back dc1 to / }).click();
  await page.waitForURL((url) => /\/restores\/r-/.test(url.pathname) && !url.pathname.endsWith(first));
  await expect(page.getByRole("heading", { name: /^dc1 was rolled back to / })).toBeVisible();
  expect(await readKey(world.dc1, key)).toBeNull();
  await expect(page.getByText(/^The rollback removed /)).toBeVisible();
  await page.setViewportSize(phone);
  await expect(page.getByRole("link", { name: /^Monitoring dc1|jobs running$/ })).toBeVisible();
  const title = page.getByRole("navigation", { name: "Breadcrumb" }).getByText("Rollback of dc1");
  const isCut = (one: Element) => one.scrollWidth > one.clientWidth || one.scrollHeight > one.clientHeight;
  expect(await title.evaluate(isCut)).toBe(false);
  await page.setViewportSize(desktop);
  await page.getByRole("button", { name: "End monitoring" }).click();
  await expect(page.getByText("dc1 after the rollback")).toBeHidden();
  await page.getByText("Details", { exact: true }).click();
  await expect(page.getByText("dc1 after the rollback")).toBeVisible();
  await expect(page.getByRole("button", { name: "Take snapshot…" })).toBeVisible();

  await page.goto("/audit");
  const row = page.getByRole("row").filter({ has: page.getByRole("link", { name: "restore.run" }) });
  await expect(row.first()).toContainText("OK");
});

/** The button is disabled until the warnings are confirmed. */
async function tickWarnings(page: Page): Promise<void> {
  const confirm = page.getByRole("button", { name: /^Restore dc1 to / });
  const boxes = page.getByRole("group", { name: "Warnings to accept" }).getByRole("checkbox");
  // The sessions in the snapshot cause at least one.
  await expect(boxes).not.toHaveCount(0);
  for (const box of await boxes.all()) {
    await expect(confirm).toBeDisabled();
    await box.check();
  }
  await expect(confirm).toBeEnabled();
}
