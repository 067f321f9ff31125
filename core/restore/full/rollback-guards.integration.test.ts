import { beforeEach, describe, expect, it } from "vitest";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import { toStartedBy } from "#core/platform/jobs/index.ts";
import {
  type ApprovalFixture,
  at,
  dc1,
  prepareApprovalFixture,
  restoreRow,
  user,
} from "#testing/fixtures/approval-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { rollbackInput } from "./contract.ts";
import { toRestoreSecrets } from "./new-row.ts";
import { createVerificationSnapshotTaker } from "./run/sides.ts";

type Row = Parameters<typeof restoreRow>[1];
const watchMs = 10 * minuteMs;
const watched = (untilMs = 1): Row => ({
  phase: "watching",
  watchUntil: at(untilMs),
  finishedAt: at(untilMs - watchMs),
});
const unknown = (endMs: number): Row => ({ state: "unknown", finishedAt: at(endMs) });

let fixture: ApprovalFixture;
prepareApprovalFixture((opened) => {
  fixture = opened;
});
beforeEach(async () => {
  await fixture.addSnapshot("s-safety");
});

const addRestore = (more: Row, id = "r-1") =>
  fixture.prisma.restore.create({
    data: restoreRow(id, { safetySnapshotId: "s-safety", firstByteSentAt: at(0), sendNumber: 1, ...more }),
  });

const setLoadProblem = (isCertain: boolean) =>
  fixture.prisma.snapshot.updateMany({
    data: { loadProblemJson: JSON.stringify({ isCertain, title: "Too new", detail: "", todo: "" }) },
  });

/** @param refused a part of the reason, or null if the rollback starts. */
async function expectRollback(refused: string | null, more: object = {}): Promise<void> {
  const input = rollbackInput.parse({
    id: "r-1",
    confirmDatacenter: "dc1",
    reason: "a test of rollbacks",
    ...more,
  });
  const { restores } = fixture.services;
  const rollback = fixture.act(user("ada"), (act) =>
    restores.prepareRollback(input, toStartedBy(act), act.tx),
  );
  expect(await refusal(rollback)).toMatch(refused ?? /^ok$/);
  expect(
    await fixture.prisma.restore.findMany({ where: { returnOf: "r-1", NOT: { id: "r-2" } } }),
  ).toMatchObject(refused === null ? [{ state: "running", snapshotId: "s-safety", ...dc1 }] : []);
}

describe("a rollback without approval", () => {
  it.each<[string, Row, string | null]>([
    ["starts during the monitoring", watched(), null],
    ["is refused once its time is over", watched(-1), "require approval"],
    ["starts although the monitoring was ended early", { ...watched(), phase: "done" }, null],
    ["starts for as long after an unknown outcome", unknown(-watchMs), null],
    ["is refused later", unknown(-watchMs - 1), "require approval"],
    ["is refused if the clock was set back further", unknown(watchMs + 1), "require approval"],
  ])("%s", async (_, row, refused) => {
    await addRestore(row);
    await expectRollback(refused);
  });

  it.each<[string, Row, string | null]>([
    ["starts for a day", { firstByteSentAt: at(-dayMs) }, null],
    ["is refused later", { firstByteSentAt: at(-dayMs - 1) }, "more than a day old"],
    [
      "is refused if the clock was set back further",
      { firstByteSentAt: at(dayMs + 1) },
      "more than a day old",
    ],
    ["is refused if nothing was sent", { firstByteSentAt: null }, "Nothing was sent"],
    ["is refused if nothing was replaced", { state: "failed" }, "Nothing was replaced"],
    ["is refused before the outcome is known", { state: "interrupted" }, "still running"],
    [
      "is refused if the safety snapshot was skipped",
      { withoutSafetyReason: "it failed" },
      "has no safety snapshot",
    ],
    ["is refused if the safety snapshot is gone", { safetySnapshotId: "s-gone" }, "was deleted"],
    ["is refused if the cluster was removed", { clusterId: null }, "was removed"],
    [
      "is refused if the cluster is another Consul now",
      { addressesJson: '["http://old.invalid"]' },
      "addresses have changed",
    ],
  ])("in a cluster that requires none %s", async (_, row, refused) => {
    await fixture.changeCluster({ restoreApproval: "none" });
    await addRestore(row);
    await expectRollback(refused);
  });

  it.each<[string, () => unknown, object, string | null]>([
    [
      "starts if the name is typed with its cluster",
      () => undefined,
      { confirmDatacenter: "prod/dc1" },
      null,
    ],
    ["is refused for another name", () => undefined, { confirmDatacenter: "test/dc1" }, "doesn't match"],
    [
      "can't skip its own safety snapshot",
      () => undefined,
      { withoutSafetyReason: "it takes too long" },
      "is required",
    ],
    [
      "starts again after it has failed",
      () => addRestore({ sendNumber: 2, returnOf: "r-1", state: "failed" }, "r-2"),
      {},
      null,
    ],
    [
      "starts again after an attempt with an unknown outcome",
      () => addRestore({ sendNumber: 2, returnOf: "r-1", state: "unknown" }, "r-2"),
      {},
      null,
    ],
    [
      "is refused after it has succeeded",
      () => addRestore({ sendNumber: 2, returnOf: "r-1" }, "r-2"),
      {},
      "already started this rollback. See r-2",
    ],
    [
      "starts after another restore that has replaced nothing",
      () => addRestore({ sendNumber: 2, state: "failed" }, "r-2"),
      {},
      null,
    ],
    [
      "is refused after another restore with an unknown outcome",
      () => addRestore({ sendNumber: 2, state: "unknown" }, "r-2"),
      {},
      "has run since",
    ],
    ["is refused after another restore", () => addRestore({ sendNumber: 2 }, "r-2"), {}, "has run since"],
    [
      "is refused during another restore",
      () => addRestore({ state: "running", sendNumber: null }, "r-2"),
      {},
      "is running",
    ],
    [
      "is refused with a corrupt safety snapshot",
      () => fixture.prisma.snapshot.updateMany({ data: { state: "corrupt" } }),
      {},
      "snapshot is corrupt",
    ],
    [
      "is refused if Consul can't load the safety snapshot",
      () => setLoadProblem(true),
      {},
      "Can't roll back",
    ],
    ["starts if Consul might load it", () => setLoadProblem(false), {}, null],
    ["is refused while Snapkeep stops", () => fixture.services.restores.stop(0), {}, "stopping"],
  ])("during the monitoring %s", async (_, meanwhile, input, refused) => {
    await addRestore(watched());
    await meanwhile();
    await expectRollback(refused, input);
  });
});

