import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { SMTPServer } from "smtp-server";
import { expect, it, onTestFinished } from "vitest";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { type AlertFixture, createAlertFixture } from "#testing/fixtures/alert-fixture.ts";
import { inTurn, prepareDeletionFixtures, type Step } from "#testing/fixtures/deletion-fixture.ts";
import type { SaveChannelInput } from "../contract.ts";
import { parseLatestMessages } from "./receipts.ts";

type Event = Step<AlertFixture>;
const newFixture = prepareDeletionFixtures();

const wait =
  (ms: number): Event =>
  ({ check }) =>
    check(ms);
const checked = (event: Event): Event => inTurn(event, wait(1_000));
const disk = (state: "ok" | "low" | "full") => checked(({ own }) => Object.assign(own.store, { state }));
const [ok, low, full] = [disk("ok"), disk("low"), disk("full")];
const saveWith = (change: Partial<SaveChannelInput>) => checked(({ channel }) => channel.save(change));
const [save, daily] = [saveWith({}), saveWith({ repeatHours: 24 })];
const refuses: Event = ({ channel }) => channel.set("refuses");
const drops: Event = ({ channel }) => channel.set("drops");
const works: Event = ({ channel }) => channel.set("works");
const test = checked(({ alerts, channel }) => alerts.testChannel(channel.id, "ada"));
const otherAlert = checked(({ own }) => Object.assign(own, { unlisted: 1 }));
const allAttempts = inTurn(...Array.from({ length: 7 }, () => wait(12 * hourMs)));
/** The channel misses every attempt to send that the disk is full, and would work again afterwards. */
const missed = inTurn(refuses, full, allAttempts, works);
const clockBack: Event = ({ setClock }) => setClock(-30 * dayMs);

const silence: Event = ({ store, db, clock }) => {
  const scopes = [{ clusterId: null, clusterName: "", datacenter: null }];
  const times = { startsMs: 0, endsMs: clock.nowMs() + hourMs, clockOffsetMs: 0 };
  return store.putSilences([{ id: "q-1", scopes, ...times, reason: "", byName: "ada" }], db.prisma);
};
/** Leaves what 1.1.0 stored. */
const upgrade = checked(async ({ store, db, channel: { id } }) => {
  for (const alert of await store.listOpenAlerts()) {
    const toldJson = JSON.stringify({ [id]: { at: parseLatestMessages(alert)[id]?.at } });
    await store.updateAlert(alert.id, { toldJson }, db.prisma);
  }
});

const [warning, critical] = ["raised warning", "raised critical"];

it.each<[string, Event[], string[]]>([
  ["gets worse", [low, full], [warning, critical]],
  ["gets better", [full, low], [critical]],
  ["goes up and down", [low, full, low, full], [warning, critical]],
  ["is as bad as before its reminder", [daily, full, low, wait(dayMs), full], [critical, "repeated warning"]],
  ["gets worse during a silence", [low, silence, full], [warning]],
  ["is still worse after a silence", [low, silence, full, wait(hourMs)], [warning, critical]],
  ["gets worse while its warning waits", [refuses, low, works, full, allAttempts], [critical]],
  ["gets better while it waits", [refuses, full, works, low, allAttempts], [critical]],
  ["gets worse after the history was deleted", [low, wait(500 * dayMs), low, full], [warning, critical]],
  ["has arrived, when the channel is saved", [full, save, test], [critical]],
  ["waits for its next attempt", [refuses, full, works, full], []],
  ["waits, when the channel is saved", [refuses, full, works, save], [critical]],
  ["waits, when a test arrives", [refuses, full, works, test], [critical]],
  ["waits beyond its reminder", [daily, refuses, full, works, wait(dayMs)], [critical]],
  [
    "waited when the channel was disabled",
    [refuses, full, saveWith({ enabled: false }), works, save],
    [critical],
  ],
  ["was missed", [missed, wait(dayMs)], []],
  ["was missed, when the channel is saved twice", [missed, save, save], [critical]],
  ["was missed, when a test arrives", [missed, test], [critical]],
  ["was missed, when another alert arrives", [missed, otherAlert, full], [critical]],
  ["was missed before the clock was set back", [missed, clockBack, save], [critical]],
  ["was missed, and is silenced", [missed, silence, save], []],
  ["was missed, and its silence has ended", [missed, silence, save, wait(hourMs)], [critical]],
  ["was missed, and has ended", [missed, ok, save], []],
  ["was missed at its worst, and is better", [low, missed, low, save], [warning]],
  ["was missed at its worst, and returns to it", [low, missed, low, save, full], [warning, critical]],
  ["was missed at its worst, and has ended", [low, missed, ok], [warning, "resolved critical"]],
  ["may have arrived, and has ended", [drops, low, missed, ok], [warning, "resolved critical"]],
  ["arrived before the upgrade", [full, upgrade, save], [critical]],
  [
    "missed a reminder before the upgrade",
    [daily, full, missed, refuses, save, allAttempts, works, upgrade, save],
    [critical],
  ],
  ["gets worse after the upgrade", [low, upgrade, full], [warning, critical]],
  ["was missed before the upgrade", [missed, upgrade, save], [critical]],
])("a channel gets the right messages for an alert that %s", async (_, events, expected) => {
  const fixture = await createAlertFixture(await newFixture());
  await inTurn(...events)(fixture);
  const got = fixture.channel.received.filter(({ condition }) => condition === "store");
  expect(got.map(({ kind, severity }) => `${kind} ${severity}`)).toEqual(expected);
});

