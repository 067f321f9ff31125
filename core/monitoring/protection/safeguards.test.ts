import { expect, it } from "vitest";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import {
  channel,
  cluster,
  critical,
  destination,
  retention,
  schedule,
} from "#testing/data/protection-settings.ts";
import type { Protection } from "./protection.ts";
import { judgeSafeguards, type SafeguardActivity } from "./safeguards.ts";

const nowMs = Date.parse("2027-03-01T12:00:00Z");
const ago = (ms: number) => new Date(nowMs - ms);
const copied = (ms: number) => ({ latestOffHost: { takenAt: ago(ms), destinationName: "far" } });
const protection: Protection = {
  drillSchedule: null,
  cluster: cluster(),
  schedule: schedule(),
  retention: retention(),
  destinations: [destination()],
  channels: [channel()],
};
const state: SafeguardActivity = {
  nowMs,
  objectiveMinutes: protection.cluster.objectiveMinutes,
  lastGood: { id: "s-1", takenAt: ago(0).toISOString() },
  ...copied(hourMs),
  lastProven: { at: ago(35 * dayMs).toISOString() },
  latestRun: null,
  offHostIds: new Set(["e"]),
  lastDeliveries: new Map(),
};
const failed = { lastDeliveries: new Map([["n", { hasFailed: true, at: ago(0) }]]) };
const getting = (id: string, alerts: string[]) => channel({ id, alerts: new Set(alerts) });

it.each<[string, Partial<Protection>, Partial<SafeguardActivity>, string[]]>([
  ["everything is just in time", {}, {}, []],
  [
    "a quarterly drill isn't due yet",
    { drillSchedule: schedule({ cron: "0 4 1 */3 *" }) },
    { lastProven: { at: ago(97 * dayMs).toISOString() } },
    [],
  ],
  [
    "a quarterly drill is overdue",
    { drillSchedule: schedule({ cron: "0 4 1 */3 *" }) },
    { lastProven: { at: ago(98 * dayMs).toISOString() } },
    ["No restore proven in 97 days"],
  ],
  ["the schedule is disabled", { schedule: schedule({ enabled: false }) }, {}, ["The schedule is disabled"]],
  [
    "a run is retried",
    {},
    { latestRun: { state: "retrying", dueAt: ago(0) } },
    ["The latest scheduled run failed"],
  ],
  [
    "a run was missed",
    {},
    { latestRun: { state: "missed", dueAt: ago(0) } },
    ["The latest scheduled run was missed"],
  ],
  [
    "the copy is older than the RPO and its grace period",
    {},
    copied(1.2 * hourMs),
    ["The off-host copy is too old"],
  ],
  [
    "an old copy is the latest snapshot",
    {},
    { ...copied(dayMs), lastGood: { id: "s-1", takenAt: ago(dayMs).toISOString() } },
    [],
  ],
  ["a destination has no copy", {}, { latestOffHost: null }, ["No off-host copy"]],
  ["retention is disabled", { retention: retention({ enabled: false }) }, {}, ["Retention is off"]],
  [
    "the last successful restore or drill is too old",
    {},
    { nowMs: nowMs + 1, ...copied(0) },
    ["No restore proven in 35 days"],
  ],
  [
    "the channel is disabled",
    { channels: [channel({ enabled: false })] },
    {},
    ["Critical alerts aren't sent anywhere"],
  ],
  [
    "there is only a heartbeat",
    { channels: [getting("n", [])] },
    {},
    ["Critical alerts aren't sent anywhere"],
  ],
  [
    "an alert is left out",
    { channels: [getting("n", critical.slice(1))] },
    {},
    ["Some critical alerts have no channel"],
  ],
  [
    "two channels share the alerts",
    { channels: [getting("n", critical.slice(1)), getting("m", critical.slice(0, 1))] },
    {},
    [],
  ],
  ["the delivery failed", {}, failed, ["The last notification failed"]],
  ["only one of two channels failed", { channels: [channel(), channel({ id: "m" })] }, failed, []],
  [
    "the channel's key is lost",
    { channels: [channel({ recipient: null })] },
    {},
    ["A channel can't send notifications"],
  ],
])("finds the missing safeguards if %s", (_, settings, now, titles) => {
  const facts = judgeSafeguards({ ...protection, ...settings }, { ...state, ...now }, {});
  expect(facts.filter((fact) => fact.state !== "ok").map(({ title }) => title)).toEqual(titles);
});

it.each<[Partial<Protection>, string]>([
  [{ channels: [channel({ kind: "heartbeat", alerts: new Set() })] }, "Only a heartbeat is set up"],
  [{ channels: [channel({ enabled: false })] }, "All channels are disabled"],
  [{ channels: [getting("n", ["size warning"])] }, "The channels only get other alerts"],
  [{ destinations: [destination({ enabled: false })] }, "All destinations are disabled"],
  [{ destinations: [destination({ id: "local" })] }, "All copies are on the Snapkeep host"],
])("a safeguard that is set up but doesn't count says why (%#)", (settings, reason) => {
  const facts = judgeSafeguards({ ...protection, ...settings }, { ...state, latestOffHost: null }, {});
  expect(facts.map(({ detail }) => detail)).toContainEqual(expect.stringContaining(reason));
});
