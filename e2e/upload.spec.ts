import type { SnapshotPage } from "#core/backup/snapshots/contract.ts";
import { callConsul, fetchArchive, writeKey } from "#testing/consul-http.ts";
import { withUnknownServers } from "#testing/data/dated-archive.ts";
import { stored, take } from "./support/acts.ts";
import { expect, test } from "./support/fixtures.ts";

const uploads = "/api/v1/snapshots?source=upload";

async function choose(
  page: import("@playwright/test").Page,
  name: string,
  buffer: Buffer,
  takenFrom?: RegExp,
): Promise<void> {
  await page.goto("/snapshots");
  await page.getByRole("button", { name: "Upload" }).first().click();
  const dialog = page.getByRole("dialog");
  await dialog.locator("input[type=file]").setInputFiles({ name, mimeType: "application/gzip", buffer });
  if (takenFrom !== undefined) {
    await dialog.getByRole("button", { name: "Taken from" }).click();
    await page.getByRole("option", { name: takenFrom }).click();
  }
  await dialog.getByRole("button", { name: "Upload", exact: true }).click();
}

test("an archive from Consul's own API is verified, joins its datacenter, and is pinned", async ({
  page,
  world,
}) => {
  // Other tests of the worker take snapshots of dc1 under a second cluster, so its files could belong to either.
  await take(page, { datacenter: "dc2" });
  const archive = await fetchArchive(world.dc2);
  await choose(page, "from-the-shelf.snap", archive);
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("link", { name: "Open" }).click();
  await page.waitForURL(/\/snapshots\/s-/);
  await expect(page.getByText("Verified").first()).toBeVisible();
  const { rows } = await stored<SnapshotPage>(page, uploads);
  expect(rows[0]).toMatchObject({ state: "verified", source: "upload", archiveBytes: archive.length });
  expect(rows[0]).toMatchObject({ clusterId: expect.any(String), datacenter: "dc2", pinned: true });

  await choose(page, "once-more.snap", archive);
  await expect(dialog).toContainText("already stored as");
  await expect(dialog).not.toContainText("1 archive stored");
  expect((await stored<SnapshotPage>(page, uploads)).rows).toHaveLength(rows.length);
  await expect(dialog.getByRole("link", { name: "Open" })).toHaveAttribute(
    "href",
    `/snapshots/${rows[0]?.id}`,
  );
});

test("an unlabelled upload shows its file name, and is compared with the datacenter that the user chooses", async ({
  page,
  world,
}) => {
  await writeKey(world.dc1, "unlabelled/key", "in the file");
  const buffer = withUnknownServers(await fetchArchive(world.dc1));
  await callConsul(world.dc1, "DELETE", "/v1/kv/unlabelled/?recurse");
  await page.goto("/snapshots");
  await page.getByRole("button", { name: "Upload" }).first().click();
  const dialog = page.getByRole("dialog");
  await dialog
    .locator("input[type=file]")
    .setInputFiles({ name: "nightly.snap", mimeType: "application/gzip", buffer });
  await dialog.getByLabel("Note").fill("from the cron job");
  await dialog.getByRole("button", { name: "Upload", exact: true }).click();
  const href = await dialog.getByRole("link", { name: "Open" }).getAttribute("href");
  await expect(dialog).toContainText("the key search leaves it out");
  await dialog.getByRole("button", { name: "Done" }).click();
  await page.getByRole("button", { name: "Upload" }).first().click();
  await expect(dialog.getByLabel("Note")).toHaveValue("");

  await page.goto(href ?? "");
  await expect(page.getByRole("region", { name: "Summary" })).toContainText("nightly.snap");
  // Without a datacenter of its own, a folder's restore asks for the target.
  await page.getByRole("treeitem", { name: /^unlabelled\// }).click();
  await page.getByRole("button", { name: "Restore unlabelled/…" }).click();
  await expect(page.getByRole("button", { name: "Review changes" })).toHaveAccessibleDescription(
    "Choose a datacenter",
  );
  await page.goto(`${href}/restore`);
  await page.getByRole("link", { name: "Compare with now" }).click();
  await page.getByRole("button", { name: "Live datacenter" }).click();
  await page.getByRole("option", { name: /dc1/ }).first().click();
  await expect(page.getByRole("tree")).toContainText("unlabelled/");
  await page.getByRole("button", { name: "More actions" }).click();
  await page.getByRole("menuitem", { name: "Restore into another datacenter…" }).click();
  await expect(page.getByRole("button", { name: "Target datacenter" })).toContainText("dc1");
});

test("the dialog refuses the label of another datacenter than the one that wrote the archive", async ({
  page,
  world,
}) => {
  // The browser logs the expected error.
  page.removeAllListeners("console");
  await choose(page, "mislabelled.snap", await fetchArchive(world.dc1), /dc2/);
  const dialog = page.getByRole("dialog");
  await expect(dialog).toContainText("written by the servers of another datacenter");
  await expect(dialog.getByRole("link", { name: "Open" })).toHaveCount(0);
});

test("the second click of a double click closes the dialog neither beside it nor on its next button", async ({
  page,
  world,
}) => {
  await choose(page, "clicked-twice.snap", await fetchArchive(world.dc1));
  const dialog = page.getByRole("dialog");
  const done = dialog.getByRole("button", { name: "Done" });
  for (const movePointer of [() => done.hover(), () => page.mouse.move(1, 1)]) {
    await movePointer();
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    // A closing dialog stays visible for a moment, so it has to be used.
    await dialog.getByRole("link", { name: "Open" }).click({ trial: true });
  }
  await done.click();
  await expect(dialog).toBeHidden();
});

test("a file that is dropped on the history is offered for upload", async ({ page }) => {
  await page.goto("/snapshots");
  const dataTransfer = await page.evaluateHandle(() => {
    const dragged = new DataTransfer();
    dragged.items.add(new File(["archive"], "dropped.snap"));
    return dragged;
  });
  // The page only notices files once its scripts are loaded.
  await expect(async () => {
    await page.locator("body").dispatchEvent("dragenter", { dataTransfer });
    await expect(page.getByText("Drop archives to upload")).toBeVisible({ timeout: 1_000 });
  }).toPass();
  await page.locator("body").dispatchEvent("drop", { dataTransfer });
  await expect(page.getByRole("dialog").getByRole("list", { name: "Files" })).toContainText("dropped.snap");
});

// server/upload.integration.test.ts has the other kinds of damage.
test("a cut archive is refused with the reason, and nothing is stored", async ({ page, world }) => {
  const before = await stored<SnapshotPage>(page, uploads);
  // The browser logs the expected error.
  page.removeAllListeners("console");
  await choose(page, "spoilt.snap", (await fetchArchive(world.dc1)).subarray(0, -4));
  const alert = page.getByRole("dialog").getByRole("alert").filter({ hasText: "Nothing was stored." });
  await expect(alert).toContainText("unexpected EOF");
  const after = await stored<SnapshotPage>(page, uploads);
  expect(after.total).toBe(before.total);
});

test("an upload whose session ends shows that, and its page stays open", async ({ page, world }) => {
  // The browser logs the rejected requests.
  page.removeAllListeners("console");
  await page.route("**/stream/uploads/*", async (route) => {
    await page.context().clearCookies();
    await route.abort("connectionreset");
  });
  await choose(page, "late.snap", await fetchArchive(world.dc1));
  await expect(page.getByRole("dialog").getByRole("alert")).toContainText(
    /Your session has expired.*Nothing was stored/,
  );
  await expect(page.getByText("Use a new tab to sign in")).toBeVisible();
  await expect(page).toHaveURL(/\/snapshots$/);
});
