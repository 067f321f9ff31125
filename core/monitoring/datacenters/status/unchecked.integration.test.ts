import { beforeEach, expect, it } from "vitest";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import {
  call,
  channel,
  check,
  counts,
  fill,
  prepareLossFixture,
  proxy,
  remove,
  restore,
  snapkeep,
  stored,
  take,
} from "#testing/fixtures/loss-fixture.ts";
import { clusterId } from "#testing/runtime.ts";

prepareLossFixture();

const dc = { clusterId, datacenter: "dc1" };
const readStatus = async () => (await snapkeep.execute("datacenters.get", dc)).verdict;
let application: { policyId: string; accessorId: string };
let policyCount = 0;

beforeEach(async () => {
  policyCount += 1;
  const { ID } = await call<{ ID: string }>("PUT", "acl/policy", { Name: `shop-${policyCount}` });
  const token = await call<{ AccessorID: string }>("PUT", "acl/token", { Policies: [{ ID }] });
  application = { policyId: ID, accessorId: token.AccessorID };
  await take(8 * dayMs);
  await check();
  await channel("usual");
  for (const { name } of (await snapkeep.execute("datacenters.get", dc)).facts)
    await snapkeep.execute("protection.markNotNeeded", { clusterId, fact: name });
  expect((await readStatus()).tone).toBe("good");
});

it.each<[string, boolean, () => Promise<unknown>]>([
  ["ordinary writes", true, () => fill("app/", 120).then(() => remove("payments/limits/7"))],
  ["a deleted folder", false, () => remove("payments/limits/")],
  ["a deleted token", false, () => call("DELETE", `acl/token/${application.accessorId}`)],
])("right after a snapshot with %s, green is %s", async (_, isGreen, change) => {
  await change();
  await snapkeep.take();
  expect((await readStatus()).tone === "good").toBe(isGreen);
});

async function deleteApplication(): Promise<string> {
  await call("DELETE", `acl/token/${application.accessorId}`);
  await call("DELETE", `acl/policy/${application.policyId}`);
  const [loss] = (await check()).losses;
  expect(loss).toMatchObject({ count: 1, tokenCheck: "running" });
  expect((await readStatus()).actions).toMatchObject([{ kind: "take" }]);
  return loss?.snapshot?.snapshotId ?? "";
}

async function runFollowUp(): Promise<void> {
  await snapkeep.runtime.checkRemovals();
  await snapkeep.waitForSnapshot((await snapkeep.listRows())[0]?.id ?? "");
  await check(0);
}

it("takes a snapshot before it offers a deleted policy, and then restores its token, too", async () => {
  const snapshotId = await deleteApplication();
  const { rows } = await snapkeep.execute("datacenters.timeline", dc);
  expect(rows.find(({ kind }) => kind === "loss")?.action).toBeNull();
  const { comesBack } = await snapkeep.execute("datacenters.pick", { ...dc, snapshotId });
  expect(comesBack.flatMap(({ selections }) => selections)).toEqual([]);

  await runFollowUp();
  expect((await readStatus()).actions[0]?.label).toBe("Restore 1 ACL policy and 1 ACL token…");
  expect(await restore((await stored()).losses[0])).toBe(2);
  await take();
  expect(await counts()).toEqual([]);
});

it.each<[string, () => Promise<unknown>]>([
  ["takes over a minute", () => check(minuteMs + 1)],
  [
    "fails",
    async () => {
      await proxy.use({ kind: "answer-at-once", status: 500, text: "broken" }, { path: "/v1/snapshot" });
      await runFollowUp();
    },
  ],
])("offers the policy, and says that tokens are unchecked, if that snapshot %s", async (_, wait) => {
  await deleteApplication();
  await wait();
  expect(await readStatus()).toMatchObject({
    sentence: expect.stringContaining("couldn't check whether ACL tokens were deleted"),
    actions: [{ label: "Restore 1 ACL policy…" }, { kind: "intended" }],
  });
});
