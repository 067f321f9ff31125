import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import type { Comparison, DifferencesPage } from "#core/inspect/comparisons/contract.ts";
import type { PreflightView } from "#core/restore/full/contract.ts";
import { type ConsulTarget, callConsul, writeKey } from "#testing/consul-http.ts";
import { expectGoodLooksOnDesktop, expectGoodLooksOnPhone } from "./support/accessible.ts";
import { chooseAction, ended, moreAction, send, stored, take } from "./support/acts.ts";
import { findDifferences } from "./support/differences-page.ts";
import { expect, test } from "./support/fixtures.ts";

test.describe.configure({ mode: "serial" });

/** Separate keys for each test, because the tests of a worker share one Consul. */
const root = "compare";
const secretBefore = "sk_live_before_the_cutover_0123456789";
const secretAfter = "sk_live_after_the_cutover_0123456789_longer";
const json = (value: unknown) => JSON.stringify(value, null, 2);
const limits = { provider: "northpay-v1", timeout_ms: 1500, currency: ["USD", "EUR"] };
const remove = (target: ConsulTarget, key: string) => callConsul(target, "DELETE", `/v1/kv/${key}`);

let a = "";
let b = "";
let policy = "";

async function before(target: ConsulTarget): Promise<void> {
  await writeKey(target, `${root}/config/limits`, json(limits));
  await writeKey(target, `${root}/config/payment_key`, secretBefore);
  await writeKey(target, `${root}/config/gone`, "here for now");
  await writeKey(target, `${root}/config/same`, "the same in both");
  await writeKey(target, `${root}/img/logo`, new Uint8Array([0, 1, 2, 255, 254, 3, 0]));
  const made = await callConsul<{ ID: string }>(target, "PUT", "/v1/acl/policy", {
    Name: "compare-policy",
    Rules: 'key_prefix "compare/" { policy = "read" }',
  });
  policy = made.ID;
}

async function after(target: ConsulTarget): Promise<void> {
  await writeKey(
    target,
    `${root}/config/limits`,
    json({ ...limits, provider: "northpay-v2", timeout_ms: 400 }),
  );
  await writeKey(target, `${root}/config/payment_key`, secretAfter);
  await remove(target, `${root}/config/gone`);
  await writeKey(target, `${root}/config/new`, "only in B");
  await writeKey(target, `${root}/img/logo`, new Uint8Array([9, 8, 7, 255, 254, 3, 0, 0]));
  await callConsul(target, "PUT", `/v1/acl/policy/${policy}`, {
    ID: policy,
    Name: "compare-policy",
    Rules: 'key_prefix "compare/" { policy = "write" }',
  });
}

/** The rows of keys, without sections and folders. */
const options = (page: Page) => findDifferences(page).line(/, (Added|Changed|Deleted)$/);
const option = (page: Page, name: string) => findDifferences(page).line(name);
const reader = (page: Page) => findDifferences(page).value;
const search = (page: Page) => findDifferences(page).search;

async function openPair(page: Page, more = ""): Promise<void> {
  await page.goto(`/comparisons?a=${a}&b=${b}${more}`);
  await expect(page.getByRole("tree")).toBeVisible();
}

test("two snapshots are selected in the history and compared, and exactly the changes are listed", async ({
  page,
  world,
}) => {
  await before(world.dc1);
  a = await take(page, { datacenter: "dc1", note: "compare, before" });
  await after(world.dc1);
  b = await take(page, { datacenter: "dc1", note: "compare, after" });

  await page.goto("/snapshots?q=compare,");
  for (const id of [b, a]) await page.locator(`[data-row-id="${id}"]`).getByRole("checkbox").check();
  await page
    .getByRole("toolbar", { name: "Selected snapshots" })
    .getByRole("link", { name: "Compare" })
    .click();
  await expect(page).toHaveURL(new RegExp(`/comparisons\\?a=${a}&b=${b}`));

  await expect(page.getByRole("heading", { level: 1 })).toHaveText(/^\d+ differences between .+ and .+/);
  await expect(page.getByText(/^\d+ other types are identical/)).toBeVisible();
  await search(page).fill(`${root}/`);
  await expect(options(page)).toHaveCount(5);
  await expect(option(page, "/new, Added")).toBeVisible();
  await expect(option(page, "/gone, Deleted")).toBeVisible();
  await expect(option(page, "/limits, Changed")).toBeVisible();
  await expect(option(page, "/payment_key, Changed").getByRole("img", { name: "Redacted" })).toBeVisible();
  await expect(option(page, "/logo, Changed")).toBeVisible();
  await expect(option(page, "same")).toHaveCount(0);
  await expect(page.getByRole("main").getByRole("checkbox")).toHaveCount(0);
  await expect(await moreAction(page, "Restore everything…")).toHaveAttribute(
    "href",
    `/restores/new?snapshot=${a}`,
  );
});

