import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { evidenceReport } from "#core/monitoring/evidence/contract.ts";
import { renderEvidencePage } from "#core/monitoring/evidence/page/page.ts";
import type { Activity, AuditFacets, AuditPage } from "#core/platform/audit/contract.ts";
import { toLongestEvidence } from "#testing/data/longest-evidence.ts";
import { expectGoodLooksOnDesktop, expectGoodLooksOnPhone } from "./support/accessible.ts";
import { chooseAction, openSnapshotTab, stored, take } from "./support/acts.ts";
import { expect, test } from "./support/fixtures.ts";

test.describe.configure({ mode: "serial" });

const rows = (page: Page) => page.locator("tr[data-row-id]");
const row = (page: Page, entry: number) => page.locator(`[data-row-id="${entry}"]`);
const drawer = (page: Page) => page.getByRole("dialog", { name: /^Entry/ });
const count = (page: Page) => page.getByRole("search", { name: "Filter entries" }).getByRole("status");
/** Limited to these snapshots, because other tests of this worker write to the same log. */
const takesPath = "/api/v1/audit?action=snapshot.take&outcome=ok";

let first = "";
let second = "";

/** The list has one line per action, so it hides the intent once there is a result. */
const shownOf = (entries: AuditPage["rows"]) => entries.filter(({ endedBy }) => endedBy === null).length;

test("filters are in the URL, survive a reload, and show the number of matches", async ({ page }) => {
  first = await take(page, { datacenter: "dc1", note: "audit, first" });
  second = await take(page, { datacenter: "dc1", note: "audit, second" });
  await page.goto("/audit");
  await page.getByRole("button", { name: /^Action/ }).click();
  await page.getByRole("menuitemradio", { name: "Take a snapshot of a datacenter", exact: true }).click();
  await page.getByRole("button", { name: /^Result/ }).click();
  await page.getByRole("menuitemradio", { name: "OK", exact: true }).click();
  await expect(page).toHaveURL(/action=snapshot\.take.*outcome=ok|outcome=ok.*action=snapshot\.take/);
  const { rows: takes, total } = await stored<AuditPage>(page, takesPath);
  await expect(rows(page)).toHaveCount(shownOf(takes));
  await expect(count(page)).toHaveText(new RegExp(`^${total} of [\\d,]+ entries$`));
  await page.reload();
  await expect(rows(page)).toHaveCount(shownOf(takes));
  for (const shown of await rows(page).all())
    await expect(shown).toContainText(/took a (safety )?snapshot of/);
});

test("the search finds the entries of one snapshot, and a filter by ID can be removed", async ({ page }) => {
  await page.goto("/audit");
  await page.getByRole("searchbox", { name: /^Search by target/ }).fill(first);
  await expect(page).toHaveURL(new RegExp(`q=${first}`));
  const found = await stored<AuditPage>(page, `/api/v1/audit?q=${first}`);
  expect(found.total).toBeGreaterThan(0);
  await expect(rows(page)).toHaveCount(shownOf(found.rows));

  const correlation = found.rows[0]?.correlationId ?? "";
  await page.goto("/audit");
  await page.getByRole("button", { name: "Filter", exact: true }).click();
  await page.getByRole("textbox", { name: "Correlation ID" }).fill(correlation);
  await page.getByRole("button", { name: "Apply filters" }).click();
  await expect(page).toHaveURL(new RegExp(`correlation=${correlation}`));
  const one = await stored<AuditPage>(page, `/api/v1/audit?correlationId=${correlation}`);
  await expect(rows(page)).toHaveCount(one.rows.length);
  await page.getByRole("button", { name: `Correlation: ${correlation}` }).click();
  await expect(page).not.toHaveURL(/correlation=/);
});

