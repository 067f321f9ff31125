import { expect, it } from "vitest";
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
  snapkeep,
  take,
} from "#testing/fixtures/loss-fixture.ts";
import { restoreWords } from "#testing/fixtures/restore-fixture.ts";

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
    await check();
    await usual();
    await restoreAll(lackingId);
    expect((await check()).losses).toMatchObject([
      { id, count: 20, severity: "warning", snapshot: { snapshotId: first } },
    ]);
    expect(await usual()).toMatchObject(sent);
    await fill(folder, 20);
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
