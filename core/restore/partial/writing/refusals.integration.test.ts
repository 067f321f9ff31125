import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { isAppError } from "#core/kernel/errors.ts";
import type { Caller } from "#core/kernel/operations/operation.ts";
import { preflightNames } from "#core/restore/full/contract.ts";
import { callConsul } from "#testing/consul-http.ts";
import {
  deleteTree,
  openPartialRestoreFixture,
  type PartialRestoreFixture,
  writeKeys,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { quickRestores } from "#testing/fixtures/restore-fixture.ts";
import { administrator, clusterId, userWith } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { waitFor } from "#testing/wait-for.ts";
import type { PartialRestoreSelection } from "../contract.ts";

const keys = ["held/a", "held/b"].map((key) => ({ key, value: "from the snapshot" }));
const selections: PartialRestoreSelection[] = [{ prefix: "held/" }];
const others = Array.from({ length: 10 }, (_, at) => ({ key: `other/${at}`, value: "from the snapshot" }));
const muchText = "This plan changes more than 20% of the keys in dc1, so someone else must approve it.";

let fixture: PartialRestoreFixture;
let policyId: string;
beforeAll(async () => {
  fixture = await openPartialRestoreFixture(
    async (target) => {
      await writeKeys(target, [...keys, ...others]);
      const body = { Name: "held", Rules: 'key_prefix "held/" { policy = "read" }' };
      policyId = (await callConsul<{ ID: string }>(target, "PUT", "/v1/acl/policy", body)).ID;
    },
    { env: quickRestores },
  );
});
afterAll(() => fixture?.close());
beforeEach(() => deleteTree(fixture.target, "held/"));

const wordsOf = (work: Promise<unknown>): Promise<string> =>
  work.then(
    () => "done",
    (error: unknown) => (isAppError(error) ? `${error.code}: ${error.userMessage}` : String(error)),
  );

/** Restores the whole first snapshot. `during` runs while its safety snapshot is being taken. */
async function restoreAll(during: () => Promise<void>): Promise<void> {
  const { execute } = fixture.snapkeep();
  const target = { snapshotId: fixture.snapshotId, clusterId, datacenter: "dc1" };
  const { id: preflightId } = await execute("restores.startPreflight", target);
  await waitFor("the preflight", async () =>
    (await execute("restores.preflight", { id: preflightId })).state === "ready" ? true : null,
  );
  const hold = { kind: "at-response-byte" as const, atByte: 0, run: during };
  await fixture.proxy.use(hold, { method: "GET", path: "/v1/snapshot", times: 1 });
  const given = { accepted: [...preflightNames], confirmDatacenter: "dc1", reason: "a test" };
  const { id } = await execute("restores.start", { ...target, preflightId, ...given });
  const row = await waitFor("the restore to end", async () => {
    const found = await execute("restores.get", { id });
    return found.state === "running" || found.state === "interrupted" ? null : found;
  });
  expect(row.state).toBe("succeeded");
}

async function addCluster(name: string, restoreApproval: "none" | "second-person") {
  // If a test is repeated, the cluster of its first run still exists.
  const own = `${name}-${randomUUID().slice(0, 8)}`;
  const input = {
    name: own,
    addresses: [fixture.proxy.address],
    token: fixture.target.token ?? "",
    restoreApproval,
  };
  const { id } = await fixture.snapkeep().execute("clusters.create", input);
  const plan = async (chosen: PartialRestoreSelection[]): Promise<string> => {
    const wanted = { snapshotId: fixture.snapshotId, clusterId: id, datacenter: "dc1", selections: chosen };
    const made = await fixture.snapkeep().execute("recoveries.plan", wanted);
    expect(await fixture.settled(made.id)).toMatchObject({ state: "planned" });
    return made.id;
  };
  return { id, input, plan };
}

describe("a restore of the same datacenter", () => {
  it("blocks partial restores while it runs, and invalidates earlier plans and undos", async () => {
    const applied = await fixture.plan(selections);
    await fixture.apply(applied.id);
    await deleteTree(fixture.target, "held/");
    const planned = await fixture.plan(selections);
    const during: string[] = [];
    await restoreAll(async () => {
      during.push(await wordsOf(fixture.apply(planned.id)), await wordsOf(fixture.undo(applied.id)));
    });
    const running = "conflict: A restore of dc1 is running. Wait until it finishes.";
    expect(during).toEqual([running, running]);
    expect(await wordsOf(fixture.apply(planned.id))).toBe(
      "conflict: dc1 has been restored since this plan was created. Create a new plan.",
    );
    expect(await wordsOf(fixture.undo(applied.id))).toBe(
      "conflict: dc1 has been fully restored since then, so there is nothing to undo.",
    );
    expect([await fixture.get(planned.id), await fixture.get(applied.id)]).toMatchObject([
      { state: "planned" },
      { state: "applied" },
    ]);
    await deleteTree(fixture.target, "held/");
    const anew = await fixture.plan(selections);
    expect(await fixture.apply(anew.id)).toMatchObject({ state: "applied", counts: { applied: 2 } });
    expect(await fixture.undo(anew.id)).toMatchObject({ state: "undone", counts: { undone: 2 } });
  });
});

describe("a cluster", () => {
  it("with approvals lets one user restore a few keys, and needs two for ACLs and large parts of the KV store", async () => {
    const guarded = await addCluster("guarded", "second-person");
    const rights = /^conflict: This plan can change ACL records, so someone else must approve it/;
    for (const one of [
      { kind: "acl-policy" as const, identity: policyId },
      { kind: "acl-role" as const, identity: "any" },
    ])
      expect(await wordsOf(fixture.apply(await guarded.plan([...selections, one])))).toMatch(rights);
    // Each of these prefixes matches all keys.
    await deleteTree(fixture.target, "");
    for (const prefix of ["", "h", "held"]) {
      const id = await guarded.plan([{ prefix }, { prefix: "other/" }]);
      expect(await wordsOf(fixture.apply(id))).toBe(`conflict: ${muchText}`);
      expect(await fixture.get(id)).toMatchObject({ state: "planned", approvalText: muchText });
    }
    const few = await guarded.plan(selections);
    expect(await fixture.get(few)).toMatchObject({ approvalText: null });
    expect(await fixture.apply(few)).toMatchObject({ state: "applied", counts: { applied: 2 } });
  });

  it("with approvals adds up a user's partial restores there, when one is applied", async () => {
    const guarded = await addCluster("in-parts", "second-person");
    await deleteTree(fixture.target, "");
    const [first, second] = [await guarded.plan(selections), await guarded.plan([{ prefix: "other/1" }])];
    expect(await fixture.get(second)).toMatchObject({ approvalText: null });
    await fixture.apply(first);
    expect(await wordsOf(fixture.apply(second))).toBe(
      "conflict: This plan changes more than 20% of the keys in dc1, together with what you restored there in the last 24 hours, so someone else must approve it.",
    );
  });

  it("with approvals applies such a plan when another user approves it", async () => {
    const guarded = await addCluster("approved", "second-person");
    await deleteTree(fixture.target, "");
    const id = await guarded.plan([{ prefix: "" }]);
    const { execute } = fixture.snapkeep();
    const request = async (planId: string) => {
      const accepted = (await fixture.get(planId)).warnings.map(({ name }) => name);
      return execute("recoveries.request", { id: planId, reason: "a test", accepted });
    };
    await fixture.snapkeep().storeUsers(administrator);
    const asked = await request(id);
    expect(asked.waiting).toBe(true);
    expect(await wordsOf(execute("approvals.agree", { id: asked.id }))).toMatch(
      /^forbidden: You can't approve your own/,
    );
    const bob: Caller = { ...userWith("restorer"), userId: "u-bob", name: "bob" };
    await execute("approvals.agree", { id: asked.id }, bob);
    expect(await fixture.settled(id)).toMatchObject({ state: "applied", byName: "bob" });
    const small = await guarded.plan(selections);
    expect(await wordsOf(request(small))).toBe("conflict: This partial restore needs no approval.");
  });

  it("that requires approvals since the plan was created rejects it, too", async () => {
    const later = await addCluster("later", "none");
    const id = await later.plan([{ kind: "acl-policy", identity: policyId }]);
    const change = { ...later.input, id: later.id, restoreApproval: "second-person" as const };
    await fixture.snapkeep().execute("clusters.update", change);
    expect(await wordsOf(fixture.apply(id))).toMatch(/^conflict: This plan can change ACL records/);
  });

  it("that was changed since the plan was made may be another one: the plan is refused", async () => {
    const moved = await addCluster("moved", "none");
    const id = await moved.plan(selections);
    await fixture
      .snapkeep()
      .execute("clusters.update", { ...moved.input, id: moved.id, name: `${moved.input.name}-away` });
    expect(await wordsOf(fixture.apply(id))).toBe(
      "conflict: The cluster settings have changed since this plan was created. Create a new plan.",
    );
    expect(await fixture.apply(await moved.plan(selections))).toMatchObject({ state: "applied" });
  });
});

describe("permission to see a plan", () => {
  it("needs a role for the target and for the origin of the values", async () => {
    const other = await addCluster("other", "none");
    const id = await other.plan(selections);
    const there = { role: "viewer", clusterId: other.id, datacenter: null };
    const one: Caller = { ...userWith("viewer"), grants: [there] };
    const both: Caller = { ...one, grants: [there, { ...there, clusterId }] };
    for (const name of ["recoveries.get", "recoveries.items"] as const) {
      expect(await wordsOf(fixture.snapkeep().execute(name, { id }, one))).toMatch(/^not_found/);
      expect(await wordsOf(fixture.snapkeep().execute(name, { id }, both))).toBe("done");
    }
  });
});

it("a plan created with a token belongs to the token's creator", async () => {
  const { grants } = administrator;
  const rights = { role: "administrator", grants, within: grants };
  const token: Caller = { kind: "token", tokenId: "t-1", name: "robot", makerId: "u-maker", ...rights };
  const input = { snapshotId: fixture.snapshotId, clusterId, datacenter: "dc1", selections };
  const { id } = await fixture.snapkeep().execute("recoveries.plan", input, token);
  await fixture.settled(id);
  const [row] = await askRecords(
    fixture.snapkeep().dataFolder,
    'SELECT "byUserId" FROM "Recovery" WHERE "id" = ?',
    id,
  );
  expect(row).toEqual({ byUserId: "u-maker" });
});

it("a plan warns about writes without check-and-set, but not for config entries and keys", async () => {
  const wanted: PartialRestoreSelection[] = [{ kind: "acl-policy", identity: policyId }];
  expect((await fixture.plan(wanted)).notes).toEqual([]);
  const body = { ID: policyId, Name: "held", Rules: "" };
  await callConsul(fixture.target, "PUT", `/v1/acl/policy/${policyId}`, body);
  expect((await fixture.plan([...wanted, ...selections])).notes).toEqual([
    "Consul has no check-and-set for ACL records, prepared queries and intentions. A change made at the same moment could be overwritten.",
  ]);
  expect((await fixture.plan(selections)).notes).toEqual([]);
});
