import { randomUUID } from "node:crypto";
import type { Locator, Page } from "@playwright/test";
import type { PartialRestore } from "#core/restore/partial/contract.ts";
import { aclWords } from "#testing/consul/consul-acls.ts";
import { type ConsulTarget, callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { desktop, expectGoodLooks, phone } from "./support/accessible.ts";
import { openSnapshotTab, send, stored, take } from "./support/acts.ts";
import { expect, test } from "./support/fixtures.ts";

test.describe.configure({ mode: "serial" });

type Pair = { Key: string; Value: string | null; Flags: number };
const binary = Buffer.from([0x00, 0xff, 0xfe, 0x01, 0x80, 0x41]);
const values = new Map<string, Buffer>([
  ["shop/config/empty", Buffer.alloc(0)],
  ["shop/config/image.bin", binary],
  ["shop/config/limits", Buffer.from('{"max":200}')],
  ["shop/config/payment_key", Buffer.from("sk_live_0123456789")],
  ["shop/name", Buffer.from("north")],
]);

/** The exact values of all keys below a prefix, read from Consul. */
async function below(target: ConsulTarget, prefix: string): Promise<Record<string, string>> {
  const keys = await callConsul<string[]>(target, "GET", "/v1/kv/?keys");
  if (!keys.some((key) => key.startsWith(prefix))) return {};
  const pairs = await callConsul<Pair[]>(target, "GET", `/v1/kv/${prefix}?recurse`);
  return Object.fromEntries(pairs.map(({ Key, Value }) => [Key, Value ?? ""]));
}

const wanted = Object.fromEntries([...values].map(([key, value]) => [key, value.toString("base64")]));
const idOf = (page: Page): string => new URL(page.url()).pathname.split("/").at(-1) ?? "";
const partialRestoreOf = (page: Page): Promise<PartialRestore> =>
  stored<PartialRestore>(page, `/api/v1/recoveries/${idOf(page)}`);

/** Opens a folder in the KV browser, and waits for the plan. */
async function planFolder(page: Page, snapshotId: string, folder: string): Promise<void> {
  await page.goto(`/snapshots/${snapshotId}`);
  await page
    .getByRole("treeitem", { name: new RegExp(`^${folder}`) })
    .first()
    .click();
  await page.getByRole("button", { name: `Restore ${folder}…` }).click();
  await page.waitForURL(/\/recoveries\/./);
}

async function openRow(page: Page, name: string): Promise<Locator> {
  const row = page
    .getByRole("list", { name: "Planned changes" })
    .getByRole("listitem")
    .filter({ hasText: name });
  await row.getByRole("button", { name }).click();
  return row;
}

let id = "";
/** Built-in policies are Consul's own and aren't offered. */
const policy = `shop-read-${randomUUID().slice(0, 8)}`;

test("a deleted prefix is selected, planned, restored unchanged, and the restore undone", async ({
  page,
  world,
}) => {
  for (const [key, value] of values) await writeKey(world.dc1, key, value);
  await writeKey(world.dc1, "shopping/list", "not below shop/");
  await callConsul(world.dc1, "PUT", "/v1/acl/policy", {
    Name: policy,
    Rules: 'key_prefix "shop/" { policy = "read" }',
  });
  id = await take(page, { datacenter: "dc1", note: "before the accident" });
  await callConsul(world.dc1, "DELETE", "/v1/kv/shop/?recurse");
  await writeKey(world.dc1, "shopping/list", "changed since");
  expect(await below(world.dc1, "shop/")).toEqual({});

  await planFolder(page, id, "shop/");
  await expect(page.getByRole("heading", { name: "5 keys to create", exact: true })).toBeVisible();
  const plan = page.getByRole("list", { name: "Planned changes" });
  await expect(plan.getByRole("listitem")).toHaveCount(values.size);
  const closed = plan.getByRole("listitem").filter({ hasText: "shop/config/payment_key" });
  await expect(closed).toContainText("redacted");
  expect(await page.content()).not.toContain("sk_live_0123456789");
  // A plan writes nothing.
  expect(await below(world.dc1, "shop/")).toEqual({});

  await expect(page.getByRole("main")).not.toContainText("different ACL token");
  const restorePart = page.getByRole("button", { name: "Restore 5 keys in dc1" });
  await expect(restorePart).toHaveAttribute("aria-disabled", "true");
  await expect(page.getByLabel("Reason")).toBeFocused();
  await page.getByLabel("Reason").fill("the shop was deleted, CHG-4821");
  await page.getByLabel("Reason").press("Tab");
  await restorePart.click();
  await expect(page.getByRole("heading", { name: "5 keys restored in dc1" })).toBeVisible();
  await expect(page.getByRole("region", { name: "Request" })).toContainText(
    /ops-primary restored 5 keys.*CHG-4821/,
  );
  await expect(page.getByRole("region", { name: "Result" })).toContainText("shop/name");
  expect(await below(world.dc1, "shop/")).toEqual(wanted);
  expect(await readKey(world.dc1, "shopping/list")).toBe("changed since");
  expect(await partialRestoreOf(page)).toMatchObject({ state: "applied", counts: { create: 5, applied: 5 } });

  await page.getByRole("button", { name: "Undo…" }).click();
  const dialog = page.getByRole("dialog", { name: "Undo the restore of 5 keys in dc1" });
  await expect(dialog.getByRole("button", { name: "Cancel" })).toBeFocused();
  const undo = dialog.getByRole("button", { name: "Undo the restore of 5 keys in dc1" });
  await expect(undo).toBeDisabled();
  await expect(dialog).not.toContainText("different ACL token");
  await dialog.getByLabel("Reason").fill("it was deleted on purpose");
  await undo.click();
  await expect(page.getByRole("heading", { name: "5 keys undone" })).toBeVisible();
  expect(await below(world.dc1, "shop/")).toEqual({});
  expect(await partialRestoreOf(page)).toMatchObject({ state: "undone", counts: { undone: 5 } });
  await expect(page.getByRole("list", { name: "Later events" })).toContainText(
    /Undone by ops-primary, .*Reason: it was deleted on purpose/,
  );
  await page.getByRole("link", { name: "Back to dc1" }).click();
  await expect(page.getByRole("main")).toContainText(
    /ops-primary undid the restore of shop\/.{0,5}it was deleted on purpose/,
  );
});

test("another ACL token is only offered once Consul has hidden keys or refused a snapshot", async ({
  page,
  world,
}) => {
  await writeKey(world.dc1, "hidden/name", "before");
  const snapshotId = await take(page, { datacenter: "dc1" });
  await writeKey(world.dc1, "hidden/name", "after");
  const weak = await aclWords(world.dc1).token([policy]);
  const offer = page.getByRole("button", { name: /^Use a different ACL token/ });
  const openComparison = async () => {
    await page.goto(`/comparisons?a=${snapshotId}&b=live`);
    await expect(page.getByRole("region", { name: "Differences" })).toContainText("hidden/");
  };
  await openComparison();
  await expect(offer).toHaveCount(0);

  const dc = { clusterId: "c-environment", datacenter: "dc1" };
  const input = { ...dc, snapshotId, selections: [{ prefix: "hidden/" }], token: weak.SecretID };
  await page.goto(`/recoveries/${(await send<{ id: string }>(page, "post", "/recoveries", input)).id}`);
  await expect(page.getByRole("heading", { name: "The plan doesn't include hidden/name" })).toBeVisible();
  // Another token can't help a plan that writes nothing.
  await expect(offer).toHaveCount(0);
  await openComparison();
  await offer.click();
  await page.getByLabel("Token for this plan", { exact: true }).fill(world.dc1.token ?? "");
  await expectGoodLooks(page, "a comparison with another token", [phone, desktop]);

  await page.evaluate(() => localStorage.clear());
  await page.goto("/snapshots?take=dc1");
  await expect(page.getByRole("dialog").getByLabel(/^Note/)).toBeVisible();
  await expect(offer).toHaveCount(0);
  const refused = await send<{ id: string }>(page, "post", "/snapshots", { ...dc, token: weak.SecretID });
  await page.goto(`/snapshots/${refused.id}`);
  await page.getByRole("region", { name: "Error" }).getByRole("button", { name: "Take snapshot…" }).click();
  await expect(offer).toBeVisible();
  await page.keyboard.press("Escape");
  // Other tests of this worker expect no failure.
  await take(page, { datacenter: "dc1" });
  await send(page, "delete", `/snapshots/${refused.id}`, {});
  await aclWords(world.dc1).remove(`token/${weak.AccessorID}`);
});

test("a result links to a comparison", async ({ page, world }) => {
  await writeKey(world.dc1, "steps/timeout", "2500");
  const snapshotId = await take(page, { datacenter: "dc1" });
  await writeKey(world.dc1, "steps/timeout", "25");
  const input = {
    snapshotId,
    clusterId: "c-environment",
    datacenter: "dc1",
    selections: [{ prefix: "steps/" }],
  };
  await page.goto(`/recoveries/${(await send<{ id: string }>(page, "post", "/recoveries", input)).id}`);
  await page.getByLabel("Reason").fill("a bad deploy");
  await page.getByRole("button", { name: "Restore 1 key in dc1" }).click();
  await expect(page.getByRole("heading", { name: "1 key restored in dc1" })).toBeVisible();
  await expect(page.getByRole("link", { name: "Compare with now" })).toHaveAttribute(
    "href",
    new RegExp(snapshotId),
  );
  await expectGoodLooks(page, "the result of a partial restore");
});

test("keys written after the plan was created aren't changed, and the page shows it", async ({
  page,
  world,
}) => {
  await writeKey(world.dc1, "shop/name", "south");
  await planFolder(page, id, "shop/");
  await expect(page.getByRole("heading", { name: "4 keys to create, 1 to update" })).toBeVisible();
  await writeKey(world.dc1, "shop/config/limits", "written by somebody else");
  const limits = await openRow(page, "shop/config/limits");
  await expect(limits).toContainText("Snapkeep will skip this key.");
  await expect(await openRow(page, "shop/name")).toContainText(
    /Before the restore.*After the restore.*south.*north/,
  );
  const secret = await openRow(page, "shop/config/payment_key");
  await secret.getByRole("button", { name: "Reveal…" }).click();
  await expectGoodLooks(page, "a plan with open rows", [phone, desktop]);
  expect(await page.content()).not.toContain("sk_live_0123456789");
  await secret.getByRole("textbox").fill("INC-7");
  await secret.getByRole("button", { name: /^Reveal(?!…)/ }).click();
  await expect(secret).toContainText("sk_live_0123456789");
  await page.getByLabel("Reason").fill("bring it back");
  await page.getByRole("button", { name: "Restore 5 keys in dc1" }).click();
  await expect(page.getByRole("heading", { name: "shop/config/limits wasn't restored" })).toBeVisible();
  await expect(page.getByLabel("Result", { exact: true })).toContainText(
    "Only 4 keys restored. Values that were written after the plan was created were kept",
  );
  await expect(await openRow(page, "shop/name")).toContainText(/Before.*After.*south.*north/);
  await expect(await openRow(page, "shop/config/limits")).toContainText(/Skipped.*Planned/);
  await page.goto(`/recoveries/${idOf(page)}?show=conflict`);
  const items = page.getByRole("list", { name: "Planned changes" }).getByRole("listitem");
  await expect(items).toHaveCount(1);
  await expect(items).toContainText("shop/config/limits");
  expect(await readKey(world.dc1, "shop/config/limits")).toBe("written by somebody else");
  expect(await readKey(world.dc1, "shop/name")).toBe("north");
});

test("a record of a restorable type is selected in its table, together with a key", async ({ page }) => {
  await page.goto(`/snapshots/${id}?records=acl-policy`);
  const table = page.getByRole("table", { name: "ACL policies" });
  await table.getByRole("row", { name: policy }).click();
  const record = page.getByRole("complementary", { name: "Record" });
  await expect(record.getByRole("button", { name: /^Restore .*…$/ })).toBeEnabled();
  await record.getByRole("button", { name: `Select ${policy}` }).click();
  const tray = page.getByRole("region", { name: "Partial restore" });
  await expect(tray.getByRole("listitem")).toHaveCount(1);
  await openSnapshotTab(page, "Keys");
  await page.getByRole("searchbox", { name: "Find a key or folder" }).fill("shop/config/*");
  await page.getByRole("button", { name: "Select shop/config/" }).click();
  await expect(page.getByRole("button", { name: "Restore shop/config/…" })).toHaveCount(0);
  await expect(tray.getByRole("list", { name: "Selected keys and records" })).toContainText("shop/config/…");
  await expect(tray.getByRole("listitem")).toHaveCount(2);
  await tray.getByRole("button", { name: "Review changes" }).click();
  await page.waitForURL(/\/recoveries\/./);
  await expect(page.getByRole("heading", { name: /^1 key or record to update/ })).toBeVisible();
  const { selections } = await partialRestoreOf(page);
  expect(selections.map((one) => Object.keys(one).sort())).toEqual([["identity", "kind"], ["prefix"]]);
});

test("a deleted token is restored from a comparison, once its warning is accepted", async ({
  page,
  world,
}) => {
  const acl = aclWords(world.dc1);
  const token = await acl.token([policy], [], { Description: "checkout" });
  const before = await take(page, { datacenter: "dc1", note: "with the token" });
  await acl.remove(`token/${token.AccessorID}`);
  const after = await take(page, { datacenter: "dc1", note: "without the token" });
  await page.goto(`/comparisons?a=${before}&b=${after}&kind=acl-token`);
  await page.getByRole("button", { name: "Restore differences…" }).click();
  await page.getByRole("checkbox", { name: "Deleted or changed" }).click();
  await page.getByRole("button", { name: "Restore 1 record…" }).click();
  await expect(page.getByRole("list", { name: "Planned changes" })).toContainText(`Policies: ${policy}.`);
  await expect(page.getByRole("list", { name: "Warnings" })).toContainText(
    "1 deleted token becomes valid again",
  );
  await page.getByLabel("Reason").fill("the cleanup was wrong");
  const restore = page.getByRole("button", { name: "Restore 1 record in dc1" });
  await expect(restore).toHaveAttribute("aria-disabled", "true");
  await page.getByRole("checkbox", { name: "None of these tokens was revoked on purpose" }).click();
  await restore.click();
  await expect(page.getByRole("heading", { name: "1 record restored in dc1" })).toBeVisible();
  expect(await acl.reads("shop/name", token)).toEqual([200]);
});

test("a plan names its tokens, and a revoked one can be left out", async ({ page, world }) => {
  const acl = aclWords(world.dc1);
  const shop = await acl.token([policy], [], { Description: "shop" });
  const contractor = await acl.token([policy], [], { Description: "contractor" });
  const snapshotId = await take(page, { datacenter: "dc1", note: "with both tokens" });
  for (const { AccessorID } of [shop, contractor]) await acl.remove(`token/${AccessorID}`);
  const selections = [{ kind: "acl-token", onlyMissing: true }];
  const input = { snapshotId, clusterId: "c-environment", datacenter: "dc1", selections };
  await page.goto(`/recoveries/${(await send<{ id: string }>(page, "post", "/recoveries", input)).id}`);
  await page
    .getByRole("button", { name: `Leave out contractor (${contractor.AccessorID.slice(0, 8)})` })
    .click();
  await expect(page.getByRole("list", { name: "Warnings" })).toContainText(
    "1 deleted token becomes valid again",
  );
  await page.getByLabel("Reason").fill("only the contractor was revoked");
  await page.getByRole("checkbox", { name: "None of these tokens was revoked on purpose" }).click();
  await page.getByRole("button", { name: "Restore 1 record in dc1" }).click();
  await expect(page.getByRole("heading", { name: "1 record restored in dc1" })).toBeVisible();
  expect(await acl.reads("shop/name", shop, contractor)).toEqual([200, 403]);
});

test("a key whose chunks are missing opens with its value, and leads to a plan with them", async ({
  page,
  world,
}) => {
  for (const key of ["state/net", "state/net/0"]) await writeKey(world.dc1, key, "serial-7");
  const snapshotId = await take(page, { datacenter: "dc1" });
  await callConsul(world.dc1, "DELETE", "/v1/kv/state/?recurse");
  const selections = [{ keyId: Buffer.from("state/net").toString("base64url") }];
  const input = { snapshotId, clusterId: "c-environment", datacenter: "dc1", selections };
  await page.goto(`/recoveries/${(await send<{ id: string }>(page, "post", "/recoveries", input)).id}`);
  await expect(page.getByRole("region", { name: "Plan" })).toContainText(/1 key is missing below.*serial-7/);
  await page.getByRole("button", { name: "Plan with the missing keys" }).click();
  await expect(page.getByRole("heading", { name: "2 keys to create" })).toBeVisible();
});

test("on a phone, a row far down a long plan stays in view when it opens", async ({ page, world }) => {
  for (let at = 10; at < 60; at += 1) await writeKey(world.dc1, `rows/${at}`, "earlier");
  const snapshotId = await take(page, { datacenter: "dc1" });
  for (let at = 10; at < 60; at += 1) await writeKey(world.dc1, `rows/${at}`, "later");
  const input = {
    snapshotId,
    clusterId: "c-environment",
    datacenter: "dc1",
    selections: [{ prefix: "rows/" }],
  };
  await page.setViewportSize(phone);
  await page.goto(`/recoveries/${(await send<{ id: string }>(page, "post", "/recoveries", input)).id}`);
  const row = await openRow(page, "rows/45");
  await expect(row.getByText("earlier")).toBeInViewport();
});

test("the pages of partial restores are accessible and fit the screen", async ({ page }) => {
  await planFolder(page, id, "shop/");
  await expect(page.getByRole("list", { name: "Planned changes" })).toBeVisible();
  await page.setViewportSize(phone);
  await expect(page.getByRole("button", { name: /^Restore \d+ keys? in dc1/ })).toBeInViewport({ ratio: 1 });
  await expectGoodLooks(page, "a recovery");
  await page.goto("/recoveries");
  await expect(page.getByRole("region", { name: "Restores" })).toContainText(/restored .*shop\//);
  await expect(page.getByRole("region", { name: "Restores" })).not.toContainText("planned to");
  await expectGoodLooks(page, "/restores");
});
