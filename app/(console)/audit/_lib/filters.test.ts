import { describe, expect, it } from "vitest";
import { auditListInput, auditOutcomes, exportInput } from "#core/platform/audit/contract.ts";
import {
  type AuditFilters,
  emptyAuditFilters,
  filterOutcomes,
  hasAuditFilter,
  removeUnmatchedTerms,
  toAuditFilterInput,
  toAuditListInput,
} from "./filters.ts";

const now = Date.parse("2026-07-23T03:14:22Z");
const fullFilters: AuditFilters = {
  cluster: "c-prod",
  q: " 10.44 ",
  actor: "night-shift",
  kind: "person",
  action: "snapshot.",
  outcome: "denied",
  time: "2026-07-09..2026-07-10",
  target: "s-1",
  snapshot: "s-2",
  correlation: "c-1",
};

describe("the filter in the URL", () => {
  it("becomes valid API input with all its fields", () => {
    const input = toAuditListInput({ ...fullFilters, cursor: "cursor" }, now);
    expect(auditListInput.parse(input)).toEqual({
      q: "10.44",
      actor: "night-shift",
      actorKind: "person",
      clusterId: "c-prod",
      action: "snapshot.",
      outcome: "denied",
      from: "2026-07-09T00:00:00.000Z",
      to: "2026-07-11T00:00:00.000Z",
      targetId: "s-1",
      snapshotId: "s-2",
      correlationId: "c-1",
      cursor: "cursor",
      limit: 100,
    });
    expect(exportInput.safeParse({ ...toAuditFilterInput(fullFilters, now), format: "csv" }).success).toBe(
      true,
    );
  });

  it("sends nothing that isn't set", () => {
    expect(toAuditFilterInput(emptyAuditFilters, now)).toEqual({});
    expect(toAuditListInput({ ...emptyAuditFilters, cursor: null }, now)).toEqual({
      limit: 100,
    });
  });

  it("counts as active if any one of its fields is set", () => {
    expect(hasAuditFilter(emptyAuditFilters)).toBe(false);
    expect(hasAuditFilter({ ...emptyAuditFilters, q: "  " })).toBe(false);
    for (const name of Object.keys(fullFilters) as (keyof AuditFilters)[]) {
      expect(hasAuditFilter({ ...emptyAuditFilters, [name]: fullFilters[name] }), name).toBe(true);
    }
  });

  it("offers every outcome that there is", () => {
    expect([...filterOutcomes].sort()).toEqual([...auditOutcomes].sort());
  });
});

it.each([
  ["who downloaded production today?", ["today"], "who downloaded production"],
  ["ada restored last  week", ["last week"], "ada restored"],
  ["today", ["today"], "today"],
])("without a match, %j drops %j", (q, unmatchedWords, rest) => {
  expect(removeUnmatchedTerms(q, unmatchedWords)).toBe(rest);
});
