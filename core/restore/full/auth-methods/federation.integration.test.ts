import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { isAtLeast } from "#core/kernel/consul/consul-version.ts";
import { aclWords } from "#testing/consul/consul-acls.ts";
import { createToken } from "#testing/consul/consul-token.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { type ConsulTarget, callConsul } from "#testing/consul-http.ts";
import { partialRestoreWords } from "#testing/fixtures/partial-restore-fixture.ts";
import { openRestoreFixture, type RestoreFixture } from "#testing/fixtures/restore-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { waitFor } from "#testing/wait-for.ts";

// dc1 and dc2 each have their own auth method "login". Snapkeep's first address is in dc1, and dc2's method is deleted.

/** These versions ignore `?dc=`, and Snapkeep saves their auth methods before a full restore. */
const isOld = !isAtLeast((await findConsul({ fetch: true })).version, 1, 8, 10);
const selections = [{ kind: "acl-auth-method" as const, onlyMissing: true }];
const denied = { kind: "answer-at-once", status: 403, text: "Permission denied" } as const;

let fixture: RestoreFixture;
let snapshotId: string;
let partial: ReturnType<typeof partialRestoreWords>;
let dc1Before: unknown[];

const dc1 = () => fixture.consul.primary.target();
const dc2 = () => fixture.consul.secondary.target();
const loginsOf = (target: ConsulTarget) =>
  Promise.all(["auth-methods", "binding-rules"].map((list) => callConsul(target, "GET", `/v1/acl/${list}`)));
const deleteInDc2 = () => aclWords(dc2()).remove("auth-method/login");

beforeAll(async () => {
  fixture = await openRestoreFixture(async ({ primary, secondary }) => {
    await aclWords(primary.target()).authMethod("login", "of-dc1");
    await waitFor("dc2 to accept auth methods", () =>
      aclWords(secondary.target()).authMethod("login", "of-dc2"),
    );
  });
  ({ id: snapshotId } = await fixture.snapkeep().take({ datacenter: "dc2" }));
  partial = partialRestoreWords(() => fixture.snapkeep(), snapshotId);
  await deleteInDc2();
});
beforeEach(async () => {
  await fixture.proxy.clear();
  dc1Before = await loginsOf(dc1());
});
afterAll(() => fixture?.close());

it.runIf(isOld)("a plan leaves out what an old agent would write into dc1", async () => {
  const plan = await partial.plan(selections, undefined, "dc2");
  expect(plan).toMatchObject({ counts: { create: 0 }, missing: { names: ["Auth method login"] } });
  expect(plan.notes.join()).toContain("would change dc1 instead");
  expect(fixture.putRequests()).toEqual([]);
});

it.runIf(isOld)("a plan warns about an unknown agent, and its write into dc1 stays unknown", async () => {
  await fixture.proxy.use(denied, { path: "/v1/agent/self" });
  const plan = await partial.plan(selections, undefined, "dc2");
  expect(plan).toMatchObject({ counts: { create: 2 }, warnings: [{ name: "unknown_agent" }] });
  const { state, counts, outcomeText } = await partial.apply(plan.id);
  expect(await loginsOf(dc1())).not.toEqual(dc1Before);
  expect({ state, counts }).toMatchObject({ state: "interrupted", counts: { applied: 0, refused: 0 } });
  expect(outcomeText).toContain("the result is unknown");
  expect(await partial.undo(plan.id)).toMatchObject({ state: "undone-partial", counts });
  expect((await partial.items(plan.id))[0]?.resultText).toContain("dc2 doesn't have it");
});

it.runIf(isOld)(
  "the repair after a full restore refuses an old agent of dc1, and warns about an unknown one",
  async () => {
    await aclWords(dc2()).authMethod("login", "of-dc2");
    const { id } = await fixture.restore({ snapshotId, datacenter: "dc2" });
    await deleteInDc2();
    const repair = () => refusal(fixture.snapkeep().execute("restores.writeAuthMethods", { id }));
    expect(await repair()).toContain("would change dc1 instead");
    expect(await loginsOf(dc1())).toEqual(dc1Before);

    await fixture.proxy.use(denied, { path: "/v1/agent/self" });
    const { warning } = await fixture.snapkeep().execute("restores.checkAuthMethods", { id });
    expect(warning).toContain("can't tell whether its agent is in dc2");
    expect(await repair()).toContain("dc2 doesn't have it");
  },
);

it("with an address in each datacenter, a restore and its undo only change dc2", async () => {
  const both = { name: "both", addresses: [dc1().httpAddress, dc2().httpAddress], token: dc1().token };
  const { id: clusterId } = await fixture.snapkeep().execute("clusters.create", both);
  const withoutAgentRead = await createToken(dc1(), "only-acls", 'acl = "write"');
  await waitFor("dc2 to know the token", () => loginsOf({ ...dc2(), token: withoutAgentRead }));
  const input = { snapshotId, clusterId, datacenter: "dc2", selections };
  const { id } = await partial.settled((await fixture.snapkeep().execute("recoveries.plan", input)).id);
  expect(await partial.apply(id, withoutAgentRead)).toMatchObject({ state: "applied" });
  expect(await loginsOf(dc2())).toMatchObject([[{ Name: "login" }], [{ BindName: "of-dc2" }]]);
  expect(await partial.undo(id)).toMatchObject({ state: "undone" });
  expect([await loginsOf(dc1()), await loginsOf(dc2())]).toEqual([dc1Before, [[], []]]);
});
