import { beforeEach, expect, it } from "vitest";
import type { Prisma } from "#core/engine/db/generated/client.ts";
import {
  type ApprovalFixture,
  at,
  dc1,
  prepareApprovalFixture,
  user,
} from "#testing/fixtures/approval-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { createLossRetentionHolds } from "./holds.ts";
import { createMarkOperations } from "./mark-operations.ts";
import { mergeMissing, toMissingJson } from "./missing.ts";
import { toRecordSelections } from "./missing-parts.ts";
import { createLossStore } from "./store.ts";

let fixture: ApprovalFixture;
prepareApprovalFixture((opened) => {
  fixture = opened;
});
beforeEach(async () => {
  await fixture.prisma.loss.deleteMany();
});

type LossChange = Partial<Prisma.LossCreateInput>;
const lacking = (count: number) => ({
  partsJson: JSON.stringify([{ kind: "node", place: null, count, of: 99, names: [], selections: [] }]),
});
const addLoss = (change: LossChange) =>
  fixture.prisma.loss.create({
    data: {
      ...dc1,
      id: "m-1",
      clusterName: "prod",
      level: "critical",
      isSeenTwice: true,
      snapshotId: "s-1",
      startedAt: at(0),
      grewAt: at(0),
      seenAt: at(0),
      ...lacking(20),
      ...change,
    },
  });

it.each<[string, string | null, LossChange, "none" | "second-person"]>([
  ["is what ada has seen", "ada", {}, "none"],
  ["has grown since", null, lacking(21), "none"],
  ["is over", null, { endedAt: at(0) }, "none"],
  ["is marked already", "bob", { markedBy: "bob" }, "none"],
  ["is in a cluster that requires approval", null, {}, "second-person"],
])("a loss that %s is marked as intended by %s", async (_, markedBy, change, restoreApproval) => {
  await fixture.changeCluster({ restoreApproval });
  await addLoss(change);
  const operations = createMarkOperations({
    ...fixture.services,
    contents: { openForSinglePass: async () => null },
    store: createLossStore(fixture.db),
  });
  const input = { id: "m-1", reason: "a cleanup", count: 20 };
  await refusal(fixture.act(user("ada"), async (act) => operations["losses.markIntended"].run(act, input)));
  expect(await fixture.prisma.loss.findFirst()).toMatchObject({ markedBy });
});

it("a part of a loss whose names can't be read isn't marked, and neither is the rest", async () => {
  await addLoss({});
  const operations = createMarkOperations({
    ...fixture.services,
    approvals: { requestApprovalIfRequired: async () => null },
    contents: { openForSinglePass: async () => null },
    store: createLossStore(fixture.db),
  });
  const { before, run } = operations["losses.markIntended"];
  const input = { id: "m-1", reason: "a cleanup", paths: ["app/"] };
  expect(await refusal(before?.(input, null) ?? Promise.resolve())).toMatch(/only mark all of it/);
  await refusal(fixture.act(user("ada"), async (act) => run(act, input)));
  expect(await fixture.prisma.loss.findMany()).toMatchObject([{ markedBy: null }]);
});

it("a search that began before a part of a loss was marked doesn't bring that part back", async () => {
  await addLoss({});
  const store = createLossStore(fixture.db);
  const before = await store.listTracked(dc1);
  await fixture.prisma.loss.updateMany({ data: { partlyMarkedAt: at(1), ...lacking(8) } });
  await store.save(
    before,
    before.map((loss) => ({ ...loss, grewAt: at(2) })),
  );
  expect(await fixture.prisma.loss.findMany()).toMatchObject([lacking(8)]);
});

const policyIds = Array.from({ length: 21 }, (_, at) => `p-${at}`);
const lackingPolicies = {
  partsJson: JSON.stringify([
    {
      kind: "acl-policy",
      place: null,
      count: 21,
      of: 99,
      names: [],
      selections: toRecordSelections("acl-policy", policyIds),
    },
  ]),
  missingJson: toMissingJson({
    ...mergeMissing(),
    records: policyIds.map((id) => ({ kind: "acl-policy", identity: id, names: [id], isNeeded: true })),
  }),
};

it.each<[string, number, LossChange]>([
  ["is open", 21, {}],
  ["is of another datacenter of its cluster", 21, { datacenter: "dc2" }],
  ["is over", 0, { endedAt: at(0) }],
  ["has a later snapshot", 0, { snapshotAt: at(1) }],
  ["is of another cluster", 0, { clusterId: "c-other" }],
])(
  "beside a loss that %s, an old loss marked as intended keeps the IDs of %i policies",
  async (_, count, change) => {
    const store = createLossStore(fixture.db);
    await addLoss({ ...lackingPolicies, level: "warning", missingInId: "s-2" });
    await addLoss({ id: "m-2", snapshotAt: at(0), seenAt: at(9), ...change });
    const loss = (await store.find("m-1")) ?? expect.unreachable();
    await store.transaction((tx) =>
      store.markIntended(loss, { markedBy: "ada", reason: "" }, fixture.services.clock, tx),
    );
    await store.removeExpired(at(1), at(1));
    expect((await store.findLostRecords("m-2"))?.intendedAcls).toHaveLength(count);
    expect(await fixture.prisma.loss.count({ where: { id: "m-1" } })).toBe(Math.min(count, 1));
  },
);

it.each<[string, boolean, LossChange]>([
  ["is critical", true, {}],
  ["has unreadable details", true, { partsJson: "{", fallsJson: "{", countsJson: "{" }],
  ["is a warning", false, { level: "warning" }],
  ["is over", false, { endedAt: at(0) }],
  ["has another snapshot", false, { snapshotId: "s-2" }],
  ["is of a removed cluster", false, { clusterId: "c-removed" }],
])("a loss that %s keeps users from deleting a snapshot: %s", async (_, isNeeded, change) => {
  await addLoss(change);
  const holds = createLossRetentionHolds({
    ...fixture.services,
    store: createLossStore(fixture.db),
    findEarlierSnapshots: async () => new Map(),
  });
  expect((await holds.findDeletionObstacle("s-1")) !== null).toBe(isNeeded);
});

it.each<[string, LossChange, Date | null]>([
  ["is open", {}, at(5)],
  ["has ended", { endedAt: at(1) }, at(0)],
  ["was never sent", { alertedAt: null }, null],
  ["belongs to another alert", { id: "m-2" }, at(0)],
])(
  "a loss that %s has the right alert time if it is postponed while a search saves it",
  async (_, change, alertedAt) => {
    await addLoss({ alertedAt: at(0), ...change });
    const store = createLossStore(fixture.db);
    const before = await store.listTracked(dc1);
    await store.restartAlertPeriod("c-1/dc1/loss/m-1", at(5));
    await store.save(
      before,
      before.map((loss) => ({ ...loss, grewAt: at(2) })),
    );
    expect(await fixture.prisma.loss.findMany()).toMatchObject([{ alertedAt }]);
  },
);
