import { expect, it } from "vitest";
import {
  type ApprovalFixture,
  at,
  prepareApprovalFixture,
  restoreRow,
} from "#testing/fixtures/approval-fixture.ts";
import { userWith } from "#testing/runtime.ts";
import { explainSaveTokenRefusal, findRestoredSnapshotAccessor } from "./previous-token.ts";

let fixture: ApprovalFixture;
prepareApprovalFixture((opened) => {
  fixture = opened;
});

const address = "http://consul.invalid";
type Situation = { row?: Parameters<typeof restoreRow>[1]; addresses?: string[]; accessorId?: null };

it.each<[string, Situation, string | null]>([
  ["is used after the whole archive was sent", {}, "own"],
  ["is used after Consul responded with 200", { row: { allSentAt: null, consulStatus: 200 } }, "own"],
  ["isn't used after only a part was sent", { row: { allSentAt: null, consulStatus: 500 } }, null],
  [
    "isn't used if the cluster has a further address now",
    { addresses: [address, "http://other.invalid"] },
    null,
  ],
  ["isn't used if the addresses at that time are unknown", { row: { addressesJson: null } }, null],
  ["isn't used if the cluster was removed", { row: { clusterId: "c-removed" } }, null],
  ["is unknown if another token took the snapshot", { accessorId: null }, null],
])(
  "the token that took the snapshot %s",
  async (_, { row, addresses = [address], accessorId = "own" }, found) => {
    await fixture.addSnapshot("s-1", { tokenAccessorId: accessorId });
    await fixture.changeCluster({ addressesJson: JSON.stringify(addresses) });
    const sent = { allSentAt: at(0), addressesJson: JSON.stringify([address]) };
    const restore = await fixture.prisma.restore.create({ data: restoreRow("r-1", { ...sent, ...row }) });
    expect(await findRestoredSnapshotAccessor(fixture.services, restore)).toBe(found);
  },
);

it.each([
  [
    "an administrator of the cluster",
    userWith("administrator", { clusterId: "c-1", datacenter: null }),
    true,
  ],
  [
    "an administrator of one datacenter",
    userWith("administrator", { clusterId: "c-1", datacenter: "dc1" }),
    false,
  ],
  [
    "an administrator of another cluster",
    userWith("administrator", { clusterId: "c-2", datacenter: null }),
    false,
  ],
  ["a restorer", userWith("restorer"), false],
  ["nobody", null, false],
])("decides whether a restore by %s saves that token", (_, caller, isSaved) => {
  expect(explainSaveTokenRefusal(caller, { clusterId: "c-1" }) === null).toBe(isSaved);
});

it.each([
  ["itself", "r-1", 0],
  ["another restore", "r-2", 1],
])("decides whether a running restore keeps %s from saving the token", async (_, savingId, others) => {
  const { clusterId } = await fixture.prisma.restore.create({
    data: restoreRow("r-1", { state: "running" }),
  });
  expect(await fixture.services.store.countBusyInCluster(clusterId ?? "", savingId)).toBe(others);
});
