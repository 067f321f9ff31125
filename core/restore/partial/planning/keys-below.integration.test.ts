import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import {
  deleteTree,
  openPartialRestoreFixture,
  type PartialRestoreFixture,
  readTree,
  writeKeys,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { clusterId } from "#testing/runtime.ts";
import type { PartialRestoreSelection } from "../contract.ts";

const chunks = Array.from({ length: 70 }, (_, at) => `tf/net/good/${at}`);
// "tf/net-old" sorts between the key and its folder.
const keys = ["tf/dün", "tf/dün/0", "tf/net", "tf/net-old", "tf/network", ...chunks].map((key) => ({
  key,
  value: "good",
}));
const named = (key: string): PartialRestoreSelection => ({ keyId: Buffer.from(key).toString("base64url") });

let fixture: PartialRestoreFixture;
beforeAll(async () => {
  fixture = await openPartialRestoreFixture(async (target) => {
    await writeKeys(target, keys);
    const { ID } = await callConsul<{ ID: string }>(target, "PUT", "/v1/session/create", {});
    await callConsul(target, "PUT", `/v1/kv/tf/net/.lock?acquire=${ID}`, "ada");
  });
});
afterAll(() => fixture?.close());
beforeEach(async () => {
  await deleteTree(fixture.target, "");
  await writeKeys(fixture.target, keys);
  await writeKey(fixture.target, "tf/net", "bad");
});

const addFolders = async (id: string) =>
  fixture.settled((await fixture.snapkeep().execute("recoveries.addFolders", { id })).id);

it.each([
  ["only its lock is missing", "tf/net/.lock", [named("tf/net")]],
  ["a key that only starts alike is missing", "tf/network", [named("tf/net")]],
  ["the missing keys are in the plan", "tf/net/", [named("tf/net"), { prefix: "tf/net/good/" }]],
  ["the key itself stays as it is", "tf/net/", [{ ...named("tf/net"), onlyMissing: true }]],
])("a key that is also a folder has no warning if %s", async (_, deleted, selections) => {
  await deleteTree(fixture.target, deleted);
  const plan = await fixture.plan(selections);
  expect(plan).toMatchObject({ state: "planned", warnings: [] });
  expect(await refusal(addFolders(plan.id))).toContain("no folders to add");
});

it("a plan warns of the missing keys below two keys, and the offered plan only adds those", async () => {
  for (const prefix of ["tf/dün", "tf/net/good/69"]) await deleteTree(fixture.target, prefix);
  await writeKey(fixture.target, "tf/net/good/0", "newer");
  const plan = await fixture.plan(["tf/dün", "tf/net", "tf/net-old"].map(named));
  expect(plan.warnings).toMatchObject([
    { name: "keys_below", title: "2 keys are missing below selected keys", folders: ["tf/dün/", "tf/net/"] },
  ]);
  const whole = await addFolders(plan.id);
  expect(await fixture.apply(whole.id)).toMatchObject({
    state: "applied",
    warnings: [],
    counts: { create: 3, update: 1 },
  });
  expect((await readTree(fixture.target)).size).toBe(keys.length);
  expect(await readKey(fixture.target, "tf/net/good/0")).toBe("newer");
});

it("keys that the token can't read don't count as present", async () => {
  const create = (kind: string, body: object) =>
    callConsul<{ SecretID: string }>(fixture.target, "PUT", `/v1/acl/${kind}`, body);
  await create("policy", { Name: "one-key", Rules: 'key "tf/net" { policy = "write" }' });
  const { SecretID } = await create("token", { Policies: [{ Name: "one-key" }] });
  const { warnings } = await fixture.plan([named("tf/net")], SecretID);
  expect(warnings).toMatchObject([{ title: "Keys may be missing below a selected key" }]);
});

it("the offered plan keeps the deletions of a list of differences, and skips what has changed since", async () => {
  const { execute } = fixture.snapkeep();
  const dc = { clusterId, datacenter: "dc1" };
  await deleteTree(fixture.target, "tf/net/good/69");
  for (const key of ["tf/net/bad/0", "tf/network"]) await writeKey(fixture.target, key, "bad");
  const { id } = await execute("comparisons.start", { a: { snapshotId: fixture.snapshotId }, b: dc });
  await expect.poll(async () => (await execute("comparisons.get", { id })).state).toBe("ready");
  const listed = (await execute("comparisons.restorable", { id })).groups.flatMap((group) => group.items);
  const items = listed.filter(({ label }) => !label.includes("good/")).map((item) => item.id);
  const plan = await fixture.settled((await execute("recoveries.planDifferences", { id, ...dc, items })).id);
  await writeKey(fixture.target, "tf/network", "a hotfix");
  const whole = await addFolders(plan.id);
  expect(whole).toMatchObject({ warnings: [], missing: { names: ["tf/network"] } });
  expect((await fixture.items(whole.id)).map(({ action, label }) => `${action} ${label}`)).toEqual([
    "update tf/net",
    "create tf/net/good/69",
    "delete tf/net/bad/0",
  ]);
});
