import { expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import {
  type AddedRecord,
  type AgedRecord,
  type AgeFacts,
  judgeDeletionsByRecordAge,
  type Lesson,
} from "./ages.ts";

type Lessons = AgeFacts["lessons"];
type Change = Partial<AgedRecord> & {
  lessons?: Lessons;
  surviving?: string[];
  added?: number;
  /** Where the added keys are. */
  addedTo?: Partial<AddedRecord>;
  vaultPaths?: string[];
  cleaned?: number;
};

const taught = (part: keyof Lesson, group: string, ...values: number[]): Lessons =>
  values.map((value) => ({ atMs: -dayMs, levels: 3, [part]: { [group]: value } }));
const lost = (group: string, ...ages: number[]) => taught("ages", group, ...ages);
const usual = lost("config/", 100, 100, 100);
const cleanup = taught("cleanupAges", "config/", 100, 100, 100);
const sized = (...sizes: number[]) => [...usual, ...taught("sizes", "config/", ...sizes)];

/** Six keys of the age 300 are deleted with their folder. Its parent often loses keys of the age 100. */
async function judge({
  lessons = usual,
  surviving = ["config/"],
  added = 0,
  addedTo = {},
  vaultPaths = [],
  cleaned = 0,
  ...fields
}: Change) {
  const record: AgedRecord = {
    kind: "kv",
    name: "config/shop/db/url",
    age: 300,
    isYoung: false,
    wasRestored: false,
    ...fields,
  };
  const folder = record.kind === "kv" ? "config/" : "";
  const addedRecord = {
    kind: record.kind,
    name: "config/next/url",
    existingFolder: folder,
    oldFolder: folder,
  };
  const answer = await judgeDeletionsByRecordAge([[record], Array(5).fill(record)], {
    atMs: 0,
    lessons,
    cleaned: { "config/": cleaned },
    survives: (folder) => surviving.includes(folder),
    added: [Array(added).fill({ ...addedRecord, ...addedTo })],
    vaultPaths,
  });
  return { ...answer, isExcused: answer.isExpectedDeletion(record) };
}

const expiring = { isYoung: true, wasRestored: true, lessons: lost("config/ restored", 0, 0, 0) };
const inFolder = (folder: string) => ({ existingFolder: folder, oldFolder: folder });
/** The key's folder of the third level survives, and only its parent has a history. */
const team = {
  name: "config/prod/billing/url",
  surviving: ["config/", "config/prod/", "config/prod/billing/"],
  lessons: lost("config/prod/", 100, 100, 100),
};
const fromTwoLevels = (lessons: Lessons): Lessons => lessons.map((past) => ({ ...past, levels: undefined }));
const deepTeam = { name: "a/b/c/billing/url", surviving: ["a/", "a/b/", "a/b/c/"], lessons: [], added: 6 };

it.each<[string, boolean, Change]>([
  ["is three times as old as usual", true, {}],
  ["is older than that", false, { age: 301 }],
  ["has an unknown age", false, { age: null }],
  ["was restored", false, { wasRestored: true }],
  ["follows only two similar deletions", false, { lessons: lost("config/", 100, 100) }],
  [
    "follows two deletions of old records and two of young ones",
    false,
    { lessons: lost("config/", 900, 5, 900, 5) },
  ],
  [
    "is in a surviving subfolder without earlier deletions",
    false,
    { surviving: ["config/", "config/shop/"] },
  ],
  ["is deleted with the whole folder that had the earlier deletions", false, { surviving: [] }],
  ["is of another type", false, { kind: "acl-role" }],
  [
    "is of a type with three similar deletions",
    true,
    { kind: "acl-role", lessons: lost("acl-role", 100, 100, 100) },
  ],
  ["is young", true, { lessons: [], isYoung: true }],
  ["is young because it was restored", false, { isYoung: true, wasRestored: true }],
  ["was restored, in a folder that keeps losing such keys", true, { ...expiring, name: "config/lease" }],
  ["was restored, and is deleted with its whole subfolder of such a folder", false, expiring],
  ["was replaced", true, { lessons: [], added: 6 }],
  [
    "has a sibling with as many new keys",
    false,
    { lessons: [], added: 6, addedTo: inFolder("config/next/") },
  ],
  [
    "has a young sibling with as many new keys",
    false,
    { lessons: [], added: 6, addedTo: { existingFolder: "config/next/" } },
  ],
  ["was replaced at the fourth level", true, { ...deepTeam, addedTo: inFolder("a/b/c/") }],
  ["has such a sibling at the fourth level", false, { ...deepTeam, addedTo: inFolder("a/b/c/orders/") }],
  [
    "was replaced in another folder of Vault's storage",
    true,
    { ...deepTeam, addedTo: inFolder("a/b/d/"), vaultPaths: ["a/"] },
  ],
  ["is in a third-level folder without earlier deletions", false, team],
  ["is in one with three", true, { ...team, lessons: lost("config/prod/billing/", 100, 100, 100) }],
  ...["2026", "2026-10", "daily-20261005"].map((name): [string, boolean, Change] => [
    `is in the dated folder ${name}`,
    true,
    { ...team, name: `config/prod/${name}/url`, surviving: [...team.surviving, `config/prod/${name}/`] },
  ]),
  ["is in one of Vault's storage", true, { ...team, vaultPaths: ["config/"] }],
  ["is in one that is Vault's storage", false, { ...team, vaultPaths: ["config/prod/billing/"] }],
  ["is in one whose parent has lessons of 2.0", true, { ...team, lessons: fromTwoLevels(team.lessons) }],
  [
    "is in one whose parent lost far fewer keys in 2.0",
    false,
    { ...team, lessons: fromTwoLevels([...team.lessons, ...taught("sizes", "config/prod/", 1, 1, 1)]) },
  ],
  ["is in one whose first level has lessons of 2.0", false, { ...team, lessons: fromTwoLevels(usual) }],
  [
    "was restored, in one whose parent kept losing such keys in 2.0",
    true,
    { ...team, ...expiring, lessons: fromTwoLevels(lost("config/prod/ restored", 0, 0, 0)) },
  ],
  ["was replaced by fewer keys", false, { lessons: [], added: 5 }],
  ["was replaced in a folder that usually loses younger keys", false, { age: 301, added: 6 }],
  ["was replaced outside its first folder", false, { lessons: [], added: 6, surviving: [] }],
  ["was replaced, but isn't a key", false, { lessons: [], added: 6, kind: "acl-role" }],
  ["continues a cleanup of the past day", true, { lessons: cleanup }],
  ["follows an earlier cleanup", false, { lessons: cleanup.map((past) => ({ ...past, atMs: -dayMs - 1 })) }],
  ["is in a deletion three times the size of the largest so far", true, { lessons: sized(1, 2, 1) }],
  ["is in a deletion more than three times that size", false, { lessons: sized(1, 1, 1) }],
  [
    "is in such a large deletion, half of which was already excused as a cleanup",
    true,
    { lessons: sized(1, 1, 1), cleaned: 3 },
  ],
  ["is in such a large deletion, with only two earlier sizes to compare", true, { lessons: sized(1, 1) }],
])("a deleted record that %s is excused: %s", async (_, isExcused, change) => {
  expect(await judge(change)).toMatchObject({ isExcused });
});

it.each<[string, number, Change]>([
  ["follow three deletions of the past day", 6, { lessons: sized(2, 2, 2) }],
  ["follow two", 0, { lessons: sized(2, 2) }],
  ["follow earlier ones", 0, { lessons: sized(2, 2, 2).map((past) => ({ ...past, atMs: -dayMs - 1 })) }],
  ["are too many, and stay so for the second look", 2, { lessons: sized(1, 1, 1), cleaned: 2 }],
])("of deleted keys that %s, %d count as an ongoing cleanup", async (_, count, change) => {
  expect((await judge(change)).cleaned).toEqual({ "config/": count });
});

const month = (gained: number, lost: number) => [
  ...taught("gained", "config/", gained),
  ...taught("lost", "config/", lost),
];
const age = { "config/": 300 };
const size = { "config/": 6 };

it.each<[string, Change, Lesson]>([
  ["its age, under the nearest surviving folder", { added: 3 }, { ages: age, sizes: size }],
  [
    "an age for one day, if less than half as many keys were added",
    { added: 2 },
    { cleanupAges: age, sizes: size },
  ],
  [
    "an age for one day, if the keys were added to an old sibling",
    { added: 3, addedTo: inFolder("config/next/") },
    { cleanupAges: age, sizes: size },
  ],
  [
    "a lasting age, if they fill a young sibling",
    { added: 3, addedTo: { existingFolder: "config/next/" } },
    { ages: age, sizes: size },
  ],
  [
    "a lasting age, if the month's additions are half of its deletions",
    { lessons: month(5, 4) },
    { ages: age, sizes: size },
  ],
  [
    "an age for one day, if the month's additions are less than half",
    { lessons: month(5, 5) },
    { cleanupAges: age, sizes: size },
  ],
  ["no size if the key is young", { added: 3, isYoung: true }, { ages: age }],
  ["nothing after a restore", { wasRestored: true }, {}],
  ["only a size if the key's age is unknown", { age: null }, { sizes: size }],
])("the lesson from a deleted key has %s", async (_, change, expected) => {
  const { ages, cleanupAges, sizes } = (await judge(change)).lesson;
  expect({ ages, cleanupAges, sizes }).toEqual({ ages: {}, cleanupAges: {}, sizes: {}, ...expected });
});

it("counts the turnover of a folder with that of its young subfolders, however many they are", async () => {
  const batchOf = (from: number) =>
    [...Array(6_000).keys()].map((at) => ({
      kind: "kv" as const,
      name: `users/${from + at}/name`,
      existingFolder: `users/${from + at}/`,
      oldFolder: "users/",
    }));
  const added = [0, 6_000, 12_000].map(batchOf);
  const { gained } = (
    await judgeDeletionsByRecordAge([], {
      atMs: 0,
      lessons: [],
      added,
      cleaned: {},
      survives: () => true,
      vaultPaths: [],
    })
  ).lesson;
  expect([gained["users/"], Object.keys(gained).length]).toEqual([18_000, 100]);
});
