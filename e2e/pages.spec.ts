import { readdirSync } from "node:fs";
import path from "node:path";
import type { Browser, BrowserContextOptions, Page } from "@playwright/test";
import type { ScheduleList } from "#core/backup/schedules/contract.ts";
import type { AuditPage } from "#core/platform/audit/contract.ts";
import type { PreflightView } from "#core/restore/full/contract.ts";
import { type ConsulTarget, callConsul, writeKey } from "#testing/consul-http.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { ended, send, stored, take } from "./support/acts.ts";
import { closeContextOf, expect, test, watchConsole } from "./support/fixtures.ts";
import { admin, signUp, startSnapkeep } from "./support/snapkeep.ts";

/** Pages must send no requests in this period after they have loaded. The test skips it instead of waiting. */
const quietMs = 5_000;

type Ids = Record<"snapshot" | "restore" | "preflight" | "recovery" | "drill" | "comparison", string>;
/** The end of the address, and the expected text. */
type Row = { address: string | ((ids: Ids) => string); says: string };

/** Every page of the console, by its folder. This test fails if a new one is missing here. */
const pages: Record<string, Row> = {
  "": { address: "", says: "Last 7 days" },
  access: { address: "access", says: "ops-primary" },
  account: { address: "account", says: "this session" },
  alerts: { address: "alerts", says: "Notification channels" },
  "alerts/history": { address: "alerts/history", says: "Recently resolved" },
  "api-reference": { address: "api-reference", says: "List snapshots, by default newest first" },
  audit: { address: "audit", says: "took a snapshot" },
  clusters: { address: "clusters", says: "environment" },
  comparisons: {
    address: ({ snapshot, comparison }) => `comparisons?a=${snapshot}&b=live&id=${comparison}`,
    says: "without/",
  },
  "datacenters/[cluster]/[datacenter]": {
    address: "datacenters/c-environment/dc1",
    says: "Restore everything…",
  },
  destinations: { address: "destinations", says: "No destinations yet" },
  "destinations/copies": { address: "destinations/copies", says: "No copies yet" },
  drills: { address: "drills", says: "dc1" },
  "drills/[id]": { address: ({ drill }) => `drills/${drill}`, says: "Consul version used for the drill" },
  folders: { address: "folders", says: "You have no folders" },
  "recoveries/[id]": {
    address: ({ recovery: partialRestore }) => `recoveries/${partialRestore}`,
    says: "read/without/scripts",
  },
  restores: { address: "restores", says: "restored everything" },
  "restores/[id]": { address: ({ restore }) => `restores/${restore}`, says: "Accepted warnings" },
  "restores/new": {
    address: ({ snapshot, preflight }) => `restores/new?snapshot=${snapshot}&preflight=${preflight}`,
    says: "Type dc1 to confirm",
  },
  schedules: { address: "schedules", says: "Daily at 03:00" },
  "schedules/runs": { address: "schedules/runs", says: "Scheduled runs" },
  snapshots: { address: "snapshots", says: "read without scripts" },
  "snapshots/[id]": { address: ({ snapshot }) => `snapshots/${snapshot}`, says: "read/" },
  "snapshots/[id]/restore": {
    address: ({ snapshot }) => `snapshots/${snapshot}/restore`,
    says: "Individual keys",
  },
};

/** Contents that a page shows at another address. */
const parts: Record<string, Row> = {
  "second step of the setup": { address: "setup", says: "from CONSUL_HTTP_ADDR" },
  charts: { address: "snapshots", says: "Archive size" },
  "snapshot details": { address: ({ snapshot }) => `snapshots/${snapshot}?tab=details`, says: "Taken by" },
  "key history": {
    address: "datacenters/c-environment/dc1?key=read/without/scripts",
    says: "Select a version",
  },
  "record table": { address: ({ snapshot }) => `snapshots/${snapshot}?records=node`, says: "ModifyIndex" },
  "key search": { address: ({ snapshot }) => `snapshots/${snapshot}?pattern=read/`, says: "scripts" },
};

/**
 * Pages that start an operation and show its result. The response of their action contains everything. Without scripts
 * they start nothing, and show `before`.
 */
const starting: Record<string, Row & { before: string }> = {
  "restores/new": {
    address: ({ snapshot }) => `restores/new?snapshot=${snapshot}`,
    before: "A restore replaces all data in dc1",
    says: "Type dc1 to confirm",
  },
  comparisons: {
    address: ({ snapshot }) => `comparisons?a=${snapshot}&b=live`,
    before: "compared with",
    says: "Nothing has changed since",
  },
};

