import { expectGoodLooks } from "./support/accessible.ts";
import { take } from "./support/acts.ts";
import { expect, test } from "./support/fixtures.ts";
import { admin } from "./support/snapkeep.ts";

test("Ctrl K finds a theme, a user, an action and the manual's text", async ({ page }) => {
  async function search(words: string): Promise<void> {
    await page.keyboard.press("Control+k");
    await page.getByRole("combobox", { name: "Search" }).fill(words);
    await page.keyboard.press("Enter");
  }
  await take(page, { datacenter: "dc2" });
  await Promise.all([page.goto("/restores"), page.waitForResponse("**/stream/changes?*")]);
  await search("dark");
  await expect(page.locator("html")).toHaveAttribute("data-mantine-color-scheme", "dark");
  await search(admin.username);
  await expect(page.getByRole("searchbox", { name: "Filter users" })).toHaveValue(admin.username);
  await search("take dc2");
  await expect(page.getByRole("dialog")).toContainText("dc2");
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await search("pin or delete");
  await expect(page.getByRole("heading", { name: "Pin or delete a snapshot" })).toBeInViewport();
});

test("Ctrl K shows the matching line of the manual, and signs out", async ({ browser, world }) => {
  const context = await browser.newContext({ baseURL: world.snapkeep.baseUrl });
  const page = await context.newPage();
  // A session of its own, because the other tests share theirs.
  await page.request.post("/api/v1/sign-in", { data: admin, headers: { Origin: world.snapkeep.baseUrl } });
  await Promise.all([page.goto("/restores"), page.waitForResponse("**/stream/changes?*")]);
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Search" }).fill("peers.json");
  const results = page.getByRole("listbox", { name: "Search results" }).getByRole("option");
  await expect(results.first()).toContainText(/docs.*peers\.json/);
  await expect(results.filter({ hasText: "History of" })).toHaveCount(1);
  await expect(results.last()).toContainText("History of");
  await expectGoodLooks(page, "the results of Ctrl K");
  await page.getByRole("combobox", { name: "Search" }).fill("sign out");
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/\/sign-in/);
  expect((await page.request.get("/api/v1/session")).status()).toBe(401);
  await context.close();
});

test("the manual searches its headings and its text", async ({ page }) => {
  await page.goto("/manual/alerts");
  await page.getByRole("searchbox", { name: "Search the docs" }).fill("Time  ZONES snapshots");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("link", { name: "Time zones · Snapshots" })).toHaveAttribute(
    "href",
    "/manual/snapshots#time-zones",
  );
  await page.goto("/manual?q=peers.json");
  await expect(page.getByRole("listitem").first().locator("mark").first()).toHaveText("peers.json");
  await expectGoodLooks(page, "the manual's search");
});

test("the user menu opens with its first click, and again after Escape", async ({ page }) => {
  await page.goto("/restores");
  const button = page.getByRole("button", { name: /account, theme and sign out/ });
  for (const open of [() => button.click(), () => page.keyboard.press("Enter")]) {
    await open();
    await expect(page.getByRole("menuitem", { name: "Sign out" })).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole("menu").locator(":focus")).toHaveCount(1);
    await page.keyboard.press("Escape");
    await expect(button).toBeFocused();
  }
});
