import { beforeEach, expect, it } from "vitest";
import { copyIsUsedText } from "#core/backup/snapshots/names.ts";
import type { Prisma } from "#core/engine/db/generated/client.ts";
import { createLossStore } from "#core/inspect/changes/index.ts";
import { mergeMissing, toMissingJson } from "#core/inspect/changes/losses/missing.ts";
import { newSnapshotId } from "#core/kernel/ids.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { createAlertStore } from "#core/monitoring/alerts/store.ts";
import { createAuditService } from "#core/platform/audit/index.ts";
import { testChainKey } from "#testing/data/audit-log.ts";
import { restoreRow } from "#testing/fixtures/approval-fixture.ts";
import { actOf } from "#testing/fixtures/audit-fixture.ts";
import { type CopyChange, daysAgo, dc1, type SnapshotChange } from "#testing/fixtures/deletion-fixture.ts";
import { type HistoryFixture, prepareHistoryFixtures } from "#testing/fixtures/history-fixture.ts";
import { gatherAlerts } from "./alerts.ts";
import { tallyPeriodPerDatacenter } from "./count-period.ts";
import { createEvidenceStore, type EvidenceStore } from "./store.ts";

type RunChange = Partial<Prisma.ScheduleRunCreateManyInput>;

const newFixture = prepareHistoryFixtures();
const span = { from: daysAgo(40), until: daysAgo(20) };
const unloadable = { loadProblemJson: '{"isCertain":true}' };
let fixture: HistoryFixture;
let store: EvidenceStore;
beforeEach(async () => {
  fixture = await newFixture();
  store = createEvidenceStore(fixture.db);
});

/** Its entries are 25 days old. */
function openAudit() {
  const { db, folder } = fixture;
  const clock = { ...fixture.clock, nowMs: () => daysAgo(25).getTime() };
  return createAuditService({
    db,
    folder,
    clock,
    log: createLogger("silent"),
    chainKey: testChainKey,
  });
}

async function countDc1() {
  const { tallies } = await tallyPeriodPerDatacenter(store, span, dc1);
  return tallies.findOrCreate(dc1.clusterId, dc1.datacenter);
}

it.each<[string, SnapshotChange, { good: number; checked: number; corrupt: number }]>([
  ["is verified", {}, { good: 1, checked: 1, corrupt: 0 }],
  ["is corrupt", { state: "corrupt" }, { good: 0, checked: 1, corrupt: 1 }],
  ["would crash Consul", unloadable, { good: 0, checked: 1, corrupt: 0 }],
  ["has failed", { state: "failed" }, { good: 0, checked: 0, corrupt: 0 }],
  ["was checked after the period", { checkedAt: daysAgo(1) }, { good: 1, checked: 0, corrupt: 0 }],
])("how a report counts a snapshot that %s", async (_, change, counts) => {
  await fixture.addSnapshots({ s: { checkedAt: daysAgo(30), ...change } });
  expect(await countDc1()).toMatchObject({ ...counts, good: { count: counts.good } });
});

it("a snapshot that would crash Consul isn't good after its deletion either", async () => {
  await fixture.addSnapshots({ s: { ...unloadable, state: "deleting" } });
  await fixture.addSummary({});
  await fixture.addRun({ finishedAt: daysAgo(30), snapshotId: "s" });
  await fixture.deletion.removeSnapshot("s");
  expect((await countDc1())?.good.count).toBe(0);
});

it.each<[string, string | null, boolean]>([
  ["The archive no longer passes verification.", null, false],
  ["The archive no longer passes verification.", "The archive is intact again.", true],
  [copyIsUsedText, null, true],
])("after the finding %j and %j, a snapshot still meets the RPO: %s", async (finding, repair, isMet) => {
  // The audit log keeps the entries of the other rows.
  const id = newSnapshotId();
  await fixture.addSnapshots({ [id]: {} });
  const check = actOf({
    action: "snapshot.check",
    target: { id, label: id, scopes: [dc1] },
  });
  await openAudit().write(check, "failed", finding);
  if (repair !== null) await openAudit().write(check, "ok", repair);
  const { tallies, listDamagedArchives } = await tallyPeriodPerDatacenter(store, span, dc1, () => 100_000);
  const foundAt = daysAgo(25).toISOString();
  expect(listDamagedArchives(dc1).filter(({ snapshotId }) => snapshotId === id)).toMatchObject([
    { snapshotId: id, foundAt, repairedAt: isMet ? foundAt : null },
  ]);
  const untilMs = tallies.find(dc1.clusterId, dc1.datacenter)?.recent.withSnapshot.at(-1)?.untilMs ?? 0;
  expect(Math.sign(untilMs - Date.parse(foundAt))).toBe(Number(isMet));
});

