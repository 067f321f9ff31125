import type { Locator, Page } from "@playwright/test";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, writeKey } from "#testing/consul-http.ts";
import { startClosedServer } from "#testing/faults/closed-server.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { ended, send, stored, takeCompared } from "./support/acts.ts";
import { expect, test } from "./support/fixtures.ts";
import { type Snapkeep, signUp, startSnapkeep } from "./support/snapkeep.ts";
import { signInAs } from "./support/users.ts";

// Finds the pages by their links, and the dialogs by their buttons, so that a new one needs no line here. The connection
// of each action is cut, which leaves the data as it is for the next dialog.

let consul: SingleServer;
let snapkeep: Snapkeep;
let page: Page;
const closed = await startClosedServer();
const dc1 = { clusterId: "c-environment", datacenter: "dc1" };
/** The actions that the page has tried to send. null: they reach Snapkeep, as a dialog may need while it opens. */
let cutActions: string[] | null = null;

test.beforeAll(async ({ browser }) => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startSnapkeep({
    CONSUL_HTTP_ADDR: consul.server.httpAddress,
    CONSUL_BIN: process.env.CONSUL_BIN ?? "consul",
    SNAPKEEP_PAGE_WAIT_MS: "60000",
  });
  const storageState = await signUp(snapkeep);
  page = await (await browser.newContext({ baseURL: snapkeep.baseUrl, storageState })).newPage();
  await signInAs(snapkeep, "oncall", ["--role", "restorer"]);
  await addOneOfEverything();
  await page.route(
    ({ pathname }) => !/^\/(_next|api|stream)\//.test(pathname),
    (route) => {
      const action = route.request().headers()["next-action"];
      // Some pages load their data with an action that has no input.
      const isQuery = route.request().postData() === "[{}]";
      if (action === undefined || isQuery || cutActions === null) return route.continue();
      cutActions.push(action);
      return route.abort();
    },
  );
});
test.afterAll(async () => {
  await page?.context().close();
  await Promise.all([snapkeep?.stop(), consul?.stop(), closed.stop()]);
});

async function addOneOfEverything(): Promise<void> {
  for (const name of "abc") await writeKey(consul.target(), `shop/${name}`, name);
  const snapshotId = await takeCompared(page, "before");
  const target = { ...dc1, snapshotId, confirmDatacenter: "dc1", reason: "a test" };
  const { id: preflightId } = await send<{ id: string }>(page, "post", "/restores/preflights", {
    ...dc1,
    snapshotId,
  });
  const { lines } = await ended<{ state: string; lines: { name: string }[] }>(
    page,
    `/restores/preflights/${preflightId}`,
  );
  const accepted = lines.map(({ name }) => name);
  const restore = await send<{ id: string }>(page, "post", "/restores", { ...target, preflightId, accepted });
  await ended(page, `/restores/${restore.id}`);
  await callConsul(consul.target(), "DELETE", "/v1/kv/shop/a");
  const plan = await send<{ id: string }>(page, "post", "/recoveries", {
    ...dc1,
    snapshotId,
    selections: [{ prefix: "shop/" }],
  });
  await ended(page, `/recoveries/${plan.id}`);
  await send(page, "post", `/recoveries/${plan.id}/apply`, { reason: "a test" });
  await expect.poll(() => stored(page, `/api/v1/recoveries/${plan.id}`)).toMatchObject({ state: "applied" });
  await send(page, "put", "/schedules", {
    ...dc1,
    datacenter: null,
    cron: "0 0 1 1 *",
    retention: { daily: 30 },
  });
  await send(page, "put", "/drill-schedules", { ...dc1, cron: "0 0 1 1 *" });
  await send(page, "put", "/alerts/channels", {
    name: "chat",
    enabled: false,
    config: { kind: "slack", url: closed.url },
  });
  const config = { kind: "folder", path: makeTempFolder("snapkeep-shelf-") };
  await send(page, "put", "/destinations", { name: "shelf", encryption: "none", giveUpDays: 30, config });
  await send(page, "post", "/clusters", { name: "staging", addresses: [closed.url] });
}

/** By convention, a label ends in "…" if it opens a dialog. Only the main action of a page or row can do without. */
const opener = /…$|^(Add|Edit|New|Take|Upload)\b/;
type Opener = { menu: string | null; label: string };

