import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { isAtLeast } from "#core/kernel/consul/consul-version.ts";
import { type ConsulTarget, callConsul } from "#testing/consul-http.ts";
import { expectGoodLooks, laptop } from "./support/accessible.ts";
import { openSnapshotTab, take } from "./support/acts.ts";
import { expect, test } from "./support/fixtures.ts";

test.describe.configure({ mode: "serial" });

const limits = '{"cart":{"max_lines":200},"provider":"northpay-v1","id":12345678901234567890}';
const closedValue = "sk_live_0123456789abcdef";
const hostileName = '<img src=x onerror="document.title=1">';
const binary = Buffer.from([0x00, 0xff, 0xfe, 0x01, 0x80, 0x41]);

async function putKey(client: ConsulTarget, key: string, value: string | Buffer) {
  const operation = { KV: { Verb: "set", Key: key, Value: Buffer.from(value).toString("base64") } };
  await callConsul(client, "PUT", "/v1/txn", [operation]);
}

const keyId = (key: string) => Buffer.from(key).toString("base64url");

/** Opens a folder or key by the name of its row. */
async function openRow(page: Page, name: string | RegExp) {
  await page.getByRole("treeitem", { name }).first().click();
}

/** All data used in this file is written before one snapshot. */
let id = "";

test("a snapshot with the data for these tests is taken", async ({ page, world }) => {
  await putKey(world.dc1, "checkout/config/limits", limits);
  await putKey(world.dc1, "checkout/config/notes.txt", "line one\nline two\u0007\n");
  await putKey(world.dc1, "checkout/config/image.bin", binary);
  await putKey(world.dc1, "checkout/config/empty", "");
  await putKey(world.dc1, "checkout/config/payment_provider_key", closedValue);
  await putKey(world.dc1, `hostile/${hostileName}`, "<b>bold</b>");
  // Consul 2.0 and later refuses such a name.
  if (!isAtLeast(world.federation.primary.servers[0]?.version ?? "", 2, 0)) {
    await putKey(world.dc1, "hostile/../../etc/passwd", "x");
  }
  for (let number = 0; number < 230; number++) {
    await putKey(world.dc1, `many/${String(number).padStart(4, "0")}`, `value ${number}`);
  }
  id = await take(page, { datacenter: "dc1", note: "look inside" });
});

