import type { Page } from "@playwright/test";
import { writeKey } from "#testing/consul-http.ts";
import { ended, send, take } from "./support/acts.ts";
import { expect, test } from "./support/fixtures.ts";

/** Size of the transferred JavaScript in bytes, compressed with gzip. Decision 21 says what the limits are for. */
const signInMax = 150_000;
const pageMax = 360_000;

const pages = [
  "/",
  "/snapshots",
  "/snapshots/:id",
  "/datacenters/c-environment/dc1",
  "/datacenters/c-environment/dc1?key=weight/a",
  "/recoveries/:plan",
  "/comparisons?a=:id&b=live&id=:comparison&pattern=weight/",
  "/restores",
  "/restores/new?snapshot=:id",
  "/drills",
  "/clusters",
  "/audit",
  "/access",
  "/account",
  "/api-reference",
];

/** Counts all scripts that the page loads, and ends when no more arrive. */
async function scriptBytes(page: Page): Promise<number> {
  const bytes = await page.waitForFunction(() => {
    const scripts = performance
      .getEntriesByType("resource")
      .filter((entry) => entry instanceof PerformanceResourceTiming)
      .filter(({ name }) => name.includes("/_next/static/") && name.includes(".js"));
    const last = Math.max(...scripts.map(({ responseEnd }) => responseEnd));
    if (document.readyState !== "complete" || performance.now() - last < 700) return null;
    return scripts.reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0);
  });
  return (await bytes.jsonValue()) ?? 0;
}

test("no page loads more JavaScript than its limit", async ({ page, browser, world }) => {
  const context = await browser.newContext({ baseURL: world.snapkeep.baseUrl });
  const signedOut = await context.newPage();
  await signedOut.goto("/sign-in");
  const weights = new Map([["/sign-in", await scriptBytes(signedOut)]]);
  await context.close();
  // A plan of one key opens its row, and a comparison opens a folder of up to five. Both would load the value view.
  const write = (value: string) =>
    Promise.all([..."abcdef"].map((name) => writeKey(world.dc1, `weight/${name}`, value)));
  await write("before");
  const id = await take(page, { datacenter: "dc1" });
  await write("after");
  const plan = await send<{ id: string }>(page, "post", "/recoveries", {
    snapshotId: id,
    clusterId: "c-environment",
    datacenter: "dc1",
    selections: [{ prefix: "weight/" }],
  });
  expect(await ended(page, `/recoveries/${plan.id}`)).toMatchObject({ state: "planned" });
  const comparison = await send<{ id: string }>(page, "post", "/comparisons", {
    a: { snapshotId: id },
    b: { clusterId: "c-environment", datacenter: "dc1" },
  });
  expect(await ended(page, `/comparisons/${comparison.id}`)).toMatchObject({ state: "ready" });
  for (const address of pages) {
    await page.goto(
      address.replace(":id", id).replace(":plan", plan.id).replace(":comparison", comparison.id),
    );
    await expect(page.getByRole("heading", { level: 1 }).first()).toBeVisible();
    weights.set(address, await scriptBytes(page));
  }
  const tooHeavy = [...weights].filter(
    ([address, bytes]) => bytes === 0 || bytes > (address === "/sign-in" ? signInMax : pageMax),
  );
  expect(tooHeavy, `bytes per page: ${JSON.stringify([...weights])}`).toEqual([]);
});
