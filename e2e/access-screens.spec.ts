import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import type { Page } from "@playwright/test";
import type { SnapshotPage } from "#core/backup/snapshots/contract.ts";
import { noteSecret } from "#testing/evidence.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import {
  desktop,
  expectGoodLooks,
  expectGoodLooksOnDesktop,
  expectGoodLooksOnPhone,
  expectNothingCut,
  expectToFit,
  phone,
} from "./support/accessible.ts";
import { stored } from "./support/acts.ts";
import { expect, test } from "./support/fixtures.ts";
import { admin } from "./support/snapkeep.ts";

type Tokens = {
  tokens: { name: string; state: string; grants: { role: string; datacenter: string | null }[] }[];
};

/** Adds a user in the dialog. @returns the one-time password, which is shown only once */
async function addUser(page: Page, name: string, role: RegExp): Promise<string> {
  await page.goto("/access");
  await page.getByRole("button", { name: "Add user…" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Username").fill(name);
  await choose(page, "Role 1", role);
  await choose(page, "Scope of role 1", /(?:^|\/)dc1$/);
  await dialog.getByRole("button", { name: "Add user" }).click();
  await expect(dialog.getByText("Copy it now. It won't be shown again.")).toBeVisible();
  const password = noteSecret((await dialog.locator("code").textContent()) ?? "");
  await dialog.getByRole("button", { name: "Done" }).click();
  await expect(page.getByRole("button", { name: `Actions for ${name}` })).toBeVisible();
  return password;
}

async function choose(page: Page, label: string, option: RegExp): Promise<void> {
  const field = page.getByRole("dialog").getByLabel(label, { exact: true }).first();
  await field.click();
  await page.getByRole("option", { name: option }).click();
}

const menu = async (page: Page, name: string, item: string) => {
  await page.getByRole("button", { name: `Actions for ${name}` }).click();
  await page.getByRole("menuitem", { name: item }).click();
  return page.getByRole("dialog");
};

test("a user is added for one datacenter, disabled and removed, and the last administrator can't be removed", async ({
  page,
}) => {
  const password = await addUser(page, "screens-sam", /^restorer/);
  expect(password.length).toBeGreaterThan(11);
  const row = page.getByRole("row", { name: /screens-sam/ });
  await expect(row).toContainText(/restorer (?:\S+\/)?dc1/);
  await expect(row).toContainText("One-time password");
  // Neither the query cache nor a later dialog contains the password. The dialog that showed it closes after a moment.
  await expect.poll(() => page.content()).not.toContain(password);

  const disable = await menu(page, "screens-sam", "Disable…");
  await expect(disable.getByRole("button", { name: "Cancel" })).toBeFocused();
  await disable.getByRole("button", { name: "Disable screens-sam" }).click();
  await expect(row).toContainText("Disabled");
  await expect(page.getByRole("button", { name: "Actions for screens-sam" })).toBeFocused();

  const remove = await menu(page, "screens-sam", "Remove…");
  await remove.getByRole("button", { name: "Remove screens-sam" }).click();
  await expect(row).toHaveCount(0);

  await page.getByRole("button", { name: `Actions for ${admin.username}` }).click();
  await expect(page.getByRole("menuitem", { name: "Remove…" })).toHaveAttribute("aria-disabled", "true");
  await expect(page.getByRole("menu")).toContainText("last administrator");
});

test("a token is shown once, works, and is refused after it is revoked", async ({ page, world }) => {
  await page.goto("/access?tab=tokens");
  await page.getByRole("button", { name: "New token…" }).first().click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Name").fill("screens-ci");
  await choose(page, "Role 1", /^operator/);
  await dialog.getByRole("button", { name: "Create token" }).click();
  await expect(dialog.getByText("Copy it now. It won't be shown again.")).toBeVisible();
  const text = (await dialog.locator("code").first().textContent()) ?? "";
  noteSecret(text);
  await dialog.getByRole("button", { name: "Done" }).click();
  await expect(dialog).toBeHidden();
  const isInPage = async () => (await page.content()).includes(text);
  await expect.poll(isInPage, { message: "the token is still in the page" }).toBe(false);

  const ask = () =>
    fetch(`${world.snapkeep.baseUrl}/api/v1/snapshots`, { headers: { authorization: `Bearer ${text}` } });
  expect((await ask()).status).toBe(200);
  const { tokens } = await stored<Tokens>(page, "/api/v1/tokens");
  expect(tokens.find(({ name }) => name === "screens-ci")?.grants[0]?.role).toBe("operator");

  const revoke = await menu(page, "screens-ci", "Revoke…");
  await revoke.getByRole("button", { name: "Revoke screens-ci" }).click();
  await expect(page.getByRole("button", { name: /^Revoked and expired/ })).toBeVisible();
  expect((await ask()).status).toBe(401);
});

test("a token for folders needs their exact names, and reads only their logs", async ({ page, world }) => {
  await page.goto("/access?tab=tokens");
  await page.getByRole("button", { name: "New token…" }).first().click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Name").fill("orders-ci");
  await choose(page, "Role 1", /^folder/);
  await choose(page, "Scope of role 1", /(?:^|\/)dc1$/);
  await dialog.getByRole("textbox", { name: "Folder" }).fill("/config/orders");
  await dialog.getByRole("button", { name: "Create token" }).click();
  await expect(dialog.getByText("Did you mean config/orders/?")).toBeVisible();
  await dialog.getByRole("textbox", { name: "Folder" }).fill("config/orders");
  await dialog.getByRole("button", { name: "Add folder" }).click();
  await dialog.getByRole("textbox", { name: "Folder 2" }).fill("flags/orders/");
  await dialog.getByRole("button", { name: "Add folder" }).click();
  await expect(dialog.getByRole("combobox", { name: /role \d/i })).toHaveCount(2);
  await dialog.getByRole("button", { name: "Remove Folder 3" }).click();
  await dialog.getByRole("button", { name: "Create token" }).click();
  await expect(dialog.getByText("snapkeep log config/orders/")).toBeVisible();
  const text = noteSecret((await dialog.locator("code").first().textContent()) ?? "");
  await dialog.getByRole("button", { name: "Done" }).click();
  await expect(page.getByRole("row", { name: /orders-ci/ })).toContainText("config/orders/ in");

  const readStatus = async (path: string) =>
    (await fetch(`${world.snapkeep.baseUrl}/api/v1${path}`, { headers: { authorization: `Bearer ${text}` } }))
      .status;
  expect(await readStatus("/folders/log?folder=config/orders/&step=now")).toBe(200);
  expect(await readStatus("/folders/log?folder=flags/orders/&step=now")).toBe(200);
  expect(await readStatus("/folders/log?folder=config/")).toBe(403);
  expect(await readStatus("/folders/log?folder=flags/")).toBe(403);
  expect(await readStatus("/snapshots")).toBe(403);
});

test("a list is sorted and filtered through its URL, also without scripts and on a phone", async ({
  page,
  browser,
  world,
}) => {
  await page.goto("/access?tab=tokens&filter=sorted");
  for (const name of ["sorted-10", "sorted-2", "unlisted"]) {
    await page.getByRole("button", { name: "New token…" }).first().click();
    await page.getByRole("dialog").getByLabel("Name").fill(name);
    await choose(page, "Role 1", /^viewer/);
    await page.getByRole("button", { name: "Create token" }).click();
    await page.getByRole("button", { name: "Done" }).click();
    await expect(page.getByRole("dialog")).toBeHidden();
  }
  const firstCells = (tab: Page) => tab.getByRole("table", { name: "API tokens" }).locator("td:first-child");
  const heading = page.getByRole("columnheader", { name: "Name" });
  await heading.getByRole("button").click();
  await expect(firstCells(page)).toHaveText(["sorted-2", "sorted-10"]);
  await heading.getByRole("button").click();
  await expect(heading).toHaveAttribute("aria-sort", "descending");
  await expect(page).toHaveURL(/sort=-name/);

  const reader = await browser.newPage({
    baseURL: world.snapkeep.baseUrl,
    storageState: await page.context().storageState(),
    javaScriptEnabled: false,
    viewport: { width: 390, height: 844 },
  });
  // A busy server sends the page without data that takes too long to load.
  await expect(async () => {
    await reader.goto(page.url());
    expect(await firstCells(reader).allTextContents()).toEqual(["sorted-10", "sorted-2"]);
  }).toPass();
  await expect(reader.getByRole("button", { name: "Actions for sorted-10" })).toBeInViewport();
  await reader.close();

  await page.getByRole("searchbox", { name: "Filter tokens" }).fill("no such token");
  await page.getByRole("button", { name: "Clear filter" }).click();
  await expect(firstCells(page).first()).toHaveText("unlisted");
});

test("a token for a backup script comes with the lines to paste, and they work", async ({ page }) => {
  await page.goto("/access?tab=tokens");
  await page.getByRole("button", { name: "New token…" }).first().click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Name").fill("screens-cron");
  await dialog.getByRole("button", { name: "Use the backup role" }).click();
  await choose(page, "Scope of role 1", /(?:^|\/)dc1$/);
  await dialog.getByRole("button", { name: "Create token" }).click();
  const token = noteSecret((await dialog.locator("code").first().textContent()) ?? "");
  await dialog.getByText("curl", { exact: true }).click();
  const command = ((await dialog.locator("pre").textContent()) ?? "").replace("$ ", "");
  await dialog.getByRole("button", { name: "Done" }).click();
  const cwd = makeTempFolder("snapkeep-script-");
  await promisify(execFile)("sh", ["-c", command], {
    cwd,
    env: { ...process.env, CONSUL_HTTP_TOKEN: token },
  });
  expect(readFileSync(path.join(cwd, "backup.snap")).subarray(0, 2)).toEqual(Buffer.from([0x1f, 0x8b]));
  // The script receives its archive a moment before the row is updated.
  await expect
    .poll(async () => (await stored<SnapshotPage>(page, "/api/v1/snapshots")).rows[0])
    .toMatchObject({ byName: "api:screens-cron", datacenter: "dc1", state: "verified" });
});

test("the reference shows every endpoint of the document, finds them by words, is accessible and fits", async ({
  page,
}) => {
  const document = await stored<{ paths: Record<string, Record<string, unknown>> }>(
    page,
    "/api/v1/openapi.json",
  );
  const count = Object.values(document.paths).reduce((sum, item) => sum + Object.keys(item).length, 0);
  await page.goto("/api-reference");
  await expect(page.getByText(`${count} endpoints`)).toBeVisible();
  await expectToFit(page, "the reference", phone);
  await expectToFit(page, "the reference", desktop);
  await expectNothingCut(page, "the reference");
  await page.getByLabel("Search endpoints").fill("restore.run post");
  await expect(page.locator("#post-restores")).toBeVisible();
  await expect(page.locator("#get-snapshots")).toHaveCount(0);
  await page.locator("#post-restores > summary").click();
  await expect(page.getByRole("list", { name: "Body of POST /restores" })).toContainText("confirmDatacenter");
  // All endpoints have the same markup, and axe would visit each field of the closed ones.
  await expectGoodLooks(page, "an endpoint of the reference");
});

const addresses = ["/access", "/access?tab=tokens", "/access?tab=roles", "/access?tab=sign-in", "/account"];

test("the access pages are accessible and fit the screen", { tag: "@long" }, async ({ page }) => {
  for (const address of addresses) {
    await page.goto(address);
    await expect(page.getByRole("heading", { level: 1 }).first()).toBeVisible();
    await expect(page.locator("[aria-busy='true']")).toHaveCount(0);
    await expectGoodLooksOnDesktop(page, address);
    await expectGoodLooksOnPhone(page, address);
    await expectNothingCut(page, address);
  }
});
