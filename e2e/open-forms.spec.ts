import type { Page } from "@playwright/test";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { expectGoodLooks } from "./support/accessible.ts";
import { chooseAction, moreAction, send, stored, take } from "./support/acts.ts";
import { expect, test } from "./support/fixtures.ts";
import { type Snapkeep, signUp, startSnapkeep } from "./support/snapkeep.ts";
import { signInAs } from "./support/users.ts";

let snapkeep: Snapkeep;
let servers: [SingleServer, SingleServer];
let mine: Page;
let theirs: Page;
let clusterId: string;
let snapshotId: string;

test.beforeAll(async ({ browser }) => {
  servers = await Promise.all([startConsulServer({ dev: true }), startConsulServer({ dev: true })]);
  const address = servers[1].server.httpAddress;
  snapkeep = await startSnapkeep({ CONSUL_HTTP_ADDR: servers[0].server.httpAddress });
  const context = await browser.newContext({
    baseURL: snapkeep.baseUrl,
    storageState: await signUp(snapkeep),
  });
  [mine, theirs] = [await context.newPage(), await context.newPage()];
  await signInAs(snapkeep, "oncall", ["--role", "restorer"]);
  await send(mine, "put", "/destinations", {
    encryption: "none",
    name: "shelf",
    config: { kind: "folder", path: makeTempFolder("snapkeep-shelf-") },
  });
  snapshotId = await take(mine, { datacenter: "dc1" });
  await send(mine, "put", "/alerts/channels", {
    name: "chat",
    enabled: false,
    config: { kind: "slack", url: address },
  });
  clusterId = (
    await send<{ id: string }>(mine, "post", "/clusters", { name: "staging", addresses: [address] })
  ).id;
});
test.afterAll(async () => {
  await mine?.context().close();
  await Promise.all([snapkeep?.stop(), ...servers.map((server) => server.stop())]);
});

type Step = (page: Page) => Promise<unknown>;
/** A change in a form, and how to see that the form has it. */
type Edit = { make: Step; check: Step };

const field = (page: Page, label: string) => page.getByRole("dialog").getByLabel(label, { exact: true });
const select = (page: Page, name: string) => page.getByRole("combobox", { name, exact: true });
const typing = (label: string, text: string): Edit => ({
  make: (page) => field(page, label).fill(text),
  check: (page) => expect(field(page, label)).toHaveValue(new RegExp(`^${text}$`, "m")),
});
const choosing = (label: string, option: RegExp): Edit => ({
  async make(page) {
    await select(page, label).click();
    await page.getByRole("option", { name: option }).click();
  },
  check: (page) => expect(select(page, label)).toHaveValue(option),
});
const turningOn = (name: RegExp): Edit => ({
  make: (page) => page.getByRole("switch", { name }).click(),
  check: (page) => expect(page.getByRole("switch", { name })).toBeChecked(),
});
const inTab = (name: string, { make, check }: Edit): Edit => {
  const openTab: Step = (page) => page.getByRole("tab", { name }).click();
  return {
    make: (page) => openTab(page).then(() => make(page)),
    check: (page) => openTab(page).then(() => check(page)),
  };
};
const fromMenu =
  (path: string, name: string, item: string): Step =>
  async (page) => {
    await page.goto(path);
    await page.getByRole("button", { name: `Actions for ${name}` }).click();
    await page.getByRole("menuitem", { name: item }).click();
  };
const expectRoles: Step = async (page) => {
  const roles = () =>
    page
      .getByRole("combobox", { name: /^Role/ })
      .evaluateAll((inputs: HTMLInputElement[]) => inputs.map(({ value }) => value).sort());
  await expect.poll(roles).toEqual(["auditor", "viewer"]);
};
const save: Step = (page) => page.getByRole("button", { name: /^(Save|Save note|Change roles)$/ }).click();

