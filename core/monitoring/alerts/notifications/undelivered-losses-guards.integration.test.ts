import { expect, it } from "vitest";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { type AlertFixture, createAlertFixture } from "#testing/fixtures/alert-fixture.ts";
import { inTurn, prepareDeletionFixtures, type Step } from "#testing/fixtures/deletion-fixture.ts";
import type { SaveChannelInput } from "../contract.ts";
import { selectPendingMessages } from "./pending-messages.ts";
import { listUndeliveredLossAlerts } from "./undelivered-losses.ts";

type Event = Step<AlertFixture>;
const newFixture = prepareDeletionFixtures();

const refuses: Event = ({ channel }) => channel.set("refuses");
const save =
  (change: Partial<SaveChannelInput>): Event =>
  ({ channel }) =>
    channel.save(change);
/** The fixture has no datacenter, so its channels get the alert about the disk, which then stands for a loss. */
const raise: Event = ({ own, check }) => {
  own.store.state = "low";
  return check();
};
const change =
  (data: { condition?: "loss"; severity?: "critical" | "notice"; endedAt?: Date }): Event =>
  ({ db }) =>
    db.prisma.alarm.updateMany({ data });
const loss = inTurn(raise, change({ condition: "loss" }));

it.each<[string, Event[], number]>([
  ["its only channel refuses it", [refuses, loss], 1],
  ["its channel has received it", [loss], 0],
  [
    "its channel has received it, and is disabled beside a new one",
    [loss, save({ enabled: false }), ({ addChannel }) => addChannel("new")],
    0,
  ],
  ["its channel has only received it as less severe", [loss, change({ severity: "critical" })], 1],
  ["one of two channels has received it", [({ addChannel }) => addChannel("other"), refuses, loss], 0],
  ["its channel is disabled", [save({ enabled: false }), loss], 0],
  ["its channel only gets critical alerts", [save({ leastSeverity: "critical" }), loss], 0],
  ["it is a notice", [save({ leastSeverity: "notice" }), refuses, loss, change({ severity: "notice" })], 0],
  ["it is about something else", [refuses, raise], 0],
  ["it has ended", [refuses, loss, change({ endedAt: new Date() })], 0],
])("decides whether a loss's alert stays open as undelivered if %s", async (_, events, count) => {
  const fixture = await createAlertFixture(await newFixture());
  await inTurn(...events)(fixture);
  expect(await listUndeliveredLossAlerts(fixture.store, new Date(fixture.clock.nowMs()))).toHaveLength(count);
});

it.each([
  [null, 23 * hourMs, []],
  [null, 4 * dayMs, ["raised"]],
  ["warning", 4 * dayMs, []],
] as const)(
  "a channel that has received a loss with the severity %s gets, after %i ms: %j",
  async (received, afterMs, kinds) => {
    const fixture = await createAlertFixture(await newFixture());
    await inTurn(save({ repeatHours: 24 }), loss)(fixture);
    const [channel = expect.unreachable()] = await fixture.store.listChannels();
    const alerts = { open: await fixture.store.listOpenAlerts(), ended: [] };
    const now = new Date(fixture.clock.nowMs() + afterMs);
    const messages = selectPendingMessages(channel, alerts, () => ({ received, awaited: "warning" }), now);
    expect(messages.map(({ kind }) => kind)).toEqual(kinds);
  },
);