it.each<[NonNullable<RunChange["state"]>, number, number, object]>([
  ["verified", 1, 900_000, { done: 2 }],
  ["verified", 1, 900_001, { done: 2, late: 2 }],
  ["verified", 2, 900_000, { done: 2, late: 2 }],
  ["stale", 1, 900_001, { stale: 2 }],
  ["retrying", 2, 900_000, { failed: 2 }],
  ["running", 1, 900_000, {}],
])("two runs that are %s in attempt %i after %i ms count as %j", async (state, attempts, ms, counts) => {
  for (const days of [30, 31]) {
    const dueAt = daysAgo(days);
    await fixture.addRun({
      id: `r${days}`,
      state,
      attempts,
      dueAt,
      finishedAt: new Date(dueAt.getTime() + ms),
    });
  }
  const none = { done: 0, late: 0, failed: 0, stale: 0, missed: 0, skipped: 0 };
  expect((await countDc1())?.runs).toEqual({ ...none, due: 2, ...counts });
});

it("counts the runs of each cause, in the order in which the causes first appeared", async () => {
  await fixture.addRun({ id: "a", state: "missed", text: "stopped", times: 3, dueAt: daysAgo(33) });
  await fixture.addRun({ id: "b", state: "failed", text: "no leader", dueAt: daysAgo(32) });
  await fixture.addRun({ id: "c", state: "missed", text: "stopped", times: 2, dueAt: daysAgo(31) });
  await fixture.addRun({ id: "d", state: "failed", text: "no leader", datacenter: "dc2" });
  expect([...((await countDc1())?.causes ?? [])]).toEqual([
    ["stopped", 5],
    ["no leader", 1],
  ]);
});

it.each<[string, number, RunChange]>([
  ["is all that is left of its snapshot", 1, { snapshotId: "deleted" }],
  ["took a snapshot that has a summary", 0, { snapshotId: "s" }],
  ["got a stale snapshot", 0, { snapshotId: "deleted", state: "stale" }],
  ["ended after the period", 0, { snapshotId: "deleted", finishedAt: span.until }],
])("a run that %s adds %i to the good snapshots", async (_, count, change) => {
  await fixture.addSummary({});
  await fixture.addRun({ finishedAt: daysAgo(30), ...change });
  expect((await countDc1())?.good.count).toBe(1 + count);
});

it.each<[string, CopyChange, object | undefined]>([
  ["is good", {}, { good: 1, bad: 0, checked: 1 }],
  ["is damaged", { state: "damaged" }, { good: 0, bad: 1, checked: 1 }],
  ["was checked after the period", { checkedAt: daysAgo(1) }, { good: 1, bad: 0, checked: 0 }],
  ["isn't written yet", { state: "waiting" }, undefined],
])("how a report counts a copy that %s", async (_, change, counts) => {
  await fixture.addDestinations({ a: {} });
  await fixture.addCopies({ "s@a": change });
  expect((await countDc1())?.copies.get("a")).toEqual(counts);
});

it.each([
  ["was taken from the leader", true, {}],
  ["was stale or uploaded", false, { isTaken: false }],
  ["is of another cluster", false, { clusterId: "other" }],
])("a deleted snapshot that %s ends a gap: %s", async (_, isGood, change) => {
  await fixture.addSummary(change);
  expect((await countDc1())?.good.count).toBe(Number(isGood));
  expect(await store.findLastComparedTime(dc1.clusterId, dc1.datacenter, span.until)).toEqual(
    isGood ? daysAgo(30) : null,
  );
});