const readLabels = (controls: Locator): Promise<string[]> =>
  controls.evaluateAll((elements: HTMLElement[]) =>
    elements.filter((element) => element.checkVisibility()).map((element) => element.textContent.trim()),
  );
const enabled = ":not(:disabled, [aria-disabled=true])";
const findControls = () => page.locator(`main :is(button, a)${enabled}`);
const findMenuItems = () => page.locator(`[role=menuitem]${enabled}`);
const findMenu = (name: string) => page.getByRole("button", { name, exact: true }).first();

async function open(address: string): Promise<void> {
  await page.goto(address);
  await expect(page.getByRole("combobox", { name: "Search" })).toBeVisible();
  await expect(page.locator("main [aria-busy=true]")).toHaveCount(0);
}

async function listOpeners(): Promise<Opener[]> {
  const openers: Opener[] = (await readLabels(findControls())).map((label) => ({ menu: null, label }));
  const menus = await page
    .locator("main button[aria-haspopup=menu][aria-label]:visible")
    .evaluateAll((buttons) => buttons.map(({ ariaLabel }) => ariaLabel ?? ""));
  for (const menu of menus) {
    await findMenu(menu).click();
    await expect(page.getByRole("menuitem").first()).toBeVisible();
    for (const label of await readLabels(findMenuItems())) openers.push({ menu, label });
    await page.keyboard.press("Escape");
    await expect(page.getByRole("menuitem")).toHaveCount(0);
  }
  const lastOfEachLabel = new Map(openers.map((candidate) => [candidate.label, candidate]));
  return [...lastOfEachLabel.values()].filter(({ label }) => opener.test(label));
}

/** @returns null if the control changes the page instead. */
async function openDialog(address: string, { menu, label }: Opener): Promise<Locator | null> {
  await open(address);
  const { pathname } = new URL(page.url());
  if (menu !== null) await findMenu(menu).click();
  const controls = (menu === null ? findControls() : findMenuItems()).filter({
    hasText: label,
    visible: true,
  });
  // An item can also add a choice of a datacenter to the page.
  const selects = page.locator("main button[aria-haspopup=listbox]");
  await controls.last().waitFor();
  const selectCount = await selects.count();
  await controls.last().click();
  const dialog = page.locator("[role=dialog][aria-modal]");
  const hasPageChanged = async (): Promise<boolean> =>
    new URL(page.url()).pathname !== pathname ||
    (menu === null && (await controls.count()) === 0) ||
    (menu !== null && (await selects.count()) > selectCount) ||
    (await page.locator("main :focus:is(input, textarea)").count()) > 0;
  await expect.poll(async () => (await dialog.count()) > 0 || hasPageChanged()).toBe(true);
  return (await dialog.count()) > 0 ? dialog : null;
}

/** Both clicks come before the page can render, as on a busy computer. */
const clickTwice = (button: Locator): Promise<void> =>
  button.evaluate((element: HTMLElement) => {
    element.click();
    element.click();
  });

async function checkNumberFields(dialog: Locator, button: Locator): Promise<number> {
  await dialog.locator("details").evaluateAll((folds) => folds.map((fold) => fold.setAttribute("open", "")));
  const fields = await dialog.locator(".mantine-NumberInput-input:enabled").all();
  for (const field of fields) {
    const value = await field.inputValue();
    await field.press("End");
    while ((await field.inputValue()) !== "") await field.press("Backspace");
    await button.click();
    await expect(field).toBeFocused();
    await expect(field).toHaveValue("");
    await expect(field).toHaveAccessibleDescription(/^Enter \d/);
    await field.fill(value);
  }
  expect(cutActions, "actions with an empty number").toEqual([]);
  return fields.length;
}

/** Gives a dialog what it asks for before it enables its button. */
async function enterRequiredInput(dialog: Locator, button: Locator): Promise<void> {
  const fields = await dialog
    .locator(":is(textarea, input):not([type=radio], [type=checkbox]):enabled:visible")
    .all();
  for (const field of fields) {
    if ((await field.inputValue()) !== "") continue;
    const label = await field.evaluate((input: HTMLInputElement) => input.labels?.[0]?.textContent ?? "");
    if ((await field.getAttribute("aria-haspopup")) !== null) {
      await field.click();
      await page.getByRole("option").first().click();
    } else if (/reason|why|confirm|key|name|password|^ACL token/i.test(label))
      await field.fill(/^Type (\S+) to confirm/.exec(label)?.[1] ?? "a-sample-text");
  }
  if (await button.isEnabled()) return;
  const radios = dialog.getByRole("radio");
  const firstStep = dialog.getByRole("button", { name: /^Create/ });
  if ((await radios.count()) > 0) await radios.first().click();
  else if (fields.length === 0 && (await firstStep.count()) > 0)
    await firstStep.first().click({ timeout: 1_000 });
}