test("searching for an action's text and a cluster finds entries, which show their cluster", async ({
  page,
}) => {
  const { clusters } = await stored<AuditFacets>(page, "/api/v1/audit/facets");
  const name = clusters.find(({ id }) => id === "c-environment")?.name ?? "";
  await page.goto(`/audit?q=took+${first}&cluster=c-environment`);
  await expect(page.getByRole("button", { name: /^Cluster/ }).first()).toContainText(name);
  await expect(rows(page).getByRole("cell", { name, exact: true })).toHaveCount(1);
  await page.getByRole("button", { name: /^Action/ }).click();
  await page.getByRole("menuitemradio", { name: /^All restores/ }).click();
  await expect(page.getByRole("heading", { name: "No matching entries" })).toBeVisible();
  await page.goto(`/audit?q=fortnightly+took+${first}&cluster=c-environment`);
  await expect(page.getByText(`Showing the entries for “took ${first}”.`)).toBeVisible();
  await expect(rows(page).getByRole("cell", { name, exact: true })).toHaveCount(1);
});

test("entries can be filtered by day and by period", async ({ page }) => {
  await page.goto("/audit");
  await expect(rows(page)).not.toHaveCount(0);
  await page.getByRole("button", { name: /^Time/ }).click();
  await page.getByRole("menuitemradio", { name: "Last 24 h" }).click();
  await expect(page).toHaveURL(/time=24h/);
  await expect(rows(page)).not.toHaveCount(0);
  await page.goto("/audit?time=2001-01-01..2001-01-02");
  await expect(page.getByRole("heading", { name: "No matching entries" })).toBeVisible();
  await page.getByRole("button", { name: "Clear filters" }).last().click();
  await expect(rows(page)).not.toHaveCount(0);
});

test("text and clicks from before the scripts are loaded are applied afterwards", async ({ page }) => {
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route("**/_next/static/chunks/**/*.js", async (route) => {
    await released;
    await route.continue();
  });
  const search = page.getByRole("searchbox", { name: /^Search by target/ });
  await page.goto("/audit?time=2001-01-01..2001-01-02", { waitUntil: "commit" });
  await search.fill("early");
  await page.getByRole("button", { name: "Clear filters" }).last().click();
  await expect(page).toHaveURL(/time=2001/);
  release();
  await expect(rows(page)).not.toHaveCount(0);
  await expect(search).toHaveValue("");

  await page.reload({ waitUntil: "commit" });
  await search.fill("early");
  await expect(page).toHaveURL(/q=early/);
  await page.getByRole("button", { name: "Clear filters" }).first().click();
  await page.goBack();
  await expect(search).toHaveValue("early");
});

test("an entry opens by link, click and keyboard, and the bracket keys move to its neighbours", async ({
  page,
}) => {
  const { rows: takes } = await stored<AuditPage>(page, takesPath);
  const [newer, older] = takes;
  if (newer === undefined || older === undefined) throw new Error("there are no two takes");
  await page.goto(`/audit?action=snapshot.take&outcome=ok&entry=${newer.entry}`);
  await expect(drawer(page)).toContainText("took a snapshot of");
  await expect(drawer(page)).toContainText(newer.requestId);
  await expect(drawer(page)).toContainText("ops-primary");
  await expect(row(page, newer.entry)).toHaveAttribute("data-selected", "true");

  await page.keyboard.press("]");
  await expect(page).toHaveURL(new RegExp(`entry=${older.entry}`));
  await expect(drawer(page)).toContainText(older.requestId);
  await page.keyboard.press("[");
  await expect(page).toHaveURL(new RegExp(`entry=${newer.entry}`));
  await page.keyboard.press("Escape");
  await expect(drawer(page)).toHaveCount(0);
  await expect(page).not.toHaveURL(/entry=/);
  await expect(row(page, newer.entry)).toBeFocused();

  await page.keyboard.press("j");
  await expect(row(page, older.entry)).toBeFocused();
  await page.keyboard.press("k");
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(new RegExp(`entry=${newer.entry}`));
  await row(page, older.entry).click({ position: { x: 150, y: 8 } });
  await expect(page).toHaveURL(new RegExp(`entry=${older.entry}`));
  await page.goBack();
  await expect(drawer(page)).toHaveCount(0);
});

