import { beforeEach, describe, expect, it } from "vitest";
import type { Tx } from "#core/engine/db/index.ts";
import { toAppError } from "#core/kernel/errors.ts";
import { createConcurrencyLimiter } from "#core/kernel/operations/limits.ts";
import type { Caller, RequestContext } from "#core/kernel/operations/operation.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { ApprovalList } from "#core/platform/approvals/contract.ts";
import { createApprovalOperations } from "#core/platform/approvals/index.ts";
import { createExecute, prependStep } from "#core/runtime/execution/execute.ts";
import {
  type ApprovalFixture,
  at,
  dc1,
  partialRestoreRow,
  prepareApprovalFixture,
  request,
  tokenOf,
  user,
  writes,
} from "#testing/fixtures/approval-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import type { PartialRestorePage } from "./contract.ts";
import { createPartialRestoreOperations } from "./operations.ts";

const source = { ...dc1, datacenter: "dc2" };
const ada = user("ada");
const bob = user("bob");
const reason = "INC-7731 broke the shop";
const warning = { name: "sessions", title: "1 selected key is a lock", detail: "", todo: "", accept: "" };

let fixture: ApprovalFixture;
let planCount = 0;
let requestCount = 0;
let id: string;
prepareApprovalFixture(
  (opened) => {
    fixture = opened;
  },
  {
    perform: (_name, caller, input, context, claim): Promise<unknown> =>
      run("recoveries.apply", caller, input, context, claim),
  },
);

/** The audit log outlives a test, so each plan has its own ID. */
async function addPlan(more: Parameters<typeof partialRestoreRow>[1]): Promise<string> {
  planCount += 1;
  return (await fixture.prisma.recovery.create({ data: partialRestoreRow(`v-${planCount}`, more) })).id;
}

/** A plan from dc2 into dc1 that needs approval. */
beforeEach(async () => {
  await fixture.addSnapshot("s-1", source);
  id = await addPlan({
    countsJson: JSON.stringify({ update: 50, keys: { written: 50, all: 100 }, warnings: [warning] }),
  });
});

const createOperations = () => ({
  ...createApprovalOperations(fixture.services),
  ...createPartialRestoreOperations({ ...fixture.services, findLoss: () => expect.unreachable() }),
});
type Operations = ReturnType<typeof createApprovalOperations> &
  ReturnType<typeof createPartialRestoreOperations>;

/** Runs an operation with its permissions and audit entries, but starts no job. */
function run<Name extends keyof Operations>(
  name: Name,
  caller: Caller,
  input: object,
  context?: RequestContext,
  claim: (tx: Tx) => Promise<void> = async () => undefined,
) {
  requestCount += 1;
  const execute = createExecute({
    ...fixture.services,
    limits: createConcurrencyLimiter(),
    logFailure: toAppError,
    later: () => undefined,
  });
  const operations: Operations = createOperations();
  return execute(
    prependStep({ ...operations[name], name }, claim),
    caller,
    input,
    context ?? { ...request, requestId: `req-${requestCount}` },
  );
}
const requestApproval = async (caller: Caller = ada): Promise<string> =>
  (await run("recoveries.request", caller, { id, reason, accepted: ["sessions"] })).id;
const readPlan = (caller: Caller = bob) => run("recoveries.get", caller, { id });
const listRequests = async (caller: Caller = bob): Promise<ApprovalList["waiting"]> =>
  (await run("approvals.list", caller, {})).waiting;

/** Everything that the caller can read about the request. */
async function readEverything(caller: Caller): Promise<string> {
  const answers = [
    await listRequests(caller),
    await run("recoveries.list", caller, {}),
    await readPlan(caller).catch(() => null),
  ];
  return JSON.stringify(answers);
}
const createReader = (role: string, ...scopes: Scope[]): Caller => ({
  ...user("eve", role),
  grants: scopes.map((scope) => ({ role, ...scope })),
});

