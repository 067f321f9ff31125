import { describe, expect, it } from "vitest";
import type { Tx } from "#core/engine/db/index.ts";
import type { Caller, RequestContext } from "#core/kernel/operations/operation.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import {
  type ApprovalFixture,
  at,
  partialRestoreRow,
  prepareApprovalFixture,
  request,
  restoreRow,
  user,
  writes,
} from "#testing/fixtures/approval-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { createPartialRestoreOperations } from "./operations.ts";

type Row = Parameters<typeof partialRestoreRow>[1];
const [ada, bob] = [user("ada"), user("bob")];
const input = { id: "v-1", reason: "a test of approvals" };
const needsApproval = "someone else must approve";

let fixture: ApprovalFixture;
prepareApprovalFixture(
  (opened) => {
    fixture = opened;
  },
  { perform: (_name, caller, _input, { cause }, claim) => run("recoveries.apply", caller, cause, claim) },
);

function run(
  name: "recoveries.apply" | "recoveries.request",
  caller: Caller,
  cause?: RequestContext["cause"],
  claim?: (tx: Tx) => Promise<void>,
): Promise<unknown> {
  const operation = createPartialRestoreOperations({
    ...fixture.services,
    findLoss: () => expect.unreachable(),
  })[name];
  return fixture.act(
    caller,
    async (context) => {
      await claim?.(context.tx);
      return operation.run(context, { ...input, accepted: ["deleted_tokens"], strict: false });
    },
    cause,
  );
}
const plan = (more: Row, id = input.id) =>
  fixture.prisma.recovery.create({ data: partialRestoreRow(id, more) });
const selecting = (...kinds: string[]) => ({
  selectionJson: JSON.stringify([{ prefix: "" }, ...kinds.map((kind) => ({ kind, identity: "one" }))]),
});

/** @param refused a part of the reason, or null if the plan is applied. */
async function expectOutcome(work: Promise<unknown>, refused: string | null): Promise<void> {
  expect(await refusal(work)).toMatch(refused ?? /^ok$/);
  const { state } = await fixture.prisma.recovery.findUniqueOrThrow({ where: { id: input.id } });
  expect(state).toBe(refused === null ? "applying" : "planned");
}

describe("a partial restore without approval", () => {
  it.each<[string, Row, string | null]>([
    ["can write a fifth of the keys", writes(20), null],
    ["can't write more", writes(21), "more than 20% of the keys in dc1, so"],
    ["can't delete", { countsJson: '{"delete":1,"keys":{"written":0,"all":100}}' }, "deletes keys"],
    [
      "can't write ACL records that differ",
      { selectionJson: '[{"differences":"Roles","kind":"acl-role"}]' },
      "ACL records",
    ],
    ["can write other records", selecting("config-entry"), null],
    ["can't write an ACL policy", { ...selecting("acl-policy"), ...writes(0) }, "ACL records"],
    ["can't write an ACL token", selecting("acl-token"), "ACL records"],
    ["can't write an auth method", selecting("acl-auth-method"), "ACL records"],
    ["can't write a binding rule", selecting("acl-binding-rule"), "ACL records"],
    ["can't write an ACL role", selecting("intention", "acl-role"), "ACL records"],
    ["can't use a plan whose keys weren't counted", { countsJson: '{"keys":null}' }, "has expired"],
    [
      "can't use a plan whose selection is unreadable",
      { selectionJson: '[{"type":"acl-token"}]' },
      "can't read",
    ],
    ["can't use a plan whose warnings are unreadable", { countsJson: '{"warnings":1}' }, "can't read"],
  ])("%s", async (_, more, refused) => {
    await plan(more);
    await expectOutcome(run("recoveries.apply", ada), refused);
  });

  it("can write everything in a cluster that requires none", async () => {
    await fixture.changeCluster({ restoreApproval: "none" });
    await plan({ ...selecting("acl-policy"), ...writes(100) });
    await expectOutcome(run("recoveries.apply", ada), null);
  });

  it.each<[string, Row, number, boolean]>([
    ["adds the user's keys of the last 24 hours", { appliedAt: at(-dayMs) }, 1, true],
    ["adds those of a partly applied one", { state: "partial" }, 1, true],
    ["adds those of a partly undone one", { state: "undone-partial" }, 1, true],
    ["stays allowed while the sum is a fifth", writes(19), 1, false],
    ["stays allowed if it writes no key itself", writes(50), 0, false],
    ["doesn't add older ones", { appliedAt: at(-dayMs - 1) }, 1, false],
    ["doesn't add those that were undone", { state: "undone" }, 1, false],
    ["doesn't add those that were only planned", { state: "planned", appliedAt: null }, 1, false],
    ["doesn't add another user's", { byUserId: "bob" }, 1, false],
    ["doesn't add those of another datacenter", { datacenter: "dc2" }, 1, false],
    ["doesn't add those of another cluster", { clusterId: "c-other" }, 1, false],
  ])("%s", async (_, earlier, written, isRefused) => {
    await plan({ state: "applied", appliedAt: at(0), ...writes(20), ...earlier }, "v-earlier");
    await plan(writes(written));
    await expectOutcome(run("recoveries.apply", ada), isRefused ? "in the last 24 hours" : null);
  });

  it("adds all keys of the user who applies it, not of the one who planned it", async () => {
    for (const id of ["v-2", "v-3"]) await plan({ state: "applied", appliedAt: at(0), ...writes(10) }, id);
    await plan({ byUserId: "bob" });
    await expectOutcome(run("recoveries.apply", ada), needsApproval);
  });

  it.each([
    ["is measured by the datacenter's latest snapshot if that has fewer keys", 99, 100, needsApproval],
    ["is measured by its own snapshot if that has fewer keys", 100, 99, needsApproval],
    ["is allowed if both have enough keys", 100, 100, null],
    ["can't write into a datacenter without keys", null, 100, needsApproval],
  ])("%s", async (_, latest, own, refused) => {
    const record = (name: string, count: number) => ({ type: 0, name, count, bytes: 1 });
    const records = [record("Register", 1_000), ...(latest === null ? [] : [record("KVS", latest)])];
    await fixture.addSnapshot("s-latest", { recordsJson: JSON.stringify(records) });
    await plan(writes(20, own));
    await expectOutcome(run("recoveries.apply", ada), refused);
  });
});