it("the summary of a snapshot that would crash Consul ends no gap", async () => {
  await fixture.addSnapshots({ s: unloadable });
  await fixture.addSummary({});
  expect((await countDc1())?.good.count).toBe(0);
  expect(await store.findLastComparedTime(dc1.clusterId, dc1.datacenter, span.until)).toBeNull();
});

it.each([
  ["in the period", 1, daysAgo(30)],
  ["before the period", 0, daysAgo(41)],
  ["after the period", 0, span.until],
])("of a drill and a restore %s, a report lists %i each", async (_, count, startedAt) => {
  await fixture.addDrill({ startedAt });
  await fixture.addRestore({ startedAt });
  expect(await countDc1()).toMatchObject({ drills: { length: count }, restores: { length: count } });
});

it.each([
  ["the datacenter", true, {}],
  ["its whole cluster", true, { datacenter: null }],
  ["Snapkeep", true, { clusterId: null, datacenter: null }],
  ["another cluster", false, { clusterId: "other" }],
])("the report of a datacenter has a critical alert about %s: %s", async (_, isListed, change) => {
  await fixture.addAlert(change);
  expect(
    (await gatherAlerts({ store, listLosses: createLossStore(fixture.db).listForReports }, span, dc1))
      .criticalAlerts,
  ).toHaveLength(Number(isListed));
});

it.each<[string, boolean, Partial<Prisma.AlarmCreateManyInput>, "ok" | "denied"]>([
  ["is for this loss", true, {}, "ok"],
  ["was denied", false, {}, "denied"],
  ["is for another loss", false, { key: "c/dc1/loss/other" }, "ok"],
  ["is for another cluster", false, { clusterId: "other" }, "ok"],
  ["is for another datacenter", false, { datacenter: "dc2" }, "ok"],
  ["came after its alert had closed", true, { endedAt: daysAgo(26) }, "ok"],
  ["is older than an alert of 1.0", false, { key: "c/dc1/loss", since: daysAgo(24) }, "ok"],
  ["came after the end of an alert of 1.0", false, { key: "c/dc1/loss", endedAt: daysAgo(26) }, "ok"],
])("a mark that %s makes a loss intended: %s", async (id, isIntended, change, outcome) => {
  // The audit log can't be emptied, so the loss of each row has its own ID.
  await openAudit().write(
    actOf({ action: "loss.intended", target: { id, label: id, scopes: [dc1] } }),
    outcome,
  );
  await fixture.addAlert({ condition: "loss", key: `c/dc1/loss/${id}`, ...change });
  const { losses } = await gatherAlerts(
    { store, listLosses: createLossStore(fixture.db).listForReports },
    span,
    {},
  );
  expect(losses[0]?.intended).toHaveLength(Number(isIntended));
});

const fallsJson = JSON.stringify([{ name: "kv", usual: 100, left: 0 }]);
const unconfirmed = { isSeenTwice: false, endedAt: daysAgo(29) };
const withRecords = (isBackByName: boolean) => ({
  missingJson: toMissingJson({ ...mergeMissing(), isBackByName }),
});

