import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import {
  call,
  check,
  checkTwice,
  first,
  prepareLossFixture,
  remove,
  snapkeep,
} from "#testing/fixtures/loss-fixture.ts";
import { clusterId } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

prepareLossFixture();

it("the list of lost writes doesn't delete a returned folder, even before a snapshot shows its return", async () => {
  await remove("payments/limits/");
  const snapshotId = (await checkTwice()).losses[0]?.missingIn?.snapshotId ?? "";
  await check();
  await call("PUT", "snapshot", readFileSync(snapkeep.archivePath(first)));

  const { id } = await snapkeep.execute("comparisons.start", {
    a: { snapshotId },
    b: { clusterId, datacenter: "dc1" },
  });
  await waitFor("the comparison", async () => (await snapkeep.execute("comparisons.get", { id })).summary);
  const { groups, accident } = await snapkeep.execute("comparisons.restorable", { id, view: "lost" });
  expect(groups).toEqual([]);
  expect(accident).toBeDefined();
});