describe("the reason and the accepted warnings of a request", () => {
  it.each<[string, Caller, boolean]>([
    ["are shown to a viewer of the source and the target", createReader("viewer", dc1, source), true],
    ["aren't shown to a restorer of only the target", createReader("restorer", dc1), false],
    ["aren't shown to a restorer of only the source", createReader("restorer", source), false],
  ])("%s", async (_, caller, isShown) => {
    await requestApproval();
    expect((await listRequests(caller)).some((listed) => listed.reason === reason)).toBe(isShown);
    const text = await readEverything(caller);
    expect(text.includes(reason)).toBe(isShown);
    expect(text.includes('"accepted":["sessions"]')).toBe(isShown);
  });

  it.each<[string, Caller, boolean]>([
    ["of the source and the target", createReader("viewer", dc1, source), true],
    ["of only the target", createReader("viewer", dc1), false],
  ])(
    "and the names of the plan's keys are listed by the roles of a viewer %s",
    async (_, caller, isShown) => {
      const changes = { restoredKeys: 50, deletedKeys: 0, recordKind: null, path: "shop/", otherPaths: 0 };
      id = await addPlan({
        countsJson: JSON.stringify({ update: 50, keys: { written: 50, all: 100 }, changes }),
      });
      await requestApproval();
      const { rows }: PartialRestorePage = await run("recoveries.list", caller, {});
      expect(rows.find((row) => row.id === id)).toMatchObject({
        requestState: "waiting",
        ...(isShown ? { changes, request: { byName: "ada", reason } } : { changes: null, request: null }),
      });
    },
  );

  it("are shown without an ACL token that is stored with them", async () => {
    const input = { id, reason, accepted: ["sessions"], token: "secret-acl-token" };
    const change = { ...dc1, operation: "recoveries.apply", input, text: "restore", basis: id, reason };
    const { approvals } = fixture.services;
    await fixture.act(ada, (context) => approvals.requestApprovalIfRequired(context, change));
    for (const text of [await readEverything(ada), await readEverything(bob)]) {
      expect(text).toContain(reason);
      expect(text).not.toContain("secret-acl-token");
    }
  });

  it("aren't shown for another plan", async () => {
    await requestApproval();
    id = await addPlan(writes(50));
    expect((await readPlan()).request).toBeNull();
  });
});

