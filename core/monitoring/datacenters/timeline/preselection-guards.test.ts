import { expect, it } from "vitest";
import { parseSummaryChanges } from "#core/inspect/changes/index.ts";
import { parseWithinFilter } from "#core/restore/differences/index.ts";
import {
  buildSummaryColumns,
  classifyChanges,
  listKeys,
  type MadeUpChanges,
} from "#testing/data/summaries.ts";
import { toPlainText } from "../phrase.ts";
import { sortLargestFirst, sumBackground } from "./change-digests.ts";
import { describeChanges } from "./change-text.ts";
import { preselectForPrograms, preselectForUndo } from "./preselection.ts";

type Keys = ReturnType<typeof listKeys>;

const beats: Keys = [...listKeys("beats/", 3), ...listKeys("shop/beats/", 3), ...listKeys("shop/cart/", 1)];
const toSummary = (hour: number, changes: MadeUpChanges) =>
  parseSummaryChanges({ id: "s", takenAt: new Date(hour * 3_600_000), ...buildSummaryColumns(changes) });
const history = Array.from({ length: 12 }, (_, hour) => toSummary(hour, { keys: beats }));

/** What happens to a snapshot with these changes beside the heartbeats. */
function judge(keys: Keys, records: MadeUpChanges["records"] = []) {
  const allKeys = [...new Map([...beats, ...keys])];
  const [{ foreground = [], background = [] } = {}] = classifyChanges(
    [toSummary(12, { keys: allKeys, records })],
    history,
  );
  const digest = { foreground: sortLargestFirst(foreground), background: sumBackground(background) };
  const listSelected = (within: string) => {
    const isWithin = parseWithinFilter(within);
    return [
      ...allKeys
        .filter(([name, change]) => isWithin("kv", Buffer.from(name).toString("base64url"), change))
        .map(([name]) => name),
      ...records.filter(({ kind }) => isWithin(kind, "web", "changed")).map(({ kind }) => kind),
    ].sort();
  };
  return {
    title: toPlainText(describeChanges(digest.foreground)),
    forUndo: listSelected(preselectForUndo(digest)),
    forPrograms: listSelected(preselectForPrograms(digest)),
  };
}
const listNames = (keys: Keys) => keys.map(([name]) => name).sort();
const password: Keys = [["security/smtp/password", "changed"]];
const entry = [{ kind: "config-entry", changed: 1 }] as const;

it.each<[string, Keys]>([
  [
    "7 keys changed, 1 added in shop/",
    [...listKeys("shop/cart/", 3), ...listKeys("shop/gateway/", 4), ["shop/flags/new", "added"]],
  ],
  ["3 keys changed in shop/", listKeys("shop/", 3)],
  ["shop/app.ini changed", [["shop/app.ini", "changed"]]],
  ["café changed", [["café", "changed"]]],
  ["9 keys deleted from shop/beats/", listKeys("shop/beats/old-{n}", 9, "removed")],
  ["80 keys changed in apps/", listKeys("apps/a{n}/port", 80)],
])("undoing '%s' preselects exactly those keys, and no heartbeat", (title, keys) => {
  expect(judge(keys)).toEqual({ title, forUndo: listNames(keys), forPrograms: listNames(keys) });
});

it.each<[string, Keys, MadeUpChanges["records"]]>([
  ["4 keys changed in shop/ and security/smtp/", [...listKeys("shop/", 3), ...password], []],
  [
    "2 keys changed: a and b",
    [
      ["a", "changed"],
      ["b", "changed"],
    ],
    [],
  ],
  ["3 keys changed in shop/, 1 config entry changed", listKeys("shop/", 3), entry],
  ["80 keys changed in shop/", listKeys("shop/s{n}/port", 80), []],
  [
    "1,100 keys changed in apps/ and other folders",
    [...listKeys("apps/a{n}/x", 550), ...listKeys("apps/b{n}/x", 550)],
    [],
  ],
])("undoing '%s' preselects nothing", (title, keys, records) => {
  const result = judge(keys, records);
  expect(result.title.replace(/^1,10\d/, "1,100")).toBe(title);
  expect(result.forUndo).toEqual([]);
});

it("undoing a change of one record type preselects that type", () => {
  expect(judge([], entry)).toMatchObject({ title: "1 config entry changed", forUndo: ["config-entry"] });
});

it("the API's focus has the large folders and the record types of a change, but not a key beside them", () => {
  const deploy = listKeys("web/config/", 40);
  expect(judge([...deploy, ...password], entry).forPrograms).toEqual(["config-entry", ...listNames(deploy)]);
  const wide = [..."abcdefghijk"].flatMap((team) => listKeys(`${team}/`, 5));
  expect(judge([...wide, ...password])).toEqual({
    title: "56 keys changed in a/, b/ and 10 more",
    forUndo: [],
    forPrograms: [],
  });
});
