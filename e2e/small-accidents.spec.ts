// All teams keep their settings below one folder, so only the user knows whose keys are whose.
import type { Page } from "@playwright/test";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { takeCompared } from "./support/acts.ts";
import { dc1Page, partsOf } from "./support/datacenter-page.ts";
import { findDifferences } from "./support/differences-page.ts";
import { expect, test } from "./support/fixtures.ts";
import { type Snapkeep, signUp, startSnapkeep } from "./support/snapkeep.ts";

test.describe.configure({ mode: "serial" });

let consul: SingleServer;
let snapkeep: Snapkeep;
let page: Page;

test.beforeAll(async ({ browser }) => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startSnapkeep({ CONSUL_HTTP_ADDR: consul.server.httpAddress });
  const storageState = await signUp(snapkeep);
  page = await (await browser.newContext({ baseURL: snapkeep.baseUrl, storageState })).newPage();
});
test.afterAll(async () => {
  await page?.context().close();
  await snapkeep?.stop();
  await consul?.stop();
});

/** Values by key. null deletes it. */
type Writes = Record<string, string | null>;
type Accident = { writes: Writes; hotfix?: Writes; isInSnapshot: boolean };

const settings: Writes = { ttl: "good", size: "good", pool: "good" };
const accidents: [string, Accident][] = [
  ["an overwritten key", { writes: { ttl: "bad" }, isInSnapshot: true }],
  ["a deleted key", { writes: { ttl: null }, isInSnapshot: true }],
  ["an added key", { writes: { flag: "bad" }, isInSnapshot: true }],
  ["a renamed key", { writes: { ttl: null, timeout: "good" }, isInSnapshot: true }],
  [
    "a deploy with a hotfix",
    { writes: { ttl: "bad", pool: "bad" }, hotfix: { pool: "fix" }, isInSnapshot: true },
  ],
  [
    "a deletion with a hotfix",
    { writes: { ttl: null, size: "" }, hotfix: { ttl: "fix" }, isInSnapshot: true },
  ],
  ["an overwritten key", { writes: { ttl: "bad" }, isInSnapshot: false }],
  ["a deleted key", { writes: { ttl: null }, isInSnapshot: false }],
  ["an added key", { writes: { flag: "bad" }, isInSnapshot: false }],
  ["a deploy that also deletes", { writes: { ttl: "bad", size: null }, isInSnapshot: false }],
];

async function write(folder: string, writes: Writes): Promise<void> {
  for (const [name, value] of Object.entries(writes))
    if (value === null) await callConsul(consul.target(), "DELETE", `/v1/kv/${folder}${name}`);
    else await writeKey(consul.target(), `${folder}${name}`, value);
}

for (const [number, [name, { writes, hotfix = {}, isInSnapshot }]] of accidents.entries()) {
  test(`only the user selects the keys of ${name}, ${isInSnapshot ? "after" : "before"} the next snapshot`, {
    tag: "@long",
  }, async () => {
    const app = `config/prod/shop-${"abcdefghij"[number]}/`;
    const otherApp = `config/prod/billing-${"abcdefghij"[number]}/`;
    await write(app, settings);
    await write(otherApp, { password: "old" });
    await takeCompared(page, "before");
    await write(otherApp, { password: "rotated" });
    if (isInSnapshot) await write(app, writes);
    await takeCompared(page, `change ${number}`);
    await write(app, isInSnapshot ? hotfix : writes);

    const { timeline, picked } = partsOf(page);
    const { tree, checkbox } = findDifferences(page);
    await page.goto(dc1Page);
    await expect(picked.getByRole("link", { name: "Compare with now" })).toBeVisible();
    await expect(picked.getByText("Review and undo…")).toBeHidden();
    if (isInSnapshot) {
      await timeline
        .getByRole("listitem")
        .filter({ hasText: `change ${number}` })
        .getByRole("radio")
        .click();
      await picked.getByRole("link", { name: "Review and undo…" }).click();
    } else await timeline.getByRole("link", { name: "Compare with the latest snapshot" }).click();
    await expect(page.getByText("Select what to restore")).toBeVisible();
    await expect(tree.getByRole("treeitem", { checked: true })).toHaveCount(0);

    for (const key of Object.keys(writes)) if (!(key in hotfix)) await checkbox(`${app}${key}`).check();
    await page.getByRole("button", { name: /^(Restore|Delete) \d key.*…$/ }).click();
    await page.getByLabel("Reason").fill("a small accident");
    await page.getByRole("button", { name: / in dc1$/ }).click();
    const wanted = { flag: null, timeout: null, ...settings, ...hotfix };
    const readValues = () =>
      Promise.all(Object.keys(wanted).map((key) => readKey(consul.target(), `${app}${key}`)));
    await expect.poll(readValues).toEqual(Object.values(wanted));
    expect(await readKey(consul.target(), `${otherApp}password`)).toBe("rotated");
  });
}
