import { describe, expect, it } from "vitest";
import { noRules } from "#core/backup/retention/names.ts";
import {
  channel,
  cluster,
  critical,
  destination,
  retention,
  schedule,
  settingsWith,
} from "#testing/data/protection-settings.ts";
import type { ProtectionSettings } from "./protection.ts";
import { findWeakenings } from "./weakenings.ts";

// Waiting requests store these texts as their basis. If you reword one, keep its released words as its `basis`.

const now = new Date("2027-03-01T12:00:00Z");
const found = (before: Partial<ProtectionSettings>, after: Partial<ProtectionSettings>) =>
  findWeakenings(settingsWith(before), settingsWith(after), now);
const words = (before: Partial<ProtectionSettings>, after: Partial<ProtectionSettings>): string | null =>
  [...new Set(found(before, after).map(({ text }) => text))].join(" and ") || null;
type Row<Make extends (change: never) => unknown> = Partial<ReturnType<Make>>;
const dc1 = { id: "own", clusterId: "c", datacenter: "dc1" };

it.each<[Row<typeof cluster>, string | null]>([
  [{ name: "renamed" }, null],
  [{ requiresApproval: false }, "turn off approvals for restores"],
  [{ addresses: ["z:8500"] }, "connect to Consul at z:8500"],
  [{ addresses: ["z:8500", "a:8500", "b:8500"] }, "connect to Consul at z:8500"],
  [{ addresses: ["b:8500"] }, null],
  [{ tlsServerName: "other" }, "expect the TLS server name other"],
  [{ tlsVerify: false }, "stop verifying Consul's certificate"],
  [{ objectiveMinutes: 525_600 }, "raise the RPO from 1 hour to 365 days"],
  [{ objectiveMinutes: 59 }, null],
  [{ removalPercent: 0 }, "turn off the alert for removed records"],
  [{ removalPercent: 49 }, "alert only when less than 49% of the records are left, instead of 50%"],
  [{ removalPercent: 51 }, null],
  [{ liveCheck: false }, "stop checking for deletions between snapshots"],
  [{ watchedFolders: ["app/"] }, "stop watching a folder"],
  [{ watchedFolders: ["app/", "vault/"] }, null],
])("a cluster with %o is weaker: %s", (change, text) => {
  expect(words({}, { clusters: [cluster(change)] })).toBe(text);
});

it("an RPO that follows the schedule is compared by its resulting value", () => {
  const clusters = [cluster({ objectiveFollows: true })];
  const schedules = [schedule()];
  const raised = "raise the RPO from 1 hour to 90 minutes";
  expect(words({ schedules }, { schedules, clusters })).toBe(raised);
  expect(words({ clusters, schedules: [] }, { clusters, schedules })).toBe(raised);
  expect(words({ schedules, clusters }, { schedules })).toBeNull();
});

it("a removed cluster is weaker, and a new one isn't", () => {
  expect(words({}, { clusters: [] })).toBe("remove the cluster");
  expect(words({ clusters: [] }, { retentions: [retention()] })).toBeNull();
});