it("a restore isn't compared after a rollback with an unknown outcome", async () => {
  await addRestore(unknown(0));
  await addRestore({ sendNumber: 2, returnOf: "r-1", state: "unknown" }, "r-2");
  const check = fixture.act(user("ada"), ({ tx }) =>
    fixture.services.restores.prepareRepeatedComparison("r-1", toRestoreSecrets({}), tx),
  );
  expect(await refusal(check)).toContain("has run since");
});

it("a restore isn't compared with another Consul that the cluster points to now", async () => {
  const row = await addRestore({ addressesJson: '["http://old.invalid"]' });
  const fresh = createVerificationSnapshotTaker(fixture.services, row);
  expect(await refusal(fresh.take(undefined, AbortSignal.abort()))).toContain("addresses have changed");
});

describe("what a restore still needs", () => {
  const source = { snapshotId: "s-safety", safetySnapshotId: null };
  it.each<[string, Row, string | null]>([
    ["the snapshot of a request stays pinned", { ...source, state: "waiting" }, "is the source"],
    ["the snapshot of a declined request doesn't stay pinned", { ...source, state: "declined" }, null],
    ["the safety snapshot stays pinned during the monitoring", watched(), "is the safety snapshot"],
    [
      "it stays for a day after an unknown outcome",
      { state: "unknown", startedAt: at(1 - dayMs) },
      "is the safety",
    ],
    ["it doesn't stay longer", { state: "unknown", startedAt: at(-dayMs) }, null],
  ])("%s", async (_, row, refused) => {
    await addRestore(row);
    await fixture.prisma.snapshot.updateMany({ data: { pinned: true } });
    const unpin = fixture.act(user("ada"), ({ tx }) =>
      fixture.services.snapshots.setPinned("s-safety", false, null, tx),
    );
    expect(await refusal(unpin)).toMatch(refused ?? /^ok$/);
    expect(await fixture.prisma.snapshot.findMany()).toMatchObject([{ pinned: refused !== null }]);
  });

  it.each<[string, Row, string | null]>([
    ["the cluster can't be removed during a restore", { state: "running" }, "A restore is running"],
    ["it can be removed afterwards", {}, null],
  ])("%s", async (_, row, refused) => {
    await addRestore(row);
    const remove = fixture.act(user("ada"), ({ tx }) => fixture.services.clusters.remove(dc1.clusterId, tx));
    expect(await refusal(remove)).toMatch(refused ?? /^ok$/);
    expect(await fixture.prisma.cluster.count()).toBe(refused === null ? 0 : 1);
  });
});
