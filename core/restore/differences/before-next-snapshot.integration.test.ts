import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import {
  check,
  checkTwice,
  consul,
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
  const { httpAddress, token = "" } = consul.target();
  const body = readFileSync(snapkeep.archivePath(first));
  const response = await fetch(`${httpAddress}/v1/snapshot`, {
    method: "PUT",
    headers: { "X-Consul-Token": token },
    body,
  });
  expect(response.status).toBe(200);

  const { id } = await snapkeep.execute("comparisons.start", {
    a: { snapshotId },
    b: { clusterId, datacenter: "dc1" },
  });
  await waitFor("the comparison", async () => (await snapkeep.execute("comparisons.get", { id })).summary);
  const { groups, accident } = await snapkeep.execute("comparisons.restorable", { id, view: "lost" });
  expect(groups).toEqual([]);
  expect(accident).toBeDefined();
});
