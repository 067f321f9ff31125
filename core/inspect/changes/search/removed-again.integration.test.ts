import { expect, it } from "vitest";
import { hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import {
  channel,
  check,
  checkTwice,
  counts,
  fill,
  first,
  letClockTick,
  prepareLossFixture,
  remove,
  restore,
  save,
  snapkeep,
  stored,
  take,
} from "#testing/fixtures/loss-fixture.ts";
import { partialRestoreWords } from "#testing/fixtures/partial-restore-fixture.ts";
import { restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { askRecords } from "#testing/test-records.ts";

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

it("an undo reopens a loss that ended without its records, as in 1.x", async () => {
  const { id } = await loseFolder();
  const undo = await restoreLoss();
  await take();
  await askRecords(snapkeep.dataFolder, `UPDATE "Loss" SET "missingJson" = NULL`);
  await undo();
  expect((await check()).losses).toMatchObject([{ id, count: 20 }]);
});
