import { expect, it } from "vitest";
import { findDifferingFields } from "./differences.ts";
import type { PlainFields } from "./kind.ts";

it("treats fields left out by Go as zero, and compares durations in words with nanoseconds", () => {
  const snapshot = {
    Name: "web",
    ConnectTimeout: 90_000_000_000,
    Redirect: null,
    Expose: { Checks: false, Paths: [] },
  };
  expect(findDifferingFields(snapshot, { Name: "web", ConnectTimeout: "1m30s", Expose: {} })).toEqual([]);
  expect(findDifferingFields(snapshot, { Name: "web", ConnectTimeout: "90s" })).toEqual([]);
  expect(findDifferingFields(snapshot, { Name: "web", ConnectTimeout: "91s" })).toEqual(["ConnectTimeout"]);
  expect(
    findDifferingFields(snapshot, { Name: "db", ConnectTimeout: "90s", Redirect: { Service: "x" } }),
  ).toEqual(["Name", "Redirect"]);
});

it("counts an entry of a map although there is nothing in it", () => {
  expect(findDifferingFields({ Subsets: { v1: {} } }, { Subsets: {} })).toEqual(["Subsets"]);
  expect(findDifferingFields({ Subsets: { v1: { Filter: "" } } }, { Subsets: { v1: {} } })).toEqual([]);
  expect(findDifferingFields({ Meta: { a: "" } }, {})).toEqual(["Meta"]);
  expect(findDifferingFields({ Config: { on: false } }, { Config: { on: true } })).toEqual(["Config"]);
});

it("distinguishes the failover settings of a map of subsets from the fields of a query", () => {
  expect(findDifferingFields({ Failover: { v1: {} } }, { Failover: {} })).toEqual(["Failover"]);
  const query = { Service: { Failover: { NearestN: 2, SkipLocalDatacenter: false } } };
  expect(findDifferingFields(query, { Service: { Failover: { NearestN: 2 } } })).toEqual([]);
  expect(findDifferingFields(query, { Service: { Failover: { NearestN: 3 } } })).toEqual(["Service"]);
});

it("compares lists in their order", () => {
  const splits = [{ Weight: 90 }, { Weight: 10 }];
  expect(findDifferingFields({ Splits: splits }, { Splits: [...splits].reverse() })).toEqual(["Splits"]);
  expect(findDifferingFields({ Splits: splits }, { Splits: splits.slice(0, 1) })).toEqual(["Splits"]);
});

it.each<[string, boolean, PlainFields, PlainFields]>([
  ["a limit of zero and no limit", true, { Limits: { MaxConnections: 0 } }, { Limits: {} }],
  ["a nested zero of a user and none", true, { Config: { retry: { max: 0 } } }, { Config: { retry: {} } }],
  ["a user's number and a duration", true, { Config: { wait: 1e9 } }, { Config: { wait: "1s" } }],
  ["an empty optional block and none", true, { LoadBalancer: { Policy: "" } }, {}],
  ["an empty optional block in both forms", false, { LoadBalancer: { Policy: "" } }, { LoadBalancer: {} }],
  [
    "an optional zero of a health check and none",
    true,
    { PassiveHealthCheck: { MaxEjectionPercent: 0 } },
    { PassiveHealthCheck: {} },
  ],
  [
    "a health check in both forms",
    false,
    { PassiveHealthCheck: { Interval: 0, MaxFailures: 3 } },
    { PassiveHealthCheck: { MaxFailures: 3 } },
  ],
  [
    "a weight in both forms",
    false,
    { Splits: [{ Weight: Math.fround(33.33) }] },
    { Splits: [{ Weight: 33.33 }] },
  ],
  ["two close weights", true, { Splits: [{ Weight: 33.34 }] }, { Splits: [{ Weight: 33.33 }] }],
  [
    "the same sources in another order",
    false,
    { Sources: [{ Name: "a" }, { Name: "b" }] },
    { Sources: [{ Name: "b" }, { Name: "a" }] },
  ],
])("%s differ: %s", (_, isDifferent, a, b) => {
  const expected = isDifferent ? Object.keys(a) : [];
  expect([findDifferingFields(a, b), findDifferingFields(b, a)]).toEqual([expected, expected]);
});
