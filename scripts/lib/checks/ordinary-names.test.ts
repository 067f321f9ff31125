import { expect, it } from "vitest";
import { findUnclearNames } from "./ordinary-names.ts";

it.each([
  ["function scopeOf(row) {}", "the function scopeOf"],
  ["const store = { heldIn(dc) {} };", "the function heldIn"],
  ["const lossWords = (loss) => loss.text;", "the function lossWords"],
  ["function createStore() { function requireRow() {} return { find: requireRow }; }", "the method find"],
  [
    "const createStore = () => { const markBad = () => {}; return { noteBad: markBad }; };",
    "the method noteBad",
  ],
  ["rows.map((one) => one.id);", "the name one"],
  ["const { rows: found } = page;", "the name found"],
  ["const [before, after] = [read(a), read(b)];", "several values in one declaration"],
])("refuses %s", (source, fault) => {
  expect(findUnclearNames("a.ts", `\n${source}`)).toEqual([expect.stringContaining(`a.ts:2 ${fault}`)]);
});

it.each([
  "function signIn() {} function isSignedIn() {}",
  "function createStore() { const rows = []; function requireRow() {} return { requireRow, list: rows }; }",
  "function createDriver(): Driver { const refuse = () => {}; return { lock: refuse, remove: refuse }; }",
  "const takenAt = new Date();",
  "const { found } = answer; const row = { known: true };",
  "const [first, second] = rows; const [oldest] = [...rows];",
])("accepts %s", (source) => expect(findUnclearNames("a.ts", source)).toEqual([]));
