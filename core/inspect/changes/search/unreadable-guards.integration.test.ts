import { renameSync } from "node:fs";
import { expect, it } from "vitest";
import {
  check,
  checkTwice,
  counts,
  fill,
  first,
  prepareLossFixture,
  remove,
  snapkeep,
  stored,
  take,
} from "#testing/fixtures/loss-fixture.ts";

prepareLossFixture();

/** Hides the archive, too, so that no new index can be created. @returns a function that restores both */
function hideIndex(id: string): () => void {
  const files = [snapkeep.archivePath(id), snapkeep.archivePath(id).replace(/snap$/, "contents")];
  for (const file of files) renameSync(file, `${file}.hidden`);
  return () => {
    for (const file of files) renameSync(`${file}.hidden`, file);
  };
}

it.each([
  ["all", 20, []],
  ["some", 5, [15]],
])(
  "a loss whose index is unreadable only gets %s of its keys back once they can be compared",
  async (_, back, left) => {
    await remove("payments/limits/");
    await checkTwice();
    const showIndex = hideIndex(first);
    await fill("payments/limits/", back);
    await take();
    const [loss] = (await check()).losses;
    expect([loss?.count, loss?.parts.find(({ existsAgain }) => existsAgain === "uncompared")?.count]).toEqual(
      [20, back],
    );
    showIndex();
    await take();
    expect(await counts()).toEqual(left);
  },
);

it("the name is enough if the snapshot with the old values was deleted", async () => {
  await remove("payments/limits/");
  await checkTwice();
  await snapkeep.execute("snapshots.delete", { id: first });
  await expect.poll(async () => (await stored()).losses[0]?.isRestorable).toBe(false);
  await fill("payments/limits/", 20);
  expect(await counts()).toEqual([]);
});

it.each(["it is readable again", "a later one is taken"])(
  "the loss in an unreadable snapshot is found when %s",
  async (when) => {
    await check();
    await remove("payments/limits/");
    const showIndex = hideIndex((await snapkeep.takeScheduled()).id);
    await check();
    if (when === "it is readable again") showIndex();
    else await take();
    await check();
    expect((await stored()).losses).toMatchObject([{ count: 20, snapshot: { snapshotId: first } }]);
  },
);

it("a young key counts as young although the week's first index is unreadable", async () => {
  await take();
  hideIndex(first);
  await fill("young/", 20);
  await take();
  await remove("young/");
  expect((await check()).losses).toMatchObject([{ count: 20, severity: "notice" }]);
});
