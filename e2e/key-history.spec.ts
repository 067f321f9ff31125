import { statSync, writeFileSync } from "node:fs";
import path from "node:path";
import type { Locator, Page } from "@playwright/test";
import type { AuditPage } from "#core/platform/audit/contract.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { expectGoodLooks, laptop, phone } from "./support/accessible.ts";
import { press, stored, tabTo, take } from "./support/acts.ts";
import { dc1Page } from "./support/datacenter-page.ts";
import { closeContextOf, expect, test, watchConsole } from "./support/fixtures.ts";
import { makeRemoteOnly } from "./support/remote-only.ts";
import { type Snapkeep, signUp, startSnapkeep } from "./support/snapkeep.ts";
import { signInAs } from "./support/users.ts";

test.describe.configure({ mode: "serial" });

const config = (timeoutMs: number): string =>
  `${"# more than one screen\n".repeat(40)}upstream:\n  timeout_ms: ${timeoutMs}\nretries: 3\n`;
const half = "x".repeat(256 * 1024 - 2);
/** The value of each key in three snapshots. null deletes it. */
const writes: Record<string, readonly (string | null)[]> = {
  "gateway/by-mouse.yaml": [119, 131, 250].map(config),
  "gateway/by-keyboard.yaml": [119, 131, 250].map(config),
  "gateway/größe + 1": ["same", "same", "same\r\n"],
  "gateway/line-end": ["first", "same", "same\r\n"],
  "gateway/password": ["first-secret", "second-secret", "third-secret"],
  "gateway/long": ["\0\u0001", `${half}blue${half}`, `${half}pink${half}`],
  "gateway/overwritten": ["2000", "2250", "2500"],
  "gateway/removed": ["old", "last value", null],
};

let consul: SingleServer;
let snapkeep: Snapkeep;
let page: Page;
let errors: string[];
const snapshotIds: string[] = [];

const options = (on = page): Locator => on.getByRole("listbox", { name: "Versions" }).getByRole("option");
const now = (on = page): Locator => options(on).first();
const versions = (on = page): Locator => options(on).filter({ hasNotText: /^Now/ });
const selected = (on = page): Locator => on.getByRole("region", { name: "Selected version" });
const open = (key: string, on = page) => on.goto(`${dc1Page}?${new URLSearchParams({ key })}`);

async function auditedSnapshots(action: string): Promise<Set<string | null>> {
  const { rows } = await stored<AuditPage>(page, `/api/v1/audit?action=${action}`);
  return new Set(rows.map(({ targetId }) => targetId));
}

test.beforeAll(async ({ browser }) => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startSnapkeep({ CONSUL_HTTP_ADDR: consul.target().httpAddress });
  const context = await browser.newContext({
    baseURL: snapkeep.baseUrl,
    storageState: await signUp(snapkeep),
  });
  page = await context.newPage();
  // One archive is damaged on purpose.
  errors = watchConsole(page, [422]);
  for (const at of [0, 1, 2]) {
    for (const [key, { [at]: value = null }] of Object.entries(writes)) {
      if (value === null) await callConsul(consul.target(), "DELETE", `/v1/kv/${key}`);
      // Consul ignores a write that changes nothing.
      else for (const written of ["meanwhile", value]) await writeKey(consul.target(), key, written);
    }
    snapshotIds.push(await take(page, { datacenter: "dc1" }));
  }
});
test.beforeEach(() => page.setViewportSize(laptop));
test.afterEach(() => expect(errors).toEqual([]));
test.afterAll(async () => {
  await closeContextOf(page);
  await snapkeep.stop();
  await consul.stop();
});

test("only the selected version and the one before are read, and both reads are audited", async () => {
  await page.goto(dc1Page);
  const search = page.getByLabel("Find a key or folder");
  await search.fill(" gateway/by-mouse.yaml ");
  await page.keyboard.press("Enter");
  await expect(versions()).toHaveText([/Latest/, /B$/, /Oldest/]);
  await tabTo(now());
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowDown");
  await expect(selected()).toHaveText("Select a version to see its value.");
  expect(await auditedSnapshots("snapshot.values")).toEqual(new Set());
  await page.keyboard.press("Enter");
  await expect(selected().locator("mark")).toHaveText(["119", "131"]);
  expect(await auditedSnapshots("snapshot.values")).toEqual(new Set(snapshotIds.slice(0, 2)));
  await expectGoodLooks(page, "a version", [laptop, phone]);
  await page.getByRole("button", { name: "Back to the versions" }).click();
  await expectGoodLooks(page, "the versions", [phone]);
  await page.getByRole("button", { name: "Clear the search" }).click();
  await expect(page.getByRole("region", { name: "Timeline" })).toBeVisible();
  await expect(search).toBeFocused();
});

test("a rewrite, a line end, 512 KiB on one line and a binary value each get a readable answer", async () => {
  await open("gateway/größe + 1");
  // The rewrite with the same value is no version.
  await expect(versions()).toHaveText([/Latest/, /Oldest/]);
  await versions().first().click();
  await expect(selected()).toContainText("Only line ends differ.");
  await open("gateway/long");
  await versions().first().click();
  await expect(selected().locator("mark")).toHaveText(["blue", "pink"]);
  await expect(selected().locator("mark").last()).toBeInViewport();
  await versions().nth(1).click();
  await expect(selected()).toContainText("Binary values differ (2 B and 524.3 KB).");
});

test("a deleted key leads to its last value", async () => {
  await open("gateway/removed");
  await expect(now()).toHaveText(/Now\s+Deleted/);
  await versions().first().click();
  await expect(selected().getByRole("button")).toHaveText(["Show the version before"]);
  await selected().getByRole("button").click();
  await expect(selected()).toContainText("last value");
});

