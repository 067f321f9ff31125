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
])("a loss whose index is unreadable gets %s of its keys back", async (_, back, left) => {
  await remove("payments/limits/");
  await checkTwice();
  hideIndex(first);
  await fill("payments/limits/", back);
  expect(await counts()).toEqual(left);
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
