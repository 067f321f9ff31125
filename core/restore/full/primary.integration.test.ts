import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { isAtLeast } from "#core/kernel/consul/consul-version.ts";
import { aclWords } from "#testing/consul/consul-acls.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { askConsul, type ConsulTarget, callConsul, fetchArchive, writeKey } from "#testing/consul-http.ts";
import { startConsulFederation } from "#testing/consul-wan.ts";
import { partialRestoreWords } from "#testing/fixtures/partial-restore-fixture.ts";
import {
  createLookingToken,
  openRestoreFixture,
  type RestoreFixture,
} from "#testing/fixtures/restore-fixture.ts";
import { waitFor } from "#testing/wait-for.ts";
import type { PreflightCheckName, PreflightView } from "./contract.ts";

// dc2 gets its ACLs and config entries from dc1, replicated between two real servers.

/** From 1.11, a restore starts the replication of ACLs again, so the old ones can be gone before a test reads them. */
const keepsOldAcls = !isAtLeast((await findConsul({ fetch: true })).version, 1, 11);
const put = { method: "PUT", path: "/v1/snapshot" } as const;
type Token = { AccessorID: string; SecretID: string };
const line = (found: PreflightView, name: PreflightCheckName) =>
  found.lines.find((each) => each.name === name);

let fixture: RestoreFixture;
/** A snapshot of dc2 with `deleted` and the first rules of `changed`. */
let snapshotId: string;
let deleted: Token;

const dc1 = () => fixture.consul.primary.target();
const dc2 = () => fixture.consul.secondary.target();
const tokenIn2 = async ({ AccessorID }: Token): Promise<boolean> => {
  const { status, text } = await askConsul(dc2(), "GET", `/v1/acl/token/${AccessorID}?consistent`);
  if (status !== 200 && status !== 403) throw new Error(`${status} ${text}`);
  return status === 200;
};
const createGlobal = (description: string) =>
  callConsul<Token>(dc1(), "PUT", "/v1/acl/token", { Description: description });
const replicated = (token: Token, isThere: boolean) =>
  waitFor("dc1 to replicate its tokens", async () => ((await tokenIn2(token)) === isThere ? true : null));

beforeAll(async () => {
  fixture = await openRestoreFixture(async () => undefined);
  deleted = await createGlobal("deleted since");
  await callConsul(dc1(), "PUT", "/v1/config", { Kind: "service-defaults", Name: "web", Protocol: "http" });
  await replicated(deleted, true);
  // Consul replicates each record type separately. One that arrives after the snapshot would count as a difference.
  for (const path of ["/v1/acl/policies", "/v1/acl/roles", "/v1/config/service-defaults"])
    await waitFor(`dc2 to have ${path}`, async () => {
      const count = async (target: ConsulTarget) => (await callConsul<unknown[]>(target, "GET", path)).length;
      return (await count(dc2())) === (await count(dc1())) || null;
    });
  const taken = await fixture.snapkeep().take({ datacenter: "dc2" });
  expect(taken).toMatchObject({ state: "verified", datacenter: "dc2" });
  snapshotId = taken.id;
});
afterAll(() => fixture?.close());
beforeEach(() => fixture.proxy.clear());

