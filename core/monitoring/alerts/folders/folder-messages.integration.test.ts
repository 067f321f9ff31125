import { expect, it, onTestFinished } from "vitest";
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
import { startWebhookReceiver } from "#testing/servers/webhook-receiver.ts";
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

type Outage = "works" | "refuses" | "drops" | "a day passes" | "test" | "save" | "lose" | "mark";

it.each<[string, Outage[], string[]]>([
  ["has arrived", ["lose", "save", "test", "a day passes", "mark"], ["raised", "resolved"]],
  ["was missed, until a test arrives", ["refuses", "lose", "a day passes", "works", "test"], ["raised"]],
  [
    "was missed, until they are saved",
    ["refuses", "lose", "a day passes", "works", "save", "save"],
    ["raised"],
  ],
  ["was missed, and has ended", ["refuses", "lose", "a day passes", "works", "mark", "save"], []],
  ["may have arrived", ["drops", "lose", "refuses", "a day passes", "works", "mark"], ["raised", "resolved"]],
])("a platform's and a team's channel hear the same of a loss that %s", async (_, steps, expected) => {
  await fill(orders, 20);
  await take(8 * dayMs);
  await take(8 * dayMs);
  const addChannel = async (settings: { name: string; folders?: string[] }) => {
    const receiver = await startWebhookReceiver();
    onTestFinished(receiver.stop);
    const input = { ...dc, ...settings, config: receiver.config, repeatHours: 0 };
    return { ...receiver, ...(await snapkeep.execute("alerts.saveChannel", input)) };
  };
  const channels = [
    await addChannel({ name: "platform" }),
    await addChannel({ name: "team", folders: [orders] }),
  ];
  let lossId = "";
  for (const step of steps) {
    if (step === "lose") lossId = (await remove(orders).then(checkTwice)).losses[0]?.id ?? "";
    else if (step === "mark")
      await snapkeep.execute("losses.markIntended", { id: lossId, reason: "retired" });
    else if (step === "a day passes")
      for (const minutes of [1, 5, 15, 60, 180, 360, 720]) await check(minutes * minuteMs).then(alerts);
    else
      for (const { id, set } of channels)
        if (step === "save") await snapkeep.execute("alerts.saveChannel", { id });
        else if (step === "test") await snapkeep.execute("alerts.test", { id });
        else set(step);
    await check(1_000);
    await alerts();
  }
  const kinds = channels.map(({ received }) =>
    received.filter(({ key }) => /loss\//.test(key)).map(({ kind }) => kind),
  );
  expect(kinds).toEqual([expected, expected]);
});

it("a small deletion opens no incident, and a team hears again once it has doubled and stood", async () => {
  await fill(orders, 9);
  await take(8 * dayMs);
  await take(8 * dayMs);
  const readChat = await channel("chat", { ...dc, folders: [orders] });
  const pager = await startWebhookReceiver();
  onTestFinished(pager.stop);
  const config = { kind: "pagerduty", url: pager.config.url, routingKey: "a key" } as const;
  await snapkeep.execute("alerts.saveChannel", { name: "pager", ...dc, folders: [orders], config });
  const removeKeys = async (...keys: number[]) => {
    for (const key of keys) await call("DELETE", `kv/${orders}${key}`);
    await check();
    expect(await readChat()).toEqual([]);
    await check(2 * minuteMs);
    return (await readChat()).map(({ severity, title }) => `${severity}: ${title.split(" has ")[1]}`);
  };
  expect(await removeKeys(0)).toEqual(["notice: lost 1 key."]);
  expect(await removeKeys(1, 2)).toEqual(["notice: lost 3 keys."]);
  expect(await removeKeys(3)).toEqual([]);
  expect(pager.pagerDutyActions).toEqual([]);
  expect(await removeKeys(4)).toEqual(["warning: lost 5 keys."]);
  await snapkeep.execute("losses.markIntended", {
    id: (await check()).losses[0]?.id ?? "",
    reason: "retired",
  });
  await alerts();
  expect(pager.pagerDutyActions).toEqual(["trigger", "resolve"]);
});

it("a message about two folders has the count and the link of each", async () => {
  await Promise.all([fill(orders, 3), fill(billing, 3), fill(search, 3)]);
  const to = await take();
  letClockTick();
  const readChat = await channel("chat", { ...dc, folders: [billing, orders] });
  await Promise.all([fill(orders, 4), fill(billing, 5), fill(search, 6)]);
  const { id } = await snapkeep.execute("folders.planRevert", { ...dc, folder: "config/", to });
  const waitForState = (state: string) =>
    expect
      .poll(() => snapkeep.execute("folders.getRevert", { id }), { timeout: 30_000 })
      .toMatchObject({ state });
  await waitForState("planned");
  await snapkeep.execute("folders.applyRevert", { id, reason: "a bad import" });
  await waitForState("applied");
  const messages = await readChat();
  expect(messages.map(({ title }) => title)).toEqual([
    `Someone reverted 2 keys of ${billing} in default/dc1.`,
    `Someone reverted 1 key of ${orders} in default/dc1.`,
  ]);
  expect(new Set(messages.map(({ detail, link }) => detail.endsWith(link) && link)).size).toBe(2);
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
  await take(12 * dayMs);
  expect(await readOrders()).toEqual([
    "alarm.resolved: That day has come. Tokens that weren't replaced have expired.",
  ]);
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
