import { expect, it } from "vitest";
import { first, prepareLossFixture, remove, snapkeep, stored, take } from "#testing/fixtures/loss-fixture.ts";
import { clusterId } from "#testing/runtime.ts";

prepareLossFixture();

it("a key counts once if a later loss covers the folder of an earlier one", async () => {
  await remove("app/1");
  await take();
  await remove("");
  await take();
  expect((await stored()).losses).toHaveLength(2);
  const picked = await snapkeep.execute("datacenters.pick", {
    clusterId,
    datacenter: "dc1",
    snapshotId: first,
  });
  expect(picked.comesBack.reduce((sum, { count }) => sum + count, 0)).toBe(180);
});