test("Back always closes an entry that was just opened, and stays on the audit log", async ({ page }) => {
  const { rows: takes } = await stored<AuditPage>(page, takesPath);
  await page.goto("/audit?action=snapshot.take&outcome=ok");
  const link = row(page, takes[0]?.entry ?? 0);
  // A click before the scripts are loaded is applied later, Back immediately.
  await link.click({ position: { x: 150, y: 8 } });
  await expect(drawer(page)).toBeVisible();
  await page.goBack();
  await expect(drawer(page)).toHaveCount(0);
  for (const _ of [1, 2, 3]) {
    await link.evaluate((element: HTMLElement) => {
      element.click();
      window.history.back();
    });
    await expect(page).not.toHaveURL(/entry=/);
    await expect(drawer(page)).toHaveCount(0);
    expect(new URL(page.url()).pathname).toBe("/audit");
  }
});

test("an entry shows its changes, related entries, and its position in the chain", async ({ page }) => {
  await page.goto(`/snapshots/${first}`);
  await chooseAction(page, "Pin");
  await expect(page.getByText("Pinned", { exact: true })).toBeVisible();
  const { rows: pins } = await stored<AuditPage>(page, `/api/v1/audit?action=snapshot.pin&targetId=${first}`);
  const pin = pins[0]?.entry ?? 0;
  await page.goto(`/audit?entry=${pin}`);
  const changes = drawer(page).getByRole("region", { name: "Before and after", exact: true });
  await expect(changes).toContainText("1 field");
  await expect(changes).toContainText("pinned: false");
  await expect(changes).toContainText("pinned: true");
  await changes.getByRole("button", { name: "JSON" }).click();
  await expect(changes).toContainText('"pinned": true');
  await expect(drawer(page).getByRole("region", { name: "Hash chain" })).toContainText(
    /Previous.*This entry.*Next/,
  );

  const { rows: takes } = await stored<AuditPage>(page, takesPath);
  await page.goto(`/audit?entry=${takes[0]?.entry}`);
  const related = drawer(page).getByRole("region", { name: "Related entries" });
  await expect(related).toContainText("Started");
  await related.getByRole("link").first().click();
  await expect(drawer(page)).toContainText("started to take a snapshot of");
  await drawer(page)
    .getByRole("button", { name: /^Entries by/ })
    .click();
  await expect(page).toHaveURL(/actor=ops-primary/);
  await expect(drawer(page)).toHaveCount(0);
});

test("a check shows that the chain is verified up to the latest entry", async ({ page }) => {
  await page.goto("/audit");
  const { rows: newest } = await stored<AuditPage>(page, "/api/v1/audit?limit=1");
  // Snapkeep checks the chain some seconds after its start. The page shows it without a reload.
  const badge = page.getByText(/^Hash chain verified up to entry [\d,]+/);
  await expect(badge).toBeVisible();
  await page.getByRole("button", { name: "Verify again" }).click();
  const upTo = async () =>
    Number(/entry ([\d,]+)/.exec((await badge.textContent()) ?? "")?.[1]?.replace(",", ""));
  await expect.poll(upTo).toBeGreaterThanOrEqual(newest[0]?.entry ?? 1);
  await expect(page.getByText(/^latest hash [0-9a-f]{4}…[0-9a-f]{4}, verified \d\d:\d\d:\d\d/)).toBeVisible();
  await rows(page).last().locator("td").nth(1).click();
  await expect(drawer(page).getByRole("region", { name: "Hash chain" })).toContainText("intact");
});

test("exports contain the filtered rows, in both formats", async ({ page }) => {
  const filter = "action=snapshot.take";
  await page.goto(`/audit?${filter}`);
  await expect(rows(page)).not.toHaveCount(0);
  const { rows: takes } = await stored<AuditPage>(page, `/api/v1/audit?${filter}&limit=200`);
  const entries = takes.map((one) => one.entry).sort((a, b) => a - b);

  const csv = (await exported(page, "CSV")).split("\n").filter((line) => line !== "");
  expect(
    csv
      .slice(1)
      .map((line) => Number(line.split(",", 1)[0]))
      .sort((a, b) => a - b),
  ).toEqual(entries);
  const jsonl = (await exported(page, "JSON Lines")).split("\n").filter((line) => line !== "");
  expect(jsonl.map((line) => Number(JSON.parse(line).entry)).sort((a, b) => a - b)).toEqual(entries);
});

async function exported(page: Page, form: string): Promise<string> {
  await page.getByRole("button", { name: "Export", exact: true }).click();
  const download = page.waitForEvent("download");
  await page.getByRole("menuitem", { name: form }).click();
  return readFileSync(await (await download).path(), "utf8");
}

