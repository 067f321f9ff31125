import { describe, expect, it } from "vitest";
import type { AuditPage, AuditRow } from "#core/platform/audit/contract.ts";
import { auditRowsPerPage } from "./filters.ts";
import {
  describeAuditPage,
  findAdjacentEntry,
  foldAuditRows,
  getNewerPageCursor,
  getOlderPageCursor,
} from "./pages.ts";

const row = (entry: number): AuditRow => ({
  entry,
  at: "2026-07-23T03:14:02.000Z",
  actorKind: "person",
  actorId: "u-1",
  actorName: "ops-primary",
  role: "operator",
  cluster: null,
  token: null,
  approval: null,
  deletedSnapshot: null,
  mentions: { snapshots: [], restoredTo: null, sentToClusterId: null },
  signedInWith: "password",
  address: "10.44.2.9",
  userAgent: null,
  door: "action",
  action: "snapshot.take",
  target: "dc1",
  targetId: null,
  snapshotId: null,
  clusterId: null,
  datacenter: null,
  reason: null,
  outcome: "ok",
  detail: null,
  changes: null,
  requestId: "req-1",
  correlationId: "c-1",
  hash: null,
  endedBy: null,
  sentence: [],
  edits: [],
});
const page = (change: Partial<AuditPage> = {}): AuditPage => ({
  rows: [row(30), row(20), row(10)],
  total: 3,
  totalIsExact: true,
  offset: 0,
  unmatchedWords: [],
  all: 40,
  nextCursor: null,
  previousCursor: null,
  ...change,
});

describe("the previous and the next page", () => {
  it("don't exist at the ends of the list", () => {
    expect(getOlderPageCursor(page())).toBeUndefined();
    expect(getNewerPageCursor(page())).toBeUndefined();
  });

  it("are requested by cursor, except for the first page", () => {
    expect(getOlderPageCursor(page({ nextCursor: "n" }))).toBe("n");
    expect(getNewerPageCursor(page({ previousCursor: "p", offset: auditRowsPerPage }))).toBeNull();
    expect(getNewerPageCursor(page({ previousCursor: "p", offset: auditRowsPerPage + 1 }))).toBe("p");
  });
});

describe("moving to the next or previous entry", () => {
  const beside = { previous: 19, next: 21 };

  it("follows the filtered list, not the whole log", () => {
    expect(findAdjacentEntry(page(), 20, 1, beside)).toEqual({ entry: 10 });
    expect(findAdjacentEntry(page(), 20, -1, beside)).toEqual({ entry: 30 });
  });

  it("continues on the adjacent page, and stops at the ends of the list", () => {
    expect(findAdjacentEntry(page({ nextCursor: "n" }), 10, 1, beside)).toEqual({
      cursor: "n",
      take: "first",
    });
    expect(findAdjacentEntry(page({ previousCursor: "p", offset: 300 }), 30, -1, beside)).toEqual({
      cursor: "p",
      take: "last",
    });
    expect(findAdjacentEntry(page(), 10, 1, beside)).toBeNull();
    expect(findAdjacentEntry(page(), 30, -1, beside)).toBeNull();
  });

  it("goes to the neighbours in the log from an entry that isn't in the list", () => {
    expect(findAdjacentEntry(page(), 25, 1, { previous: 24, next: 26 })).toEqual({ entry: 24 });
    expect(findAdjacentEntry(page(), 25, -1, { previous: 24, next: null })).toBeNull();
    expect(findAdjacentEntry(undefined, 25, -1, { previous: 24, next: 26 })).toEqual({ entry: 26 });
    expect(findAdjacentEntry(undefined, 25, -1, undefined)).toBeNull();
  });
});

it("the footer counts entries and rows separately", () => {
  expect(describeAuditPage(page(), 3)).toBe("3 entries");
  expect(describeAuditPage(page(), 2)).toMatch(
    /^3 entries, shown in 2 rows\. Entries about one action share a row\.$/,
  );
  expect(describeAuditPage(page({ offset: 100, total: 312 }), 3)).toBe("101 to 103 of 312 entries");
});

const denied = { outcome: "denied", detail: "Your session has expired." } as const;
const guess = { ...denied, actorKind: "unknown" } as const;
const names = { action: "recovery.apply.names", correlationId: "x" };

it.each<[string, Partial<AuditRow>[], number[]]>([
  ["a start and its result", [{}, { endedBy: 2 }], [2]],
  ["a restore and its names", [names, { action: "recovery.apply", correlationId: "x" }], [1]],
  ["names that a search has found", [names, { correlationId: "y" }], [2, 1]],
  ["the refusals of one page", [denied, denied, denied], [3]],
  ["the refusals of two users", [denied, { ...denied, actorName: "sam" }], [2, 1]],
  ["guessed passwords", [guess, guess], [2, 1]],
  ["refusals for two targets", [denied, { ...denied, target: "dc2" }], [2, 1]],
  ["two attempts", [denied, { ...denied, at: "2026-07-23T03:14:00.000Z" }], [2, 1]],
])("the rows of %s", (_, changes, entries) => {
  const rows = changes.map((change, position) => ({ ...row(changes.length - position), ...change }));
  expect(foldAuditRows(rows).map(({ entry }) => entry)).toEqual(entries);
});
