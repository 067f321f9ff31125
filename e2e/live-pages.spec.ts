import type { Page } from "@playwright/test";
import type { Activity } from "#core/platform/audit/contract.ts";
import { stored, take } from "./support/acts.ts";
import { expect, test } from "./support/fixtures.ts";

const rowOf = (page: Page, note: string) => page.getByRole("row").filter({ hasText: note });

test("open pages get changes through one stream for all tabs, and rarely poll", async ({ page }) => {
  const other = await page.context().newPage();
  const streams: string[] = [];
  const asked: string[] = [];
  for (const tab of [page, other]) {
    tab.on("request", (request) => {
      const { pathname } = new URL(request.url());
      if (pathname === "/stream/changes") streams.push(pathname);
      if (pathname.startsWith("/api/v1/")) asked.push(pathname);
    });
  }
  await page.clock.install();
  const told = page.waitForResponse("**/stream/changes?*");
  await page.goto("/snapshots");
  await told;
  // Requests from before the stream was open are repeated once. The clock then only moves on request: on a busy
  // host, real seconds would add up to the time after which the stream counts as silent.
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 8_000);
  await page.clock.runFor(2_000);
  asked.length = 0;
  // In steps, so that the frame's question whether Snapkeep responds doesn't time out.
  for (let second = 0; second < 35; second += 1) {
    await page.clock.runFor(1_000);
    await page.evaluate(() => fetch("/healthz").then(({ ok }) => ok));
  }
  // Polling repeats a request. A real change, such as the late work of an earlier test, causes several different ones.
  const repeated = asked.filter((path) => asked.filter((another) => another === path).length > 2);
  expect(repeated).toEqual([]);
  await page.clock.resume();

  await other.goto("/snapshots");
  await take(other, { datacenter: "dc1", note: "told to all tabs" });
  await expect(rowOf(page, "told to all tabs")).toBeVisible();
  expect(streams).toHaveLength(1);

  // When the tab with the stream closes, another one takes over.
  await page.close();
  await expect.poll(() => streams.length).toBe(2);
});

test("a page that loses the stream loads its data again, without a new comparison", async ({ page }) => {
  const [a, b] = [await take(page, { datacenter: "dc1" }), await take(page, { datacenter: "dc1" })];
  const told = page.waitForResponse("**/stream/changes?*");
  await page.goto(`/comparisons?a=${a}&b=${b}`);
  await told;
  await expect(page.getByRole("tree").or(page.getByText("No differences"))).toBeVisible();
  const askedAgain = page.waitForRequest((request) => request.url().endsWith(`/api/v1/snapshots/${a}`));
  const lose = () => new BroadcastChannel("snapkeep.changes").postMessage(null);
  await expect(async () => {
    await page.evaluate(lose);
    await Promise.race([
      askedAgain,
      page.waitForTimeout(500).then(() => Promise.reject(new Error("not yet"))),
    ]);
  }).toPass();
  await page.waitForLoadState("networkidle");
  const { events } = await stored<Activity>(page, `/api/v1/snapshots/${b}/custody`);
  expect(events.filter(({ action }) => action === "snapshot.compare")).toHaveLength(1);
});

test("a page says once that it is out of date while it is offline or Snapkeep hangs, and isn't green", async ({
  page,
}) => {
  await take(page, { datacenter: "dc1" });
  // The browser logs the failed requests.
  page.removeAllListeners("console");
  await page.clock.install();
  const told = page.waitForResponse("**/stream/changes?*");
  await page.goto("/snapshots");
  await told;
  const banner = page.getByRole("status").filter({ hasText: "This page may be out of date." });
  const goodColor = () => page.evaluate(() => getComputedStyle(document.body).getPropertyValue("--good"));
  const green = await goodColor();

  await page.context().setOffline(true);
  await expect(banner).toContainText("This device is offline.");
  expect(await goodColor()).not.toBe(green);
  await page.context().setOffline(false);
  await expect(banner).toHaveCount(0);

  // Under another name, this server is another site, as a sign-on page is.
  const signOn = new URL("/sign-in", page.url());
  signOn.hostname = signOn.hostname === "localhost" ? "127.0.0.1" : "localhost";
  await page.route("**/api/v1/**", (route) =>
    route.fulfill({ status: 302, headers: { location: signOn.href } }),
  );
  await expect(async () => {
    await page.clock.fastForward(31_000);
    await expect(banner).toContainText("Reload the page to sign in again.", { timeout: 3_000 });
  }).toPass();
  await page.unrouteAll();
  await expect(banner).toHaveCount(0);

  await page.route("**/api/v1/**", () => undefined);
  await expect(async () => {
    await page.clock.fastForward(31_000);
    await expect(banner).toContainText("Snapkeep isn't responding.", { timeout: 500 });
  }).toPass();
  await page.unrouteAll();
  await expect(banner).toHaveCount(0);
  expect(await goodColor()).toBe(green);
});