describe("a partial restore that needs approval", () => {
  it.each<[string, RequestContext["cause"], string | null]>([
    ["is applied with the approval of its plan", { kind: "approval", basis: input.id }, null],
    ["isn't applied with the approval of another plan", { kind: "approval", basis: "v-2" }, needsApproval],
    ["isn't applied with another cause", { kind: "slot", scheduleId: input.id, due: at(0) }, needsApproval],
  ])("%s", async (_, cause, refused) => {
    await plan(writes(100));
    await expectOutcome(run("recoveries.apply", bob, cause), refused);
  });

  const addRestore = (more: Parameters<typeof restoreRow>[1]) =>
    fixture.prisma.restore.create({ data: restoreRow("r-1", more) });
  it.each<[string, () => unknown, string | null]>([
    ["is applied when another user approves the request", () => fixture.setTime(dayMs - 1), null],
    ["isn't applied if its plan has expired since the request", () => fixture.setTime(dayMs), "has expired"],
    [
      "isn't applied if the cluster was changed since",
      () => fixture.changeCluster({ updatedAt: at(1) }),
      "settings have changed",
    ],
    [
      "isn't applied if the datacenter was restored since",
      () => addRestore({ sendNumber: 1 }),
      "has been restored",
    ],
    [
      "is applied during a partial restore of another datacenter",
      () => plan({ state: "applying", datacenter: "dc2" }, "v-2"),
      null,
    ],
    [
      "is applied during a partial restore of another cluster",
      () => plan({ state: "applying", clusterId: "c-other" }, "v-2"),
      null,
    ],
    ["isn't applied while Snapkeep stops", () => fixture.services.partialRestores.stop(), "stopping"],
    ["isn't applied during a restore", () => addRestore({ state: "running" }), "A restore of dc1"],
    [
      "isn't applied during another partial restore",
      () => plan({ state: "undoing" }, "v-2"),
      "Another partial",
    ],
  ])("%s", async (_, meanwhile, refused) => {
    await plan(writes(100));
    await run("recoveries.request", ada);
    await meanwhile();
    const { id } = await fixture.prisma.approval.findFirstOrThrow();
    await expectOutcome(fixture.services.approvals.approveAndExecute(id, { caller: bob, request }), refused);
  });

  it("tells the approver about ACL records and warnings", async () => {
    const warning = {
      name: "deleted_tokens",
      title: "1 token is valid again",
      detail: "",
      todo: "",
      accept: "",
    };
    await plan({ ...selecting("acl-token"), countsJson: JSON.stringify({ create: 2, warnings: [warning] }) });
    await run("recoveries.request", ada);
    expect((await fixture.prisma.approval.findFirstOrThrow()).text).toBe(
      'restore 2 keys and records from s-1, including ACL records, despite "1 token is valid again" (dc1 in prod)',
    );
  });

  it.each<[string, Row, string]>([
    ["it needs none", writes(1), "needs no approval"],
    ["its plan was used", { ...writes(100), state: "applied" }, "can no longer be applied"],
    ["its cluster was removed", { ...writes(100), clusterId: null }, "can no longer be applied"],
  ])("can't be requested if %s", async (_, more, refused) => {
    await plan(more);
    expect(await refusal(run("recoveries.request", ada))).toContain(refused);
    expect(await fixture.prisma.approval.count()).toBe(0);
  });
});
