import path from "node:path";
import Sqlite from "better-sqlite3";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { stored, takeCompared } from "./support/acts.ts";
import { partsOf } from "./support/datacenter-page.ts";
import { expect, test } from "./support/fixtures.ts";
import { type Snapkeep, signUp, startSnapkeep } from "./support/snapkeep.ts";

/** Snapkeep is stopped meanwhile, because a running search would write back the times of a loss that it has read. */
const letPass = (snapkeep: Snapkeep, ms: number): Promise<void> =>
  snapkeep.restart(() => moveTimesBack(snapkeep.dataFolder, ms));

function moveTimesBack(dataFolder: string, ms: number): void {
  const records = new Sqlite(path.join(dataFolder, "snapkeep.db"));
  const columns = {
    Snapshot: ["takenAt", "startedAt"],
    SnapshotChange: ["takenAt", "beforeAt"],
    Loss: ["startedAt", "grewAt", "snapshotAt", "missingInAt", "alertedAt"],
    SnapshotAges: ["takenAt"],
  };
  for (const [table, names] of Object.entries(columns))
    for (const name of names) {
      const shifted = `strftime('%Y-%m-%dT%H:%M:%f+00:00', "${name}", '-${ms / 1_000} seconds')`;
      records.prepare(`UPDATE "${table}" SET "${name}" = ${shifted} WHERE "${name}" IS NOT NULL`).run();
    }
  records.close();
}

test("a deleted folder, then all keys: the alert, the overview, the protected snapshot and the suggested restore", {
  tag: "@long",
}, async ({ browser }) => {
  const consul: SingleServer = await startConsulServer({ dev: true });
  const fill = (folder: string, count: number) =>
    Promise.all(Array.from({ length: count }, (_, at) => writeKey(consul.target(), `${folder}${at}`, "x")));
  const empty = (folder: string) =>
    fetch(`${consul.server.httpAddress}/v1/kv/${folder}?recurse`, { method: "DELETE" });
  const snapkeep = await startSnapkeep({ CONSUL_HTTP_ADDR: consul.server.httpAddress });
  const context = await browser.newContext({
    baseURL: snapkeep.baseUrl,
    storageState: await signUp(snapkeep),
  });
  const page = await context.newPage();
  const { headline, glyph, picked } = partsOf(page);
  try {
    await fill("checkout/", 30);
    await fill("search/", 60);
    await takeCompared(page, "three days ago");
    await letPass(snapkeep, 3 * dayMs);
    await takeCompared(page, "before the accident");
    await letPass(snapkeep, 3_600_000);

    // A third of the keys is no emergency.
    await empty("checkout/");
    const full = await takeCompared(page, "without a folder");
    await letPass(snapkeep, 3_600_000);
    await page.goto("/");
    await expect(headline).toContainText("checkout/");
    await expect(glyph).toHaveAttribute("data-tone", "warn");

    await empty("");
    await takeCompared(page, "empty");
    await expect(glyph).toHaveAttribute("data-tone", "bad");
    await letPass(snapkeep, 11 * 60_000);
    // The alert waits until a second check has confirmed the loss.
    await page.goto("/alerts");
    await expect(page.getByRole("list", { name: "Open alerts" })).toContainText("has lost 60 of 60 keys.");
    await page.getByRole("list", { name: "In trouble" }).getByRole("link", { name: /^dc1/ }).click();
    await expect(headline).toContainText("dc1 lost search/");
    await expect(glyph).toHaveAttribute("data-tone", "bad");
    // Each deletion is its own loss, and the snapshot from just before the large one is offered.
    const everything = picked.getByRole("link", { name: "Restore everything…" });
    await expect(everything).toHaveAttribute("href", `/restores/new?snapshot=${full}`);

    await page.goto(`/snapshots/${full}`);
    // With its capital letter, because the snapshot's history will quote the same words from the refused deletion.
    const note = page.getByText(/This is the last snapshot that contains those records\./);
    await expect(note).toBeVisible();
    const refused = await page.request.delete(`/api/v1/snapshots/${full}`, {
      headers: { origin: snapkeep.baseUrl },
    });
    expect(refused.status()).toBe(409);
    expect((await stored<SnapshotDetail>(page, `/api/v1/snapshots/${full}`)).state).toBe("verified");

    await page.getByRole("link", { name: "Restore or mark as intended" }).click();
    await page.getByRole("button", { name: "Mark as intended…" }).first().click();
    await page.getByLabel("Reason").fill("moved to another datacenter");
    await page.getByRole("button", { name: "Mark as intended", exact: true }).click();
    await expect(glyph).toHaveAttribute("data-tone", "warn");
    await expect(page.getByRole("list", { name: "In trouble" })).toBeHidden();
  } finally {
    await context.close();
    await snapkeep.stop();
    await consul.stop();
  }
});