const forms: [name: string, open: Step, theirEdit: Edit, myEdit: Edit][] = [
  [
    "roles",
    fromMenu("/access", "oncall", "Change roles"),
    { ...choosing("Role 1", /^viewer/), check: expectRoles },
    {
      async make(page) {
        await page.getByRole("button", { name: "Add role" }).click();
        await choosing("Role 2", /^auditor/).make(page);
      },
      check: expectRoles,
    },
  ],
  [
    "the sign-in policy",
    async (page) => {
      await page.goto("/access?tab=sign-in");
      await page.getByRole("button", { name: "Change policy…" }).click();
    },
    choosing("Sign out idle users", /After 30/),
    choosing("Ask again before sensitive actions", /After 4/),
  ],
  [
    "a cluster",
    (page) => page.goto(`/clusters?edit=${clusterId}`),
    typing("Watched folders", "theirs/"),
    typing("Watched folders", "mine/"),
  ],
  [
    "the environment's cluster",
    (page) => page.goto("/clusters?edit=c-environment"),
    typing("Watched folders", "theirs/"),
    typing("Alert when records are removed", "70%"),
  ],
  [
    "a channel",
    fromMenu("/alerts", "chat", "Edit…"),
    choosing("Severity", /^All alerts/),
    typing("Name", "chat room"),
  ],
  [
    "a destination",
    async (page) => {
      await fromMenu("/destinations", "shelf", "Edit…")(page);
      await page
        .getByRole("dialog")
        .locator("details")
        .evaluate((fold) => fold.setAttribute("open", ""));
    },
    turningOn(/^Import snapshots/),
    typing("Name", "shelf two"),
  ],
  [
    "schedule, retention and drills",
    (page) => page.goto("/schedules?edit=schedule&clusterId=c-environment&datacenter=dc1"),
    turningOn(/^Take snapshots automatically/),
    inTab("Restore drills", turningOn(/^Run restore drills/)),
  ],
];

for (const [name, open, theirEdit, myEdit] of forms)
  test(`the form for ${name}, opened twice, keeps both changes`, async () => {
    await Promise.all([open(mine), open(theirs)]);
    await myEdit.make(mine);
    await theirEdit.make(theirs);
    await save(theirs);
    await expect(theirs.getByRole("dialog")).toBeHidden();
    await save(mine);
    await expect(mine.getByText("changed while the form was open")).toBeVisible();
    await save(mine);
    await expect(mine.getByRole("dialog")).toBeHidden();
    await open(theirs);
    await theirEdit.check(theirs);
    await myEdit.check(theirs);
  });

test("a note that someone else has written meanwhile isn't overwritten without a warning", async () => {
  for (const [note, page] of Object.entries({ mine, theirs })) {
    await page.goto(`/snapshots/${snapshotId}`);
    await chooseAction(page, "Add note");
    await page.getByRole("textbox", { name: "Note" }).fill(note);
  }
  await save(theirs);
  await expect(await moreAction(theirs, "Edit note")).toBeVisible();
  await save(mine);
  await expect(mine.getByText("note: none → theirs")).toBeVisible();
  expect(await stored(mine, `/api/v1/snapshots/${snapshotId}`)).toMatchObject({ note: "theirs" });
});

test("the dialog for deleting a snapshot names the copy that stays, and links to it", async () => {
  await mine.goto(`/snapshots?q=${snapshotId}`);
  await mine.getByRole("button", { name: /^Actions for/ }).click();
  await mine.getByRole("menuitem", { name: "Delete…" }).click();
  const dialog = mine.getByRole("dialog");
  await expect(dialog).toContainText(/1 copy stays in shelf.*can bring the snapshot back/);
  await expect(dialog).not.toContainText(/permanently|undone/);
  await expectGoodLooks(mine, "deleting a snapshot with a copy");
  await dialog.getByRole("link", { name: "1 copy" }).click();
  await expect(mine.getByRole("table", { name: "Copies" })).toContainText("shelf");
});