test("the evidence report begins at the installation, and its summary fits one printed page", async ({
  page,
}) => {
  const { beginsAt } = await stored<AuditFacets>(page, "/api/v1/audit/facets");
  await page.goto("/audit");
  await page.getByRole("button", { name: "Evidence report…" }).click();
  await expect(page.getByLabel("First day (UTC)")).toHaveValue(beginsAt?.slice(0, 10) ?? "");
  await page.getByRole("dialog").getByText("JSON", { exact: true }).click();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save report" }).click();
  const found = evidenceReport.parse(JSON.parse(readFileSync(await (await download).path(), "utf8")));

  const longName = `</style><img src=x>${"long-name-".repeat(20)}`;
  await page.goto("about:blank");
  await page.setContent(await renderEvidencePage(toLongestEvidence(found, longName)));
  await expect(page.locator("img")).toHaveCount(0);
  await page.addStyleTag({ content: ".rest { display: none } .first { break-after: auto }" });
  const pdf = await page.pdf({ preferCSSPageSize: true });
  expect(pdf.toString("latin1").match(/\/Type \/Page\b/g)).toHaveLength(1);
});

async function openActivity(page: Page) {
  await openSnapshotTab(page, "Details");
  const activity = page.getByRole("region", { name: "Activity" });
  await expect(activity.getByRole("listitem")).not.toHaveCount(0);
  return activity;
}

test("a snapshot's page shows its history, and links to the same entries in the log", async ({ page }) => {
  await page.goto(`/snapshots/${second}`);
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download archive" }).click();
  await (await download).path();
  await page.goto(`/comparisons?a=${first}&b=${second}`);
  const compared = page.getByRole("tree").or(page.getByText("No differences"));
  await expect(compared).toBeVisible();
  const acts = ["snapshot.compare", "snapshot.download", "snapshot.take"];
  await expect
    .poll(async () => {
      const { events } = await stored<Activity>(page, `/api/v1/snapshots/${second}/custody`);
      return events.filter((event) => event.outcome === "ok").map((event) => event.action);
    })
    .toEqual(expect.arrayContaining(acts));

  await page.goto(`/snapshots/${second}`);
  const activity = await openActivity(page);
  const lines = activity.getByRole("listitem");
  await expect(lines.filter({ hasText: `Compared with ${first} by ops-primary` })).toHaveCount(1);
  await expect(lines.filter({ hasText: /Downloaded by ops-primary from .*request/ })).toHaveCount(1);
  await expect(lines.last()).toContainText("Taken by ops-primary");
  await activity.getByRole("link", { name: "Open in audit log" }).click();
  await expect(page).toHaveURL(new RegExp(`/audit\\?q=${second}`));
  for (const action of acts) {
    await expect(rows(page).getByRole("link", { name: action }).first()).toBeVisible();
  }
  await page.goto(`/audit?q=${(await download).suggestedFilename()}`);
  await expect(rows(page).filter({ hasText: "downloaded snapshot" }).getByTitle(second)).toHaveCount(1);
});

test("the log and an entry are accessible, and fit a phone", async ({ page }) => {
  const { rows: pins } = await stored<AuditPage>(page, "/api/v1/audit?action=snapshot.pin");
  const entry = pins[0]?.entry ?? 1;
  await page.goto(`/audit?time=24h&entry=${entry}`);
  await expect(drawer(page)).toContainText("Before and after");
  await expectGoodLooksOnDesktop(page, "the entry beside the list");
  await page.goto(`/snapshots/${second}`);
  await openActivity(page);
  await expectGoodLooksOnDesktop(page, "the custody");

  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("/audit");
  await expect(row(page, entry)).toBeVisible();
  await expectGoodLooksOnPhone(page, "the list on a phone");
  await row(page, entry).click();
  await expect(drawer(page)).toContainText("Before and after");
  await expect.poll(async () => (await drawer(page).boundingBox())?.width).toBe(390);
  await expectGoodLooksOnPhone(page, "the entry on a phone");
  await drawer(page).getByRole("button", { name: "Close" }).click();
  await expect(drawer(page)).toHaveCount(0);
});
