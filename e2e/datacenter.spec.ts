import type { Locator, Page } from "@playwright/test";
import { backgroundHeader } from "#core/platform/access/names.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { everyWidth, expectGoodLooks, expectGoodLooksOnPhone } from "./support/accessible.ts";
import { applyPlan, press, tabTo, takeCompared } from "./support/acts.ts";
import { partsOf } from "./support/datacenter-page.ts";
import { findDifferences } from "./support/differences-page.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { type Snapkeep, signUp, startSnapkeep } from "./support/snapkeep.ts";

// One datacenter, so `/` is its page. no-leader.spec.ts has the story of a lost leader.
test.describe.configure({ mode: "serial" });

const phone = { width: 390, height: 844 };

let consul: SingleServer;
let snapkeep: Snapkeep;
let page: Page;
let parts: ReturnType<typeof partsOf>;
let errors: string[] = [];
/** The last snapshot in which `shop/items/0` has its first value. */
let beforeAccident: string;

async function fill(folder: string, count: number): Promise<void> {
  for (let from = 0; from < count; from += 64) {
    const writes = Array.from({ length: Math.min(64, count - from) }, (_, at) => ({
      KV: { Verb: "set", Key: `${folder}${from + at}`, Value: btoa("first") },
    }));
    await callConsul(consul.target(), "PUT", "/v1/txn", writes);
  }
}
const remove = (prefix: string) => callConsul(consul.target(), "DELETE", `/v1/kv/${prefix}?recurse`);

test.beforeAll(async ({ browser }) => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startSnapkeep({ CONSUL_HTTP_ADDR: consul.server.httpAddress });
  const storageState = await signUp(snapkeep);
  page = await (await browser.newContext({ baseURL: snapkeep.baseUrl, storageState })).newPage();
  parts = partsOf(page);
  errors = watchConsole(page);
  await Promise.all([fill("payments/routes/", 30), fill("search/words/", 602), fill("shop/items/", 900)]);
});
test.beforeEach(() => page.setViewportSize({ width: 1440, height: 900 }));
test.afterEach(() => expect(errors, "errors in the browser's console").toEqual([]));
test.afterAll(async () => {
  await page?.context().close();
  await snapkeep?.stop();
  await consul?.stop();
});

test("the status isn't green while safeguards are missing, until an administrator marks them as not needed", async () => {
  await takeCompared(page, "first");
  await page.goto("/");
  await expect(parts.glyph).toHaveAttribute("data-tone", "warn");
  await expect(parts.facts.locator("[data-state=gap]")).toHaveCount(5);
  await expect(parts.facts.getByRole("button", { name: "Add destination…" })).toBeEnabled();
  await expect(parts.facts.getByRole("button", { name: "Run drill" })).toBeEnabled();
  await expect(parts.now).toContainText(/Leader .* staleness/);
  await expectGoodLooks(page, "a datacenter with gaps", everyWidth);

  await page.setViewportSize(phone);
  const top = async (part: Locator) => (await part.boundingBox())?.y ?? Number.NaN;
  await expect.poll(async () => (await top(parts.facts)) - (await top(parts.timeline))).toBeGreaterThan(0);
  for (let left = 4; left >= 0; left--) {
    await press(parts.facts.getByRole("button", { name: "Not needed…" }).first());
    await press(page.getByRole("button", { name: "Mark as not needed" }));
    await expect(page.getByRole("dialog")).toBeHidden();
    await expect(parts.facts.locator("[data-state=gap]")).toHaveCount(left);
  }
  await expect(parts.glyph).toHaveAttribute("data-tone", "good");
  await expectGoodLooksOnPhone(page, "a protected datacenter");
  await press(parts.facts.getByRole("button", { name: "All required safeguards are in place" }));
  await expect(parts.facts.getByRole("button", { name: "Require this safeguard" })).toHaveCount(5);
});

test("the checks of an open page don't count as activity of its session", async () => {
  const [check] = await Promise.all([page.waitForRequest(/\/check$/), page.goto("/")]);
  expect(check.headers()).toHaveProperty(backgroundHeader);
});