describe("a schedule", () => {
  type Change = Row<typeof schedule>;
  const of = (before: Change[], after: Change[]) =>
    words({ schedules: before.map(schedule) }, { schedules: after.map(schedule) });

  it.each([
    ["only in December", "*/30 * * 12 *"],
    ["only on weekdays", "*/30 * * * 1-5"],
    ["never at night", "*/30 6-22 * * *"],
    ["once an hour", "0 * * * *"],
    ["once a year", "0 0 1 1 *"],
  ])("that runs %s is weaker", (_, cron) => {
    expect(found({ schedules: [schedule()] }, { schedules: [schedule({ cron })] })[0]).toMatchObject({
      text: expect.stringMatching(/^take snapshots less often: “[^*]+” instead of “Every 30 minutes”$/),
      basis: `take snapshots less often: ${cron} instead of */30 * * * *`,
    });
    expect(of([{ cron }], [{}])).toBeNull();
  });

  const daily = { cron: "0 0 * * *" };
  it.each<[string, Change[], Change[], RegExp]>([
    [
      "runs less often with a shorter pause",
      [{ cron: "*/5 0-21 * * *" }],
      [{ cron: "55 0-21,23 * * *" }],
      /less often/,
    ],
    [
      "runs less often with the same pause",
      [{ cron: "0,1,2 * * * *" }],
      [{ cron: "0,2 * * * *" }],
      /less often/,
    ],
    ["runs as often with a longer pause", [{}], [{ cron: "0,1 * * * *" }], /less often/],
    ["runs more often with the same pause", [{ cron: "0,2 * * * *" }], [{ cron: "0,1,2 * * * *" }], /^null$/],
    ["is disabled for one datacenter", [{}], [{}, { ...dc1, enabled: false }], /^disable the schedule$/],
    ["falls back to a rarer one", [daily, dc1], [daily], /less often/],
    ["falls back to the same", [{}, dc1], [{}], /^null$/],
    ["is removed", [{}], [], /^remove the schedule$/],
    ["is removed while it is disabled", [{ enabled: false }], [], /^null$/],
  ])("that %s is compared by the runs that result", (_, before, after, text) => {
    expect(String(of(before, after))).toMatch(text);
  });

  it.each<[string, Change[], string[]]>([
    ["a datacenter applies only to it", [{}, { ...dc1, enabled: false }], ["dc1"]],
    [
      "a cluster applies to the datacenters without their own, also future ones",
      [{ enabled: false }, dc1],
      [""],
    ],
  ])("for %s", (_, after, datacenters) => {
    const weaker = found({ schedules: [{}, dc1].map(schedule) }, { schedules: after.map(schedule) });
    expect(weaker.map(({ datacenter }) => datacenter)).toEqual(datacenters);
  });
});

describe("retention", () => {
  type Change = Row<typeof retention>;
  const clusters = [cluster(), cluster({ id: "b" })];
  const of = (before: Change[], after: Change[]) =>
    words({ clusters, retentions: before.map(retention) }, { clusters, retentions: after.map(retention) });
  const numbers = { last: 5, hourly: 5, daily: 5, weekly: 5, monthly: 5, yearly: 5, leastDays: 5 };

  it.each(Object.keys(numbers))("is weaker with a lower %s", (name) => {
    expect(of([numbers], [{ ...numbers, [name]: 4 }])).toBe(
      `keep fewer snapshots: ${name.replace("leastDays", "minimum age in days")} 4 instead of 5`,
    );
    expect(of([numbers], [{ ...numbers, [name]: 6 }])).toBeNull();
  });

  const automatic = "delete old snapshots automatically";
  const fewer = "keep fewer snapshots: last 5 instead of 9";
  const own = { ...dc1, last: 9 };
  const other = { id: "a", clusterId: "b", last: 1 };
  it.each<[string, Change[], Change[], string | null]>([
    ["adds the first rules", [], [{}], automatic],
    ["turns them on", [{ enabled: false }], [{}], automatic],
    ["only concerns one datacenter", [], [{ datacenter: "dc2" }], automatic],
    ["gives another cluster its first rules", [{}], [{}, other], automatic],
    [
      "lowers one and raises another",
      [{ daily: 5 }],
      [{ last: 9, daily: 1 }],
      "keep fewer snapshots: daily 1 instead of 5",
    ],
    ["gives a datacenter rules that keep fewer", [{ last: 9 }], [{ last: 9 }, dc1], fewer],
    ["gives a datacenter rules that keep more", [{}], [{}, own], null],
    ["replaces the rules of a datacenter by ones that keep fewer", [{}, own], [{}, dc1], fewer],
    ["lets a datacenter fall back to rules that keep fewer", [{}, own], [{}], fewer],
    ["does that while another cluster has rules", [other, {}, own], [other, {}], fewer],
    ["lets a datacenter without retention fall back", [{}, { ...dc1, enabled: false }], [{}], automatic],
    ["leaves a datacenter its own rules", [{}, own], [{ last: 6 }, own], null],
    ["turns them off", [{}], [{ enabled: false, last: 0 }], null],
    ["removes them", [{}], [], null],
    ["changes nothing", [{}], [{}], null],
  ])("that %s says what more can be deleted", (_, before, after, text) => {
    expect(of(before, after)).toBe(text);
  });
});

