import { expect, it } from "vitest";
import type { ListedObject } from "#core/engine/storage/index.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { isOwnSeries } from "./owner.ts";
import { type ExpectedBackupContents, selectUnwantedObjects } from "./unwanted.ts";

const nowMs = Date.parse("2027-03-01T12:00:00Z");
const sum = "0123456789abcdef";
const own = { installation: "aaaaaaaa", instance: "11111111", before: [] };
const [ours, clone, stranger] = ["-aaaaaaaa-11111111", "-aaaaaaaa-22222222", "-bbbbbbbb-11111111"];
const destination = { createdAt: new Date(0), databaseChoice: null };

const object = (name: string, ageMs = 0): ListedObject => ({
  name: `snapkeep-database/${name}`,
  bytes: 1,
  changedAt: new Date(nowMs - ageMs),
});
const idOf = (age: number, owner: string) => `2027-03-01T11-00-00Z-0000000${age}${owner}`;
const series = (age: number, owner = ours, part = "000000.tar.gz") =>
  object(`${idOf(age, owner)}/${part}`, age);
const file = (name: string, suffix = "", ageMs = 0) => object(`files/${name}~${sum}${suffix}`, ageMs);
const three = [series(1), series(2), series(3)];
const broken = [1, 2, 3].map((age) => series(age, ours, "000001.tar.gz"));
const encrypted = { gets: "encrypted", getsValues: true, current: idOf(0, ours) } as const;
const local = (name: string) => ({ local: [{ name, sha256: sum }] });
const [plan, audit] = ["recoveries/r-1.plan", "audit/1-9.jsonl.gz"];

it.each<[string, ListedObject, ListedObject[], Partial<ExpectedBackupContents>, "goes" | "stays"]>([
  ["the fourth series of a day", series(4), three, {}, "goes"],
  ["a fourth series that is being written", series(4), three, { current: idOf(4, ours) }, "stays"],
  ["a fourth series from another installation", series(4, stranger), three, {}, "stays"],
  ["a fourth series from another instance", series(4, clone), three, {}, "stays"],
  ["a fourth series from an earlier version", series(4, ""), three, {}, "stays"],
  ["a fourth series if the other three lack their first part", series(4), broken, {}, "stays"],
  [
    "a fourth series if the other three are from another installation",
    series(4),
    [1, 2, 3].map((age) => series(age, stranger)),
    {},
    "stays",
  ],
  ["an unencrypted series after an encrypted one", series(1), [], encrypted, "goes"],
  [
    "an unencrypted series before there is an encrypted one",
    series(1),
    [],
    { ...encrypted, current: null },
    "stays",
  ],
  ["a series in a destination that must not get the database", series(1), [], { gets: "nothing" }, "goes"],
  [
    "another installation's series in such a destination",
    series(1, stranger),
    [],
    { gets: "nothing" },
    "stays",
  ],
  ["a temporary snapshot", file("restores/checks/s-1.snap"), [], {}, "goes"],
  ["unencrypted values", file(plan), [], { getsValues: true }, "goes"],
  ["encrypted values", file(plan, ".age"), [], encrypted, "stays"],
  [
    "encrypted values in a destination that doesn't get values",
    file(plan, ".age"),
    [],
    { ...encrypted, getsValues: false },
    "goes",
  ],
  ["values that may belong to another installation", file(plan), [series(1, stranger)], {}, "stays"],
  [
    "our values beside another installation's series",
    file(plan),
    [series(1, stranger)],
    local("recoveries/r-1.items"),
    "goes",
  ],
  ["an unencrypted audit file that was replaced", file(audit), [], { ...encrypted, ...local(audit) }, "goes"],
  ["an unencrypted audit file that this host doesn't have", file(audit), [], encrypted, "stays"],
  [
    "an unencrypted audit file that a series needs",
    file(audit),
    [series(1, clone)],
    { ...encrypted, ...local(audit) },
    "stays",
  ],
  ["an old audit file", file(audit, "", 99 * dayMs), [], {}, "stays"],
  ["an old list of items", file("recoveries/r-1.items", "", 31 * dayMs), [], {}, "goes"],
  ["a recent list of items", file("recoveries/r-1.items", "", 29 * dayMs), [], {}, "stays"],
])("decides whether to delete %s", (_, subject, beside, more, expected) => {
  const wanted: ExpectedBackupContents = {
    gets: "plain",
    getsValues: false,
    current: null,
    local: [],
    needed: new Set(),
    nowMs,
    isOwn: (one) => isOwnSeries(one, own, destination),
    ...more,
  };
  expect(selectUnwantedObjects([...beside, subject], wanted).includes(subject.name) ? "goes" : "stays").toBe(
    expected,
  );
});

it.each([
  ["after an upgrade", [""], {}, true],
  ["in a new installation", [], {}, false],
  ["before an administrator has decided", [""], { databaseChoice: "inherited" as const }, false],
  ["from before the destination was added", [""], { createdAt: new Date(nowMs + dayMs) }, false],
])(
  "decides whether a backup series from an earlier version belongs to this instance %s",
  (_, before, change, expected) => {
    const earlier = { owner: null, begunAt: new Date(nowMs) };
    expect(isOwnSeries(earlier, { ...own, before }, { ...destination, ...change })).toBe(expected);
  },
);