test("the history starts with what Consul has now, and marks that version", async () => {
  const key = "gateway/overwritten";
  await open(key);
  await expect(options()).toHaveText([/Now\s+Unchanged/, /Latest\s+In Consul/, /\d\s+4\sB$/, /Oldest/]);
  await writeKey(consul.target(), key, "never-in-a-snapshot");
  await open(key);
  await expect(now()).toHaveText(/Now\s+Changed/);
  await expect(versions().filter({ hasText: "In Consul" })).toHaveCount(0);
  await now().click();
  await expect(selected()).toContainText(/The key has changed.*No listed version has the same value/);
  expect(await page.content()).not.toContain("never-in-a-snapshot");
  await expectGoodLooks(page, "an overwritten key", [laptop, phone]);
  await page.getByRole("button", { name: "Show the last saved value" }).click();
  await expect(selected()).toContainText("2500");

  await page.setViewportSize(laptop);
  await writeKey(consul.target(), key, "2000");
  await expect(options()).toHaveText([/Now\s+Changed/, /Latest\s+4/, /\d\s+4\sB$/, /Oldest\s+In Consul/]);
});

test("a secret is redacted until it is revealed, and again in the next version", async () => {
  await open("gateway/password");
  await versions().nth(1).click();
  await expect(selected()).toContainText("The values differ.");
  expect(await page.content()).not.toMatch(/(first|second)-secret/);
  await page.getByRole("button", { name: "Reveal…" }).click();
  await page.keyboard.type("INC-12\n");
  await expect(selected()).toContainText(/first-secret.*second-secret/);
  expect(await auditedSnapshots("secret.reveal")).toEqual(new Set(snapshotIds.slice(0, 2)));
  await versions().first().click();
  await expect(selected()).toContainText("Redacted because");
  expect(await page.content()).not.toMatch(/(second|third)-secret/);
});

test("a viewer sees the versions, but no value", async ({ browser }) => {
  const storageState = await signInAs(snapkeep, "vera", ["--role", "viewer"]);
  const viewer = await (await browser.newContext({ baseURL: snapkeep.baseUrl, storageState })).newPage();
  const refusals = watchConsole(viewer);
  await open("gateway/by-mouse.yaml", viewer);
  await expect(now(viewer)).toHaveText(/Now\s+Unchanged/);
  await versions(viewer).nth(1).click();
  await expect(selected(viewer)).toContainText("to view values.");
  await expect(viewer.getByRole("button", { name: "Restore this version…" })).toBeDisabled();
  await closeContextOf(viewer);
  expect(refusals).toEqual([]);
});

test("from Ctrl K, an earlier value is found and restored in five steps without scrolling, by keyboard", async () => {
  const key = "gateway/by-keyboard.yaml";
  async function step(target: Locator, use: (target: Locator) => Promise<void>): Promise<void> {
    await expect(target).toBeInViewport({ ratio: 1 });
    await use(target);
  }
  await Promise.all([page.goto("/restores"), page.waitForResponse("**/stream/changes?*")]);
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Search" }).fill("by-keyboard");
  await step(page.getByRole("option", { name: `${key} in dc1` }), () => page.keyboard.press("Enter"));
  await step(versions().nth(1), async () => {
    await tabTo(now());
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("Enter");
  });
  await expect(selected().locator("mark", { hasText: "131" })).toBeInViewport({ ratio: 1 });
  await step(page.getByRole("button", { name: "Restore this version…" }), press);
  await expect(page.getByRole("region", { name: "Plan" }).locator("mark")).toHaveText(["250", "131"]);
  await step(page.getByLabel("Reason"), tabTo);
  await page.keyboard.type("overwritten by a deploy");
  await step(page.getByRole("button", { name: "Restore 1 key in dc1" }), press);
  await expect(page.getByRole("heading", { name: "1 key restored in dc1" })).toBeVisible();
  expect(await readKey(consul.target(), key)).toBe(config(131));
});

test("a value has no diff if the archive before is damaged, or would have to be downloaded", async () => {
  const archive = path.join(snapkeep.dataFolder, "archives", `${snapshotIds[0]}.snap`);
  writeFileSync(archive, Buffer.alloc(statSync(archive).size));
  await open("gateway/line-end");
  await versions().nth(1).click();
  // The read records the damage. The version before then leaves the list, which can be at once.
  await expect(selected()).toContainText(/the version before could not be read|Written before/);
  await expect(selected().getByRole("tabpanel")).toHaveText("same");
  await expect(versions()).toHaveText([/Latest/, /Oldest/]);
  await page.reload();
  await expect(versions()).toHaveText([/Latest/, /Oldest/]);
  await expect(selected().getByRole("tabpanel")).toHaveText("same");

  await makeRemoteOnly(page, snapkeep, snapshotIds[1] ?? "");
  await open("gateway/line-end");
  const requests: string[] = [];
  page.on("request", (request) => requests.push(request.url()));
  await versions().first().click();
  await expect(selected()).toContainText("the version before is stored only at its destinations");
  await expect(selected().getByRole("tabpanel")).toHaveText("same");
  await expect(selected()).toContainText("Line ends are CRLF.");
  expect(requests.filter((url) => url.includes("/value?"))).toEqual([
    expect.stringContaining(`${snapshotIds[2]}`),
  ]);
});

test("without an answer from Consul, the history opens, and says that Snapkeep can't tell", async () => {
  await consul.server.pause();
  try {
    await open("gateway/overwritten");
    await expect(versions().first()).toContainText("Latest");
    await expect(now()).toHaveText(/Now\s+Snapkeep can't tell/);
    await now().click();
    await expect(selected()).toContainText("Snapkeep can't tell whether the key has changed");
  } finally {
    consul.server.resume();
  }
});