describe("whether protection is weaker with a destination", () => {
  type Change = Row<typeof destination>;
  const rules = { ...noRules, daily: 7 };
  const lock = (days: number | "rules", isFinal = true) => ({ lock: { days, isFinal } });
  const local = "remove local archives older than 3 days that have a copy in far";
  const off = { enabled: false };
  it.each<[string, Change | null, Change | null, string | null]>([
    ["is added", null, { rules }, null],
    ["is renamed", {}, { name: "near" }, null],
    ["is removed", {}, null, "remove the destination far"],
    ["is removed while it is disabled", off, null, "remove the destination far"],
    ["is disabled", {}, off, "disable the destination far"],
    ["is limited to another cluster", {}, { clusterId: "b" }, "copy fewer snapshots to far"],
    [
      "is limited to one datacenter",
      {},
      { clusterId: "c", datacenter: "dc1" },
      "copy fewer snapshots to far",
    ],
    ["is limited to this cluster", {}, { clusterId: "c" }, null],
    ["of another cluster is removed", { clusterId: "b" }, null, null],
    ["is moved", {}, { location: "/tmp" }, "move the destination far to /tmp"],
    ["is entered again after a lost key", { location: null }, {}, null],
    ["loses the database", {}, { getsDatabase: false }, "stop backing up Snapkeep's database to far"],
    ["loses its lock", lock(90), {}, "turn off Object Lock in far"],
    ["gets a lock", {}, lock(1, false), null],
    ["gets a shorter lock", lock(90), lock(1), "lock copies in far for 1 day instead of for 90 days"],
    ["gets a longer, final lock", lock(1, false), lock(90), null],
    [
      "locks by the rules",
      lock(90),
      lock("rules"),
      "lock copies in far by the retention rules instead of for 90 days",
    ],
    [
      "locks by days",
      lock("rules"),
      lock(90),
      "lock copies in far for 90 days instead of by the retention rules",
    ],
    [
      "gets a lock that can be removed",
      lock(9),
      lock(9, false),
      "lock copies in far in governance instead of compliance mode",
    ],
    ["gets its own rules", {}, { rules }, "use separate retention rules for copies in far"],
    ["loses its own rules", { rules }, {}, "delete copies in far together with their snapshots"],
    [
      "keeps fewer",
      { rules },
      { rules: { ...rules, daily: 3 } },
      "keep fewer copies in far: daily 3 instead of 7",
    ],
    ["keeps more", { rules }, { rules: { ...rules, daily: 30 }, outliveDays: 0 }, null],
    [
      "keeps copies for less time",
      off,
      { ...off, outliveDays: 7 },
      "keep copies in far for 7 instead of 30 days after their snapshots are deleted",
    ],
    ["keeps copies longer", {}, { outliveDays: 90 }, null],
    ["starts to remove local archives", {}, { giveUpDays: 3 }, local],
    ["removes them sooner", { giveUpDays: 4 }, { giveUpDays: 3 }, local],
    ["removes them as before", { giveUpDays: 3 }, { giveUpDays: 3 }, null],
    ["is added and removes them", null, { giveUpDays: 3 }, `${local} at s3://far`],
    ["would remove them if it was enabled", off, { ...off, giveUpDays: 3 }, null],
    ["is enabled and removes them", { ...off, giveUpDays: 3 }, { giveUpDays: 3 }, local],
    [
      "is extended to this cluster and removes them",
      { clusterId: "b", giveUpDays: 3 },
      { giveUpDays: 3 },
      `${local} at s3://far`,
    ],
  ])("that %s", (_, before, after, text) => {
    const all = (change: Change | null) => ({ destinations: change === null ? [] : [destination(change)] });
    expect(words(all(before), all(after))).toBe(text);
  });

  it.each<[Change, string | null]>([
    [lock("rules"), "turn off the retention rules by which copies in far are locked"],
    [{ ...lock("rules"), rules }, null],
    [lock(90), null],
  ])("with %o loses its locks without retention: %s", (change, text) => {
    const destinations = [destination(change)];
    expect(words({ destinations, retentions: [retention()] }, { destinations })).toBe(text);
  });
});