test("a pattern and the filters limit the list, and are part of the link", async ({ page }) => {
  await openPair(page, `&pattern=${root}/config/`);
  await expect(options(page)).toHaveCount(4);
  await page.getByRole("button", { name: "Filter", exact: true }).click();
  await page.getByRole("checkbox", { name: "Changed" }).uncheck();
  await expect(options(page)).toHaveCount(2);
  await page.getByRole("checkbox", { name: "Deleted" }).uncheck();
  await expect(options(page)).toHaveCount(1);
  await expect(page).toHaveURL(/changes=added/);
  await page.reload();
  await expect(options(page)).toHaveCount(1);
  await expect(option(page, "/new, Added")).toBeVisible();
  await search(page).fill(`${root}/*_key`);
  await page.getByRole("button", { name: "Filter: Added" }).click();
  await page.getByRole("checkbox", { name: "Changed" }).check();
  await expect(option(page, "payment_key")).toBeVisible();
  await expect(options(page)).toHaveCount(1);
});

test("JSON is compared line by line with the words marked, together and side by side", async ({ page }) => {
  await openPair(page, `&pattern=${root}/config/limits`);
  const diff = reader(page).getByRole("region", { name: `Diff of ${root}/config/limits` });
  await expect(option(page, "/limits, Changed")).toHaveAttribute("aria-selected", "true");
  await expect(diff).toHaveAttribute("data-view", "split");
  await expect(diff.locator("mark", { hasText: "1500" })).toBeVisible();
  await expect(diff.locator("mark", { hasText: "400" })).toBeVisible();
  await expect(diff.getByText('"EUR"').first()).toBeVisible();
  await expect(reader(page)).toContainText("ModifyIndex");
  await page.getByRole("button", { name: "Unified" }).click();
  await expect(diff).toHaveAttribute("data-view", "unified");
  await expect(diff.locator("mark", { hasText: "1500" })).toBeVisible();
  await page.getByRole("button", { name: "Split" }).click();
});

test("arrow keys move through the list, and binary values aren't shown as text", async ({ page }) => {
  await openPair(page, `&pattern=${root}/`);
  await expect(options(page)).toHaveCount(5);
  await page.getByRole("tree").focus();
  await page.keyboard.press("End");
  await expect(option(page, "/new, Added")).toHaveAttribute("aria-selected", "true");
  for (const key of ["ArrowLeft", "ArrowUp"]) await page.keyboard.press(key);
  await expect(option(page, "/logo, Changed")).toHaveAttribute("aria-selected", "true");
  await expect(reader(page).getByText("Binary values differ (7 B and 8 B).")).toBeVisible();
  for (const key of ["Home", "ArrowDown"]) await page.keyboard.press(key);
  await expect(option(page, "/gone, Deleted")).toHaveAttribute("aria-selected", "true");
});

test("a link to a difference opens the same difference", async ({ page }) => {
  await openPair(page, `&pattern=${root}/`);
  await option(page, "/new, Added").click();
  await expect(page).toHaveURL(/key=/);
  await expect(reader(page).getByRole("heading", { name: `${root}/config/new` })).toBeVisible();
  const link = page.url();
  await page.goto("/");
  await page.goto(link);
  await expect(reader(page).getByRole("heading", { name: `${root}/config/new` })).toBeVisible();
  await expect(reader(page)).toContainText("only in B");
  await expect(option(page, "/new, Added")).toHaveAttribute("aria-selected", "true");
});

