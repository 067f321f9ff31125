import { expect, it } from "vitest";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { createRestoreStore } from "#core/restore/full/index.ts";
import { restoreStates } from "#core/restore/full/names.ts";
import { createPartialRestoreStore } from "#core/restore/partial/index.ts";
import { partialRestoreStates } from "#core/restore/partial/names.ts";
import {
  type ApprovalFixture,
  dc1,
  partialRestoreRow,
  prepareApprovalFixture,
  restoreRow,
} from "#testing/fixtures/approval-fixture.ts";
import { findRestoringDatacenters } from "./restoring-datacenters.ts";

let fixture: ApprovalFixture;
prepareApprovalFixture((opened) => {
  fixture = opened;
});

// Each state has a datacenter of the same name.
const toDatacenterKeys = (...states: string[]) =>
  new Set(states.map((datacenter) => toScopeKey({ ...dc1, datacenter })));
const restoring = () =>
  findRestoringDatacenters({
    restoreStore: createRestoreStore(fixture.db),
    partialRestoreStore: createPartialRestoreStore(fixture.db),
  });

it("a restore counts while it runs, and after an interruption until its outcome is known", async () => {
  for (const state of restoreStates)
    await fixture.prisma.restore.create({ data: restoreRow(state, { state, datacenter: state }) });
  expect(await restoring()).toEqual(toDatacenterKeys("running", "interrupted"));
});

it("a partial restore counts while it is applied or undone", async () => {
  for (const state of partialRestoreStates)
    await fixture.prisma.recovery.create({ data: partialRestoreRow(state, { state, datacenter: state }) });
  expect(await restoring()).toEqual(toDatacenterKeys("applying", "undoing"));
});