describe("whether protection is weaker with a channel", () => {
  type Change = Row<typeof channel>;
  const fewer = "send fewer alerts to the channel ops";
  const heartbeat = { alerts: new Set<string>() };
  it.each<[string, Change[], Change[], string | null]>([
    ["is added", [], [{}], null],
    ["is removed", [{}], [], "remove the channel ops"],
    ["is removed while another one stays", [{}, { id: "m" }], [{ id: "m" }], "remove the channel ops"],
    ["is a heartbeat and is removed", [heartbeat], [], "remove the channel ops"],
    ["is removed while it is disabled", [{ enabled: false }], [], null],
    ["of another cluster is removed", [{ clusterId: "b" }], [], null],
    ["is disabled", [{}], [{ enabled: false }], "disable the channel ops"],
    [
      "gets another recipient",
      [{}],
      [{ recipient: "two" }],
      "give the channel ops another recipient (slack, chat)",
    ],
    ["is entered again after a lost key", [{ recipient: null }], [{}], null],
    [
      "no longer gets the alert for removed records",
      [{}],
      [{ alerts: new Set(critical.slice(0, -1)) }],
      fewer,
    ],
    ["gets more alerts", [{}], [{ alerts: new Set([...critical, "size warning"]) }], null],
    ["is limited to another cluster", [{}], [{ clusterId: "b" }], fewer],
    ["no longer gets the alerts about Snapkeep itself", [{}], [{ clusterId: "c" }], fewer],
    ["is a heartbeat and is limited to this cluster", [heartbeat], [{ ...heartbeat, clusterId: "c" }], null],
  ])("that %s", (_, before, after, text) => {
    expect(words({ channels: before.map(channel) }, { channels: after.map(channel) })).toBe(text);
  });
});

it.each<[Row<typeof destination>, Row<typeof destination>, string | null]>([
  [{}, { checkDays: 31 }, "check copies in far every 31 days instead of every 30 days"],
  [{}, { checkDays: 29 }, null],
  [{ recoveryKit: "a" }, { recoveryKit: "b" }, "replace the recovery key of far with that of kit b"],
  [{ recoveryKit: "a" }, { recoveryKit: "a" }, null],
  [{}, { recoveryKit: "a" }, null],
])("the checks and keys of a destination, from %o to %o, are weaker: %s", (before, after, text) => {
  expect(words({ destinations: [destination(before)] }, { destinations: [destination(after)] })).toBe(text);
});

it.each<[Row<typeof schedule>[], string | null]>([
  [[], "remove the drill schedule"],
  [[{ enabled: false }], "disable the drill schedule"],
  [
    [{ cron: "0 4 1 * *" }],
    "run drills less often: “At 04:00, on day 1 of the month” instead of “At 04:00, only on Monday”",
  ],
  [[{ cron: "0 4 * * *" }], null],
])("weekly drills that become %o are weaker: %s", (changes, text) => {
  const weekly = schedule({ ...dc1, cron: "0 4 * * 1" });
  const drillSchedules = changes.map((change) => ({ ...weekly, ...change }));
  expect(words({ drillSchedules: [weekly] }, { drillSchedules })).toBe(text);
});
