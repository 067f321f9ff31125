import { beforeEach, expect, it } from "vitest";
import { z } from "zod";
import { defineOperation } from "#core/engine/db/index.ts";
import { savedRef, toWaitingResponse } from "#core/platform/approvals/contract.ts";
import { cluster, settingsWith } from "#testing/data/protection-settings.ts";
import {
  type ApprovalFixture,
  dc1,
  prepareApprovalFixture,
  user,
} from "#testing/fixtures/approval-fixture.ts";
import { createApprovalGuard } from "./approval-guard.ts";
import type { ClusterSettings } from "./protection.ts";

type Change = Partial<ClusterSettings>;
let fixture: ApprovalFixture;
prepareApprovalFixture((opened) => {
  fixture = opened;
});
beforeEach(async () => {
  const prod = await fixture.prisma.cluster.findFirstOrThrow();
  await fixture.prisma.cluster.create({ data: { ...prod, id: "c-stage", name: "stage" } });
});

const settings = (prod: Change, stage: Change) =>
  settingsWith({ clusters: [cluster({ id: dc1.clusterId, ...prod }), cluster({ id: "c-stage", ...stage })] });

it.each<[string, Change, Change, boolean]>([
  ["can turn off the approvals of a cluster", { requiresApproval: false }, {}, false],
  ["can't weaken a cluster that keeps its approvals", { liveCheck: false }, {}, true],
  [
    "can't weaken a second cluster in the same change",
    { requiresApproval: false },
    { liveCheck: false },
    true,
  ],
])("the only administrator %s", async (_, prod, stage, waits) => {
  let current = settings({}, {});
  const guard = createApprovalGuard({
    readSettings: async () => current,
    clusters: fixture.services.clusters,
    clock: { nowMs: Date.now, monotonicMs: () => 0 },
    approvals: fixture.services.approvals,
  });
  const declared = defineOperation({
    input: z.object({}),
    output: savedRef,
    permission: "cluster.manage",
    audit: "change",
    auditAction: "cluster.update",
    target: () => ({ kind: "cluster", id: null, label: "" }),
    whileWaiting: toWaitingResponse,
    async run() {
      current = settings(prod, stage);
      return { id: "made" };
    },
  });
  const { change } = guard.guardOperations({ change: { ...declared, name: "clusters.update" } });
  const { id } = await fixture.act(user("ada"), async (context) => change.run(context, {}));
  expect([id !== "made", await fixture.prisma.approval.count()]).toEqual([waits, waits ? 1 : 0]);
});
