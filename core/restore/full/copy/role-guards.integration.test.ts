import { expect, it } from "vitest";
import {
  type ApprovalFixture,
  prepareApprovalFixture,
  restoreRow,
} from "#testing/fixtures/approval-fixture.ts";
import { type CopyRole, resolveCopyRole } from "./role.ts";

type Row = Parameters<typeof restoreRow>[1];
let fixture: ApprovalFixture;
prepareApprovalFixture((opened) => {
  fixture = opened;
});

const from = (clusterId: string | null): Row => ({
  safetySnapshotId: "s-own",
  originJson: JSON.stringify({ kind: "other", source: { clusterId, clusterName: "", datacenter: "dc1" } }),
});
const copy = from("c-other");
const back: Row = { snapshotId: "s-own", safetySnapshotId: "s-copied" };

it.each<[string, CopyRole, Row[], Row]>([
  ["another connected datacenter", "copy", [], copy],
  ["a datacenter that isn't connected", null, [], from(null)],
  ["a copy's safety snapshot", "rollback", [copy], back],
  ["the same after an unproven attempt", "rollback", [copy, { ...back, state: "unknown" }], back],
  ["the same after a restore of another datacenter", "rollback", [copy, { datacenter: "dc2" }], back],
  ["the same after a restore of another cluster", "rollback", [copy, { clusterId: null }], back],
  ["the same after the rollback", null, [copy, back], back],
  ["the safety snapshot of a failed copy", null, [{ ...copy, state: "failed" }], back],
  ["the safety snapshot of an ordinary restore", null, [{ safetySnapshotId: "s-own" }], back],
  ["the safety snapshot of a copy's rollback", "copy", [copy, back], { snapshotId: "s-copied" }],
  ["a snapshot from after a copy", null, [copy], { snapshotId: "s-later" }],
])("a restore of %s has the role %s", async (_, role, earlierRows, row) => {
  const add = (more: Row, sendNumber: number) =>
    fixture.prisma.restore.create({ data: restoreRow(`r-${sendNumber}`, { ...more, sendNumber }) });
  for (const [at, earlier] of earlierRows.entries()) await add(earlier, at + 1);
  expect(await resolveCopyRole(fixture.services.store, await add(row, 9))).toBe(role);
});
