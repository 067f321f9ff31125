import { expectGoodLooksOnDesktop, expectGoodLooksOnPhone, expectNothingCut } from "./support/accessible.ts";
import { take } from "./support/acts.ts";
import { expect, test } from "./support/fixtures.ts";

const pages = [
  "/",
  "/snapshots",
  "/snapshots/:id",
  "/datacenters/c-environment/dc1",
  "/restores",
  "/restores/new?snapshot=:id",
  "/drills",
  "/schedules",
  "/schedules/runs",
  "/alerts",
  "/alerts/history",
  "/destinations",
  "/destinations/copies",
  "/clusters",
  "/audit",
];

test("every page is accessible and fits, light and dark, on a desktop and on a phone", async ({ page }) => {
  const id = await take(page, { datacenter: "dc1", note: "screens" });
  for (const address of pages) {
    await page.goto(address.replace(":id", id));
    await expect(page.getByRole("main")).toBeVisible();
    await expect(page.getByRole("heading", { level: 1 }).first()).toBeVisible();
    await expectGoodLooksOnDesktop(page, address);
    await expectGoodLooksOnPhone(page, address);
    await expectNothingCut(page, address);
  }
});

test("on a phone, the button that takes a snapshot covers no row", async ({ page }) => {
  await take(page, { datacenter: "dc1" });
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("/snapshots");
  const gap = async () => {
    const list = await page.getByRole("main").boundingBox();
    const button = await page.getByRole("button", { name: "Take snapshot" }).last().boundingBox();
    return list && button && button.y - (list.y + list.height);
  };
  await expect.poll(gap).toBeGreaterThan(0);
});

test("a page's former address redirects to it, with its ID and its query", async ({ page }) => {
  const moved = {
    "/compare?a=s-1&b=s-2": "/comparisons?a=s-1&b=s-2",
    "/restores/parts": "/recoveries",
    "/restores/parts?snapshot=s-1": "/recoveries?snapshot=s-1",
    "/recoveries?snapshot=s-1": "/restores?snapshot=s-1",
    "/restores/parts/r-1": "/recoveries/r-1",
    "/restores/drills?snapshot=s-1": "/drills?snapshot=s-1",
    "/schedules/new": "/schedules?add=schedule",
    "/schedules/retention": "/schedules?edit=retention",
    "/schedules/h-1": "/schedules?edit=schedule&id=h-1",
    "/restores/drills/d-1": "/drills/d-1",
  };
  for (const [before, now] of Object.entries(moved)) {
    const answer = await page.request.get(before, { maxRedirects: 0 });
    expect(`${answer.status()} ${answer.headers().location}`).toBe(`308 ${now}`);
  }
});

test("the addresses of pages that the datacenter's page has replaced redirect to it", async ({ page }) => {
  const replaced = {
    "/comparisons": "/",
    "/comparisons?cluster=c-1&datacenter=dc1&since=7d": "/datacenters/c-1/dc1?since=7d",
    "/comparisons?cluster=c-1&datacenter=dc1&since=1h": "/datacenters/c-1/dc1",
    "/keys?name=a+b%2F": "/?key=a+b%2F",
    "/keys?cluster=c-1&datacenter=dc1&name=a%2F": "/datacenters/c-1/dc1?key=a%2F",
    "/restores/new": "/",
  };
  for (const [before, now] of Object.entries(replaced)) {
    const answer = await page.request.get(before, { maxRedirects: 0 });
    expect(`${answer.status()} ${answer.headers().location}`).toBe(`307 ${now}`);
  }
});
