import { expect, type Locator, type Page } from "@playwright/test";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { DatacenterList } from "#core/platform/clusters/contract.ts";
import { waitFor } from "#testing/wait-for.ts";

/** User actions, found by the visible names. */

export async function openTake(page: Page): Promise<Locator> {
  await page.goto("/snapshots");
  await page.getByRole("button", { name: "Take snapshot" }).first().click();
  const dialog = page.getByRole("dialog");
  await expect(dialog.getByRole("heading", { name: "Take snapshot" })).toBeVisible();
  return dialog;
}

export async function chooseDatacenter(page: Page, dialog: Locator, name: string): Promise<void> {
  await dialog.getByLabel("Datacenter", { exact: true }).first().click();
  await page.getByRole("option", { name: new RegExp(`(^|/)${name}\\b`) }).click();
}

/** Takes a snapshot through the API, for tests that only need one. @returns its ID, once it is verified. */
export async function take(page: Page, input: { datacenter: string; note?: string }): Promise<string> {
  await waitFor(`Snapkeep to find ${input.datacenter}`, async () => {
    const { datacenters } = await stored<DatacenterList>(page, "/api/v1/datacenters");
    return datacenters.find(({ datacenter }) => datacenter === input.datacenter) ?? null;
  });
  const { id } = await send<{ id: string }>(page, "post", "/snapshots", {
    clusterId: "c-environment",
    ...input,
  });
  expect(await ended<SnapshotDetail>(page, `/snapshots/${id}`)).toMatchObject({ state: "verified" });
  return id;
}

/** Takes a snapshot as a user does, and opens its page. @returns its ID. */
export async function takeInDialog(
  page: Page,
  options: { datacenter: string; stale?: boolean; note?: string },
): Promise<string> {
  const dialog = await openTake(page);
  await chooseDatacenter(page, dialog, options.datacenter);
  if (options.stale) await dialog.getByRole("radio", { name: "Stale" }).click();
  if (options.note !== undefined) await dialog.getByLabel(/^Note/).fill(options.note);
  await dialog.getByRole("button", { name: "Take snapshot" }).click();
  await expect(page.getByText("Stored and verified.", { exact: true })).toBeVisible();
  await page.getByRole("dialog").getByRole("button", { name: "Open" }).click();
  await page.waitForURL(/\/snapshots\/s-/);
  return new URL(page.url()).pathname.split("/").at(-1) ?? "";
}

/** Reads the data behind a page from the API, to check what is stored instead of a notification. */
export async function stored<T>(page: Page, path: string): Promise<T> {
  const answer = await page.request.get(path);
  expect(answer.status(), path).toBe(200);
  return (await answer.json()) as T;
}

/** Sends a change to the API, for what a test needs but doesn't check in the browser. */
export async function send<T>(
  page: Page,
  method: "post" | "put" | "delete",
  path: string,
  data: object,
): Promise<T> {
  // The page may not have opened an address yet.
  const headers = { origin: new URL((await page.request.get("/healthz")).url()).origin };
  const answer = await page.request[method](`/api/v1${path}`, { headers, data });
  expect(answer.ok(), `${path}: ${await answer.text()}`).toBe(true);
  return (await answer.json()) as T;
}

/** Reads an object until its operation has ended. */
export function ended<T extends { state: string }>(page: Page, path: string): Promise<T> {
  return waitFor(path, async () => {
    const row = await stored<T>(page, `/api/v1${path}`);
    return ["taking", "running", "planning"].includes(row.state) ? null : row;
  });
}

/** Presses Tab until the element has the focus. */
export async function tabTo(element: Locator): Promise<void> {
  await expect(element).toBeEnabled();
  // Finding an element by its role costs more than a key press, so it is found again only if it was replaced.
  let found = await element.elementHandle();
  for (let step = 0; step < 120; step++) {
    const isFocused = await found?.evaluate((one) =>
      one.isConnected ? one === document.activeElement : null,
    );
    if (isFocused) break;
    if (isFocused === null) found = await element.elementHandle();
    else await element.page().keyboard.press("Tab");
  }
  await expect(element).toBeFocused();
}

/** Uses a button or a link with the keyboard. */
export async function press(element: Locator): Promise<void> {
  await tabTo(element);
  await element.page().keyboard.press("Enter");
}

/** Applies the open plan of a partial restore in dc1 with the keyboard. @param what such as "3 keys" */
export async function applyPlan(page: Page, what: string): Promise<void> {
  await expect(page.getByRole("heading", { name: `${what} to create` })).toBeVisible();
  await tabTo(page.getByLabel("Reason"));
  await page.keyboard.type("deleted by mistake");
  await press(page.getByRole("button", { name: `Restore ${what} in dc1` }));
  await expect(page.getByRole("heading", { name: `${what} restored in dc1` })).toBeVisible();
}

/** Takes a snapshot of dc1, and waits until it has been compared with the one before. */
export async function takeCompared(page: Page, note: string): Promise<string> {
  const id = await take(page, { datacenter: "dc1", note });
  const isCompared = async () =>
    (await stored<{ change: object | null }>(page, `/api/v1/snapshots/${id}/changes`)).change !== null;
  await expect.poll(isCompared).toBe(true);
  return id;
}

/** Opens the menu in the head of a page. @returns one of its items. */
export async function moreAction(page: Page, name: string): Promise<Locator> {
  await page.getByRole("button", { name: "More actions" }).click();
  return page.getByRole("menuitem", { name, exact: true });
}

export async function chooseAction(page: Page, name: string): Promise<void> {
  await (await moreAction(page, name)).click();
}

export async function openSnapshotTab(page: Page, name: string): Promise<void> {
  await page.getByRole("navigation", { name: "Parts of the snapshot" }).getByRole("link", { name }).click();
}

/** Removes all schedules and retention rules, because the other tests of a worker expect none. */
export async function removeSchedules(page: Page): Promise<void> {
  const lists = { retention: "retentions", schedules: "schedules", "drill-schedules": "schedules" };
  for (const [path, field] of Object.entries(lists)) {
    const rows = (await stored<Record<string, { id: string }[]>>(page, `/api/v1/${path}`))[field];
    for (const { id } of rows ?? []) await send(page, "delete", `/${path}/${id}`, {});
  }
}
