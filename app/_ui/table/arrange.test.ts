import { expect, test } from "vitest";
import { filterRows, parseSortParam, sortRows, toNextSortParam } from "./arrange.ts";
import type { TableColumn } from "./column.ts";

type Row = { name: string; keys: number | null };

const rows: Row[] = [
  { name: "dc10", keys: 9 },
  { name: "Zürich", keys: null },
  { name: "dc2", keys: 100 },
  { name: "ams", keys: 9 },
];
const cell = () => null;
const name: TableColumn<Row> = { head: "Name", cell, sortBy: (row) => row.name };
const keys: TableColumn<Row> = { head: "KV keys", cell, sortBy: (row) => row.keys, sortFirst: "descending" };
const columns = [name, keys, { head: "Note", cell }];
const joinNames = (list: readonly Row[]) => list.map((row) => row.name).join(" ");

test.each([
  ["name", "ams dc2 dc10 Zürich"],
  ["-name", "Zürich dc10 dc2 ams"],
  ["kv-keys", "dc10 ams dc2 Zürich"],
  ["-kv-keys", "dc2 dc10 ams Zürich"],
  ["note", "dc10 Zürich dc2 ams"],
  ["-", "dc10 Zürich dc2 ams"],
])("sort=%s gives %s: equal rows keep their order, and unknown values come last", (text, expected) => {
  expect(joinNames(sortRows(rows, parseSortParam(columns, text)))).toBe(expected);
});

test("a heading sorts in its default direction first, and then reverses the order", () => {
  const after = (text: string) =>
    [name, keys].map((column) => toNextSortParam(column, parseSortParam(columns, text)));
  expect(after("")).toEqual(["name", "-kv-keys"]);
  expect(after("name")).toEqual(["-name", "-kv-keys"]);
  expect(after("-kv-keys")).toEqual(["name", "kv-keys"]);
});

test.each([
  ["  ", "dc10 Zürich dc2 ams"],
  ["0 DC", "dc10"],
  ["zurich", "Zürich"],
  ["Zu\u0308rich", "Zürich"],
  ["\uFEFFｄｃ２\u200B\u00A0\r\n", "dc2"],
  ["dc.*", ""],
])("the filter %j finds %j", (filter, expected) => {
  expect(joinNames(filterRows(rows, filter, (row) => row.name))).toBe(expected);
});
