import path from "node:path";
import { expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import { toStartedBy } from "#core/platform/jobs/index.ts";
import {
  type ApprovalFixture,
  at,
  dc1,
  partialRestoreRow,
  prepareApprovalFixture,
  restoreRow,
  user,
} from "#testing/fixtures/approval-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { planKeptDays, valuesKeptDays } from "./contract.ts";
import { createPartialRestoreFiles } from "./plan-files/files.ts";
import { createPlanCleanup } from "./plan-files/plan-cleanup.ts";
import { createPartialRestoreStore } from "./store.ts";

type Row = Parameters<typeof partialRestoreRow>[1];
type Situation = { row?: Row; other?: Row; restore?: Parameters<typeof restoreRow>[1]; accepted?: string[] };

let fixture: ApprovalFixture;
prepareApprovalFixture((opened) => {
  fixture = opened;
});

const ok = /^ok$/;
const input = { id: "v-1", reason: "a test" };
const applied = { state: "applied", appliedAt: at(0), countsJson: '{"applied":1}' } as const;
const warned = {
  countsJson: JSON.stringify({ warnings: [{ name: "vault", title: "", detail: "", todo: "", accept: "" }] }),
};
const expiredPlan = { plannedAt: at(-planKeptDays * dayMs) };
const expiredValues = { appliedAt: at(-valuesKeptDays * dayMs) };

async function arrange({ row, other, restore }: Situation): Promise<void> {
  await fixture.prisma.recovery.createMany({
    data: [partialRestoreRow("v-1", row), partialRestoreRow("v-2", other)],
  });
  await fixture.prisma.restore.create({ data: restoreRow("r-1", restore) });
}

const forBoth: [string, string | RegExp, Situation][] = [
  ["everything is in order", ok, {}],
  ["a restore is running", "A restore of dc1", { restore: { state: "running" } }],
  ["the datacenter was restored since", "restored since", { restore: { sendNumber: 1 } }],
  ["it was restored before", ok, { restore: { sendNumber: 1 }, row: { sendsBefore: 1 } }],
  ["another plan is being applied", "Another partial", { other: { state: "applying" } }],
  ["another plan is being undone", "Another partial", { other: { state: "undoing" } }],
  ["that happens in another datacenter", ok, { other: { state: "applying", datacenter: "dc2" } }],
  ["that happens in another cluster", ok, { other: { state: "applying", clusterId: null } }],
];

it.each<(typeof forBoth)[number]>([
  ...forBoth,
  ["the cluster was edited", "settings have changed", { row: { clusterUpdatedAt: at(-1) } }],
  ["it has expired", "has expired", { row: expiredPlan }],
  ["it was applied", "already started", { row: applied }],
  ["its warning isn't accepted", "Accept these", { row: warned, accepted: ["token"] }],
  ["its warning is accepted", ok, { row: warned, accepted: ["vault"] }],
  ["its warnings are unreadable", "can't read", { row: { countsJson: "{" } }],
])("if %s, applying an approved plan gets %s", async (_, outcome, situation) => {
  await arrange(situation);
  const wanted = { ...input, accepted: situation.accepted ?? [], strict: true };
  const apply = fixture.act(user("ada"), (act) =>
    fixture.services.partialRestores.prepareApply(wanted, { ...toStartedBy(act), isApproved: true }, act.tx),
  );
  expect(await refusal(apply)).toMatch(outcome);
});

it.each<(typeof forBoth)[number]>([
  ...forBoth,
  [
    "the cluster is another Consul now",
    "addresses have changed",
    { row: { addressesJson: '["http://old.invalid"]' } },
  ],
  ["the addresses of that time are unreadable", "addresses have changed", { row: { addressesJson: "[" } }],
  ["the previous values have expired", "were deleted", { row: expiredValues }],
  ["nothing was written", "nothing to undo", { row: { countsJson: "{}" } }],
  ["it was undone", "nothing to undo", { row: { state: "undone" } }],
])("if %s, an undo gets %s", async (_, outcome, situation) => {
  await arrange({ ...situation, row: { ...applied, ...situation.row } });
  const undo = fixture.act(user("ada"), (act) =>
    fixture.services.partialRestores.prepareUndo(input, toStartedBy(act), act.tx),
  );
  expect(await refusal(undo)).toMatch(outcome);
});

it.each<[string, string | RegExp, Row]>([
  ["has ended", ok, applied],
  ["is being applied", "A partial restore is running", { state: "applying" }],
  ["is being undone", "A partial restore is running", { state: "undoing" }],
  ["is being applied in another cluster", ok, { state: "applying", clusterId: null }],
])("if a plan %s, editing the cluster gets %s", async (_, outcome, row) => {
  await arrange({ row });
  const edit = fixture.act(user("ada"), ({ tx }) =>
    fixture.services.clusters.update(dc1.clusterId, { name: "prod" }, tx),
  );
  expect(await refusal(edit)).toMatch(outcome);
});

it("the cleanup only deletes values that have expired and aren't in use", async () => {
  const staying: Record<string, Row> = {
    "recent-plan": {},
    "recently-applied": { ...expiredPlan, ...applied },
    "being-applied": { ...expiredValues, state: "applying" },
    "being-undone": { ...expiredValues, state: "undoing" },
  };
  const rows = { ...staying, "old-plan": expiredPlan, "applied-long-ago": { ...applied, ...expiredValues } };
  await fixture.prisma.recovery.createMany({
    data: Object.entries(rows).map(([id, row]) => partialRestoreRow(id, row)),
  });
  const files = createPartialRestoreFiles(path.join(fixture.folder, "recoveries"), fixture.services.box);
  for (const id of [...Object.keys(rows), "without-a-row"])
    await (await files.openAppender(id, "plan")).close();

  const cleanup = createPlanCleanup({
    ...fixture.services,
    store: createPartialRestoreStore(fixture.db),
    files,
  });
  cleanup.start();
  await expect.poll(() => files.exists("old-plan", "plan")).toBe(false);
  await cleanup.stop();
  expect((await files.listIdsWithValues()).sort()).toEqual([...Object.keys(staying), "without-a-row"].sort());
});
