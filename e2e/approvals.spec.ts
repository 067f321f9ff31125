import type { ApprovalList } from "#core/platform/approvals/contract.ts";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { expectGoodLooks, laptop } from "./support/accessible.ts";
import { send, stored, take } from "./support/acts.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { signInAs } from "./support/users.ts";

test("a restore that needs an approval waits for another user, and both see its progress", async ({
  browser,
  page,
  world,
}) => {
  const key = "checkout/config/guarded";
  await writeKey(world.dc1, key, "before");
  const id = await take(page, { datacenter: "dc1", note: "for two" });
  await callConsul(world.dc1, "DELETE", `/v1/kv/${key}`);
  const { id: clusterId } = await send<{ id: string }>(page, "post", "/clusters", {
    name: "guarded",
    addresses: [world.dc1.httpAddress],
    token: world.federation.managementToken ?? "",
    restoreApproval: "second-person",
  });
  const into = { snapshotId: id, clusterId, datacenter: "dc1" };
  const { id: preflightId } = await send<{ id: string }>(page, "post", "/restores/preflights", into);

  const formUrl = `/restores/new?snapshot=${id}&preflight=${preflightId}`;
  await page.goto(formUrl);
  await expect(page.getByText(/no blockers/).first()).toBeVisible();
  await expect(page.getByText(/Someone else must approve/).first()).toBeVisible();
  // The same servers under another name go back in time.
  await expect(page.getByRole("main")).toContainText("has a server with the same ID and address");
  await expect(page.getByRole("main")).not.toContainText("live hosts");
  const boxes = page.getByRole("group", { name: "Warnings to accept" }).getByRole("checkbox");
  // The sessions in the snapshot cause at least one.
  await expect(boxes).not.toHaveCount(0);
  for (const height of [laptop.height, 640, 560]) {
    await page.setViewportSize({ ...laptop, height });
    const box = await boxes.boundingBox();
    const button = await page.getByRole("button", { name: "Request approval" }).boundingBox();
    expect(button?.y, `the button is below the checkbox at ${height} px`).toBeGreaterThan(
      (box?.y ?? Number.NaN) + 16,
    );
  }
  await page.setViewportSize(laptop);
  for (const box of await boxes.all()) await box.check();
  await page.getByLabel("Reason").fill("CHG-4821");
  await page.getByLabel(/^Type .* to confirm$/).fill("guarded/dc1");
  await page.getByRole("button", { name: "Request approval" }).click();
  await page.waitForURL(/\/restores\/r-/);
  // The address of the form now leads to the request.
  await page.goto(formUrl);
  await expect(page.getByRole("heading", { name: "You requested this restore" })).toBeVisible();
  await expect(page.getByRole("button", { name: "Withdraw request" })).toBeVisible();
  const approve = /^Approve: restore guarded\/dc1 to /;
  await expect(page.getByRole("button", { name: approve })).toHaveCount(0);
  expect(await readKey(world.dc1, key)).toBeNull();

  const storageState = await signInAs(world.snapkeep, "ops-second", ["--role", "restorer"]);
  const context = await browser.newContext({ baseURL: world.snapkeep.baseUrl, storageState });
  const second = await context.newPage();
  const errors = watchConsole(second);
  await second.goto("/");
  await expect(second.getByText("ops-primary wants to restore guarded/dc1.")).toBeVisible();
  await second.getByRole("link", { name: "Review…" }).click();
  await expect(second.getByRole("region", { name: "Request" })).toContainText(
    /ops-primary requested this restore.*CHG-4821/,
  );
  await expect(second.getByRole("list", { name: "Preflight checks" })).toContainText(
    "Warning accepted by ops-primary",
  );
  await expectGoodLooks(second, "the request for a full restore");
  await second.getByRole("button", { name: approve }).click();

  // The requester's page continues without a reload.
  for (const one of [second, page])
    await expect(one.getByRole("heading", { name: /^guarded\/dc1 was restored to / })).toBeVisible();
  expect(await readKey(world.dc1, key)).toBe("before");
  const restoreId = new URL(page.url()).pathname.split("/").at(-1) ?? "";
  const detail = await stored<RestoreDetail>(page, `/api/v1/restores/${restoreId}`);
  expect(detail).toMatchObject({ state: "succeeded", approval: { state: "approved", byName: "ops-second" } });
  await second.getByRole("button", { name: "End monitoring" }).click();
  await expect(page.getByRole("button", { name: "End monitoring" })).toHaveCount(0);
  await second.goto(formUrl);
  await second.getByText("Details", { exact: true }).click();
  await second.getByRole("button", { name: "Show the preflight" }).click();
  await expect(second.getByRole("list", { name: "Keys that change" })).toContainText(key);
  expect(errors).toEqual([]);
  await context.close();
  // Other tests of this worker select datacenters by name.
  const headers = { origin: world.snapkeep.baseUrl };
  const removed = await page.request.delete(`/api/v1/clusters/${clusterId}`, { headers });
  expect(removed.status(), await removed.text()).toBe(200);
});