it("resolves an alert that may have arrived in a message which still waits with another one", async () => {
  const fixture = await createAlertFixture(await newFixture());
  fixture.own.unlisted = 1;
  await inTurn(drops, low, refuses, full, works, ok)(fixture);
  expect(fixture.channel.received.at(-1)).toMatchObject({ kind: "resolved", condition: "store" });
});

const twice = inTurn(refuses, full, wait(hourMs), wait(1_000));
const [raised, resolved] = [
  "raised: Snapkeep can't send to the channel chat.",
  "resolved: Snapkeep can't send to the channel chat.",
];

it.each<[string, Event[], string[]]>([
  ["has failed twice", [twice], [raised]],
  ["has failed once", [refuses, full, full], []],
  ["worked in between", [refuses, low, works, wait(hourMs), refuses, full, full], []],
  ["has missed all attempts", [missed, wait(dayMs)], [raised]],
  ["works again", [twice, works, test], [raised, resolved]],
  ["is saved, and has failed once since", [twice, save, full], [raised, resolved]],
  ["is disabled", [twice, saveWith({ enabled: false })], [raised, resolved]],
])("other channels get the right messages about a channel that %s", async (_, events, expected) => {
  const fixture = await createAlertFixture(await newFixture());
  const other = await fixture.addChannel("other");
  await inTurn(...events)(fixture);
  const listMessages = ({ received }: typeof other) =>
    received
      .filter(({ condition }) => condition === "channels")
      .map(({ kind, title }) => `${kind}: ${title}`);
  expect([listMessages(other), listMessages(fixture.channel)]).toEqual([expected, []]);
});

it("teams send two mails at a time to one server, and the platform's channel doesn't wait for them", async () => {
  const { addChannel, db, deliveries, clock, store } = await createAlertFixture(await newFixture());
  const recipients: string[] = [];
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  const server = new SMTPServer({
    authOptional: true,
    disableReverseLookup: true,
    onData(stream, { envelope }, done) {
      recipients.push(envelope.rcptTo[0]?.address ?? "");
      stream.resume().on("end", () => void released.then(() => done()));
    },
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close());
  const { port } = server.server.address() as AddressInfo;
  const names = ["team1", "team2", "team3", "team4", "platform"];
  for (const name of names) {
    const { save } = await addChannel(name);
    const config = {
      kind: "email",
      host: "127.0.0.1",
      port,
      encryption: "none",
      from: "a@b.test",
      to: `${name}@b.test`,
    } as const;
    const channel = { ...(await save({ config })).after, foldersJson: name === "platform" ? "[]" : '["a/"]' };
    await db.transaction((tx) => store.putChannel(channel, tx));
    await deliveries.queueMessage(
      channel,
      { id: name, kind: "restore", alarms: [], link: "" },
      new Date(clock.nowMs()),
    );
  }
  await deliveries.startSendingQueued();
  await expect.poll(() => recipients).toContain("platform@b.test");
  await expect.poll(() => recipients).toHaveLength(3);
  const begun = (await store.listWaitingDeliveries()).filter(({ messageJson }) =>
    messageJson.includes("mayHaveArrived"),
  );
  expect(begun).toHaveLength(3);
  release();
  await deliveries.idle();
  expect(recipients).toHaveLength(names.length);
});

it("sends to one channel while twenty others don't respond", async () => {
  const { addChannel, channel, own, store, watch } = await createAlertFixture(await newFixture());
  for (let count = 0; count < 20; count++) (await addChannel(`a silent one ${count}`)).set("is silent");
  for (const state of ["low", "full"] as const) {
    own.store.state = state;
    await watch.runRound();
    await expect.poll(() => store.listWaitingDeliveries([channel.id])).toEqual([]);
  }
  expect(channel.received.map(({ severity }) => severity)).toEqual(["warning", "critical"]);
  // No attempt of the others had to end for that.
  expect((await store.listWaitingDeliveries()).map(({ attempts }) => attempts)).toEqual(Array(40).fill(0));
});
