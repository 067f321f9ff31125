import { expect, it } from "vitest";
import { hourMs } from "#core/kernel/time/durations.ts";
import { buildSummaryColumns, listKeys, type MadeUpChanges } from "#testing/data/summaries.ts";
import { classifyChanges } from "./classify.ts";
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
  ["summaries of 1.8 that name the folder", repeat(12, shop(6), { columns: { writesJson: null } }), true],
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

it("counts the keys beyond 1,000 folders, or beyond the three paths of 1.8, and never calls them background", () => {
  const beats = { keys: listKeys("hosts/h{n}/seen", 1_020) };
  expect(listForeground(summarize(0, beats), repeat(12, beats))).toEqual(["20 changed kv"]);
  const keys = ["a/", "b/", "c/"].flatMap((folder) => listKeys(folder, 20));
  const columns = { writesJson: null };
  const old = summarize(0, { keys: [...keys, ["d/x", "changed"]] }, columns);
  expect(listForeground(old, repeat(12, { keys }, { columns }))).toEqual(["1 changed kv"]);
});

it("additions and deletions are background from their fourth time on, but a changed config entry isn't", () => {
  const changes: MadeUpChanges = {
    keys: [...listKeys("queue/new/", 8, "added"), ...listKeys("queue/old/", 8, "removed")],
    records: [
      { kind: "config-entry", changed: 1 },
      { kind: "service", added: 2 },
      { kind: "check", changed: 5 },
    ],
  };
  expect(listForeground(summarize(0, changes), repeat(2, changes))).toHaveLength(4);
  expect(listForeground(summarize(0, changes), repeat(3, changes))).toEqual(["1 changed config-entry"]);
});
