import type { Locator, Page } from "@playwright/test";
import { isAtLeast } from "#core/kernel/consul/consul-version.ts";
import { callConsul } from "#testing/consul-http.ts";
import { expectGoodLooks, laptop, phone } from "./support/accessible.ts";
import { take } from "./support/acts.ts";
import { dc1Page } from "./support/datacenter-page.ts";
import { closeContextOf, expect, test, watchConsole } from "./support/fixtures.ts";

test.describe.configure({ mode: "serial" });

const spring = (timeout: number, password: string): string =>
  `timeout: ${timeout}\ndb:\n  password: ${password}\n  url: redis://ada:same-hunter@cache\n`;
const options = (timeout: number, lineEnd: string): string =>
  `${`option: true${lineEnd}`.repeat(1_200)}timeout: ${timeout}${lineEnd}`;
/** The value of each key in two snapshots, in Latin-1. */
const writes: Record<string, readonly [string, string]> = {
  "values/data": [spring(2500, "old-hunter"), spring(250, "new-hunter")],
  "values/windows": [options(2500, "\r\n"), options(7777, "\n")],
  "values/spaces": ["a b\r\nc\n", "a\tb \r\nc"],
  "values/latin": ["name=Mueller", "name=Müller"],
};

let page: Page;
let errors: string[];
let snapshotId: string;
let hasSpacedName: boolean;

const selected = (): Locator => page.getByRole("region", { name: "Selected version" });
const readClipboard = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText());

async function openLatest(key: string): Promise<void> {
  await page.goto(`${dc1Page}?${new URLSearchParams({ key })}`);
  await page
    .getByRole("listbox", { name: "Versions" })
    .getByRole("option", { name: /Latest/ })
    .click();
  await expect(selected().getByRole("tab", { name: "Diff" })).toBeVisible();
}

async function copyAll(text: Locator): Promise<string> {
  await text.selectText();
  await page.keyboard.press("Control+c");
  return readClipboard();
}

test.beforeAll(async ({ browser, world }) => {
  const context = await browser.newContext({
    baseURL: world.snapkeep.baseUrl,
    storageState: world.state,
    permissions: ["clipboard-read", "clipboard-write"],
    viewport: laptop,
  });
  page = await context.newPage();
  errors = watchConsole(page);
  // Consul 1.22 and later refuses a name that ends with a space.
  hasSpacedName = !isAtLeast(world.federation.primary.servers[0]?.version ?? "", 1, 22);
  if (hasSpacedName) writes["values/latin "] = ["a", "a"];
  for (const version of [0, 1] as const) {
    const operations = Object.entries(writes).map(([Key, values]) => ({
      KV: { Verb: "set", Key, Value: Buffer.from(values[version], "latin1").toString("base64") },
    }));
    await callConsul(world.dc1, "PUT", "/v1/txn", operations);
    snapshotId = await take(page, { datacenter: "dc1" });
  }
});
test.beforeEach(() => page.setViewportSize(laptop));
test.afterEach(() => expect(errors).toEqual([]));
test.afterAll(() => closeContextOf(page));

test("a file shows that its password has changed, and is only copied whole after a reveal", async () => {
  await openLatest("values/data");
  await expect(selected().locator("mark")).toHaveText(["2500", "250", /^•{8}redacted/, /^•{8}redacted/]);
  await expect(selected()).toContainText("2 secrets are redacted.");
  expect(await page.content()).not.toContain("hunter");
  await expectGoodLooks(page, "a masked value", [phone, laptop]);
  await selected().getByRole("tab", { name: "Text" }).click();
  expect(await copyAll(selected().locator("pre"))).toBe(
    spring(250, "••••••••").replace("same-hunter", "••••••••"),
  );

  await selected().getByRole("button", { name: "Copy value" }).click();
  await page.keyboard.type("INC-12\n");
  await expect(selected()).toContainText("new-hunter");
  await selected().getByRole("button", { name: "Copy value" }).click();
  await expect.poll(readClipboard).toBe(spring(250, "new-hunter"));
  await selected().getByRole("button", { name: "Hide now" }).click();
  await expect(selected()).not.toContainText("hunter");
});

test("a file with other line ends shows its one changed line, and a click unfolds 500 lines", async () => {
  await openLatest("values/windows");
  await expect(selected()).toContainText("Line ends change from CRLF to LF.");
  await expect(selected().locator("mark")).toHaveText(["2500", "7777"]);
  await selected().getByRole("button", { name: "1,197 unchanged lines" }).click();
  await expect(selected().getByRole("button", { name: "697 unchanged lines" })).toBeAttached();
  await expect(selected().locator("code")).toHaveCount(505);
});

test("selected lines are copied without Snapkeep's symbols", async () => {
  await openLatest("values/spaces");
  const diff = selected().getByRole("region", { name: "Diff of values/spaces" });
  await expect(diff).toContainText("a→b·␍");
  await expect(diff).toContainText("no line end");
  expect(await copyAll(diff)).toBe("a b\r\nc\na\tb \r\nc");
});

test("Latin-1 reads as text, and a space at the end of a name is visible", async () => {
  await openLatest("values/latin");
  await expect(selected()).toContainText("name=M\\xFCller");
  await selected().getByRole("button", { name: "Copy value as base64" }).click();
  await expect.poll(readClipboard).toBe(Buffer.from("name=Müller", "latin1").toString("base64"));
  await page.goto(`/snapshots/${snapshotId}?prefix=${Buffer.from("values/").toString("base64url")}`);
  await expect(page.getByRole("treeitem").locator('[data-name="SP"]')).toHaveCount(hasSpacedName ? 1 : 0);
});
