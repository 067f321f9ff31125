import { expect, it } from "vitest";
import { hourMs } from "#core/kernel/time/durations.ts";
import {
  buildSummaryColumns,
  classifyChanges,
  listKeys,
  type MadeUpChanges,
} from "#testing/data/summaries.ts";
import { parseSummaryChanges, type SummaryChanges } from "./counted-changes.ts";

const summarize = (hoursAgo: number, changes: MadeUpChanges, columns = {}): SummaryChanges =>
  parseSummaryChanges({
    id: `s-${hoursAgo}`,
    takenAt: new Date(1e12 - hoursAgo * hourMs),
    ...buildSummaryColumns(changes),
    ...columns,
  });
const repeat = (times: number, changes: MadeUpChanges, { from = 1, every = 1, columns = {} } = {}) =>
  Array.from({ length: times }, (_, at) => summarize(from + at * every, changes, columns));
const listForeground = (summary: SummaryChanges, history: SummaryChanges[]) =>
  classifyChanges([summary], [summary, ...history])[0]?.foreground.map(
    ({ kind, name, change, count }) => `${count} ${change} ${name || kind}`,
  );
const shop = (count: number) => ({ keys: listKeys("shop/cart/", count) });

it.each<[string, SummaryChanges[], boolean]>([
  ["twelve of twelve, with half as many", repeat(12, shop(30)), true],
  ["eleven of eleven", repeat(11, shop(60)), false],
  ["less than half as many", repeat(12, shop(29)), false],
  ["13 of 25", [...repeat(13, shop(60)), ...repeat(12, {}, { from: 20 })], true],
  ["13 of 26", [...repeat(13, shop(60)), ...repeat(13, {}, { from: 20 })], false],
  ["a daily snapshot with a deploy, for a month", repeat(30, shop(60), { from: 24, every: 24 }), false],
  ["only later summaries", repeat(20, shop(60), { from: -20 }), false],
  ["a neighbouring folder", repeat(20, { keys: listKeys("shop/beats/", 60) }), false],
  ["additions in the folder", repeat(20, { keys: listKeys("shop/cart/", 60, "added") }), false],
  ["summaries without groups", repeat(12, shop(60), { columns: { writesJson: null } }), false],
  [
    "twelve, beside more without groups",
    [...repeat(12, shop(60)), ...repeat(30, {}, { from: 20, columns: { writesJson: null } })],
    true,
  ],
  ["twelve, of which one is more than a week old", repeat(12, shop(60), { from: 158 }), false],
])("sixty overwrites after %s are background: $2", (_, history, isBackground) => {
  expect(listForeground(summarize(0, shop(60)), history)).toEqual(
    isBackground ? [] : ["60 changed shop/cart/"],
  );
});

it("300 folders of heartbeats don't push out one overwritten key, or an added one", () => {
  const beats = listKeys("hosts/h{n}/seen", 300);
  const deploy = summarize(0, { keys: [...beats, ["shop/timeout", "changed"], ["shop/flags/new", "added"]] });
  expect(listForeground(deploy, repeat(12, { keys: beats }))).toEqual([
    "1 changed shop/timeout",
    "1 added shop/flags/new",
  ]);
});

it("never calls the keys beyond 2,000 groups background", () => {
  const beats = { keys: listKeys("hosts/h{n}/seen", 2_020) };
  expect(listForeground(summarize(0, beats), repeat(12, beats))).toEqual(["20 changed kv"]);
});

it.each([
  ["1.8", null],
  ["1.9", '{"changed":[[30,["shop/cart/"]]],"added":[]}'],
  ["1.10", '{"changed":[[30,["shop/cart/"]]],"added":[],"removed":[]}'],
])("shows all keys in a summary of %s", (_, writesJson) => {
  const history = [...repeat(12, shop(30)), ...repeat(12, shop(30), { from: 20, columns: { writesJson } })];
  expect(listForeground(summarize(0, shop(30), { writesJson }), history)).toEqual(["30 changed shop/cart/"]);
});

it("has the same rule for additions, deletions and other records, and Consul's own are always background", () => {
  const changes: MadeUpChanges = {
    keys: [...listKeys("queue/new/", 8, "added"), ...listKeys("queue/old/", 8, "removed")],
    records: [
      { kind: "config-entry", changed: 1 },
      { kind: "service", added: 2 },
      { kind: "check", changed: 5 },
    ],
  };
  expect(listForeground(summarize(0, changes), repeat(11, changes))).toHaveLength(4);
  expect(listForeground(summarize(0, changes), repeat(12, changes))).toEqual([]);
});