/** @returns what was checked, or null if the dialog has no action. */
async function checkDialog(dialog: Locator): Promise<{ numberFields: number } | null> {
  await expect(dialog.locator("[aria-busy=true]")).toHaveCount(0);
  const button = dialog.locator("form button:is([type=submit], [data-variant=danger])");
  if ((await button.count()) === 0) return null;
  await expect(async () => {
    await enterRequiredInput(dialog, button);
    expect(await button.isEnabled(), "the dialog's button is enabled").toBe(true);
  }).toPass({ timeout: 120_000 });
  cutActions = [];
  let numberFields = await checkNumberFields(dialog, button);
  for (const tab of (await dialog.getByRole("tab", { selected: false }).allInnerTexts()).filter(Boolean)) {
    await dialog.getByRole("tab", { name: tab }).click();
    numberFields += await checkNumberFields(dialog, button);
  }
  // A form without a change may have nothing to send.
  if (numberFields > 0) await dialog.getByRole("switch").first().click();
  await expect(button).toBeEnabled();
  await clickTwice(button);
  await expect
    .poll(async () => (await dialog.count()) === 0 || (await dialog.getByRole("alert").count()) > 0)
    .toBe(true);
  // The button shows the state of the last call, so a second one has ended by then.
  await expect(dialog.locator("button[data-loading]")).toHaveCount(0);
  expect(cutActions, "the actions of a double click").toEqual([...new Set(cutActions)]);
  return { numberFields };
}

/** Pages that only differ in an ID, a datacenter or a filter count as one. */
const toPageKind = (address: string): string => {
  const { pathname, searchParams } = new URL(address, snapkeep.baseUrl);
  return `${pathname.replace(/\/[a-z]+-\w{8,}.*/, "/:id")} ${searchParams.get("tab") ?? ""}`;
};

test("in every dialog, a double click acts once, and an empty number is an error", {
  tag: "@long",
}, async () => {
  test.setTimeout(1_800_000);
  const addresses = new Map(["/", "/account"].map((address) => [toPageKind(address), address]));
  const checked = new Map<string, { numberFields: number } | null>();
  for (const address of addresses.values()) {
    await open(address);
    const links = await page
      .locator("a[href^='/']")
      .evaluateAll((anchors) => anchors.map((anchor) => anchor.getAttribute("href") ?? ""));
    for (const link of links.filter((href) => !/^\/(manual|api|stream)/.test(href)))
      if (!addresses.has(toPageKind(link))) addresses.set(toPageKind(link), link);
    for (const candidate of await listOpeners()) {
      // The tabs of a page share its head.
      const name = `${candidate.label} in ${candidate.menu ?? "the page"} on ${toPageKind(address).split(" ")[0]}`;
      if (checked.has(name)) continue;
      await test.step(name, async () => {
        const dialog = await openDialog(address, candidate);
        checked.set(name, dialog && (await checkDialog(dialog)));
        cutActions = null;
      });
    }
  }
  // The search itself must not silently find less.
  const results = [...checked.values()].filter((result) => result !== null);
  expect(results.length).toBeGreaterThan(30);
  expect(results.reduce((sum, { numberFields }) => sum + numberFields, 0)).toBeGreaterThan(15);
});

test("a slow double click creates one token, and leaves its secret on the screen", async () => {
  await open("/access?tab=tokens");
  await page
    .getByRole("button", { name: /^(New|Create) .*token/ })
    .first()
    .click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Name", { exact: true }).fill("once");
  await dialog.getByRole("button", { name: /^Create/ }).click();
  await dialog.getByRole("button", { name: "Done" }).hover();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await expect(page.getByRole("row", { includeHidden: true }).filter({ hasText: "once" })).toHaveCount(1);
  await expect(dialog.getByRole("button", { name: "Done" })).toBeVisible();
});
