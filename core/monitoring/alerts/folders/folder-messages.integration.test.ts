import { expect, it } from "vitest";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import { noteSecret } from "#testing/evidence.ts";
import {
  alerts,
  call,
  channel,
  check,
  checkTwice,
  fill,
  letClockTick,
  prepareLossFixture,
  remove,
  snapkeep,
  startAgain,
  take,
} from "#testing/fixtures/loss-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { clusterId, systemCaller, userWith } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

prepareLossFixture();

const dc = { clusterId, datacenter: "dc1" };
const [orders, billing, search] = ["config/orders/", "config/billing/", "config/search/"];
const maria = { ...userWith("folder", { ...dc, folder: orders }), userId: "u-maria", name: "maria" };

/** @returns a function that lists its new messages. None may name another folder. */
async function addTeamChannel(folder: string) {
  const readMessages = await channel(folder.replaceAll("/", "-"), { ...dc, folders: [folder] });
  return async () => {
    const messages = await readMessages();
    for (const other of [orders, billing, search].filter((name) => name !== folder))
      expect(JSON.stringify(messages)).not.toContain(other.split("/")[1]);
    for (const { link } of messages) expect(new URL(link).searchParams.get("folder")).toBe(folder);
    return messages.map(
      ({ type, title, detail }) => `${type}: ${type === "alarm.resolved" ? detail : title}`,
    );
  };
}

const waitForRevert = (id: string) =>
  waitFor("the revert", async () => {
    const revert = await snapkeep.execute("folders.getRevert", { id }, maria);
    return ["planning", "applying"].includes(revert.state) ? null : revert;
  });

async function revertOrders(to: string) {
  const { id } = await snapkeep.execute("folders.planRevert", { folder: orders, to }, maria);
  await waitForRevert(id);
  await snapkeep.execute("folders.applyRevert", { id, reason: "an accident" }, maria);
  return waitForRevert(id);
}

it("each team hears of its own part of a loss, of its revert and of its end, once", async () => {
  await Promise.all([fill(orders, 3), fill(billing, 12), fill(search, 12)]);
  await take(8 * dayMs);
  const snapshotId = await take(8 * dayMs);
  const [readOrders, readBilling, readSearch] = await Promise.all([
    addTeamChannel(orders),
    addTeamChannel(billing),
    addTeamChannel(search),
  ]);
  await remove(orders);
  await remove(billing);
  await check();
  expect(await readOrders()).toEqual([]);
  const [loss] = (await checkTwice()).losses;
  expect(await readOrders()).toEqual([`alarm.raised: ${orders} in default/dc1 has lost 3 keys.`]);
  expect(await readBilling()).toEqual([`alarm.raised: ${billing} in default/dc1 has lost 12 keys.`]);
  expect(await alerts()).toMatchObject([{ condition: "loss", severity: "warning" }]);

  await startAgain();
  letClockTick();
  expect((await revertOrders(snapshotId)).state).toBe("applied");
  await take();
  await check();
  expect((await readOrders()).sort()).toEqual([
    "alarm.resolved: The keys are back.",
    `alarm.restore: maria reverted 3 keys of ${orders} in default/dc1.`,
  ]);
  expect(await readBilling()).toEqual([]);
  await snapkeep.execute("losses.markIntended", { id: loss?.id ?? "", reason: "retired" });
  expect(await readBilling()).toEqual(["alarm.resolved: The deletion was marked as intended."]);
  expect([await readOrders(), await readSearch()]).toEqual([[], []]);
});

it("a team hears of the deletion of two keys, and not of a deploy that writes all names again", async () => {
  await Promise.all([fill(orders, 2), fill(billing, 3)]);
  await take(8 * dayMs);
  await take(8 * dayMs);
  const [readOrders, readBilling] = [await addTeamChannel(orders), await addTeamChannel(billing)];
  await remove(orders);
  await remove(billing);
  await check();
  for (const key of [0, 1, 2]) await call("PUT", `kv/${billing}${key}`, "another value");
  await check(3 * minuteMs);
  expect(await readOrders()).toEqual([`alarm.raised: ${orders} in default/dc1 has lost 2 keys.`]);
  expect([await readBilling(), await alerts()]).toEqual([[], []]);
});

