import { expect, it } from "vitest";
import { findConcurrentEditConflict } from "./outdated-form.ts";

const rules = (daily: number, weekly: number) => ({ rules: { daily, weekly } });
const opened = rules(3, 12);
const typed = rules(3, 8);

it.each([
  ["nothing", opened, null],
  ["the same as the user", typed, null],
  ["another field", rules(30, 12), rules(30, 8)],
  ["the same field", rules(3, 52), typed],
  ["no rules at all", { rules: null }, typed],
])("a form is only refused if it would undo a change: someone has saved %s", (_, saved, merged) => {
  expect(
    findConcurrentEditConflict<{ rules: object | null }>({ opened, typed, saved })?.merged ?? null,
  ).toEqual(merged);
});

it("the error names the change", () => {
  expect(findConcurrentEditConflict({ opened, typed, saved: rules(30, 12) })?.error.message).toContain(
    "daily: 3 → 30",
  );
});

it.each([
  ["removed an item", ["a"], ["a", "b", "mine"], ["a", "mine"]],
  ["added an item", ["a", "b", "theirs"], ["a", "b", "mine"], ["a", "b", "mine", "theirs"]],
  ["kept an item that the user removes", ["a", "b", "theirs"], ["b"], ["b", "theirs"]],
])("a list gets the changes of both sides: someone has %s", (_, savedList, typedList, list) => {
  const versions = { opened: { list: ["a", "b"] }, typed: { list: typedList }, saved: { list: savedList } };
  expect(findConcurrentEditConflict(versions)?.merged).toEqual({ list });
});
