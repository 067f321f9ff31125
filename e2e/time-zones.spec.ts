import type { Page } from "@playwright/test";
import { datedArchive } from "#testing/data/dated-archive.ts";
import { stored, take } from "./support/acts.ts";
import { dc1Page, partsOf } from "./support/datacenter-page.ts";
import { expect, test } from "./support/fixtures.ts";

test.use({ timezoneId: "Europe/Berlin" });

/** Berlin's clocks went back at 01:00 UTC on Sunday, 26 October. */
const takenAt = ["25T23:07", "26T00:07", "26T01:07", "26T02:07", "28T12:07", "28T13:07"].map((at) =>
  Date.parse(`2025-10-${at}Z`),
);

const firstRow = (page: Page) => page.getByRole("link", { name: /^Open snapshot of/ }).first();

async function findBefore(page: Page, time: string, hint: string): Promise<void> {
  await page.getByRole("button", { name: /^Taken:/ }).click();
  await page.getByLabel("To", { exact: true }).fill(time);
  await expect(page.getByRole("dialog", { name: "Time range" })).toContainText(hint);
  await page.keyboard.press("Enter");
}

test("in Berlin, one step finds the last snapshot before a time, also when the clocks go back", async ({
  page,
  world,
}) => {
  const answer = await fetch(`${world.dc1.httpAddress}/v1/snapshot`, {
    headers: { "X-Consul-Token": world.dc1.token ?? "" },
  });
  const archive = Buffer.from(await answer.arrayBuffer());
  const files = takenAt.map((at, index) => ({
    name: `night-${index}.snap`,
    mimeType: "application/gzip",
    buffer: datedArchive(archive, at),
  }));
  await page.goto("/snapshots");
  await page.getByRole("button", { name: "Upload" }).first().click();
  await page.getByRole("dialog").locator("input[type=file]").setInputFiles(files);
  await page
    .getByRole("dialog")
    .getByRole("button", { name: /^Upload/ })
    .click();
  await expect
    .poll(() => stored(page, "/api/v1/snapshots?to=2025-11-01T00:00:00Z"))
    .toMatchObject({ total: files.length });

  await page.goto("/snapshots");
  await findBefore(page, "Tue 28 Oct 2025 14:00", "Before Tue 28 Oct 2025 14:00:00 CET");
  await expect(firstRow(page)).toHaveText("13:07:00");
  await expect(firstRow(page).locator("time")).toHaveAttribute("datetime", "2025-10-28T12:07:00.000Z");
  await expect(page.getByRole("columnheader", { name: "Taken (Berlin)" })).toBeVisible();
  await expect(page.getByRole("row", { name: "Sun 26 Oct 2025 (CEST, then CET)" })).toContainText("4 taken");
  await findBefore(page, "2025-10-26 02:30 CET", "02:30:00 CET");
  await expect(firstRow(page)).toHaveText("02:07:00 CET");
  await findBefore(page, "2025-10-26 02:30", "Add CET for the second");
  await expect(firstRow(page)).toHaveText("02:07:00 CEST");

  const id = (await firstRow(page).getAttribute("href"))?.split("/").at(-1);
  await page.goto(`/restores/new?snapshot=${id}&cluster=c-environment&datacenter=dc1`);
  await expect(page.getByRole("button", { name: "to 26 Oct 2025 02:07:00 CEST" })).toBeVisible();
  await page.getByTitle("Show times in UTC").click();
  await expect(page.getByRole("button", { name: "to 26 Oct 2025 00:07:00 UTC" })).toBeVisible();
});

test("pages arrive with their data in the chosen zone, and in UTC while the server doesn't know it", async ({
  page,
}) => {
  await take(page, { datacenter: "dc1" });
  const html = async () => (await page.request.get("/snapshots")).text();
  expect(await html()).toMatch(/Open snapshot of dc1[^"]* UTC"/);

  await page.goto(dc1Page);
  const { summary, timeline } = partsOf(page);
  await expect(summary).toContainText(/\d\d:\d\d CES?T/);
  await expect(timeline).not.toContainText("UTC");
  await expect.poll(html).toMatch(/Open snapshot of dc1[^"]* CES?T"/);

  await page.getByTitle("Show times in UTC").click();
  await expect.poll(html).toMatch(/Open snapshot of dc1[^"]* UTC"/);
  await page.reload();
  await expect(summary).toContainText(/\d\d:\d\d UTC/);
  await page.getByTitle("Show times in your time zone").click();
  await expect(summary).toContainText(/\d\d:\d\d CES?T/);
});

test("a time that is typed before a slow browser's next frame keeps the focus", async ({ page }) => {
  await take(page, { datacenter: "dc1" });
  await page.goto("/snapshots");
  const heldFrames = await page.evaluateHandle(() => {
    const callbacks: FrameRequestCallback[] = [];
    window.requestAnimationFrame = (callback) => callbacks.push(callback);
    return callbacks;
  });
  await page.getByRole("button", { name: /^Taken:/ }).click();
  const field = page.getByLabel("To", { exact: true });
  await field.fill("Tuesday 14:00");
  await heldFrames.evaluate((callbacks) => {
    for (const callback of callbacks.splice(0)) callback(performance.now());
  });
  expect(await field.evaluate((input) => input === document.activeElement)).toBe(true);
});
