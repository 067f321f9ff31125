import { expect, it } from "vitest";
import { hourMs } from "#core/kernel/time/durations.ts";
import { refuseWrites } from "#testing/faults/refuse-writes.ts";
import { prepareCopyFixtures } from "#testing/fixtures/copy-fixture.ts";

const newFixture = prepareCopyFixtures();

it("a copy whose result couldn't be saved is finished without a restart", async () => {
  const { dataFolder, snapkeep, take, pass } = await newFixture();
  const allow = await refuseWrites(dataFolder, {
    act: "UPDATE",
    table: "Copy",
    when: `OLD."state" = 'copying'`,
  });
  await take();
  expect((await snapkeep.execute("copies.list", {})).rows).toMatchObject([{ state: "copying" }]);
  await allow();
  await pass(hourMs);
  expect((await snapkeep.execute("copies.list", {})).rows).toMatchObject([{ state: "good" }]);
});

it("a copy whose start couldn't be saved doesn't keep its snapshot from being deleted", async () => {
  const { dataFolder, snapkeep, take } = await newFixture();
  await refuseWrites(dataFolder, { act: "UPDATE", table: "Copy", when: `NEW."state" = 'copying'` });
  const [id = ""] = await take(2);
  await snapkeep.execute("snapshots.delete", { id });
  expect(await snapkeep.snapshotRow(id)).toBeNull();
});
