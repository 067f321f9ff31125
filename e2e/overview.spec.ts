import { take } from "./support/acts.ts";
import { cardOf, dc1Page } from "./support/datacenter-page.ts";
import { expect, test } from "./support/fixtures.ts";

test("each card has its datacenter's snapshot, and the overview asks for no extra deletion checks", async ({
  page,
}) => {
  const ids = { dc1: await take(page, { datacenter: "dc1" }), dc2: await take(page, { datacenter: "dc2" }) };
  const checks: string[] = [];
  page.on("request", (request) => request.url().endsWith("/check") && checks.push(request.url()));
  await page.goto("/?key=shop%2F");
  for (const [label, id] of Object.entries(ids)) {
    const card = cardOf(page, label);
    await expect(card.getByRole("button", { name: "More actions" })).toBeEnabled();
    await expect(card.getByRole("definition")).toHaveText([/ago$/, "0 ms", /\w/]);
    await expect(card.locator("header")).not.toContainText(/snapshot is from .* ago/);
    await expect(
      page.getByRole("table", { name: "Latest snapshots" }).locator(`[data-row-id="${id}"]`),
    ).toContainText(label);
  }
  expect(checks).toEqual([]);

  await cardOf(page, "dc1").getByRole("heading").getByRole("link").click();
  await expect(page).toHaveURL(`${dc1Page}?key=shop%2F`);
  await expect.poll(() => checks.length).toBeGreaterThan(0);
});