describe("a request", () => {
  const countAlerting = async (nowMs: number) => {
    fixture.setTime(nowMs);
    return (await fixture.services.approvals.listOpenChanges()).length;
  };

  const viewerOfSource = {
    ...bob,
    grants: [
      { role: "restorer", ...dc1 },
      { role: "viewer", ...source },
    ],
  };
  it.each<[string, boolean, Caller]>([
    ["a restorer of the source and the target", true, createReader("restorer", dc1, source)],
    ["a restorer of the target who only views the source", false, viewerOfSource],
    ["its requester", false, ada],
    ["an API token", false, tokenOf("bob")],
  ])("is offered for approval to %s: %s", async (_, mayApprove, caller) => {
    await requestApproval();
    const { rows }: PartialRestorePage = await run("recoveries.list", caller, {});
    expect(rows.find((row) => row.id === id)?.request).toMatchObject({ mayApprove });
    expect((await readPlan(caller)).request).toMatchObject({ mayApprove });
  });

  it("waits, and is the user's own also if their API token made it", async () => {
    await requestApproval(tokenOf("ada"));
    expect((await readPlan(ada)).request).toMatchObject({ state: "waiting", byName: "script", isOwn: true });
    expect((await readPlan(bob)).request).toMatchObject({
      isOwn: false,
      whyText: expect.stringContaining("20% of the keys"),
    });
    expect((await run("recoveries.list", bob, {})).rows).toMatchObject([{ id, requestState: "waiting" }]);
  });

  it("expires with its plan, and can still be declined", async () => {
    fixture.setTime(dayMs / 2);
    const requestId = await requestApproval();
    expect(await listRequests()).toMatchObject([{ expiresAt: at(dayMs).toISOString() }]);
    expect([await countAlerting(dayMs - 1), await countAlerting(dayMs)]).toEqual([1, 0]);
    fixture.setTime(dayMs);
    expect((await readPlan()).request).toMatchObject({ state: "expired", id: requestId });
    await run("approvals.decline", bob, { id: requestId });
    expect((await readPlan()).request).toMatchObject({
      state: "declined",
      decision: { byName: "bob", reason: null },
    });
  });

  it("keeps its own reason beside that of its decline", async () => {
    await run("approvals.decline", bob, { id: await requestApproval(), reason: "wrong snapshot" });
    const decision = { byName: "bob", reason: "wrong snapshot" };
    expect((await readPlan()).request).toMatchObject({ state: "declined", byName: "ada", reason, decision });
  });

  it("isn't declined by an attempt without the permission", async () => {
    const requestId = await requestApproval();
    expect(await refusal(run("approvals.decline", user("eve", "operator"), { id: requestId }))).toMatch(
      /^forbidden/,
    );
    fixture.setTime(8 * dayMs);
    await fixture.services.approvals.endUnusableRequests();
    expect((await readPlan()).request).toMatchObject({ state: "expired", decision: null });
  });

  it.each<[string, Caller]>([
    ["its user", ada],
    ["the creator of its API token", tokenOf("ada")],
  ])("is gone when %s withdraws it", async (_, requester) => {
    await run("approvals.decline", ada, { id: await requestApproval(requester) });
    expect((await readPlan()).request).toBeNull();
  });

  it.each<[string, Caller, string, string, string]>([
    ["is replaced by its caller's next one for that folder", tokenOf("ada"), "shop/", "dc1", "outdated"],
    ["stays beside one for another folder", tokenOf("ada"), "shop/db/", "dc1", "waiting"],
    ["stays beside one for another datacenter", tokenOf("ada"), "shop/", "dc3", "waiting"],
    ["stays beside one of its token's creator", ada, "shop/", "dc1", "waiting"],
    [
      "stays beside one of another token",
      { ...tokenOf("ada"), tokenId: "t-2" } as Caller,
      "shop/",
      "dc1",
      "waiting",
    ],
  ])("for a revert %s", async (_, caller, folder, datacenter, state) => {
    const addRevert = (folder: string, datacenter: string) =>
      addPlan({ ...writes(50), datacenter, selectionJson: JSON.stringify([{ folder }]) });
    id = await addRevert("shop/", "dc1");
    const requestIds = [await requestApproval(tokenOf("ada"))];
    id = await addRevert(folder, datacenter);
    requestIds.push(await requestApproval(caller));
    const records = await fixture.prisma.approval.findMany();
    expect(requestIds.map((id) => records.find((record) => record.id === id)?.state)).toEqual([
      state,
      "waiting",
    ]);
  });

  it("no longer waits once another request has applied its plan", async () => {
    await requestApproval();
    await run("approvals.agree", bob, { id: await requestApproval() });
    expect(await listRequests()).toEqual([]);
    expect((await readPlan()).request).toMatchObject({
      state: "approved",
      byName: "ada",
      decision: { byName: "bob" },
    });
  });
});

describe("an approved restore", () => {
  beforeEach(async () => {
    await run("approvals.agree", bob, { id: await requestApproval() });
    const countsJson = JSON.stringify({ applied: 50, keys: { written: 50, all: 100 } });
    await fixture.prisma.recovery.update({ where: { id }, data: { state: "applied", countsJson } });
  });

  it.each([
    ["requester", ada],
    ["approver", bob],
  ])("doesn't use up the daily allowance of its %s", async (_, caller) => {
    expect(await refusal(run("recoveries.apply", caller, { id: await addPlan(writes(20)), reason }))).toBe(
      "ok",
    );
  });

  it("has an undo with its own user, time and reason", async () => {
    await fixture.prisma.recovery.update({
      where: { id },
      data: { addressesJson: '["http://consul.invalid"]' },
    });
    fixture.setTime(60_000);
    await refusal(run("recoveries.undo", user("eve", "viewer"), { id, reason: "not allowed" }));
    await run("recoveries.undo", user("cleo"), { id, reason: "it was fine" });
    const undos = [{ byName: "cleo", at: at(60_000).toISOString(), reason: "it was fine" }];
    expect(await readPlan()).toMatchObject({ byName: "bob", requestedBy: "ada", reason, undos });
  });

  it("only has the time of an undo that an earlier version has kept no record of", async () => {
    await fixture.prisma.recovery.update({ where: { id }, data: { state: "undone", undoneAt: at(1) } });
    expect((await readPlan()).undos).toEqual([{ byName: null, at: at(1).toISOString(), reason: null }]);
  });
});
