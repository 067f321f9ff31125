import { expect, it } from "vitest";
import type { Listed } from "#core/engine/storage/index.ts";
import { dayMs } from "#core/kernel/durations.ts";
import { isOwnSeries } from "./owner.ts";
import { unwantedObjects, type Wanted } from "./unwanted.ts";

const nowMs = Date.parse("2027-03-01T12:00:00Z");
const sum = "0123456789abcdef";
const own = { installation: "aaaaaaaa", instance: "11111111", before: [] };
const [ours, clone, stranger] = ["-aaaaaaaa-11111111", "-aaaaaaaa-22222222", "-bbbbbbbb-11111111"];
const destination = { createdAt: new Date(0), databaseChoice: null };

const object = (name: string, ageMs = 0): Listed => ({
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

it.each<[string, Listed, Listed[], Partial<Wanted>, "goes" | "stays"]>([
  ["the fourth series of a day", series(4), three, {}, "goes"],
  ["the same if it is being written", series(4), three, { current: idOf(4, ours) }, "stays"],
  ["the same of another installation", series(4, stranger), three, {}, "stays"],
  ["the same of another instance", series(4, clone), three, {}, "stays"],
  ["the same of an earlier version", series(4, ""), three, {}, "stays"],
  ["the same after three without a first part", series(4), broken, {}, "stays"],
  [
    "the same after three of a stranger",
    series(4),
    [1, 2, 3].map((age) => series(age, stranger)),
    {},
    "stays",
  ],
  ["an unencrypted series after an encrypted one", series(1), [], encrypted, "goes"],
  ["the same before there is an encrypted one", series(1), [], { ...encrypted, current: null }, "stays"],
  ["a series after a refusal", series(1), [], { gets: "nothing" }, "goes"],
  ["the same of a stranger", series(1, stranger), [], { gets: "nothing" }, "stays"],
  ["a temporary snapshot", file("restores/checks/s-1.snap"), [], {}, "goes"],
  ["unencrypted values", file(plan), [], { getsValues: true }, "goes"],
  ["encrypted values", file(plan, ".age"), [], encrypted, "stays"],
  ["the same without a decision", file(plan, ".age"), [], { ...encrypted, getsValues: false }, "goes"],
  ["values that may be a stranger's", file(plan), [series(1, stranger)], {}, "stays"],
  [
    "our values beside a stranger's series",
    file(plan),
    [series(1, stranger)],
    local("recoveries/r-1.items"),
    "goes",
  ],
  ["an unencrypted audit file that was replaced", file(audit), [], { ...encrypted, ...local(audit) }, "goes"],
  ["the same if this host doesn't have it", file(audit), [], encrypted, "stays"],
  [
    "the same if a series needs it",
    file(audit),
    [series(1, clone)],
    { ...encrypted, ...local(audit) },
    "stays",
  ],
  ["an old audit file", file(audit, "", 99 * dayMs), [], {}, "stays"],
  ["an old list of items", file("recoveries/r-1.items", "", 31 * dayMs), [], {}, "goes"],
  ["a recent one", file("recoveries/r-1.items", "", 29 * dayMs), [], {}, "stays"],
])("%s", (_, subject, beside, more, expected) => {
  const wanted: Wanted = {
    gets: "plain",
    getsValues: false,
    current: null,
    local: [],
    needed: new Set(),
    nowMs,
    isOwn: (one) => isOwnSeries(one, own, destination),
    ...more,
  };
  expect(unwantedObjects([...beside, subject], wanted).includes(subject.name) ? "goes" : "stays").toBe(
    expected,
  );
});

it.each([
  ["after an upgrade", [""], {}, true],
  ["in a new installation", [], {}, false],
  ["before an administrator has decided", [""], { databaseChoice: "inherited" as const }, false],
  ["from before the destination was added", [""], { createdAt: new Date(nowMs + dayMs) }, false],
])("a series of an earlier version is our own, or not, %s", (_, before, change, expected) => {
  const earlier = { owner: null, begunAt: new Date(nowMs) };
  expect(isOwnSeries(earlier, { ...own, before }, { ...destination, ...change })).toBe(expected);
});
