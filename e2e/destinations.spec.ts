import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { CopyPage, DestinationList } from "#core/backup/destinations/contract.ts";
import { writeArchive } from "#testing/data/archive-writer.ts";
import { send, stored, take } from "./support/acts.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";

test("a second destination is added, tested, gets copies and is encrypted", async ({ page }) => {
  test.skip(process.platform !== "linux", "needs Linux to tell disks apart");
  const folder = mkdtempSync(path.join(tmpdir(), "snapkeep-e2e-copies-"));
  const filesThere = () =>
    readdirSync(folder, { recursive: true }).filter((name) => /\.snap(\.age)?$/.test(String(name)));
  try {
    const earlier = await take(page, { datacenter: "dc1" });
    const latest = await take(page, { datacenter: "dc1" });
    await page.goto("/destinations");
    await expect(page.getByText("No destinations yet")).toBeVisible();
    await expect(page.getByRole("main").getByRole("heading")).toHaveText([
      "Destinations",
      "No destinations yet",
    ]);
    await page.getByRole("button", { name: "Add destination…" }).click();
    const dialog = page.getByRole("dialog");
    await dialog.getByLabel("Name").fill("second disk");
    await dialog.getByText("Advanced").click();
    await dialog.getByRole("switch", { name: /^Encrypt copies/ }).uncheck();
    await dialog.getByLabel("Folder").last().fill("relative");
    await dialog.getByRole("button", { name: "Save" }).click();
    const refusal = dialog.getByText("Enter an absolute path, e.g. /mnt/backup");
    await expect(refusal).toBeVisible();
    const isUncovered = (note: Element) => {
      const { left, right, bottom } = note.getBoundingClientRect();
      return note
        .closest("[role=alert]")
        ?.contains(document.elementFromPoint((left + right) / 2, bottom - 2));
    };
    await expect.poll(() => refusal.evaluate(isUncovered)).toBe(true);
    await dialog.getByLabel("Folder").last().fill(path.join(folder, "not-mounted"));
    await dialog.getByRole("button", { name: "Save" }).click();
    await dialog.getByLabel("Add it although the test failed").check();
    await dialog.getByRole("button", { name: "Save" }).click();
    await expect(dialog).toHaveCount(0);
    await expect(
      page.getByText(/^Can't use second disk.*not-mounted doesn't exist\. Check that it is mounted\./),
    ).toBeVisible();
    await page.getByRole("button", { name: "Actions for second disk" }).click();
    await page.getByRole("menuitem", { name: "Remove…" }).click();
    await dialog.getByRole("button", { name: /^Remove/ }).click();
    await expect(page.getByText("No destinations yet")).toBeVisible();

    await page.getByRole("button", { name: "Add destination…" }).click();
    await dialog.getByLabel("Name").fill("second disk");
    await dialog.getByText("Advanced").click();
    await dialog.getByRole("switch", { name: /^Encrypt copies/ }).uncheck();
    await dialog.getByLabel("Folder").last().fill(folder);
    await dialog.getByRole("button", { name: "Save" }).click();
    const copies = async () =>
      (await stored<CopyPage>(page, "/api/v1/copies")).rows.filter(({ datacenter }) => datacenter === "dc1");
    await expect
      .poll(copies)
      .toMatchObject([latest, earlier].map((snapshotId) => ({ snapshotId, state: "good" })));
    const locations = page.getByRole("table", { name: "Destinations" });
    await expect(locations).toContainText("not encrypted");
    await expect(locations).toContainText("on the same disk");
    const choose = async (item: string) => {
      await page.getByRole("button", { name: "Actions for second disk" }).click();
      await page.getByRole("menuitem", { name: item }).click();
    };
    await choose("Test");
    await expect(
      page.getByText("Test passed: Snapkeep can write, read, list and delete files in second disk."),
    ).toBeVisible();

    await choose("Encrypt…");
    await dialog.getByRole("button", { name: "Create recovery kit" }).click();
    const kit = (await dialog.locator("pre").textContent()) ?? "";
    expect(kit).toContain("consul snapshot restore copy.snap");
    const saving = page.waitForEvent("download");
    await dialog.getByRole("button", { name: "Download recovery kit" }).click();
    const saved = await saving;
    // Browsers keep the addresses of downloads, so these must not contain the key.
    expect(saved.url()).toMatch(/^blob:/);
    expect(readFileSync(await saved.path(), "utf8")).toBe(kit);
    await dialog.getByLabel("Key from the recovery kit").fill(/AGE-SECRET-KEY-1\w+/.exec(kit)?.[0] ?? "");
    await dialog.getByRole("button", { name: "Encrypt", exact: true }).click();
    await expect(locations).toContainText("encrypted");

    const id = await take(page, { datacenter: "dc1" });
    await expect
      .poll(async () => (await stored<CopyPage>(page, `/api/v1/copies?snapshotId=${id}`)).rows[0]?.state)
      .toBe("good");
    expect(filesThere()).toContainEqual(expect.stringMatching(new RegExp(`${id}\\.snap\\.age$`)));

    const readSaved = async () =>
      (await stored<DestinationList>(page, "/api/v1/destinations")).destinations[0];
    // The dialog has no field for this setting.
    await send(page, "put", "/destinations", {
      id: (await readSaved())?.id,
      name: "second disk",
      checkDays: 7,
    });
    await page.goto("/destinations");
    await choose("Edit…");
    await expect(dialog.getByRole("textbox", { name: "Folder" })).toHaveValue(folder);
    await dialog.getByText("Advanced").click();
    await dialog.getByText("By separate rules").click();
    await dialog.getByLabel("Monthly").fill("24");
    await dialog.getByLabel("Time zone").fill("Europe/Berlin");
    await expect(dialog.getByText("Saving won't delete anything.")).toBeVisible();
    // Meanwhile, a colleague changes it again.
    await send(page, "put", "/destinations", {
      id: (await readSaved())?.id,
      name: "second disk",
      checkDays: 9,
    });
    await dialog.getByRole("button", { name: "Save" }).click();
    await expect(dialog).toBeHidden();
    expect(await readSaved()).toMatchObject({
      rules: { monthly: 24, timeZone: "Europe/Berlin" },
      checkDays: 9,
    });
    await page.goto("/destinations");
    await page.getByRole("link", { name: "All copies" }).click();
    await expect(page.getByRole("table", { name: "Copies" })).toContainText("Verified");
    await page.goto("/destinations");
    await choose("Remove…");
    await dialog.getByRole("button", { name: "Remove second disk" }).click();
    await expect(page.getByText("No destinations yet")).toBeVisible();
    expect(filesThere()).toContainEqual(expect.stringContaining(id));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});

test("after an upgrade, a form offers a reload, and keeps its input until then", async ({
  browser,
  world,
}) => {
  const page = await browser.newPage({ baseURL: world.snapkeep.baseUrl, storageState: world.state });
  const errors = watchConsole(page, [409]);
  await page.goto("/destinations");
  await page.getByRole("button", { name: "Add destination…" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Name").fill("off site");
  await dialog.getByLabel("Folder").last().fill("/mnt/off-site");
  // Each build has its own IDs for actions, so the page of an older one sends an unknown ID.
  await page.route(
    "**/destinations",
    (route) => {
      const headers = route.request().headers();
      return route.continue({ headers: { ...headers, "next-action": "7f".padEnd(42, "0") } });
    },
    { times: 1 },
  );
  await dialog.getByRole("button", { name: "Save" }).click();
  await expect(dialog.getByRole("alert")).toContainText("Snapkeep was upgraded");
  await expect(dialog.getByLabel("Name")).toHaveValue("off site");
  await dialog.getByRole("button", { name: "Reload" }).click();
  await expect(dialog).toBeHidden();
  expect(errors).toEqual([]);
  await page.close();
});

test("a destination for one datacenter is encrypted before its first file, and gets the database only by choice", {
  tag: "@long",
}, async ({ page }) => {
  const folder = mkdtempSync(path.join(tmpdir(), "snapkeep-e2e-first-"));
  const saved = async () => (await stored<DestinationList>(page, "/api/v1/destinations")).destinations[0];
  try {
    await take(page, { datacenter: "dc1" });
    await page.goto("/destinations");
    await page.getByRole("button", { name: "Add destination…" }).click();
    const dialog = page.getByRole("dialog");
    await dialog.getByLabel("Name").fill("share");
    await dialog.getByLabel("Folder").last().fill(path.join(folder, "mistyped"));
    await dialog.getByRole("button", { name: "Save" }).click();
    await expect(dialog.getByRole("alert")).toContainText("mistyped doesn't exist");
    expect(await saved()).toBeUndefined();
    await dialog.getByText("Advanced").click();
    await dialog.getByLabel("Folder").last().fill(folder);
    await dialog.locator("button[aria-haspopup=listbox]").click();
    await page.getByRole("option", { name: /dc1/ }).click();
    await dialog.getByRole("button", { name: "Save" }).click();
    const kit = (await dialog.locator("pre").textContent()) ?? "";
    expect([(await saved())?.enabled, readdirSync(folder)]).toEqual([false, []]);
    await dialog.getByLabel("Key from the recovery kit").fill(/AGE-SECRET-KEY-1\w+/.exec(kit)?.[0] ?? "");
    await dialog.getByRole("button", { name: "Encrypt", exact: true }).click();
    await expect(dialog).toHaveCount(0);
    expect(await saved()).toMatchObject({ enabled: true, isSealed: true, datacenter: "dc1", backup: null });

    await page.getByRole("button", { name: "Decide whether share gets the database" }).click();
    await expect(dialog).toContainText("all users with their hashed passwords");
    await dialog.getByLabel("Back it up to share").check();
    await dialog.getByRole("button", { name: "Save" }).click();
    await expect.poll(async () => (await saved())?.backup?.lastAt).toBeTruthy();
    await page.getByRole("button", { name: "Decide whether share gets the database" }).click();
    await dialog.getByLabel("Stop, and delete the backups there").check();
    await expect(dialog).toContainText("No other off-host destination has a backup");
    await dialog.getByRole("button", { name: "Delete backups" }).click();
    await expect.poll(async () => (await saved())?.databaseUse).toBe("none");
    const openRemoval = async () => {
      await page.getByRole("button", { name: "Actions for share" }).click();
      await page.getByRole("menuitem", { name: "Remove…" }).click();
    };
    const json = {
      count: 8,
      latest: [],
      removalObstacle: "The archives of 2 snapshots are stored only here.",
    };
    await page.route("**/sole-copies*", (route) => route.fulfill({ json }), { times: 1 });
    await openRemoval();
    await expect(dialog).toContainText(json.removalObstacle);
    await expect(dialog).not.toContainText("8 snapshots");
    await expect(dialog.getByRole("button", { name: "Remove share" })).toBeDisabled();
    await dialog.getByRole("button", { name: "Cancel" }).click();
    await expect(dialog).toBeHidden();
    await openRemoval();
    await expect(dialog).toContainText("No snapshot is stored only there.");
    await dialog.getByRole("button", { name: "Remove share" }).click();
    await expect(page.getByText("No destinations yet")).toBeVisible();
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});

test("a destination whose disk isn't mounted is on hold until a user confirms the location", {
  tag: "@long",
}, async ({ page }) => {
  const folder = mkdtempSync(path.join(tmpdir(), "snapkeep-e2e-hold-"));
  const aside = `${folder}-aside`;
  try {
    const before = await take(page, { datacenter: "dc1" });
    await take(page, { datacenter: "dc1" });
    await page.goto("/destinations");
    await page.getByRole("button", { name: "Add destination…" }).click();
    const dialog = page.getByRole("dialog");
    await dialog.getByLabel("Name").fill("backup disk");
    await dialog.getByText("Advanced").click();
    await dialog.getByRole("switch", { name: /^Encrypt copies/ }).uncheck();
    await dialog.getByLabel("Folder").last().fill(folder);
    await dialog.getByRole("button", { name: "Save" }).click();
    const locations = page.getByRole("table", { name: "Destinations" });
    const id = await take(page, { datacenter: "dc1" });
    const copyOf = async (snapshotId = id) =>
      (await stored<CopyPage>(page, `/api/v1/copies?snapshotId=${snapshotId}`)).rows[0]?.state;
    await expect.poll(() => copyOf()).toBe("good");
    await expect.poll(() => copyOf(before)).toBe("good");
    // Also waits for the copies of other tests, because no copy may be in progress when the disk is removed.
    const waiting = async () =>
      (await stored<CopyPage>(page, "/api/v1/copies")).rows.filter(({ state }) =>
        ["waiting", "copying"].includes(state),
      ).length;
    await expect.poll(waiting).toBe(0);
    // The first backup of the database has to be finished, too. The next one is ten minutes later.
    const backedUpAt = async () =>
      (await stored<DestinationList>(page, "/api/v1/destinations")).destinations[0]?.backup?.lastAt;
    await expect.poll(backedUpAt).toBeTruthy();

    renameSync(folder, aside);
    mkdirSync(folder);
    await page.goto("/destinations");
    await expect(locations).toContainText("The folder is empty. Is the disk mounted?");
    await expect(locations).toContainText("Wrong location");
    expect(await copyOf()).toBe("waiting");
    expect(readdirSync(folder)).toEqual([]);
    await locations.getByRole("button", { name: "Confirm location…" }).click();
    await expect(dialog).toContainText("Confirm only if this is the right disk or bucket");
    await dialog.getByRole("button", { name: "Use this location" }).click();
    await expect(locations).not.toContainText("Wrong location");
    await expect.poll(() => copyOf()).toBe("good");
    expect(readdirSync(folder)).toContain("snapkeep-destination.json");
    await page.getByRole("button", { name: "Actions for backup disk" }).click();
    await page.getByRole("menuitem", { name: "Remove…" }).click();
    await dialog.getByRole("button", { name: "Remove backup disk" }).click();
    await expect(page.getByText("No destinations yet")).toBeVisible();
  } finally {
    rmSync(folder, { recursive: true, force: true });
    rmSync(aside, { recursive: true, force: true });
  }
});

test("snapshots that another instance may need wait for an administrator's decision", {
  tag: "@long",
}, async ({ page }) => {
  const folder = mkdtempSync(path.join(tmpdir(), "snapkeep-e2e-unknown-"));
  try {
    mkdirSync(path.join(folder, "lost", "dc1"), { recursive: true });
    writeFileSync(
      path.join(folder, "lost", "dc1", "2026-03-01T12-00-00Z-s-0123456789ab.snap"),
      writeArchive({}),
    );
    await take(page, { datacenter: "dc1" });
    await page.goto("/destinations");
    await page.getByRole("button", { name: "Add destination…" }).click();
    const dialog = page.getByRole("dialog");
    await dialog.getByLabel("Name").fill("old disk");
    await dialog.getByText("Advanced").click();
    await dialog.getByRole("switch", { name: /^Encrypt copies/ }).uncheck();
    await dialog.getByLabel("Folder").last().fill(folder);
    await dialog.getByRole("button", { name: "Save" }).click();
    const locations = page.getByRole("table", { name: "Destinations" });
    await expect(locations).toContainText("1 unknown snapshot found here.");
    await locations.getByRole("link", { name: "Show list" }).click();
    const kept = page.getByRole("table", { name: "Kept beyond the rules" });
    await expect(kept).toContainText("Found in old disk");
    await page.getByRole("button", { name: "Release…" }).click();
    await dialog.getByRole("button", { name: "Release", exact: true }).click();
    await expect(kept).toBeHidden();

    // The marker of a rehearsal that has run for a while.
    const marker = path.join(folder, "snapkeep-destination.json");
    const own = JSON.parse(readFileSync(marker, "utf8"));
    writeFileSync(
      marker,
      JSON.stringify({ ...own, number: "99/rehearsal", home: "elsewhere", isCopy: true }),
    );
    await page.goto("/schedules");
    const note = kept.getByText("Another instance has used a destination").first();
    await expect(note).toBeVisible();
    await page.getByRole("button", { name: "Release…" }).click();
    await dialog.getByRole("button", { name: "Release", exact: true }).click();
    await expect(note).toBeHidden();

    const headers = { origin: new URL(page.url()).origin };
    await page.request.delete("/api/v1/snapshots/s-0123456789ab", { headers });
    await page.goto("/destinations");
    await page.getByRole("button", { name: "Actions for old disk" }).click();
    await page.getByRole("menuitem", { name: "Remove…" }).click();
    await dialog.getByRole("button", { name: "Remove old disk" }).click();
    await expect(page.getByText("No destinations yet")).toBeVisible();
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
