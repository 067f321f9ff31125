import path from "node:path";
import type { Page } from "@playwright/test";
import Sqlite from "better-sqlite3";
import { dayMs } from "#core/kernel/durations.ts";
import type { SnapshotDetail } from "#core/snapshots/contract.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { stored, take } from "./support/acts.ts";
import { expect, test } from "./support/fixtures.ts";
import { type Snapkeep, signUp, startSnapkeep } from "./support/snapkeep.ts";

/** Moves all recorded times into the past. */
function letPass({ dataFolder }: Snapkeep, ms: number): void {
  const records = new Sqlite(path.join(dataFolder, "snapkeep.db"), { timeout: 10_000 });
  const columns = {
    Snapshot: ["takenAt", "startedAt", "seenAt"],
    SnapshotChange: ["takenAt", "beforeAt"],
    Removal: ["startedAt", "beforeAt"],
  };
  for (const [table, names] of Object.entries(columns))
    for (const name of names) {
      const shifted = `strftime('%Y-%m-%dT%H:%M:%f+00:00', "${name}", '-${ms / 1_000} seconds')`;
      records.prepare(`UPDATE "${table}" SET "${name}" = ${shifted} WHERE "${name}" IS NOT NULL`).run();
    }
  records.close();
}

async function taken(page: Page, note: string): Promise<string> {
  const id = await take(page, { datacenter: "dc1", note });
  const isCompared = async () =>
    (await stored<{ change: object | null }>(page, `/api/v1/snapshots/${id}/changes`)).change !== null;
  await expect.poll(isCompared).toBe(true);
  return id;
}

test("a deleted folder, then all keys: the alert, the overview, the protected snapshot and the suggested restore", async ({
  browser,
}) => {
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
  try {
    await fill("checkout/", 30);
    await fill("search/", 60);
    await taken(page, "three days ago");
    letPass(snapkeep, 3 * dayMs);
    const full = await taken(page, "before the accident");
    letPass(snapkeep, 3_600_000);

    // A third of the keys is no emergency.
    await empty("checkout/");
    await taken(page, "without a folder");
    letPass(snapkeep, 3_600_000);
    await page.goto("/");
    await expect(page.getByRole("heading", { name: "dc1 has a recent good snapshot" })).toBeVisible();

    await empty("");
    await taken(page, "empty");
    letPass(snapkeep, 11 * 60_000);
    await page.goto("/");
    // Snapkeep takes a second snapshot to confirm the loss.
    await expect(page.getByRole("heading", { name: "dc1 has lost 90 of 90 keys" })).toBeVisible();
    await expect(page.getByRole("region", { name: "Datacenter dc1" })).toContainText("Records removed");
    const attention = page.getByRole("region", { name: "Needs attention" });
    await expect(attention).toContainText("has lost 90 of 90 keys.");

    await page.goto("/restores/new");
    const first = page.getByRole("table", { name: "Latest good snapshots" }).getByRole("row").first();
    await expect(first).toContainText("The last one with the 90 of 90 keys that are gone");
    await first.getByRole("link", { name: "Choose" }).click();
    await expect(page).toHaveURL(new RegExp(`snapshot=${full}`));

    await page.goto(`/snapshots/${full}`);
    // With its capital letter, because the snapshot's history will quote the same words from the refused deletion.
    const note = page.getByText(/This is the last snapshot that has them\./);
    await expect(note).toBeVisible();
    const refused = await page.request.delete(`/api/v1/snapshots/${full}`, {
      headers: { origin: snapkeep.baseUrl },
    });
    expect(refused.status()).toBe(409);
    expect((await stored<SnapshotDetail>(page, `/api/v1/snapshots/${full}`)).state).toBe("verified");

    await page.getByRole("button", { name: "Confirm removal…" }).click();
    await page.getByLabel("Reason").fill("moved to another datacenter");
    await page.getByRole("button", { name: "Confirm removal", exact: true }).click();
    await expect(note).toBeHidden();
    await page.goto("/");
    await expect(page.getByRole("heading", { name: "dc1 has a recent good snapshot" })).toBeVisible();
  } finally {
    await context.close();
    await snapkeep.stop();
    await consul.stop();
  }
});