const overwrite = (...names: string[]): MadeUpChanges => ({ keys: names.map((name) => [name, "changed"]) });

it.each([
  ["service/pg/status", "service/pg/status", true],
  ["service/pg/status", "service/pg/config", false],
  ["config/eu-west-1/port", "config/eu-west-2/port", false],
  ["config/prod/billing/seen", "config/prod/shop/seen", false],
])("after twelve writes to the old key %s, one to %s is background: %s", (usual, name, isBackground) => {
  expect(listForeground(summarize(0, overwrite(name)), repeat(12, overwrite(usual)))).toHaveLength(
    isBackground ? 0 : 1,
  );
});

const add = (name: string): MadeUpChanges => ({ keys: [[name, "added"]], oldKeys: ["app/config/port"] });

it.each([
  ["app/abc/status", "app/xyz/status", 47, true],
  ["app/abc/status", "app/xyz/status", 48, false],
  ["app/abc/status", "app/flag", 0, false],
  ["app/abc/status", "app/config/flag", 0, false],
  ["app/abc", "app/xyz", 11, true],
  ["app/abc", "app/xyz", 12, false],
])(
  "after adding %s twelve times, adding %s beside %i quiet summaries is background: %s",
  (usual, name, others, isBackground) => {
    const history = [...repeat(12, add(usual)), ...repeat(others, {}, { from: 20 })];
    expect(listForeground(summarize(0, add(name)), history)).toHaveLength(isBackground ? 0 : 1);
  },
);

it.each([
  ["service", true],
  ["config-entry", false],
] as const)("a changed %s in a third of the summaries is background: %s", (kind, isBackground) => {
  const changes = { records: [{ kind, changed: 1 }] };
  const history = [...repeat(12, changes), ...repeat(24, {}, { from: 20 })];
  expect(listForeground(summarize(0, changes), history)).toHaveLength(isBackground ? 0 : 1);
});

it("up to 20 old keys of a folder are judged one by one, and more together", () => {
  expect(listForeground(summarize(0, shop(20)), repeat(12, shop(19)))).toEqual(["1 changed shop/cart/k19"]);
  expect(listForeground(summarize(0, shop(22)), repeat(12, shop(21)))).toEqual([]);
  expect(listForeground(summarize(0, shop(1)), repeat(12, shop(21)))).toEqual(["1 changed shop/cart/k0"]);
});

const settings = ["shop/cart/limit", "shop/cart/ttl"];
const deploy = { keys: [...shop(25).keys, ...(overwrite(...settings).keys ?? [])], stableKeys: settings };
const writtenBy20 = { writesJson: '{"groups":[["changed","oldKeys",25,["shop/cart/"]]]}' };

it.each<[string, SummaryChanges[], string[]]>([
  ["heartbeats", repeat(12, shop(25)), ["2 changed shop/cart/"]],
  [
    "heartbeats that 2.0 has counted",
    repeat(12, shop(25), { columns: writtenBy20 }),
    ["2 changed shop/cart/"],
  ],
  ["as many stable keys in most summaries", repeat(12, deploy), []],
])("two stable keys beside 25 heartbeats are judged by their own past: %s", (_, history, foreground) => {
  expect(listForeground(summarize(0, deploy), history)).toEqual(foreground);
});

it("names a deletion by what is gone, unless that has background deletions", () => {
  const remove = (pattern: string, count: number) => listKeys(pattern, count, "removed");
  const list = (keys: MadeUpChanges["keys"] & {}, history: SummaryChanges[] = []) =>
    listForeground(summarize(0, { keys }), history);
  expect(list(remove("config/prod/shop/", 5))).toEqual(["5 removed config/prod/shop/"]);
  expect(list(remove("jobs/{n}/status", 1_200))).toEqual(["1200 removed jobs/"]);
  const jobs = remove("app/{n}/status", 40);
  const deploy = summarize(0, { keys: [...jobs, ...remove("app/config/", 2)], oldKeys: ["app/config/port"] });
  expect(listForeground(deploy, repeat(12, { keys: jobs }))).toEqual(["2 removed app/config/"]);
});

it("keeps deleted keys before the later record types, because lines of the same size have that order", () => {
  const changes: MadeUpChanges = {
    keys: listKeys("shop/", 1, "removed"),
    records: [{ kind: "config-entry", changed: 1 }],
  };
  expect(listForeground(summarize(0, changes), [])).toEqual(["1 removed shop/k0", "1 changed config-entry"]);
});