it("a team hears of its waiting revert and the decision, and of its expiring tokens", async () => {
  await fill(orders, 3);
  const snapshotId = await take();
  await fill(orders, 4);
  await snapkeep.storeUsers(maria);
  await startAgain({ env: { SNAPKEEP_RESTORE_APPROVAL: "second-person" } });
  const [readOrders, readBilling] = [await addTeamChannel(orders), await addTeamChannel(billing)];
  expect((await revertOrders(snapshotId)).requestState).toBe("waiting");
  expect(await readOrders()).toEqual([
    `alarm.raised: A revert of ${orders} in default/dc1 is waiting for approval.`,
  ]);
  const { waiting: requests } = await snapkeep.execute("approvals.list", {});
  await snapkeep.execute("approvals.decline", { id: requests[0]?.id ?? "", reason: "billing needs it" });
  expect(await readOrders()).toEqual(["alarm.resolved: The request was declined. Nothing was written."]);

  for (const [name, folder] of [
    ["orders-ci", orders],
    ["search-ci", search],
    ["unused", orders],
  ] as const) {
    const input = { name, lifeDays: 20, grants: [{ role: "folder" as const, ...dc, folder }] };
    const text = noteSecret((await snapkeep.execute("tokens.create", input, systemCaller)).text);
    if (name !== "unused")
      await snapkeep.runtime.identifyCaller(new Headers({ authorization: `Bearer ${text}` }), "127.0.0.1");
  }
  await take(5 * dayMs);
  expect(await readOrders()).toEqual([]);
  await take(2 * dayMs);
  expect(await readOrders()).toEqual(["alarm.raised: The API token orders-ci expires on 2027-03-21 (UTC)."]);
  expect(await alerts()).toMatchObject([
    { title: "2 API tokens expire on 2027-03-21 (UTC).", severity: "warning" },
  ]);
  await take(2 * dayMs);
  expect([await readOrders(), await readBilling()]).toEqual([[], []]);
});

it.each([
  ["the only team", []],
  ["one of two teams", ["config/"]],
])("%s doesn't hear of a revert from while its channel was disabled", async (_, otherFolders) => {
  await fill(orders, 3);
  const snapshotId = await take();
  letClockTick();
  const readOrders = await addTeamChannel(orders);
  const { channels } = await snapkeep.execute("alerts.channels", {});
  const setEnabled = (enabled: boolean) =>
    snapkeep.execute("alerts.saveChannel", { id: channels[0]?.id ?? "", enabled });
  const otherReaders = await Promise.all(
    otherFolders.map((folder) => channel("other", { ...dc, folders: [folder] })),
  );
  expect(await readOrders()).toEqual([]);
  await setEnabled(false);
  expect(await readOrders()).toEqual([]);
  await fill(orders, 4);
  await revertOrders(snapshotId);
  await setEnabled(true);
  expect(await readOrders()).toEqual([]);

  await fill(orders, 5);
  await revertOrders(snapshotId);
  expect(await readOrders()).toEqual([`alarm.restore: maria reverted 2 keys of ${orders} in default/dc1.`]);
  for (const readOther of otherReaders) expect(await readOther()).toHaveLength(2);
});

it("a channel with folders is no safeguard, and refuses settings that it would ignore", async () => {
  await addTeamChannel(orders);
  const { channels } = await snapkeep.execute("alerts.channels", {});
  await snapkeep.execute("alerts.saveChannel", { id: channels[0]?.id ?? "", name: "renamed" });
  expect((await snapkeep.execute("alerts.channels", {})).channels).toMatchObject([
    { name: "renamed", folders: [orders] },
  ]);
  const { facts } = await snapkeep.execute("datacenters.get", dc);
  expect(facts.find(({ name }) => name === "notified")?.state).toBe("gap");
  expect(await refusal(channel("a", { clusterId, folders: [orders] }))).toContain(
    "needs a cluster and a datacenter",
  );
  expect(await refusal(channel("b", { ...dc, folders: [orders], only: ["loss"] }))).toContain(
    "gets no alerts",
  );
});
