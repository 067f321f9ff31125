import { describe, expect, it } from "vitest";
import { addGoodTime, createEmptyGoodTimes, listDaysWithoutSnapshot } from "./good-snapshot-times.ts";
import {
  addUnrecordedRoles,
  listHeldRoles,
  listUsersWithAssumedRoles,
  type RoleHistory,
} from "./held-roles.ts";

const march = { from: new Date("2026-03-01T00:00:00Z"), until: new Date("2026-04-01T00:00:00Z") };
const iso = (day: string): string => `2026-${day}T00:00:00.000Z`;
const always = Number.NEGATIVE_INFINITY;

function held(...states: [since: string | null, roles: string[] | null][]) {
  const history: RoleHistory = {
    kind: "person",
    assumedUntilMs: always,
    states: states.map(([since, roles]) => ({
      sinceMs: since === null ? always : Date.parse(iso(since)),
      holder: roles === null ? null : { name: "ada", roles },
    })),
  };
  return listHeldRoles([history], march).map(({ role, from, until }) => [role, from, until]);
}

describe("who had a role in March", () => {
  it("has no dates for a role from before until after the month", () => {
    expect(held([null, ["restorer"]])).toEqual([["restorer", null, null]]);
    expect(held(["01-05", ["restorer"]], ["04-01", []])).toEqual([["restorer", null, null]]);
  });

  it("has the days on which a role began and ended, each time", () => {
    expect(
      held([null, null], ["03-02", ["restorer"]], ["03-05", []], ["03-09", ["restorer"]], ["03-20", null]),
    ).toEqual([
      ["restorer", iso("03-02"), iso("03-05")],
      ["restorer", iso("03-09"), iso("03-20")],
    ]);
  });

  it("isn't interrupted by a change of another role", () => {
    expect(held([null, ["a"]], ["03-10", ["a", "b"]], ["03-12", ["b"]])).toEqual([
      ["a", null, iso("03-12")],
      ["b", iso("03-10"), null],
    ]);
  });

  it("leaves out roles of other months", () => {
    expect(held([null, ["a"]], ["03-01", []], ["04-01", ["b"]])).toEqual([]);
  });
});

describe("roles from groups that older versions didn't record", () => {
  const grace = (since: string, assumedUntil: string | null): RoleHistory => ({
    kind: "person",
    assumedUntilMs: assumedUntil === null ? Number.POSITIVE_INFINITY : Date.parse(iso(assumedUntil)),
    states: [{ sinceMs: Date.parse(iso(since)), holder: { name: "grace", roles: ["restorer"] } }],
  });

  it.each([
    ["01-05", null, ["grace"]],
    ["01-05", "03-20", ["grace"]],
    ["01-05", "02-20", []],
    ["05-01", null, []],
  ])("are named for a user since %s, assumed until %s: %j", (since, assumedUntil, names) => {
    expect(listUsersWithAssumedRoles([grace(since, assumedUntil)], march)).toEqual(names);
  });

  it("are assumed since the last record, if the user had other roles at the next one", () => {
    const recorded = grace("01-05", "01-05");
    const knownMs = Date.parse(iso("05-01"));
    expect(addUnrecordedRoles(recorded, ["restorer"], knownMs)).toEqual(recorded);
    const assumed = [addUnrecordedRoles(recorded, ["administrator"], knownMs)];
    expect(listHeldRoles(assumed, march).map(({ role }) => role)).toEqual(["restorer", "administrator"]);
    expect(listUsersWithAssumedRoles(assumed, march)).toEqual(["grace"]);
  });
});

describe("the days without a snapshot", () => {
  function days(...times: string[]) {
    const good = createEmptyGoodTimes();
    for (const time of times) addGoodTime(good, Date.parse(`2026-03-${time}:00Z`));
    return listDaysWithoutSnapshot(good, march.from, new Date("2026-03-06T09:00:00Z"));
  }

  it("are ranges of days in UTC, with the day that isn't over", () => {
    expect(days("02T00:00", "02T23:59", "04T12:00")).toEqual([
      { from: "2026-03-01", to: "2026-03-01" },
      { from: "2026-03-03", to: "2026-03-03" },
      { from: "2026-03-05", to: "2026-03-06" },
    ]);
    expect(days()).toEqual([{ from: "2026-03-01", to: "2026-03-06" }]);
  });

  it("begin with the day of the first time, whatever its hour", () => {
    const late = new Date("2026-03-01T23:30:00Z");
    expect(listDaysWithoutSnapshot(createEmptyGoodTimes(), late, new Date("2026-03-03T00:10:00Z"))).toEqual([
      { from: "2026-03-01", to: "2026-03-03" },
    ]);
  });

  it("are none if every day has one", () => {
    expect(days("01T00:00", "02T00:00", "03T00:00", "04T00:00", "05T00:00", "06T00:00")).toEqual([]);
  });
});
