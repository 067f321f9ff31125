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
  ["twelve of twelve, with half as many", repeat(12, shop(3)), true],
  ["eleven of eleven", repeat(11, shop(6)), false],
  ["less than half as many", repeat(12, shop(2)), false],
  ["13 of 25", [...repeat(13, shop(6)), ...repeat(12, {}, { from: 20 })], true],
  ["13 of 26", [...repeat(13, shop(6)), ...repeat(13, {}, { from: 20 })], false],
  ["a daily snapshot with a deploy, for a month", repeat(30, shop(6), { from: 24, every: 24 }), false],
  ["only later summaries", repeat(20, shop(6), { from: -20 }), false],
  ["a neighbouring folder", repeat(20, { keys: listKeys("shop/beats/", 6) }), false],
  ["additions in the folder", repeat(20, { keys: listKeys("shop/cart/", 6, "added") }), false],
  ["summaries of another format", repeat(12, shop(6), { columns: { writesJson: null } }), false],
  [
    "twelve, beside more of another format",
    [...repeat(12, shop(6)), ...repeat(30, {}, { from: 20, columns: { writesJson: null } })],
    true,
  ],
  ["twelve, of which one is more than a week old", repeat(12, shop(6), { from: 158 }), false],
])("six overwrites after %s are background: $2", (_, history, isBackground) => {
  expect(listForeground(summarize(0, shop(6)), history)).toEqual(
    isBackground ? [] : ["6 changed shop/cart/"],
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

it("never calls the keys beyond 1,000 folders background", () => {
  const beats = { keys: listKeys("hosts/h{n}/seen", 1_020) };
  expect(listForeground(summarize(0, beats), repeat(12, beats))).toEqual(["20 changed kv"]);
});

it("treats the keys beyond the three paths of 1.8 as one more group", () => {
  const keys = ["a/", "b/", "c/"].flatMap((folder) => listKeys(folder, 20));
  const columns = { writesJson: null };
  const withRest = { keys: [...keys, ...listKeys("d/", 1)] };
  const old = summarize(0, withRest, columns);
  expect(listForeground(old, repeat(12, { keys }, { columns }))).toEqual(["1 changed kv"]);
  expect(listForeground(old, repeat(12, withRest, { columns }))).toEqual([]);
});

it("judges the deletions in summaries of 1.9 by the two-level folders of their paths", () => {
  const columns = { writesJson: '{"changed":[],"added":[]}' };
  const deleteBatch = (name: string) => ({ keys: listKeys(`queue/done/${name}/`, 4, "removed") });
  const summary = summarize(0, deleteBatch("b"), columns);
  expect(listForeground(summary, repeat(11, deleteBatch("a"), { columns }))).toHaveLength(4);
  expect(listForeground(summary, repeat(12, deleteBatch("a"), { columns }))).toEqual([]);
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
  ["jobs/1041/status", "jobs/977/status", true],
  ["jobs/3fa85f64/status", "jobs/ab1cd2/status", true],
  ["hosts/web-7/seen", "hosts/db_1/seen", true],
  ["beats/web-7", "beats/web-8", true],
  ["jobs/1041/status", "jobs/1041/owner", false],
  ["apps/k8s/port", "apps/s3/port", false],
  ["apps/2fa/port", "apps/v2/port", false],
  ["apps/café1/port", "apps/café2/port", false],
  ["app-11/port", "app-12/port", false],
  ["jobs/1041/status", "jobs/#/status", false],
  ["service/pg/status", "service/pg/config", false],
])("after twelve writes to %s, one to %s is background: %s", (usual, name, isBackground) => {
  expect(listForeground(summarize(0, overwrite(name)), repeat(12, overwrite(usual)))).toHaveLength(
    isBackground ? 0 : 1,
  );
});

it.each([
  ["jobs/1041/status", 47, true],
  ["jobs/1041/status", 48, false],
  ["jobs/#/status", 12, false],
])("%s in twelve summaries, beside %i without it, is background: %s", (name, others, isBackground) => {
  const history = [...repeat(12, overwrite(name)), ...repeat(others, {}, { from: 20 })];
  expect(listForeground(summarize(0, overwrite(name)), history)).toHaveLength(isBackground ? 0 : 1);
});

it.each([
  ["service", true],
  ["config-entry", false],
] as const)("a changed %s in a third of the summaries is background: %s", (kind, isBackground) => {
  const changes = { records: [{ kind, changed: 1 }] };
  const history = [...repeat(12, changes), ...repeat(24, {}, { from: 20 })];
  expect(listForeground(summarize(0, changes), history)).toHaveLength(isBackground ? 0 : 1);
});

it("a single key is background if its folder is, but not a folder because of one key", () => {
  expect(listForeground(summarize(0, shop(1)), repeat(12, shop(3)))).toEqual([]);
  expect(listForeground(summarize(0, shop(2)), repeat(12, shop(1)))).toEqual(["2 changed shop/cart/"]);
});

it("names a deletion by what is gone, unless that has background deletions", () => {
  const remove = (pattern: string, count: number) => listKeys(pattern, count, "removed");
  const list = (keys: MadeUpChanges["keys"] & {}, history: SummaryChanges[] = []) =>
    listForeground(summarize(0, { keys }), history);
  expect(list(remove("config/prod/shop/", 5))).toEqual(["5 removed config/prod/shop/"]);
  expect(list(remove("jobs/{n}/status", 1_200))).toEqual(["1200 removed jobs/"]);
  const jobs = remove("app/{n}/status", 40);
  expect(list([...jobs, ...remove("app/config/", 2)], repeat(12, { keys: jobs }))).toEqual([
    "2 removed app/config/",
  ]);
});

it("keeps deleted keys before the later record types, because lines of the same size have that order", () => {
  const changes: MadeUpChanges = {
    keys: listKeys("shop/", 1, "removed"),
    records: [{ kind: "config-entry", changed: 1 }],
  };
  expect(listForeground(summarize(0, changes), [])).toEqual(["1 removed shop/k0", "1 changed config-entry"]);
});