test("a partial restore of an ACL policy waits for an approval, and is applied when it is approved", async ({
  browser,
  page,
  world,
}) => {
  const headers = { origin: world.snapkeep.baseUrl };
  const policy = await callConsul<{ ID: string }>(world.dc1, "PUT", "/v1/acl/policy", {
    Name: "for-two",
    Rules: 'key_prefix "two/" { policy = "read" }',
  });
  const snapshotId = await take(page, { datacenter: "dc1", note: "with a policy" });
  await callConsul(world.dc1, "DELETE", `/v1/acl/policy/${policy.ID}`);
  const post = (path: string, data: object) => send<{ id: string }>(page, "post", path, data);
  const { id: clusterId } = await post("/clusters", {
    name: "half-guarded",
    addresses: [world.dc1.httpAddress],
    token: world.federation.managementToken ?? "",
    restoreApproval: "second-person",
  });
  const selections = [{ kind: "acl-policy", identity: policy.ID }];
  const { id } = await post("/recoveries", { snapshotId, clusterId, datacenter: "dc1", selections });

  await page.goto(`/recoveries/${id}`);
  await expect(page.getByText("This plan can change ACL records", { exact: false })).toBeVisible();
  async function requestApproval(): Promise<void> {
    await page.getByLabel("Reason").fill("CHG-4822");
    await page.getByRole("checkbox", { name: /^I want to copy data from \S+\/dc1/ }).click();
    await page.getByRole("button", { name: "Request approval" }).click();
  }
  await requestApproval();
  await expect(page.getByRole("heading", { name: "You requested this restore" })).toBeVisible();
  await expect(page.getByRole("button", { name: "Copy link" })).toBeVisible();
  await expect(page.getByRole("button", { name: /^Approve/ })).toHaveCount(0);
  await expect(page.getByRole("textbox", { name: "Reason" })).toHaveCount(0);

  const storageState = await signInAs(world.snapkeep, "ops-policy", ["--role", "restorer"]);
  const context = await browser.newContext({ baseURL: world.snapkeep.baseUrl, storageState });
  const second = await context.newPage();
  await second.goto("/");
  await expect(
    second.getByText(/ops-primary requested a partial restore of half-guarded.*CHG-4822/),
  ).toBeVisible();
  await expect(second.getByRole("button", { name: /^Approve/ })).toHaveCount(0);
  await expect
    .poll(async () => JSON.stringify(await stored(second, "/api/v1/verdicts")), "the request's alert")
    .toContain("A change is waiting for approval.");
  for (const one of [second, page]) await one.goto("/");
  await expect(page.getByText("A change is waiting for approval.")).toBeVisible();
  await expect(second.getByRole("link", { name: "Review…" })).toBeVisible();
  await expect(second.getByText("A change is waiting for approval.")).toHaveCount(0);
  for (const one of [second, page]) await one.goto("/restores");
  const waitingIn = (one: typeof page) => one.getByRole("region", { name: "Waiting for approval" });
  await expect(waitingIn(page)).toContainText("Someone else must approve");
  await expect(waitingIn(second)).toContainText(/ops-primary asked to restore 1 ACL policy.*CHG-4822/);
  await expectGoodLooks(second, "the list of restores with a request");
  await waitingIn(second)
    .getByRole("link", { name: /^Review the restore/ })
    .click();
  const request = second.getByRole("region", { name: "Request" });
  await expect(request).toContainText(
    /ops-primary requested this restore.*CHG-4822.*accepted by ops-primary/,
  );
  await second.getByRole("button", { name: /^ACL policy for-two/ }).click();
  await expect(second.getByRole("region", { name: "Plan" })).toContainText('key_prefix "two/"');
  await expectGoodLooks(second, "the request for a partial restore");

  const other = await post("/recoveries", { snapshotId, clusterId, datacenter: "dc1", selections });
  await page.goto(`/recoveries/${other.id}`);
  await requestApproval();
  await page.getByRole("button", { name: "Withdraw request" }).click();
  await requestApproval();
  await expect(page.getByRole("button", { name: "Withdraw request" })).toBeVisible();
  await second.goto(`/recoveries/${other.id}`);
  await second.getByRole("button", { name: "Decline…" }).click();
  await second.getByRole("dialog").getByLabel("Reason").fill("one request is enough");
  await second.getByRole("dialog").getByRole("button", { name: "Decline", exact: true }).click();
  await expect(page.getByText(/^Declined by ops-policy, .*Reason: one request is enough$/)).toBeVisible();
  await expect(page.getByRole("region", { name: "Plan" })).toContainText("Nothing was written.");

  for (const one of [second, page]) await one.goto(`/recoveries/${id}`);
  await second.getByRole("button", { name: "Approve and restore 1 record" }).click();
  for (const one of [second, page])
    await expect(one.getByRole("heading", { name: /restored in/ })).toBeVisible();
  await expect(request).toContainText(/ops-primary requested this restore.*CHG-4822.*Approved by ops-policy/);
  // Consul creates it with a new ID.
  await callConsul(world.dc1, "GET", "/v1/acl/policy/name/for-two");
  await context.close();
  expect((await page.request.delete(`/api/v1/clusters/${clusterId}`, { headers })).status()).toBe(200);
});