test("the tree opens by mouse and by keyboard, and a value is shown as JSON, text and hex", async ({
  page,
}) => {
  await page.goto(`/snapshots/${id}`);
  await page.setViewportSize(laptop);
  await openRow(page, /^checkout\//);
  await openRow(page, /^config\//);
  await openRow(page, /^limits/);
  const value = page.getByRole("region", { name: "Value" });
  await expect(value).toContainText("checkout/config/limits");
  await expect(value).toContainText("ModifyIndex");
  for (const part of [page.getByRole("heading", { level: 1 }), value])
    await expect(part).toBeInViewport({ ratio: 1 });
  await expect(value.getByRole("link", { name: "History" })).toHaveAttribute(
    "href",
    /dc1\?key=checkout%2Fconfig%2Flimits$/,
  );
  // The digits of a large number survive the indenting.
  await expect(value.getByRole("tabpanel")).toContainText('"id": 12345678901234567890');
  await value.getByRole("tab", { name: "Text" }).click();
  await expect(value.getByRole("tabpanel")).toContainText(limits);
  await value.getByRole("tab", { name: "Hex" }).click();
  await expect(value.getByRole("tabpanel")).toContainText("7b 22 63 61 72 74");
  await expect(page).toHaveURL(new RegExp(`key=${keyId("checkout/config/limits")}`));

  const saved = page.waitForEvent("download");
  await value.getByRole("button", { name: "Download value" }).click();
  const download = await saved;
  expect(download.suggestedFilename()).toBe("limits");
  expect(readFileSync(await download.path(), "utf8")).toBe(limits);

  // Reloading or opening a link shows the same key with its folders open.
  await page.reload();
  await expect(page.getByRole("treeitem", { name: /^limits/ })).toHaveAttribute("aria-selected", "true");
  await expect(page.getByRole("region", { name: "Value" }).getByRole("tabpanel")).toBeVisible();

  const tree = page.getByRole("tree", { name: "Keys" });
  await tree.focus();
  await page.keyboard.press("Home");
  const first = page.getByRole("treeitem").first();
  await expect(first).toHaveAttribute("aria-expanded", "false");
  await page.keyboard.press("ArrowRight");
  await expect(first).toHaveAttribute("aria-expanded", "true");
  await expect(page.getByRole("treeitem").nth(1)).toHaveAttribute("aria-level", "2");
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("ArrowLeft");
  await expect(first).toHaveAttribute("aria-expanded", "false");
});

test("text, binary and empty values are displayed as such", async ({ page }) => {
  await page.goto(`/snapshots/${id}?key=${keyId("checkout/config/notes.txt")}`);
  const value = page.getByRole("region", { name: "Value" });
  // The server treats a bell character as binary. The text view still shows it as a symbol.
  await value.getByRole("tab", { name: "Text" }).click();
  await expect(value.getByRole("tabpanel")).toContainText("line two␇");
  await expect(value.getByRole("tab", { name: "JSON" })).toHaveCount(0);
  await page.goto(`/snapshots/${id}?key=${keyId("checkout/config/image.bin")}`);
  await expect(value.getByRole("tab", { name: "Hex" })).toHaveAttribute("aria-selected", "true");
  await expect(value.getByRole("tabpanel")).toContainText("00 ff fe 01 80 41");
  await page.goto(`/snapshots/${id}?key=${keyId("checkout/config/empty")}`);
  await expect(value).toContainText("empty");
});

test("a pattern finds keys, and is part of the URL", async ({ page }) => {
  await page.goto(`/snapshots/${id}`);
  await page.getByRole("searchbox", { name: "Find a key or folder" }).fill("checkout/*_key");
  const found = page.getByRole("tree", { name: "Matching keys" });
  await expect(found.getByRole("treeitem")).toHaveCount(1);
  await expect(found.getByRole("treeitem")).toContainText("checkout/config/payment_provider_key");
  await expect(found.getByRole("treeitem")).toContainText("redacted");
  await expect(page).toHaveURL(/pattern=/);
  await page.reload();
  await expect(page.getByRole("tree", { name: "Matching keys" }).getByRole("treeitem")).toHaveCount(1);
  await page.getByRole("searchbox", { name: "Find a key or folder" }).fill("no-such-key/");
  await expect(page.getByText("0 keys", { exact: true })).toBeVisible();
});

test("a search text that no key starts with is found inside names, and isn't offered as a prefix", async ({
  page,
}) => {
  await page.goto(`/snapshots/${id}`);
  const search = page.getByRole("searchbox", { name: "Find a key or folder" });
  const matches = page.getByRole("tree", { name: "Matching keys" }).getByRole("treeitem");
  const detail = page.getByRole("region", { name: "Value", exact: true });
  await search.fill("checkout/con");
  await expect(detail).toContainText("All keys with this prefix");
  await search.fill("provider_key");
  await expect(page.getByText("No key starts with this text. It is in the name of 1 key")).toBeVisible();
  await expect(matches).toHaveText([/checkout\/config\/payment_provider_key/]);
  await expect(detail).toContainText("Select a key or folder.");
  await matches.click();
  await expect(detail.getByRole("heading")).toHaveText("checkout/config/payment_provider_key");
  await search.fill("in-no-name");
  await expect(page.getByText("No key has this text in its name.")).toBeVisible();
  await expect(detail.getByRole("button")).toHaveCount(0);
});

test("a folder with many keys loads while scrolling", async ({ page }) => {
  await page.goto(`/snapshots/${id}?prefix=${keyId("many/")}`);
  await expect(page.getByRole("treeitem", { name: /^0000/ })).toBeVisible();
  const tree = page.getByRole("tree", { name: "Keys" });
  expect(await page.getByRole("treeitem").count()).toBeLessThan(80);
  await tree.focus();
  await page.keyboard.press("End");
  await expect(async () => {
    await page.keyboard.press("End");
    await tree.evaluate((element) => element.scrollTo({ top: element.scrollHeight }));
    // Each try loads one more page.
    expect(await tree.textContent()).toContain("0229");
  }).toPass();
});

test("names are never interpreted, whatever they contain", async ({ page }) => {
  await page.goto(`/snapshots/${id}?prefix=${keyId("hostile/")}`);
  await expect(page.getByRole("treeitem", { name: hostileName })).toBeVisible();
  await openRow(page, hostileName);
  const value = page.getByRole("region", { name: "Value" });
  await expect(value.getByRole("tabpanel")).toHaveText("<b>bold</b>");
  expect(await page.locator("main img").count()).toBe(0);
  expect(await page.title()).toMatch(/, dc1 · Snapkeep$/);
});

test("a secret value is redacted, and is revealed with a reason that the audit log records", async ({
  page,
}) => {
  const answers: string[] = [];
  page.on("response", async (answer) => {
    if (/\/api\//.test(answer.url())) answers.push(await answer.text().catch(() => ""));
  });
  await page.goto(`/snapshots/${id}?key=${keyId("checkout/config/payment_provider_key")}`);
  const value = page.getByRole("region", { name: "Value" });
  await expect(value).toContainText("Redacted because the key name matches *_key");
  await expect(value).toContainText(`${closedValue.length} B, fingerprint`);
  expect(await page.content()).not.toContain(closedValue);
  expect(answers.join("\n")).not.toContain(closedValue);

  await value.getByRole("button", { name: "Reveal…" }).click();
  await expect(value.getByRole("textbox", { name: "Reason" })).toBeFocused();
  await expect(value.getByRole("button", { name: "Reveal" })).toBeDisabled();
  await value.getByRole("textbox", { name: "Reason" }).fill("INC-4821 payment outage");
  await value.getByRole("button", { name: "Reveal" }).click();
  await expect(value.getByRole("tabpanel")).toContainText(closedValue);
  await expect(value).toContainText(/Visible for \d+ s/);
  await value.getByRole("button", { name: "Hide now" }).click();
  await expect(value).not.toContainText(closedValue);
  await expect(value).toContainText("Redacted because the key name matches *_key");

  await page.goto("/audit?action=secret.reveal");
  const entry = page.getByRole("row").filter({ hasText: "INC-4821 payment outage" }).first();
  await expect(entry).toContainText("revealed a secret");
});

test("a folder is downloaded with a reason, after a warning about the import", async ({ page }) => {
  await page.goto(`/snapshots/${id}`);
  await openRow(page, /^checkout\//);
  await page.getByRole("button", { name: "Download folder…" }).click();
  const dialog = page.getByRole("dialog", { name: "Download folder" });
  await expect(dialog).toContainText(/no undo.*overwrites existing keys.*locks that are held/);
  await expect(dialog).not.toContainText("Vault");
  await dialog.getByRole("button", { name: "Download" }).click();
  await expect(dialog).toContainText("Enter a reason");
  await expectGoodLooks(page, "the dialog that downloads a folder");
  await dialog.getByRole("textbox", { name: "Reason" }).fill("INC-4823 old settings");
  const [download] = await Promise.all([page.waitForEvent("download"), page.keyboard.press("Enter")]);
  expect(download.suggestedFilename()).toBe(`${id}-checkout.json`);
  expect(JSON.parse(readFileSync(await download.path(), "utf8"))).toContainEqual({
    key: "checkout/config/image.bin",
    flags: 0,
    value: binary.toString("base64"),
  });
  await expect(dialog).toBeHidden();
  await openSnapshotTab(page, "Details");
  await expect(page.getByRole("main")).toContainText(/folder checkout\/ with \d+ keys/);
});

test("revealed values are hidden after a minute", async ({ page }) => {
  await page.clock.install();
  await page.goto(`/snapshots/${id}?key=${keyId("checkout/config/payment_provider_key")}`);
  const value = page.getByRole("region", { name: "Value" });
  await value.getByRole("button", { name: "Reveal…" }).click();
  await value.getByRole("textbox", { name: "Reason" }).fill("INC-4822");
  await value.getByRole("button", { name: "Reveal" }).click();
  await expect(value.getByRole("tabpanel")).toContainText(closedValue);
  await page.clock.fastForward(61_000);
  await expect(value).toContainText("Redacted because the key name matches *_key");
  expect(await page.content()).not.toContain(closedValue);
});

test("tables can be filtered, and a token's secret is never shown", async ({ page, world }) => {
  const tokens = await callConsul<{ AccessorID: string; SecretID: string; Description: string }[]>(
    world.dc1,
    "GET",
    "/v1/acl/tokens",
  );
  const secrets: string[] = [];
  for (const { AccessorID } of tokens) {
    const whole = await callConsul<{ SecretID: string }>(world.dc1, "GET", `/v1/acl/token/${AccessorID}`);
    if (whole.SecretID !== undefined && whole.SecretID !== "anonymous") secrets.push(whole.SecretID);
  }
  expect(secrets.length).toBeGreaterThan(1);
  const answers: Promise<string>[] = [];
  page.on("response", (answer) => {
    // The stream of changes never ends.
    if (!answer.url().includes("/stream/changes")) answers.push(answer.text().catch(() => ""));
  });

  await page.goto(`/snapshots/${id}`);
  await openSnapshotTab(page, "Details");
  await page.getByRole("button", { name: "Show ACL tokens" }).click();
  await expect(page).toHaveURL(/records=acl-token/);
  const table = page.getByRole("table", { name: "ACL tokens" });
  await expect(table.getByRole("row")).not.toHaveCount(1);
  await page.getByRole("searchbox", { name: "Filter ACL tokens" }).fill("seeded token 1");
  await expect(table.getByRole("row")).toHaveCount(2);
  await table.getByRole("row", { name: /seeded token 1/ }).click();
  const record = page.getByRole("complementary", { name: "Record" });
  await expect(record).toContainText("redacted 36 B");
  const seen = [await page.content(), ...(await Promise.all(answers))].join("\n");
  for (const secret of secrets) expect(seen).not.toContain(secret);

  await page.getByRole("button", { name: /^Services/ }).click();
  const services = page.getByRole("table", { name: "Services" });
  await expect(services.getByRole("row").filter({ hasText: "ext-node-1" }).first()).toBeVisible();
  await page.getByRole("searchbox", { name: "Filter services" }).fill("ext-node-2");
  await expect(services.getByRole("row").filter({ hasText: "ext-node-1" })).toHaveCount(0);
  await page.goBack();
  await expect(page.getByRole("table", { name: "ACL tokens" })).toBeVisible();
});

test("the contents are accessible and fit on the screen", async ({ page }) => {
  const addresses = [
    `?key=${keyId("checkout/config/limits")}`,
    `?key=${keyId("checkout/config/payment_provider_key")}`,
    "?pattern=checkout/",
    "?tab=details",
    "?records=service",
    "?records=acl-token&text=seeded",
    "?records=acl-policy&record=00000000-0000-0000-0000-000000000001",
  ];
  for (const address of addresses) {
    await page.goto(`/snapshots/${id}${address}`);
    if (address.includes("record=")) await expect(page.getByText("Rules", { exact: true })).toBeVisible();
    else if (address.startsWith("?records")) {
      await expect(page.getByText(/^[\d,]+ records? shown$/)).toBeVisible();
    } else if (address.startsWith("?key")) {
      await expect(page.getByRole("region", { name: "Value" })).toContainText("ModifyIndex");
    } else await expect(page.getByRole("tree").or(page.getByText("Taken by"))).toBeVisible();
    await expectGoodLooks(page, address);
  }
});
