import { randomBytes } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import type { SnapshotPage } from "#core/backup/snapshots/contract.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { kvsEntry, writeArchive } from "#testing/data/archive-writer.ts";
import { datedArchive } from "#testing/data/dated-archive.ts";
import { runRecordsCommand } from "#testing/records-command.ts";
import { desktop, expectGoodLooks } from "./support/accessible.ts";
import { stored, take } from "./support/acts.ts";
import { closeContextOf, expect, test, watchConsole } from "./support/fixtures.ts";
import { signUp, startSnapkeep } from "./support/snapkeep.ts";

const node = { type: 0, value: { Node: "server-1", Address: "10.0.0.1", Datacenter: "dc1" } };

/** One file for every second day. They grow from 9 to 78 KB, and the 21st is a peak of 120 KB. */
function writeGrowingFiles(folder: string): void {
  mkdirSync(folder, { recursive: true });
  for (let n = 0; n < 45; n += 1) {
    const value = randomBytes(n === 20 ? 119_800 : 8_800 + n * 1_568);
    const archive = writeArchive({ records: [node, { type: 2, value: kvsEntry("app/data", value, 5) }] });
    writeFileSync(`${folder}/${n}.snap`, datedArchive(archive, Date.now() - (45 - n) * 2 * dayMs));
  }
}

test("the chart shows the trend of imported files, and sorting finds the largest", { tag: "@long" }, async ({
  browser,
  world: { dc1 },
}) => {
  const env = { CONSUL_HTTP_ADDR: dc1.httpAddress, CONSUL_HTTP_TOKEN: dc1.token ?? "" };
  const snapkeep = await startSnapkeep(env);
  const context = await browser.newContext({
    baseURL: snapkeep.baseUrl,
    storageState: await signUp(snapkeep),
    viewport: desktop,
  });
  const page = await context.newPage();
  const errors = watchConsole(page);
  try {
    const folder = test.info().outputPath("files");
    writeGrowingFiles(folder);
    const label = ["--cluster", "c-environment"];
    expect(await runRecordsCommand(snapkeep.dataFolder, ["import", folder, ...label], env)).toMatchObject({
      code: 0,
    });
    const { rows: files } = await stored<SnapshotPage>(page, "/api/v1/snapshots?sort=taken");
    const takenId = await take(page, { datacenter: "dc2" });

    await page.goto("/snapshots");
    const chart = page.getByRole("region", { name: "Trends" });
    const lane = chart.getByRole("slider", {
      name: /^Archive size of dc1, latest 78\.\d KB, highest 1[12]\d\.\d KB$/,
    });
    await expect(lane).toHaveAttribute("aria-valuemax", "44");
    await expectGoodLooks(page, "the compact chart", [desktop]);

    const firstRow = page.getByRole("table", { name: "Snapshots" }).locator("[data-row-id]").first();
    await page.getByRole("button", { name: "Size", exact: true }).click();
    await expect(page).toHaveURL("/snapshots?sort=-size");
    await expect(firstRow).toHaveAttribute("data-row-id", files[20]?.id ?? "");
    await page.goto("/snapshots?sort=duration");
    await expect(firstRow).toHaveAttribute("data-row-id", takenId);

    await chart.getByRole("button", { name: "Expand" }).click();
    await expect(lane).toContainText("100 KB");
    await expectGoodLooks(page, "the expanded chart");
    await lane.press("Home");
    await lane.press("ArrowRight");
    await expect(lane).toContainText(/File, .*size 1[01]\.\d KB/);
    await lane.press("Enter");
    await expect(page).toHaveURL(`/snapshots/${files[1]?.id}`);

    await page.goto("/snapshots?chart=size&datacenter=dc1&taken=7d");
    await chart.getByRole("button", { name: "Show the values as a table" }).click();
    await expect(chart.getByRole("link")).toHaveCount(3);

    await page.goto("/snapshots?chart=size");
    await chart.getByRole("button", { name: "Duration" }).click();
    // Files have no duration.
    await expect(chart.getByRole("slider")).toHaveCount(1);
    await chart.getByRole("slider", { name: /^Duration of dc2/ }).click();
    await expect(page).toHaveURL(`/snapshots/${takenId}`);
    expect(errors).toEqual([]);
  } finally {
    await closeContextOf(page);
    await snapkeep.stop();
  }
});
