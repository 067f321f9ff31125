// Other teams keep writing between the accident, the plan, the restore and its undo.
import { expect, it } from "vitest";
import { aclWords } from "#testing/consul/consul-acls.ts";
import { readRecordState } from "#testing/consul/record-state.ts";
import { recordWriters, type Version } from "#testing/consul/record-writers.ts";
import { readKey, writeKey } from "#testing/consul-http.ts";
import {
  check,
  consul,
  prepareLossFixture,
  remove,
  snapkeep,
  stored,
  take,
} from "#testing/fixtures/loss-fixture.ts";
import { partialRestoreWords } from "#testing/fixtures/partial-restore-fixture.ts";
import { clusterId } from "#testing/runtime.ts";

prepareLossFixture();

const write = (name: string, version: Version) =>
  recordWriters.get(name)?.({ target: consul.target(), isModern: false }, version);
const read = async () => (await readRecordState(consul.target())).state;

async function takeGood() {
  const snapshotId = await take();
  const restores = partialRestoreWords(() => snapkeep, snapshotId);
  async function planLoss() {
    const { comesBack } = await snapkeep.execute("datacenters.pick", {
      clusterId,
      datacenter: "dc1",
      snapshotId,
    });
    return restores.plan(
      comesBack.flatMap(({ isPreselected, selections }) => (isPreselected ? selections : [])),
    );
  }
  return { ...restores, planLoss };
}

it("merges a lost service into a gateway that keeps changing, and the undo takes only that one out", async () => {
  const service = (name: string) => `terminating-gateway/out|${name}`;
  for (const name of ["web", "billing"]) await write(service(name), 0);
  const restores = await takeGood();
  await write(service("web"), null);
  const [loss] = (await check()).losses;
  expect((await restores.plan(loss?.selections ?? [])).counts).toMatchObject({ create: 1, update: 0 });

  const { id } = await restores.planLoss();
  expect(await restores.items(id)).toMatchObject([
    { action: "create", label: "Service web in terminating-gateway/out" },
  ]);
  await write(service("billing"), 1);
  expect((await restores.apply(id)).state).toBe("applied");
  await write(service("jobs"), 2);
  const { [service("web")]: restored, ...others } = await read();
  expect([restored, others[service("billing")]]).toMatchObject([
    { CAFile: "/ca-0.pem" },
    { CAFile: "/ca-1.pem" },
  ]);
  expect((await restores.undo(id)).state).toBe("undone");
  expect(await read()).toEqual(others);
});

it("counts what a colleague has restored as back, and doesn't undo it", async () => {
  const names = ["policy-0", "token-0", "query-0", "service-splitter/front", "team/a"];
  for (const name of ["proxy-defaults/global", ...names, "team/b"]) await write(name, 0);
  const restores = await takeGood();
  for (const name of [...names, "team/b"]) await write(name, null);
  await take();
  const { id } = await restores.planLoss();
  for (const name of names) await write(name, 0);
  const before = await read();
  expect(await restores.apply(id)).toMatchObject({
    state: "applied",
    counts: { applied: 1, matched: 5 },
    missing: { count: 0 },
  });
  expect((await restores.undo(id)).state).toBe("undone");
  expect(await read()).toEqual(before);
});

it("doesn't count another value or secret as back, and doesn't advise overwriting it", async () => {
  const acl = aclWords(consul.target());
  const { AccessorID } = await acl.token([]);
  const restores = await takeGood();
  await acl.remove(`token/${AccessorID}`);
  await remove("app/99");
  await take();
  const { id } = await restores.planLoss();
  await acl.token([], [], { AccessorID });
  await writeKey(consul.target(), "app/99", "newer");
  const { counts, missing } = await restores.apply(id);
  expect(counts).toMatchObject({ conflict: 2, matched: 0 });
  expect(missing.todos).toEqual([expect.stringContaining("after the plan was created were kept")]);
  expect(await readKey(consul.target(), "app/99")).toBe("newer");
});

it("names the issued tokens of a loss, and leaves them invalid", async () => {
  const acl = aclWords(consul.target());
  const tokens = [await acl.token([], [], { Description: "shop" })];
  for (let n = 0; n < 30; n++) tokens.push(await acl.token([], [], { Description: `_nomad_si task ${n}` }));
  const restores = await takeGood();
  for (const { AccessorID } of tokens) await acl.remove(`token/${AccessorID}`);
  await take();
  expect((await stored()).losses).toMatchObject([{ count: 31 }]);
  const plan = await restores.planLoss();
  expect(plan).toMatchObject({ counts: { create: 1 }, missing: { count: 30 } });
  expect(plan.notes.join()).toContain("Restart the workload");
});

it("doesn't overwrite a policy that was renamed to the name of a deleted one", async () => {
  const acl = aclWords(consul.target());
  const [identity, other] = [await acl.policy("bank"), await acl.policy("shop")];
  const restores = await takeGood();
  await acl.remove(`policy/${identity}`);
  await acl.put(`policy/${other}`, { Name: "bank" });
  const plan = await restores.plan([{ kind: "acl-policy", identity }]);
  expect(plan).toMatchObject({ counts: { create: 0, update: 0 }, missing: { names: ["ACL policy bank"] } });
});

it("doesn't apply the plan of a loss that was marked as intended since", async () => {
  const restores = await takeGood();
  await remove("app/99");
  const [loss] = (await check()).losses;
  const { id } = await restores.planLoss();
  await snapkeep.execute("losses.markIntended", { id: loss?.id ?? "", reason: "no longer used" });
  await expect(restores.apply(id)).rejects.toThrow("marked this loss as intended");
  expect(await readKey(consul.target(), "app/99")).toBeNull();
});

it("links a restored token to its renamed policy, and not to a new one with the old name", async () => {
  const acl = aclWords(consul.target());
  const identity = await acl.policy("orders");
  const token = await acl.token(["orders"]);
  const restores = await takeGood();
  await acl.remove(`token/${token.AccessorID}`);
  await acl.put(`policy/${identity}`, { Name: "orders-old" });
  await acl.policy("orders");
  const plan = await restores.plan([
    { kind: "acl-policy", identity },
    { kind: "acl-token", identity: token.AccessorID },
  ]);
  expect(plan.notes.join()).toContain("it is now called orders-old");
  expect(await restores.items(plan.id)).toMatchObject([{ detail: "Policies: orders-old." }]);
});