test("a secret key stays redacted until it is revealed with a reason, which the audit log records", async ({
  page,
}) => {
  await openPair(page, `&pattern=${root}/config/payment_key`);
  await option(page, "/payment_key, Changed").click();
  await expect(reader(page)).toContainText(/fingerprint/);
  await expect(reader(page)).toContainText("Redacted because the key name matches");
  expect(await page.content()).not.toContain("sk_live_");
  await page.getByRole("button", { name: "Reveal…" }).click();
  await expect(page.getByRole("button", { name: "Reveal" })).toBeDisabled();
  await page.getByRole("textbox", { name: "Reason" }).fill("INC-77 wrong provider");
  await page.getByRole("button", { name: "Reveal" }).click();
  await expect(page.getByText("Visible for")).toBeVisible();
  await expect(reader(page)).toContainText(secretAfter);
  await page.getByRole("button", { name: "Hide now" }).click();
  await expect(reader(page)).not.toContainText("sk_live_");
  expect(await page.content()).not.toContain("sk_live_");
  await page.goto("/audit?action=secret.reveal");
  await expect(page.getByText("INC-77 wrong provider").first()).toBeVisible();
});

test("other records are shown field by field", async ({ page }) => {
  await openPair(page, "&kind=acl-policy");
  await option(page, "compare-policy").click();
  const rules = reader(page).locator("div", { has: page.locator("dt", { hasText: "Rules" }) });
  await expect(rules.locator("del").first()).toContainText('policy = "read"');
  await expect(rules.locator("ins").first()).toContainText('policy = "write"');
});

test("a key is found by a part of its name, which limits the counts and the export", async ({ page }) => {
  await openPair(page);
  await search(page).fill("payment_");
  await expect(page.getByText("No key starts with this text.")).toBeVisible();
  await expect(options(page)).toHaveText([/payment_key/]);
  await expect(page.getByRole("heading", { level: 1 })).toContainText("1 difference matching “payment_”");
  await expect(page.getByRole("button", { name: "All 1", exact: true })).toBeVisible();
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Export matching diff" }).click(),
  ]);
  expect(JSON.parse(readFileSync(await download.path(), "utf8"))).toMatchObject({
    pattern: "payment_",
    differences: [{ label: `${root}/config/payment_key` }],
  });
});

test("an address of 1.7.0 opens its record, although it doesn't name the type", async ({ page }) => {
  await openPair(page, `&key=${policy}`);
  await expect(option(page, "compare-policy")).toHaveAttribute("aria-selected", "true");
  await expect(reader(page).locator("ins").first()).toContainText('policy = "write"');
});

test("a snapshot of the live cluster is taken for the comparison and not stored", async ({ page, world }) => {
  await writeKey(world.dc1, `${root}/config/since`, "after B");
  const storedBefore = await stored<{ total: number }>(page, "/api/v1/snapshots");
  await openPair(page);
  await page.getByRole("button", { name: /^Snapshot dc1.*compare, after/ }).click();
  await page.getByRole("menuitemradio", { name: /Live cluster dc1, now/ }).click();
  await expect(page).toHaveURL(/b=live/);
  await expect(page.getByRole("button", { name: /^Now dc1, read at/ })).toBeVisible();
  await expect(page.getByRole("tree")).toBeVisible();
  await search(page).fill(`${root}/config/since`);
  await expect(option(page, "/since, Added")).toBeVisible();
  await expect(page).toHaveURL(/id=d-/);
  await page.reload();
  await expect(option(page, "/since, Added")).toBeVisible();
  const former = page.url();
  await chooseAction(page, "Compare again");
  await expect(page).toHaveURL((url) => /id=d-/.test(url.href) && url.href !== former);
  const storedAfter = await stored<{ total: number }>(page, "/api/v1/snapshots");
  expect(storedAfter.total).toBe(storedBefore.total);
});

