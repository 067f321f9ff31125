import { expect, it } from "vitest";
import { hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { dataMigrationsSettingKey } from "#core/runtime/database/data-migrations.ts";
import {
  alerts,
  call,
  channel,
  check,
  checkTwice,
  consul,
  counts,
  fill,
  first,
  letClockTick,
  prepareLossFixture,
  remove,
  restore,
  save,
  snapkeep,
  startAgain,
  stored,
  take,
} from "#testing/fixtures/loss-fixture.ts";
import { partialRestoreWords, writeKeys } from "#testing/fixtures/partial-restore-fixture.ts";
import { restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { clusterId } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { waitFor } from "#testing/wait-for.ts";

prepareLossFixture();

const folder = "payments/limits/";

async function loseFolder() {
  await remove(folder);
  const [loss] = (await checkTwice()).losses;
  return { id: loss?.id ?? "", lackingId: loss?.missingIn?.snapshotId ?? "" };
}

async function restoreAll(snapshotId: string): Promise<void> {
  await take();
  letClockTick();
  await restoreWords(() => snapkeep, snapshotId).restore();
  await take();
}

it.each([
  [3, []],
  [18, [{ type: "alarm.raised" }]],
  [20, [{ type: "alarm.raised", detail: expect.stringContaining("last one from before the deletion") }]],
])(
  "a loss has all its 20 keys again when a full restore removes the %i that were back",
  async (count, sent) => {
    const usual = await channel("usual", { repeatHours: 0 });
    const { id, lackingId } = await loseFolder();
    await usual();
    await fill(folder, count);
    await take();
    await usual();
    await restoreAll(lackingId);
    expect((await check()).losses).toMatchObject([
      { id, count: 20, severity: "warning", snapshot: { snapshotId: first } },
    ]);
    expect(await usual()).toMatchObject(sent);
    await fill(folder, 20);
    await take();
    expect(await counts()).toEqual([]);
  },
);

it("a loss that ended before its alert is sent after the restore", async () => {
  const usual = await channel("usual");
  await remove(folder);
  const lackingId = await take();
  await fill(folder, 20);
  await restoreAll(lackingId);
  expect(await counts()).toEqual([20]);
  expect(await usual()).toMatchObject([{ type: "alarm.raised", severity: "warning" }]);
});

it("a loss doesn't get the keys that were added since", async () => {
  const { lackingId } = await loseFolder();
  await fill(folder, 35);
  await restoreAll(lackingId);
  expect(await counts()).toEqual([20]);
});

it("a loss that was marked as intended stays closed", async () => {
  const { id, lackingId } = await loseFolder();
  await check();
  await snapkeep.execute("losses.markIntended", { id, reason: "They were obsolete." });
  await fill(folder, 20);
  await restoreAll(lackingId);
  expect(await counts()).toEqual([]);
});

it("a loss stays closed if its keys were later deleted on purpose", async () => {
  const { lackingId } = await loseFolder();
  await fill(folder, 20);
  await take();
  const { id } = await loseFolder();
  await snapkeep.execute("losses.markIntended", { id, reason: "They are obsolete now." });
  await restoreAll(lackingId);
  expect(await counts()).toEqual([]);
});

/** Restores the latest loss, and sees it end. @returns the undo */
async function restoreLoss() {
  const [loss] = (await stored()).losses;
  const { plan, apply, undo } = partialRestoreWords(() => snapkeep, loss?.snapshot?.snapshotId ?? "");
  const { id } = await plan(loss?.selections ?? []);
  await apply(id);
  expect(await counts()).toEqual([]);
  return () => undo(id);
}

it.each<[string, string, number, () => Promise<unknown>]>([
  ["at once", folder, 20, async () => {}],
  ["after two snapshots", folder, 20, () => take().then(() => take())],
  ["of a single key", `${folder}7`, 1, () => take()],
  ["of everything", "", 180, () => take()],
])("an undo %s reopens the loss, and no other one", async (_, prefix, count, wait) => {
  await take(4 * hourMs);
  await remove(prefix);
  const [loss] = (await checkTwice()).losses;
  const undo = await restoreLoss();
  await wait();
  await check();
  await undo();
  const reopened = [{ id: loss?.id, count, severity: loss?.severity, snapshot: loss?.snapshot }];
  expect((await check()).losses).toMatchObject(reopened);
  await take();
  expect((await check()).losses).toMatchObject(reopened);
  await restoreLoss();
  await take();
  expect(await counts()).toEqual([]);
});

it("the undo of a policy that came back with a new ID is no second loss", async () => {
  const { ID } = await call<{ ID: string }>("PUT", "acl/policy", { Name: "orders" });
  await take();
  await call("DELETE", `acl/policy/${ID}`);
  await take();
  const [loss] = (await checkTwice()).losses;
  const undo = await restoreLoss();
  await take();
  await undo();
  expect((await check()).losses).toMatchObject([{ id: loss?.id, count: 1 }]);
  await take();
  expect(await counts()).toEqual([1]);
});

it("an undo before the second look sends the loss, also without the deletion check", async () => {
  const usual = await channel("usual");
  await remove(folder);
  await check();
  const undo = await restoreLoss();
  await save({ liveCheck: false });
  await undo();
  await take(minuteMs);
  expect([await counts(), await usual()]).toMatchObject([[20], [{ type: "alarm.raised" }]]);
});

it("a deletion before any snapshot has the restored records reopens the loss", async () => {
  const { id } = await loseFolder();
  await restoreLoss();
  await remove(folder);
  expect((await check()).losses).toMatchObject([{ id, count: 20 }]);
});

it("an undo leaves the records of another loss alone, which someone has deleted again", async () => {
  const { id } = await loseFolder();
  await restoreLoss();
  await take();
  await remove("payments/routes/eu/");
  await checkTwice();
  const undo = await restoreLoss();
  const latestId = await take();
  await check();
  await remove(folder);
  await undo();
  const { losses } = await check();
  expect(losses).toMatchObject([{ count: 20, snapshot: { snapshotId: latestId } }, { count: 30 }]);
  expect(losses.map((loss) => loss.id)).not.toContain(id);
});

it("a full restore reopens a notice, also if its snapshot is older than the records", async () => {
  await fill("young/", 12);
  await take();
  await remove("young/");
  const [loss] = (await checkTwice()).losses;
  await restore(loss);
  await restoreAll(first);
  expect((await check()).losses).toMatchObject([{ id: loss?.id, count: 12, severity: "notice" }]);
});

it.each([
  ["all of it was marked before the restore", true, []],
  ["only its rest was marked afterwards", false, [30]],
])(
  "an undo leaves a marked loss closed, and is only a new one for other records, if %s",
  async (_, isBefore, left) => {
    await remove("payments/routes/");
    const [loss] = (await checkTwice()).losses;
    const mark = () =>
      snapkeep.execute("losses.markIntended", { id: loss?.id ?? "", reason: "They were obsolete." });
    if (isBefore) await mark();
    const { plan, apply, undo } = partialRestoreWords(() => snapkeep, first);
    const { id } = await plan([{ prefix: "payments/routes/eu/" }]);
    await apply(id);
    await take();
    if (!isBefore) await mark();
    await check();
    await undo(id);
    expect(await counts()).toEqual(left);
    await take();
    expect(await counts()).toEqual(left);
  },
);

it.each([
  ["a snapshot that lacks them", ""],
  ["their folder", `, "missingInId" = 's-gone'`],
])("an undo reopens a loss of 1.x, whose records the upgrade finds by %s", async (_, more) => {
  const { id } = await loseFolder();
  const undo = await restoreLoss();
  await take();
  await askRecords(snapkeep.dataFolder, `UPDATE "Loss" SET "missingJson" = NULL${more}`);
  await askRecords(snapkeep.dataFolder, `DELETE FROM "Setting" WHERE "key" = '${dataMigrationsSettingKey}'`);
  await startAgain();
  await undo();
  expect((await check()).losses).toMatchObject([{ id, count: 20 }]);
});

it("the status shows an undo before the next deletion check", async () => {
  await loseFolder();
  const undo = await restoreLoss();
  await take();
  for (const fact of ["copy", "drill", "notified", "retention", "schedule"] as const)
    await snapkeep.execute("protection.markNotNeeded", { clusterId, fact });
  await check();
  await alerts();
  const readStatus = async () =>
    (await snapkeep.execute("datacenters.get", { clusterId, datacenter: "dc1" })).verdict;
  expect(await readStatus()).toMatchObject({ kind: "protected" });
  letClockTick();
  await undo();
  expect((await readStatus()).tone).not.toBe("good");
  await expect.poll(readStatus).toMatchObject({ headline: "dc1 lost payments/limits/" });
});

it.each([
  ["20 keys", 20, [{ count: 20, severity: "warning" }]],
  ["three keys", 3, []],
])(
  "a restore of %s that no check has missed leaves an ended loss if it was a warning",
  async (_, count, ended) => {
    const usual = await channel("usual");
    await check();
    for (let at = 0; at < count; at += 1) await call("DELETE", `kv/${folder}${at}`);
    const { plan, apply } = partialRestoreWords(() => snapkeep, first);
    await apply((await plan([{ prefix: folder }])).id);
    await check();
    await take();
    await checkTwice();
    const { datacenters } = await snapkeep.execute("losses.list", { ended: true });
    expect([datacenters[0]?.losses, await counts(), await usual()]).toMatchObject([ended, [], []]);
    const { content } = await snapkeep.execute("evidence.report", { from: "2027-03-01", format: "json" });
    expect(JSON.parse(content).losses).toMatchObject(ended.map(() => ({ outcome: "back" })));
  },
);

it.each<[string, number[], { deleted?: () => Promise<unknown>; restored?: () => Promise<unknown> }]>([
  ["no check has seen their deletion", [20], {}],
  ["no check has seen their deletion, and a snapshot has them again", [20], { restored: take }],
  ["their deletion was marked before any snapshot", [], { deleted: markLatestLoss }],
  [
    "their deletion was marked before any snapshot, and a snapshot has them again",
    [],
    { deleted: markLatestLoss, restored: take },
  ],
])("an undo takes restored keys away, and %s", async (_, left, { deleted, restored }) => {
  await check();
  await remove(folder);
  await deleted?.();
  const { plan, apply, undo } = partialRestoreWords(() => snapkeep, first);
  const { id } = await plan([{ prefix: folder }]);
  await apply(id);
  await restored?.();
  await check();
  await undo(id);
  expect(await counts()).toEqual(left);
  await take();
  expect(await counts()).toEqual(left);
});

async function markLatestLoss() {
  const [loss] = (await check()).losses;
  await snapkeep.execute("losses.markIntended", { id: loss?.id ?? "", reason: "They were obsolete." });
}

it("an undo takes a restored config entry away, whose deletion no check has seen", async () => {
  await call("PUT", "config", { Kind: "service-defaults", Name: "cart", Protocol: "http" });
  const { plan, apply, undo } = partialRestoreWords(() => snapkeep, await take());
  await check();
  await call("DELETE", "config/service-defaults/cart");
  const { id } = await plan([{ kind: "config-entry", onlyMissing: true }]);
  await apply(id);
  await take();
  await undo(id);
  expect((await check()).losses).toMatchObject([{ parts: [{ kind: "config-entry", count: 1 }] }]);
});

it("a revert to a snapshot without the restored keys reopens their loss", async () => {
  const { id, lackingId } = await loseFolder();
  await restoreLoss();
  await take();
  await check();
  const revert = await snapkeep.execute("folders.planRevert", {
    clusterId,
    datacenter: "dc1",
    folder: "payments/",
    to: lackingId,
  });
  const waitForState = (state: string) =>
    waitFor(
      `the revert to be ${state}`,
      async () => (await snapkeep.execute("folders.getRevert", { id: revert.id })).state === state || null,
    );
  await waitForState("planned");
  await snapkeep.execute("folders.applyRevert", { id: revert.id, reason: "a test", accepted: ["reverted"] });
  await waitForState("applied");
  expect((await check()).losses).toMatchObject([{ id, count: 20, severity: "warning" }]);
  await take();
  expect(await counts()).toEqual([20]);
});

it("a partial restore of an application's defaults reopens the loss of the old values", async () => {
  const { id } = await loseFolder();
  await writeKeys(
    consul.target(),
    Array.from({ length: 20 }, (_, at) => ({ key: `${folder}${at}`, value: "default" })),
  );
  const withDefaults = await take();
  async function restoreFolder(snapshotId: string) {
    await check();
    const { plan, apply } = partialRestoreWords(() => snapkeep, snapshotId);
    await apply((await plan([{ prefix: folder }])).id);
    await take();
    return (await check()).losses;
  }
  expect(await restoreFolder(first)).toEqual([]);
  expect(await restoreFolder(withDefaults)).toMatchObject([
    { id, parts: [{ count: 20, existsAgain: "rewritten" }] },
  ]);
  expect(await restoreFolder(first)).toEqual([]);
});