test("the pages of clusters, destinations and channels say that a weaker setting waits for approval", async ({
  page,
  world,
}) => {
  const { id: clusterId } = await send<{ id: string }>(page, "post", "/clusters", {
    name: "watched",
    addresses: [world.dc1.httpAddress],
    token: world.federation.managementToken ?? "",
    restoreApproval: "second-person",
  });
  const add = (path: string, fields: object) =>
    send<{ id: string }>(page, "put", path, { clusterId, ...fields });
  const channel = await add("/alerts/channels", {
    name: "night shift",
    config: { kind: "slack", url: world.dc1.httpAddress },
  });
  const destination = await add("/destinations", {
    name: "shelf",
    encryption: "none",
    config: { kind: "folder", path: makeTempFolder("snapkeep-shelf-") },
  });
  const dialog = page.getByRole("dialog");
  for (const [path, name, turnedOff, text] of [
    [
      "/clusters",
      "watched",
      "Check for deletions between snapshots",
      "stop checking for deletions between snapshots",
    ],
    ["/destinations", "shelf", "Enabled", "disable the destination shelf"],
    ["/alerts", "night shift", "Enabled", "disable the channel night shift"],
    ["/alerts", "night shift", null, "remove the channel night shift"],
  ] as const) {
    await page.goto(path);
    await page.getByRole("button", { name: `Actions for ${name}` }).click();
    await page.getByRole("menuitem", { name: turnedOff === null ? "Remove…" : "Edit…" }).click();
    if (path === "/destinations") await dialog.getByText("Advanced").click();
    if (turnedOff !== null) await dialog.getByRole("switch", { name: turnedOff }).press("Space");
    await dialog.getByRole("button", { name: /^(Save|Remove night shift)/ }).click();
    await expect(page.getByText("Nothing has changed yet.")).toBeVisible();
    await expect(page.getByText(`ops-primary wants to ${text} (all datacenters in watched).`)).toBeVisible();
    await page.getByRole("button", { name: "Withdraw" }).click();
    await expect(page.getByRole("button", { name: "Withdraw" })).toHaveCount(0);
  }
  expect((await stored<ApprovalList>(page, "/api/v1/approvals")).waiting).toEqual([]);
  for (const path of [
    `/clusters/${clusterId}`,
    `/alerts/channels/${channel.id}`,
    `/destinations/${destination.id}`,
  ])
    expect(await send(page, "delete", path, {})).toMatchObject({ waiting: false });
});