test("every page can be read without scripts, and comes with all of its data", { tag: "@long" }, async ({
  browser,
  world: { dc1 },
}) => {
  // It loads each of about 35 pages twice.
  test.slow();
  const folders = readdirSync("app/(console)", { recursive: true, encoding: "utf8" })
    .filter((file) => path.basename(file) === "page.tsx")
    .map((file) => path.dirname(file).replace(/^\.$/, ""));
  expect(folders.sort()).toEqual(Object.keys(pages).sort());

  // A drill starts a Consul of its own, which the tests' shared Snapkeep doesn't find.
  const snapkeep = await startSnapkeep({
    CONSUL_HTTP_ADDR: dc1.httpAddress,
    CONSUL_HTTP_TOKEN: dc1.token ?? "",
    CONSUL_BIN: process.env.CONSUL_BIN ?? "consul",
    // So that the result doesn't depend on the speed of this host.
    SNAPKEEP_PAGE_WAIT_MS: "60000",
  });
  const user = { baseURL: snapkeep.baseUrl, storageState: await signUp(snapkeep) };
  const plain = await browser.newContext({ ...user, javaScriptEnabled: false });
  const reader = await plain.newPage();
  const ids = await makeOneOfEach(reader, dc1);
  const main = reader.getByRole("main");
  // If background work changes data meanwhile, a page is right to load it again. So each page gets several tries.
  const expectNoRequests = (target: string, says: string) =>
    expect(async () => {
      expect(await askedAfterLoad(browser, user, target, says), target).toEqual([]);
    }).toPass({ timeout: 120_000 });

  for (const [folder, { address, says }] of Object.entries({ ...pages, ...parts })) {
    await reader.goto(addressOf(address, ids));
    await expect(main, folder).toContainText(says);
    expect(await main.locator("[aria-busy=true]").count(), folder).toBe(0);
    expect(await textForScripts(reader), folder).toBe("");
    await expectNoRequests(addressOf(address, ids), says);
  }

  const ownEntries = async () =>
    (await stored<AuditPage>(reader, `/api/v1/audit?actor=${admin.username}`)).rows;
  const entries = await ownEntries();
  for (const [folder, { address, before }] of Object.entries(starting)) {
    await reader.goto(addressOf(address, ids));
    await expect(main, folder).toContainText(before);
    expect(await ownEntries(), folder).toEqual(entries);
  }
  // These come last, because an operation can write its entry after its page was closed.
  for (const { address, says } of Object.values(starting))
    await expectNoRequests(addressOf(address, ids), says);
  await plain.close();
  await snapkeep.stop();
});

test("the setup and the sign-in can be read without scripts, and request no data", async ({ browser }) => {
  const snapkeep = await startSnapkeep();
  const reader = await browser.newPage({ baseURL: snapkeep.baseUrl, javaScriptEnabled: false });
  const expectComplete = async (address: string, field: string) => {
    await reader.goto(address);
    await expect(reader.getByLabel(field), address).toBeVisible();
    expect(await askedAfterLoad(browser, { baseURL: snapkeep.baseUrl }, address, field), address).toEqual([]);
  };
  await expectComplete("/setup", "Setup token");
  await signUp(snapkeep);
  await expectComplete("/sign-in", "Username");
  await reader.close();
  await snapkeep.stop();
});

test("a page doesn't wait for Consul, and gets the rest when Consul responds", async ({
  browser,
  world: { dc1 },
}) => {
  const proxy = await startFaultProxy({ target: dc1.httpAddress });
  await proxy.hold("answer");
  const snapkeep = await startSnapkeep({
    CONSUL_HTTP_ADDR: proxy.address,
    CONSUL_HTTP_TOKEN: dc1.token ?? "",
  });
  const user = { baseURL: snapkeep.baseUrl, storageState: await signUp(snapkeep) };
  const reader = await browser.newPage({ ...user, javaScriptEnabled: false });
  await reader.goto("/");
  await expect(reader.getByRole("link", { name: "Snapshots" }).first()).toBeVisible();
  await expect(reader.getByRole("main").getByRole("heading", { level: 1 })).toBeAttached();

  const page = await browser.newPage(user);
  await page.goto("/");
  await proxy.clear();
  await expect(page.getByRole("main")).toContainText("dc1");
  await expect(page.getByRole("main").locator("[aria-busy=true]")).toHaveCount(0);
  await reader.close();
  await page.close();
  await snapkeep.stop();
  await proxy.stop();
});

