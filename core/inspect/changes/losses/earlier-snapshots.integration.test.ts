import { expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import {
  call,
  check,
  checkTwice,
  fill,
  first,
  prepareLossFixture,
  remove,
  snapkeep,
  startAgain,
  stored,
  take,
} from "#testing/fixtures/loss-fixture.ts";
import { partialRestoreWords } from "#testing/fixtures/partial-restore-fixture.ts";
import { administrator, clusterId, type UserCaller } from "#testing/runtime.ts";

prepareLossFixture();

const needed = async (ids: string[], caller = administrator) =>
  (await snapkeep.execute("datacenters.neededSnapshots", { snapshotId: ids.join(", ") }, caller)).rows;
const earlierId = async () => (await stored()).losses[0]?.earlierSnapshot?.snapshotId;
const addPolicy = async (Name: string) => (await call<{ ID: string }>("PUT", "acl/policy", { Name })).ID;

async function keptAfter(days: number): Promise<string[]> {
  await take(days * dayMs);
  await snapkeep.runtime.sweep();
  return (await snapkeep.listRows()).map(({ id }) => id);
}

it("offers the latest earlier snapshot with some of the records, and keeps it for the loss's 30 days", async () => {
  const policyIds = [await addPolicy("older")];
  const earlier = await take();
  await fill("payments/limits/", 25);
  policyIds.push(await addPolicy("newer"));
  const last = await take();
  await remove("payments/limits/");
  for (const id of policyIds) await call("DELETE", `acl/policy/${id}`);
  await checkTwice();
  expect(await needed([first, earlier, last, "s-unknown"])).toEqual([
    { snapshotId: last, text: expect.stringContaining("25 keys"), blocksDeletion: false },
  ]);

  await snapkeep.execute("snapshots.delete", { id: last });
  await expect.poll(earlierId).toBe(earlier);
  expect((await stored()).losses).toMatchObject([{ snapshot: { snapshotId: last }, isRestorable: false }]);
  expect(await needed([first, earlier])).toMatchObject([{ snapshotId: earlier }]);
  const { verdict, pickedId } = await snapkeep.execute("datacenters.get", { clusterId, datacenter: "dc1" });
  const [action] = verdict.actions;
  expect(verdict.sentence).toContain("has some of them, possibly with older values");
  expect([pickedId, action?.label]).toEqual([earlier, "Restore 20 keys and 1 ACL policy…"]);
  if (action?.kind !== "restorePart") throw new Error("no partial restore is offered");

  const partialRestore = partialRestoreWords(() => snapkeep, action.snapshotId);
  const plan = await partialRestore.plan(action.selections);
  expect(plan.notes.join()).toMatch(/values may be older.*5 keys from this loss aren't in the snapshot/);
  expect((await partialRestore.apply(plan.id)).counts.applied).toBe(21);
  // The audit log names only the keys of a plan with at most five.
  expect((await snapkeep.execute("audit.list", { q: "payments/limits/1" })).rows).toEqual([]);
  const [rest] = (await check()).losses;
  expect([rest?.count, rest?.earlierSnapshot]).toEqual([6, undefined]);

  await snapkeep.execute("losses.markIntended", { id: rest?.id ?? "", reason: "written anew" });
  await startAgain();
  await snapkeep.execute("retention.save", { clusterId, last: 1, leastDays: 0 });
  expect((await keptAfter(29)).filter((id) => id === first || id === earlier)).toEqual([earlier]);
  expect(await keptAfter(2)).not.toContain(earlier);
});

it("looks past a snapshot that lacks the records, and preselects them in one that has all", async () => {
  await remove("payments/limits/");
  await take();
  await fill("payments/limits/", 20);
  const last = await take();
  await remove("payments/limits/");
  await take();
  await snapkeep.execute("snapshots.delete", { id: last });
  await expect.poll(earlierId).toBe(first);
  const rowId = (await stored()).losses[0]?.id;
  const picked = await snapkeep.execute("datacenters.pick", {
    clusterId,
    datacenter: "dc1",
    snapshotId: first,
    rowId,
  });
  expect(picked.comesBack).toMatchObject([{ isPreselected: true, selections: [{ lossId: rowId }] }]);
  await snapkeep.execute("snapshots.delete", { id: first });
  expect(await earlierId()).toBeUndefined();
});

it("says that a critical loss blocks the deletion, but only to users of its datacenter", async () => {
  await remove("");
  await take();
  expect(await needed([first])).toMatchObject([{ snapshotId: first, blocksDeletion: true }]);
  const stranger: UserCaller = {
    ...administrator,
    grants: [{ role: "operator", clusterId, datacenter: "dc2" }],
  };
  expect(await needed([first], stranger)).toEqual([]);
});