test("a preflight's comparison looks like any comparison with now, and is repeated for a restore", async ({
  page,
}) => {
  const input = { snapshotId: a, clusterId: "c-environment", datacenter: "dc1" };
  const { id } = await send<{ id: string }>(page, "post", "/restores/preflights", input);
  const { impact } = await ended<PreflightView>(page, `/restores/preflights/${id}`);
  await page.goto(`/comparisons?a=${a}&b=live&id=${impact?.comparisonId}`);
  await search(page).fill(`${root}/config/gone`);
  await expect(options(page)).toHaveCount(1);
  await expect(option(page, "/gone, Deleted")).toBeVisible();
  await expect(reader(page)).toContainText(/Now.*Doesn't exist.*In the snapshot.*here for now/);
  await expect(page.getByRole("main").getByRole("checkbox")).toHaveCount(0);
  await page.getByRole("button", { name: "Restore differences…" }).click();
  await findDifferences(page).checkbox(`${root}/config/gone`).check();
  await expect(page.getByRole("button", { name: "Restore 1 key…" })).toBeVisible();
});

test("the export is JSON of the same differences, without a secret in it", async ({ page }) => {
  await openPair(page);
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Export diff" }).click(),
  ]);
  const text = readFileSync(await download.path(), "utf8");
  expect(text).not.toContain("sk_live_");
  expect(() => JSON.parse(text)).not.toThrow();
  for (const name of ["limits", "payment_key", "gone", "new"])
    expect(text).toContain(`${root}/config/${name}`);
  expect(text).not.toContain(`${root}/config/same`);
});

test("a search for a folder limits the counts and the export to that folder", async ({ page }) => {
  await openPair(page);
  await search(page).fill(`${root}/img`);
  await expect(page.getByRole("heading", { level: 1 })).toContainText(`1 difference in ${root}/img/ between`);
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Export this folder's diff" }).click(),
  ]);
  const exported = JSON.parse(readFileSync(await download.path(), "utf8"));
  expect(exported).toMatchObject({ folder: `${root}/img/`, differences: [{ label: `${root}/img/logo` }] });
  expect(exported).not.toHaveProperty("summary");
});

test("a snapshot compared with itself has no differences", async ({ page }) => {
  await page.goto(`/comparisons?a=${a}&b=${a}`);
  await expect(page.getByRole("heading", { name: "No differences" })).toBeVisible();
});

test("the other snapshot is chosen from a list, and B can be swapped with A", async ({ page }) => {
  await page.goto(`/snapshots/${b}`);
  await chooseAction(page, "Compare…");
  await page.getByRole("table", { name: "Snapshots to compare with" }).getByRole("button").first().click();
  await expect(page).toHaveURL(/\/comparisons\?a=s-.*&b=s-/);
  await openPair(page);
  await page.getByRole("button", { name: "Swap the snapshots" }).click();
  await expect(page).toHaveURL(new RegExp(`a=${b}&b=${a}`));
  await search(page).fill(`${root}/config/new`);
  await expect(option(page, "/new, Deleted")).toBeVisible();
});

test("the page shows the same counts as the API", async ({ page }) => {
  await openPair(page);
  const input = { a: { snapshotId: a }, b: { snapshotId: b } };
  const { id } = await send<{ id: string }>(page, "post", "/comparisons", input);
  const comparison = await ended<Comparison>(page, `/comparisons/${id}`);
  const keys = comparison.summary?.kinds.find((kind) => kind.kind === "kv");
  const count = (keys?.added ?? 0) + (keys?.changed ?? 0) + (keys?.removed ?? 0);
  await expect(page.getByRole("button", { name: /^Keys/ })).toHaveText(`Keys ${count}`);
  const page1 = await stored<DifferencesPage>(page, `/api/v1/comparisons/${id}/differences?limit=500`);
  expect(page1.rows).toHaveLength(count);
});

test("a difference is accessible and fits the screen", async ({ page }) => {
  await openPair(page, `&pattern=${root}/`);
  await option(page, "/limits, Changed").click();
  await expect(page.locator("mark").first()).toBeVisible();
  await expectGoodLooksOnDesktop(page, "a difference");
  await expectGoodLooksOnPhone(page, "a difference");
  await expect(page.getByRole("tree")).toBeHidden();
  await page.getByRole("button", { name: "Back to the list" }).click();
  await expect(page.getByRole("tree")).toBeFocused();
  await expectGoodLooksOnPhone(page, "the list of differences");
});