describe("a datacenter that gets its ACLs from another one", () => {
  it("is reported, and so is whether its ACLs are current", async () => {
    const found = await fixture.preflight({ snapshotId, datacenter: "dc2" });
    expect(line(found, "primary")).toMatchObject({
      result: "pass",
      title: "ACLs and config entries belong to dc1",
    });
    expect(found.impact?.replicated).toBe(0);
    // The primary datacenter has no such check.
    expect(line(await fixture.preflight(), "primary")).toBeUndefined();
  });

  it("shows how many records the restore would make outdated", async () => {
    await callConsul(dc1(), "DELETE", `/v1/acl/token/${deleted.AccessorID}`);
    const later = await createGlobal("later");
    await replicated(later, true);
    await replicated(deleted, false);
    const found = await fixture.preflight({ snapshotId, datacenter: "dc2" });
    expect(line(found, "primary"), JSON.stringify(line(found, "primary"))).toMatchObject({
      result: "warning",
      title: "ACLs and config entries belong to dc1",
      detail: expect.stringMatching(
        /^2 records will be outdated .*tokens deleted since the snapshot are valid/,
      ),
    });
    expect(found.impact).toMatchObject({ replicated: 2, total: { comesBack: 1, disappears: 1 } });
    const { comparisonId = "" } = found.impact ?? {};
    const { rows } = await fixture
      .snapkeep()
      .execute("comparisons.differences", { id: comparisonId, kind: "acl-token" });
    expect(rows.map(({ byConsul }) => byConsul)).toEqual(
      Array(2).fill({ act: "replicated", text: "Replicated from dc1." }),
    );
  });

  it("shows that a token missing in the snapshot comes back", async () => {
    const token = await createLookingToken(dc1(), "looking-since");
    await waitFor("dc2 to know the token", async () => {
      const { status } = await askConsul({ ...dc2(), token }, "GET", "/v1/acl/token/self");
      return status === 200 ? true : null;
    });
    const found = await fixture.preflight({ snapshotId, datacenter: "dc2", token });
    expect(line(found, "token")).toMatchObject({
      result: "warning",
      title: "The current token stops working for a few minutes",
    });
  });

  it("gets no policy back in part: Consul would change it in dc1, for every datacenter", async () => {
    const words = partialRestoreWords(() => fixture.snapkeep(), snapshotId);
    const selections = [{ kind: "config-entry" as const, identity: "service-defaults/web" }];
    const planIn = (datacenter: string) => words.plan(selections, undefined, datacenter);
    expect(await planIn("dc2")).toMatchObject({
      counts: { create: 0, update: 0, unchanged: 0 },
      notes: [expect.stringMatching(/ is not included, because it belongs to dc1\. Restore it there\.$/)],
    });
    expect(await planIn("dc1")).toMatchObject({ counts: { unchanged: 1 }, notes: [] });
  });

  it("gets the links of its local tokens from a partial restore of its own", async () => {
    const [first, second] = [aclWords(dc1()), aclWords(dc2())];
    const identity = await first.policy("shared");
    await writeKey(dc2(), "shared", "1");
    const inDc2 = (isThere: boolean) =>
      waitFor("dc1 to replicate its policies", async () => {
        const policies = await callConsul<{ Name: string }[]>(dc2(), "GET", "/v1/acl/policies");
        return policies.some(({ Name }) => Name === "shared") === isThere || null;
      });
    await inDc2(true);
    const local = await second.token(["shared"], [], { Local: true });
    const NodeIdentities = [{ NodeName: "web-1", Datacenter: "dc1" }];
    const copied = await first.token(["shared"], [], { Local: true, NodeIdentities });
    const taken = await fixture.snapkeep().take({ datacenter: "dc1" });
    const words = partialRestoreWords(() => fixture.snapkeep(), taken.id);
    await first.remove(`policy/${identity}`);
    await inDc2(false);
    const selections = [{ kind: "acl-policy" as const, identity }];
    const restoreIn = async (datacenter: string) =>
      words.apply((await words.plan(selections, undefined, datacenter)).id);
    expect((await restoreIn("dc1")).notes.join()).toContain(
      "Local tokens of dc2 don't get their links back.",
    );
    await inDc2(true);
    // The only address is one of dc1, which would write its own local tokens.
    expect((await restoreIn("dc2")).notes.join()).toContain(
      "only an agent of dc2 can write its local tokens",
    );
    expect(await second.reads("shared", local)).toEqual([403]);

    const both = { name: "both", addresses: [dc1().httpAddress, dc2().httpAddress], token: dc1().token };
    const { id: clusterId } = await fixture.snapkeep().execute("clusters.create", both);
    const token = { kind: "acl-token" as const, identity: copied.AccessorID };
    const input = { snapshotId: taken.id, clusterId, datacenter: "dc2", selections: [...selections, token] };
    const plan = await words.settled((await fixture.snapkeep().execute("recoveries.plan", input)).id);
    expect(plan.warnings.map(({ name }) => name)).toEqual([
      "same_cluster",
      "datacenter_name",
      "deleted_tokens",
    ]);
    expect(await words.apply(plan.id)).toMatchObject({ state: "applied", counts: { applied: 2 } });
    expect(await second.reads("shared", local, copied)).toEqual([200, 200]);
  });

  it("was restored well, although dc1 has replaced its ACLs before the comparison", async () => {
    await writeKey(dc2(), "since", "the snapshot");
    const held = await fixture.proxy.hold("answer", put);
    const id = await fixture.begin({ snapshotId, datacenter: "dc2" });
    await held.reached;
    if (keepsOldAcls) expect(await tokenIn2(deleted)).toBe(true);
    // A change in dc1 ends the wait of Consul's replication.
    await replicated(await createGlobal("wakes the replication"), true);
    await replicated(deleted, false);
    held.release();
    const row = await fixture.ended(id);
    expect(row).toMatchObject({
      state: "succeeded",
      verdict: "snapshot",
      againstSnapshot: { matches: true, unexplained: 0, replicated: expect.any(Number) },
    });
    expect(row.againstSnapshot?.replicated).toBeGreaterThanOrEqual(2);
    expect(row.againstSnapshot?.byConsul).toContainEqual(
      expect.objectContaining({ act: "replicated", text: "Replicated from dc1." }),
    );
    expect(row.nextSteps[0]).toMatchObject({ title: "Restart the leader" });
  });
});

it("has everything of the primary again once its leader was restarted, as the page advises", async () => {
  const { primary, secondary, stop } = await startConsulFederation({ acl: true });
  try {
    const [first, second] = [primary.target(), secondary.target()];
    const write = (rules: string) => ({ Name: "app", Rules: rules });
    const { ID: id } = await callConsul<{ ID: string }>(first, "PUT", "/v1/acl/policy", write(""));
    const rulesBecome = (rules: string) =>
      waitFor(`dc2 to have the rules "${rules}"`, async () => {
        const found = await callConsul<{ Rules: string }>(second, "GET", `/v1/acl/policy/${id}`);
        return found.Rules === rules ? true : null;
      });
    await rulesBecome("");
    const archive = await fetchArchive(second);
    await callConsul(first, "PUT", `/v1/acl/policy/${id}`, write('operator = "read"'));
    await rulesBecome('operator = "read"');
    await callConsul(second, "PUT", "/v1/snapshot", archive);
    if (keepsOldAcls) await rulesBecome("");
    await (await secondary.leader()).restart();
    await rulesBecome('operator = "read"');
  } finally {
    await stop();
  }
});