test("a folder deleted after the latest snapshot is named in the status, and one key press opens its plan", async () => {
  const session = await callConsul<{ ID: string }>(consul.target(), "PUT", "/v1/session/create", {});
  await callConsul(consul.target(), "PUT", `/v1/kv/deploy/locks/release-58?acquire=${session.ID}`, "x");
  beforeAccident = await takeCompared(page, "hourly");
  await page.goto("/");
  await expect(parts.glyph).toHaveAttribute("data-tone", "good");
  await Promise.all([remove("deploy/locks/"), remove("payments/routes/")]);
  await writeKey(consul.target(), "shop/items/0", "second");

  await expect(parts.headline).toContainText("dc1 lost payments/routes/");
  await expect(parts.glyph).toHaveAttribute("data-tone", "warn");
  await expect(parts.picked.getByRole("checkbox", { checked: true })).toHaveAccessibleName(
    "payments/routes/",
  );
  await expect(parts.facts.getByRole("listitem")).toContainText(Array(5).fill("not needed"));
  await expectGoodLooks(page, "a datacenter with a loss", everyWidth);
  await parts.now.getByRole("link", { name: "Show all losses" }).click();
  await expect(parts.timeline).toContainText(/\d open loss/);
  await parts.now.getByRole("link", { name: "Back to the full timeline" }).click();
  await expect(parts.timeline).toContainText("in the last 24 h");
  await press(parts.summary.getByRole("button", { name: "Restore 30 keys…" }));
  await expect(page.getByRole("main")).toContainText(beforeAccident);
  await applyPlan(page, "30 keys");
  const values = ["payments/routes/29", "shop/items/0", "deploy/locks/release-58"];
  expect(await Promise.all(values.map((key) => readKey(consul.target(), key)))).toEqual([
    "first",
    "second",
    null,
  ]);

  await page.keyboard.press("g");
  await page.keyboard.press("o");
  await expect(parts.glyph).toHaveAttribute("data-tone", "good");
  await expect(parts.timeline).toContainText("ops-primary restored 30");
  await expect(parts.timeline).toContainText("payments/routes/ was deleted, and exists again 30 keys");
  await expect(parts.timeline).not.toContainText(/keys are missing/);
  await parts.timeline.getByRole("button", { name: /exists again/ }).click();
  await expect(parts.picked).toContainText("may have written its defaults");
  await expect(parts.picked.getByRole("link", { name: "Review and undo…" })).toHaveAttribute(
    "href",
    new RegExp(`a=${beforeAccident}&.*datacenter=dc1$`),
  );
});

test("overwritten values are compared on request, and are restored from the history of their folder", async () => {
  // Snapkeep takes a snapshot some seconds after a restore, so the latest one may already have the new value.
  await page.goto(`/?snapshot=${beforeAccident}`);
  await parts.picked.getByRole("link", { name: "Compare with now" }).click();
  const differences = findDifferences(page);
  await expect(page.getByText("Select what to restore")).toBeVisible();
  await expect(page.getByRole("button", { name: "Restore…" })).toHaveAttribute("aria-disabled", "true");
  await differences.checkbox("shop/items/0").check();
  await differences.line("shop/items/0, Changed").click();
  await expect(differences.value).toContainText(/Removed: second.*Added: first/);
  await expect(page.getByRole("button", { name: "Restore 1 key…" })).toBeVisible();
});