it.each<[string, Partial<Prisma.LossCreateManyInput>, string[], string[]]>([
  ["is open", {}, ["missing"], ["unknown"]],
  ["has ended", { endedAt: daysAgo(29), ...withRecords(false) }, ["back"], ["back"]],
  ["was large", { endedAt: daysAgo(29), ...withRecords(false), fallsJson }, ["back"], ["back"]],
  ["has ended by its names", { endedAt: daysAgo(29), ...withRecords(true) }, ["uncompared"], ["uncompared"]],
  ["1.x has ended without a restore", { endedAt: daysAgo(29) }, ["uncompared"], ["uncompared"]],
  ["was marked as intended", { endedAt: daysAgo(29), markedBy: "ada" }, ["intended"], ["intended"]],
  ["was restored before its alert", { ...unconfirmed, ...withRecords(false) }, ["back"], ["back"]],
  ["a deploy wrote again before its alert", { ...unconfirmed, ...withRecords(true) }, [], []],
  ["is too small for the status", { level: "small" }, [], []],
  ["ended before the period", { startedAt: daysAgo(50), endedAt: daysAgo(45) }, [], []],
  ["is of another datacenter", { datacenter: "dc2" }, [], []],
])(
  "a loss that %s is listed from its own row, also after that has expired",
  async (_, change, outcomes, laterOutcomes) => {
    const lossStore = createLossStore(fixture.db);
    const at = daysAgo(30);
    const row = {
      ...dc1,
      id: "m-1",
      clusterName: "prod",
      level: "warning",
      isSeenTwice: true,
      startedAt: at,
      grewAt: at,
      seenAt: at,
    } as const;
    await fixture.db.prisma.pastLoss.deleteMany();
    await fixture.db.prisma.loss.create({ data: { ...row, ...change } });
    if (outcomes.length > 0 && change.isSeenTwice !== false)
      await fixture.addAlert({ condition: "loss", key: "c/dc1/loss/m-1" });
    const listOutcomes = async () =>
      (await gatherAlerts({ store, listLosses: lossStore.listForReports }, span, dc1)).losses.map(
        ({ outcome }) => outcome,
      );
    expect(await listOutcomes()).toEqual(outcomes);
    await lossStore.removeExpired(daysAgo(0), daysAgo(0));
    expect(await listOutcomes()).toEqual(laterOutcomes);
    expect(await fixture.db.prisma.loss.count()).toBe(Number("fallsJson" in change));
  },
);

it("a good snapshot counts by its own row if its summary isn't used as a reference", async () => {
  await fixture.addSnapshots({ s: {} });
  await fixture.addSummary({ isTaken: false });
  expect((await countDc1())?.good.count).toBe(1);
});

it.each([
  ["dc1", 1],
  ["dc2", 0],
])("of a partial restore in %s, the report of dc1 reads %i entries", async (datacenter, count) => {
  const target = { id: datacenter, label: datacenter, scopes: [{ ...dc1, datacenter }] };
  await openAudit().write(actOf({ action: "recovery.apply", target }), "ok");
  const { entries } = await store.readPartialRestores(span, dc1);
  expect(entries.filter(({ targetId }) => targetId === target.id)).toHaveLength(count);
});

it("a restore proves the datacenter that its snapshot is from, and not its target", async () => {
  const source = { clusterId: "c-staging", clusterName: "staging", datacenter: "dc2" };
  const originJson = JSON.stringify({ kind: "other", source });
  await fixture.db.prisma.restore.create({ data: restoreRow("r-1", { ...dc1, originJson }) });
  expect(await store.listProvingRestores()).toMatchObject([{ clusterId: "c-staging", datacenter: "dc2" }]);
});

it("today's damage includes snapshots and copies from before the period, but only those in scope", async () => {
  const takenAt = daysAgo(50);
  await fixture.addDestinations({ a: {} });
  await fixture.addSnapshots({
    s: { state: "corrupt", takenAt },
    other: { state: "corrupt", datacenter: "dc2" },
  });
  await fixture.addCopies({ "s@a": { state: "gone", takenAt } });
  const { tallies } = await tallyPeriodPerDatacenter(store, span, dc1);
  expect(tallies.list()).toMatchObject([
    { corrupt: 1, copies: new Map([["a", { good: 0, bad: 1, checked: 0 }]]) },
  ]);
});

it("an alert counts as critical, with its title of that time, although it has ended as a warning", async () => {
  const { id } = await fixture.addAlert({ title: "dc1 has no leader." });
  const end = { severity: "warning", title: "dc1 is unreachable.", endedAt: daysAgo(25) } as const;
  await createAlertStore(fixture.db).updateAlert(id, end, fixture.db.prisma);
  await fixture.addAlert({ id: "b", key: "b", severity: "warning" });
  const { criticalAlerts } = await gatherAlerts({ store, listLosses: async () => [] }, span, dc1);
  expect(criticalAlerts).toMatchObject([{ title: "dc1 has no leader." }]);
});