const addressOf = (address: Row["address"], ids: Ids): string =>
  `/${typeof address === "string" ? address : address(ids)}`;

/** React sends the content of a `<Suspense>` hidden, and a script shows it. */
const textForScripts = async (reader: Page): Promise<string> =>
  (await reader.locator("[hidden][id^='S:']").allTextContents()).join("");

/** The requests of a page to the JSON API, until it shows `says` and its clock has run on for a while. */
async function askedAfterLoad(
  browser: Browser,
  visitor: BrowserContextOptions,
  address: string,
  says: string,
): Promise<string[]> {
  // A new one each time, because its clock stays ahead of the server's.
  const page = await (await browser.newContext(visitor)).newPage();
  const errors = watchConsole(page);
  const paths: string[] = [];
  page.on("request", (request) => paths.push(new URL(request.url()).pathname));
  try {
    await page.clock.install();
    // The console opens its stream of changes when its scripts run.
    const hasStarted =
      visitor.storageState === undefined || address === "/setup"
        ? null
        : page.waitForResponse("**/stream/changes?*");
    await Promise.all([page.goto(address, { waitUntil: "networkidle" }), hasStarted]);
    await expect(page.locator("body"), address).toContainText(says);
    await page.clock.runFor(quietMs);
    // All earlier requests have been reported when this one is answered.
    await page.evaluate(() => fetch("/healthz").then(({ ok }) => ok));
    expect(errors, "errors in the browser's console").toEqual([]);
    // The page of a datacenter and the audit log ask for checks, which rendering them must not start.
    // On a slow host, the frame already asks whether Snapkeep still responds.
    // A comparison opens its first value, which is audited and therefore never read in advance.
    const expected = /\/(check|chain|session|comparisons\/[^/]+\/value)$/;
    return paths.filter((one) => one.startsWith("/api/v1/") && !expected.test(one));
  } finally {
    await closeContextOf(page);
  }
}

/** Creates an object for every detail page. */
async function makeOneOfEach(page: Page, dc1: ConsulTarget): Promise<Ids> {
  // A key is removed between two snapshots, and stays away.
  await writeKey(dc1, "removed/for/good", "1");
  await take(page, { datacenter: "dc1" });
  await callConsul(dc1, "DELETE", "/v1/kv/removed/for/good");
  const key = "read/without/scripts";
  await writeKey(dc1, key, "before");
  // A plan of one key would request its value.
  await writeKey(dc1, "read/without/values", "same");
  const snapshotId = await take(page, { datacenter: "dc1", note: "read without scripts" });
  await writeKey(dc1, key, "after");
  const { places: datacenters } = await stored<ScheduleList>(page, "/api/v1/schedules");
  const clusterId = datacenters[0]?.clusterId ?? "";
  const into = { snapshotId, clusterId, datacenter: "dc1" };

  await send(page, "put", "/schedules", { clusterId, cron: "0 3 * * *" });
  const selections = [{ prefix: "read/without/" }];
  const partialRestore = await send<{ id: string }>(page, "post", "/recoveries", { ...into, selections });
  await ended(page, `/recoveries/${partialRestore.id}`);
  const drill = await send<{ id: string }>(page, "post", "/drills", { snapshotId });
  await ended(page, `/drills/${drill.id}`);

  const comparison = await send<{ id: string }>(page, "post", "/comparisons", {
    a: { snapshotId },
    b: { clusterId, datacenter: "dc1" },
  });
  await ended(page, `/comparisons/${comparison.id}`);
  const preflight = await send<{ id: string }>(page, "post", "/restores/preflights", into);
  const { lines } = await ended<PreflightView>(page, `/restores/preflights/${preflight.id}`);
  const restore = await send<{ id: string }>(page, "post", "/restores", {
    ...into,
    preflightId: preflight.id,
    accepted: lines.filter(({ result }) => result === "warning").map(({ name }) => name),
    confirmDatacenter: "dc1",
    reason: "a page to read",
  });
  await ended(page, `/restores/${restore.id}`);
  await send(page, "post", `/restores/${restore.id}/finish`, {});
  const unusedPreflight = await send<{ id: string }>(page, "post", "/restores/preflights", into);
  await ended(page, `/restores/preflights/${unusedPreflight.id}`);
  return {
    snapshot: snapshotId,
    restore: restore.id,
    preflight: unusedPreflight.id,
    recovery: partialRestore.id,
    drill: drill.id,
    comparison: comparison.id,
  };
}