test("recurring deletions leave the page green, and a loss among them has the same count everywhere", async () => {
  await fill("nomad/jobs/a", 2);
  await takeCompared(page, "");
  // The timeline needs twelve snapshots to count these deletions as background.
  for (const [old, next] of "ab bc cd de ef fg gh hi ij jk kl lm".split(" ")) {
    await Promise.all([remove(`nomad/jobs/${old}`), fill(`nomad/jobs/${next}`, 2)]);
    await takeCompared(page, "");
  }
  await page.goto("/");
  await expect(parts.glyph).toHaveAttribute("data-tone", "good");

  await Promise.all([remove("nomad/jobs/m"), remove("search/words/")]);
  const expectOneCount = async () => {
    for (const part of [parts.summary, parts.now, parts.picked]) await expect(part).toContainText("602 keys");
    const text = await page.locator("body").ariaSnapshot();
    expect(new Set(text.match(/\b6\d\d(?= (?:of \S+ )?keys)/g))).toEqual(new Set(["602"]));
  };
  await expectOneCount();
  await takeCompared(page, "after the loss");
  await expect(parts.timeline).toContainText("after the loss");
  await expectOneCount();
  await parts.picked.getByRole("button", { name: "Restore selected…" }).click();
  await expect(page.getByRole("heading", { name: "602 keys to create" })).toBeVisible();

  await page.setViewportSize(phone);
  await page.goto("/");
  await expectOneCount();
  await press(page.getByRole("button", { name: "Mark as intended…" }).first());
  await tabTo(page.getByLabel("Reason"));
  await page.keyboard.type("the search has moved");
  await press(page.getByRole("button", { name: "Mark as intended", exact: true }));
  await expect(parts.glyph).toHaveAttribute("data-tone", "good");
  await expect(page.getByText(/marked the deletion of .* as intended/).first()).toBeVisible();
});

test("a team marks its own folder of a loss as intended, and the other team's stays", async () => {
  await Promise.all(["billing", "orders", "web"].map((team) => fill(`config/prod/${team}/`, 12)));
  await takeCompared(page, "three teams");
  const removals = ["billing", "orders"].map((team) => ({
    KV: { Verb: "delete-tree", Key: `config/prod/${team}/` },
  }));
  await callConsul(consul.target(), "PUT", "/v1/txn", removals);
  await page.goto("/");
  await expect(parts.now).toContainText("24 keys in config/prod/billing/ and config/prod/orders/");
  const lossRow = parts.timeline.getByRole("listitem").filter({ hasText: "24 keys in config/prod/billing/" });
  await lossRow.getByRole("button", { name: "Mark as intended…" }).first().click();
  await page.getByLabel("Reason").fill("orders has moved");
  const mark = page.getByRole("button", { name: "Mark as intended", exact: true });
  await expect(mark).toBeDisabled();
  await page.getByRole("checkbox", { name: "config/prod/orders/ (12 keys)" }).check();
  await expectGoodLooks(page, "the folders of a loss");
  await mark.click();
  await expect(parts.now).toContainText("Deleted: config/prod/billing/.");
  await expect(parts.timeline).toContainText("marked the deletion of config/prod/orders/ as intended");
  await fill("config/prod/billing/", 12);
  await takeCompared(page, "billing is back");
  await expect(parts.now).not.toContainText("billing");
});

test("after all keys were deleted and a snapshot was taken, the page is red and offers the last complete snapshot", async () => {
  const full = await takeCompared(page, "full");
  await remove("");
  const empty = await takeCompared(page, "empty");
  await page.setViewportSize(phone);
  await page.goto("/restores/new");
  await expect(parts.headline).toContainText(
    "dc1 lost 954 keys in shop/items/, payments/routes/ and config/prod/",
  );
  await expect(parts.glyph).toHaveAttribute("data-tone", "bad");
  const everything = parts.picked.getByRole("link", { name: "Restore everything…" });
  await expect(everything).toHaveAttribute("href", `/restores/new?snapshot=${full}`);
  await expectGoodLooksOnPhone(page, "an emptied datacenter");

  await tabTo(parts.timeline.getByRole("radio").first());
  await page.keyboard.press("Space");
  await expect(everything).toHaveAttribute("href", `/restores/new?snapshot=${empty}`);
  await page.keyboard.press("ArrowDown");
  await expect(everything).toHaveAttribute("href", `/restores/new?snapshot=${full}`);
  await press(everything);
  await expect(page).toHaveURL(new RegExp(`snapshot=${full}&.*preflight=p-`));
});
