import { Readable } from "node:stream";
import { describe, expect, it } from "vitest";
import { type TestRecord, writeArchive } from "#testing/data/archive-writer.ts";
import { loadCases } from "#testing/data/load-cases.ts";
import { verifySnapshotArchive } from "../verify/verify-archive.ts";
import type { LoadFault } from "./contract.ts";
import { createLoadCheck } from "./load-check.ts";
import { loadRules } from "./rules.ts";

async function faultsOf(records: readonly TestRecord[]): Promise<readonly LoadFault[]> {
  const visitor = createLoadCheck();
  const report = await verifySnapshotArchive(Readable.from([writeArchive({ records })]), { visitor });
  expect(report.findings).toEqual([]);
  return visitor.result();
}

describe("a snapshot is searched for records that stop a Consul", () => {
  it.each(loadCases)("$rule: $what", async ({ rule, named, bad, good }) => {
    const found = await faultsOf(bad);
    expect(found.map((fault) => fault.rule)).toEqual([rule]);
    expect(found[0]?.records[0]).toContain(named);
    expect(await faultsOf(good)).toEqual([]);
  });

  it("has a case for every rule", () => {
    expect([...new Set(loadCases.map(({ rule }) => rule))].sort()).toEqual(Object.keys(loadRules).sort());
  });
});
