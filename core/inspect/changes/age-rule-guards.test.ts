import { expect, it } from "vitest";
import { type Ages, type Deleted, isWorthSending, judgeByAge } from "./age-rule.ts";

type Change = Partial<Deleted> & { history?: Ages[]; surviving?: string[]; added?: number };

const lost = (group: string, ...ages: number[]): Ages[] => ages.map((age) => ({ [group]: age }));

/** Two keys of the age 300 are deleted with their folder. Its parent often loses keys of the age 100. */
async function judge(change: Change) {
  const { history = lost("config/", 100, 100, 100), surviving = ["config/"], added = 0, ...fields } = change;
  const record: Deleted = {
    kind: "kv",
    name: "config/shop/db/url",
    age: 300,
    isYoung: false,
    wasRestored: false,
    ...fields,
  };
  const { isExcused, ages } = await judgeByAge([[record], [record]], {
    history,
    survives: (folder) => surviving.includes(folder),
    addedTo: () => added,
  });
  return { isExcused: isExcused(record), ages };
}

const expiring = { isYoung: true, wasRestored: true, history: lost("config/ restored", 0, 0, 0) };

it.each<[string, boolean, Change]>([
  ["is three times as old as usual", true, {}],
  ["is older than that", false, { age: 301 }],
  ["has an unknown age", false, { age: null }],
  ["was restored", false, { wasRestored: true }],
  ["has only two forerunners", false, { history: lost("config/", 100, 100) }],
  ["has two old forerunners among young ones", false, { history: lost("config/", 900, 5, 900, 5) }],
  ["is in a folder that survives without a history", false, { surviving: ["config/", "config/shop/"] }],
  ["goes with the folder that has the history", false, { surviving: [] }],
  ["is of another type", false, { kind: "acl-role" }],
  ["is of a type with such a history", true, { kind: "acl-role", history: lost("acl-role", 100, 100, 100) }],
  ["is young", true, { history: [], isYoung: true }],
  ["is young because it was restored", false, { isYoung: true, wasRestored: true }],
  ["was restored, in a folder that keeps losing such keys", true, { ...expiring, name: "config/lease" }],
  ["was restored, and goes with its own folder below that one", false, expiring],
  ["was replaced", true, { history: [], added: 2 }],
  ["was replaced by fewer", false, { history: [], added: 1 }],
  ["was replaced where only young keys go", false, { age: 301, added: 2 }],
  ["was replaced outside its first folder", false, { history: [], added: 2, surviving: [] }],
  ["was replaced, but isn't a key", false, { history: [], added: 2, kind: "acl-role" }],
])("a deleted record that %s is excused: %s", async (_, isExcused, change) => {
  expect(await judge(change)).toMatchObject({ isExcused });
});

it.each<[string, Change, Ages]>([
  ["its age to the nearest surviving folder", {}, { "config/": 300 }],
  ["nothing after a restore", { wasRestored: true }, {}],
  ["nothing without an age", { age: null }, {}],
])("a deleted key teaches %s", async (_, change, ages) => {
  expect((await judge(change)).ages).toEqual(ages);
});

it("sends ten keys or one needed record", () => {
  expect([isWorthSending(9, 0), isWorthSending(10, 0), isWorthSending(0, 1)]).toEqual([false, true, true]);
});
