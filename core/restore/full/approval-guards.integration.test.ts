import { beforeEach, describe, expect, it } from "vitest";
import type { Caller } from "#core/kernel/operations/operation.ts";
import { everywhere, type Scope } from "#core/kernel/operations/scope.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { toStartedBy } from "#core/platform/jobs/index.ts";
import {
  type ApprovalFixture,
  at,
  dc1,
  partialRestoreRow,
  prepareApprovalFixture,
  restoreRow,
  system,
  tokenOf,
  user,
} from "#testing/fixtures/approval-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { createRestoreApprovals } from "./approvals.ts";
import { restoreListInput, startRestoreInput } from "./contract.ts";
import { createRestoreJobs } from "./jobs.ts";
import { createRestoreRowWriter } from "./new-row.ts";
import { createRestoreRepairs } from "./repairs/service.ts";

const hourMs = 60 * minuteMs;
const [ada, bob] = [user("ada"), user("bob", "restorer", dc1)];
const dc2 = { datacenter: "dc2" };
const otherCluster = { clusterId: "c-other" };
const confirmed = { confirmDatacenter: "dc1", reason: "a test of approvals" };

let fixture: ApprovalFixture;
prepareApprovalFixture((opened) => {
  fixture = opened;
});
beforeEach(async () => {
  await fixture.addSnapshot("s-1");
  const about = { ...dc1, clusterName: "prod", snapshotId: "s-1", archiveSha256: "checksum", byName: "ada" };
  const times = { clusterUpdatedAt: at(0), startedAt: at(0), finishedAt: at(0) };
  await fixture.prisma.restorePreflight.create({
    data: { id: "p-1", state: "ready", ...about, ...times, correlationId: "p-1" },
  });
});

async function begin(how: "request" | "prepare", caller: Caller = ada, more = {}): Promise<string> {
  const input = startRestoreInput.parse({
    ...dc1,
    ...confirmed,
    snapshotId: "s-1",
    preflightId: "p-1",
    ...more,
  });
  return (
    await fixture.act(caller, (act) =>
      fixture.services.restores[how](input, { ...toStartedBy(act), caller, subject: act.subject }, act.tx),
    )
  ).id;
}
const approve = (id: string, caller: Caller = bob) =>
  refusal(fixture.act(caller, ({ tx }) => fixture.services.restores.approve(id, caller, tx)));
const decline = (id: string) =>
  fixture.act(bob, ({ tx }) => fixture.services.restores.decline(id, bob, "no", tx));
const cancel = (id: string) => fixture.services.restores.cancel(id, ada);
const expireAfter = (ageMs: number) => {
  fixture.setTime(ageMs);
  return fixture.services.approvals.endUnusableRequests();
};
const stored = (id: string) => fixture.services.restores.loadRecord(id);
const changeRow = (data: object) => (id: string) => fixture.prisma.restore.update({ where: { id }, data });
const addRestore = (more: Parameters<typeof restoreRow>[1]) =>
  fixture.prisma.restore.create({ data: restoreRow("r-other", more) });
const addPartialRestore = (more: Parameters<typeof partialRestoreRow>[1]) =>
  fixture.prisma.recovery.create({ data: partialRestoreRow("v-other", more) });

describe("a new restore", () => {
  it.each([
    ["waits if the cluster requires approval", "second-person", "request", "ok", ["waiting/waiting"]],
    ["can't be started directly there", "second-person", "prepare", "Request approval instead", []],
    ["starts directly in another cluster", "none", "prepare", "ok", ["running/checking"]],
    ["can't be requested there", "none", "request", "Start the restore directly", []],
  ] as const)("%s", async (_, restoreApproval, how, outcome, states) => {
    await fixture.changeCluster({ restoreApproval });
    expect(await refusal(begin(how, ada, { confirmDatacenter: "prod/dc1" }))).toMatch(
      outcome === "ok" ? /^ok$/ : outcome,
    );
    expect((await fixture.prisma.restore.findMany()).map(({ state, phase }) => `${state}/${phase}`)).toEqual(
      states,
    );
  });

  it.each<[string, object, () => unknown, string]>([
    ["with the name of another cluster", { confirmDatacenter: "test/dc1" }, () => undefined, "doesn't match"],
    [
      "without a safety snapshot if one can be taken",
      { withoutSafetyReason: "it takes too long" },
      () => undefined,
      "is required",
    ],
    ["during another restore", {}, () => addRestore({ state: "running" }), "Another restore"],
    ["while Snapkeep stops", {}, () => fixture.services.restores.stop(0), "stopping"],
  ])("can't be requested %s", async (_, more, before, refused) => {
    await before();
    expect(await refusal(begin("request", ada, more))).toContain(refused);
    expect(await fixture.prisma.restore.count({ where: { state: "waiting" } })).toBe(0);
  });
});

describe("a requested restore", () => {
  /** @param refused a part of the reason, or null if it starts. */
  async function expectApproval(id: string, approver: Caller, refused: string | null): Promise<void> {
    const before = await stored(id);
    expect(await approve(id, approver)).toMatch(new RegExp(refused ?? "^ok$"));
    const approved = { state: "running", phase: "checking" };
    expect(await stored(id)).toMatchObject(
      refused === null ? { ...approved, runner: fixture.services.runner } : before,
    );
    const request = await fixture.prisma.approval.findFirstOrThrow({ where: { basis: id } });
    expect(request.state === "approved" ? request.endedByUserId : null).toBe(refused === null ? "bob" : null);
    const steps = await fixture.prisma.restoreEvent.count({ where: { restoreId: id, step: "approval" } });
    expect(steps).toBe(refused === null ? 1 : 0);
  }

  it.each([
    ["starts when another user approves it", ada, bob, null],
    ["of a token without a creator starts, too", tokenOf(null), bob, null],
    ["isn't approved by its user", ada, ada, "your own request"],
    ["isn't approved by the creator of its token", tokenOf("ada"), ada, "your own request"],
    ["isn't approved by another user's API token", ada, tokenOf("bob"), "Only a user"],
    ["isn't approved by Snapkeep itself", ada, system, "Only a user"],
    ["isn't approved without the permission", ada, user("bob", "operator"), "Requires the restorer"],
    [
      "isn't approved from another datacenter",
      ada,
      user("bob", "restorer", { ...dc1, ...dc2 }),
      "role there",
    ],
  ])("%s", async (_, requester, approver, refused) => {
    await expectApproval(await begin("request", requester), approver, refused);
  });

  const restorerOf = (...scopes: Scope[]): Caller => ({
    ...bob,
    grants: scopes.map((scope) => ({ role: "restorer", ...scope })),
  });
  const source = { ...dc1, ...dc2 };

  it.each<[string, Scope, Caller, string | null]>([
    ["of another datacenter starts with a role for both", source, restorerOf(dc1, source), null],
    ["of another datacenter isn't approved with a role for the target", source, bob, "role there, too"],
    [
      "of another datacenter isn't approved with a role for the source",
      source,
      restorerOf(source),
      "role there",
    ],
    [
      "of another datacenter isn't approved by its viewer",
      source,
      { ...bob, grants: [...bob.grants, { role: "viewer", ...source }] },
      "role there, too",
    ],
    ["without a cluster starts with a role for all clusters", everywhere, restorerOf(everywhere), null],
    ["without a cluster isn't approved with a role for the target", everywhere, bob, "for all clusters"],
  ])("of a snapshot %s", async (_, snapshotScope, approver, refused) => {
    const id = await begin("request");
    await fixture.prisma.snapshot.updateMany({ data: snapshotScope });
    const { rows } = await fixture.services.restores.listPage(restoreListInput.parse({}), approver);
    const { approval } = await fixture.services.restores.get(id, approver);
    expect([rows[0]?.mayApprove, approval?.mayApprove]).toEqual([refused === null, refused === null]);
    expect(approval?.sourceRoleText).toContain("so the approver needs the role");
    await expectApproval(id, approver, refused === null ? null : `^forbidden.*${refused}`);
  });

  it("can be declined with only a role for the target", async () => {
    const id = await begin("request");
    await fixture.prisma.snapshot.updateMany({ data: source });
    await decline(id);
    expect((await stored(id)).state).toBe("declined");
  });

  it.each<[string, (id: string) => unknown, string | null]>([
    ["starts just before an hour has passed", () => fixture.setTime(hourMs - 1), null],
    ["expires after an hour", () => fixture.setTime(hourMs), "expired"],
    ["starts if the clock was set back a minute", () => fixture.setTime(-minuteMs), null],
    ["expires if the clock was set back further", () => fixture.setTime(-minuteMs - 1), "expired"],
    ["doesn't start after it was declined", decline, "no longer waiting"],
    ["doesn't start after it was cancelled", cancel, "no longer waiting"],
    ["doesn't start again after it has run", changeRow({ state: "succeeded" }), "no longer waiting"],
    [
      "says that it was declined, not that it expired later",
      (id) => decline(id).then(() => fixture.setTime(hourMs)),
      "no longer waiting",
    ],
    [
      "doesn't start after the cluster was changed",
      () => fixture.changeCluster({ updatedAt: at(1) }),
      "settings have changed",
    ],
    ["doesn't start after another restore", () => addRestore({ sendNumber: 1 }), "has been restored"],
    ["starts after a restore of another datacenter", () => addRestore({ sendNumber: 1, ...dc2 }), null],
    ["starts without a preflight", changeRow({ preflightId: null }), null],
    [
      "doesn't start with another archive",
      () => fixture.prisma.snapshot.updateMany({ data: { archiveSha256: "other" } }),
      "archive has changed",
    ],
    ["doesn't start without its snapshot", () => fixture.prisma.snapshot.deleteMany(), "not_found"],
    ["doesn't start during another restore", () => addRestore({ state: "running" }), "Another restore"],
    [
      "doesn't start during an interrupted restore",
      () => addRestore({ state: "interrupted" }),
      "Another restore",
    ],
    ["starts beside another request", () => begin("request"), null],
    ["starts during a restore of another datacenter", () => addRestore({ state: "running", ...dc2 }), null],
    [
      "starts during a restore of another cluster",
      () => addRestore({ state: "running", ...otherCluster }),
      null,
    ],
    [
      "doesn't start during a partial restore",
      () => addPartialRestore({ state: "applying" }),
      "A partial restore",
    ],
    ["doesn't start while Snapkeep stops", () => fixture.services.restores.stop(0), "stopping"],
  ])("%s", async (_, meanwhile, refused) => {
    const id = await begin("request");
    await meanwhile(id);
    await expectApproval(id, bob, refused);
  });

  it.each([
    ["with a typed ACL token starts in the same process", { token: "typed" }, false, null],
    ["with a typed ACL token doesn't start after a restart", { token: "typed" }, true, "was restarted"],
    [
      "with a typed token for the comparison doesn't start after a restart",
      { tokenAfter: "typed" },
      true,
      "was restarted",
    ],
    ["without a typed ACL token starts after a restart", {}, true, null],
    ["with empty token fields starts after a restart", { token: "", tokenAfter: "" }, true, null],
  ])("%s", async (_, tokens, isRestarted, refused) => {
    const id = await begin("request", ada, tokens);
    if (isRestarted) fixture.restart();
    await expectApproval(id, bob, refused);
  });

  it.each([
    ["declined", decline],
    ["cancelled", cancel],
  ])("can be %s only while it waits, which changes no other request", async (state, end) => {
    const [id, other] = [await begin("request", ada, { token: "typed" }), await begin("request")];
    await end(id);
    expect(await stored(id)).toMatchObject({ state, phase: "done", finishedAt: at(0), runner: null });
    expect(await approve(other)).toBe("ok");
    expect(await refusal(end(other))).toMatch(/^conflict/);
    expect((await stored(other)).state).toBe("running");
  });
});

describe("a request that was read earlier", () => {
  /** The approvals of the service, whose methods get rows that were read earlier. */
  function createApprovals() {
    const deps = fixture.services;
    const jobs = createRestoreJobs({
      ...deps,
      repairs: createRestoreRepairs(deps),
      saveAuthMethods: async () => [],
    });
    return { jobs, ...createRestoreApprovals({ ...deps, jobs, newRows: createRestoreRowWriter(deps) }) };
  }
  const expiryEntries = (id: string) =>
    fixture.prisma.auditEntry.count({ where: { targetId: id, outcome: "failed" } });

  it("isn't started once it is declined", async () => {
    const read = await stored(await begin("request"));
    await decline(read.id);
    const approved = fixture.act(bob, ({ tx }) => createApprovals().approveAndPrepareRestore(read, bob, tx));
    expect(await refusal(approved)).toContain("no longer waiting");
    expect((await stored(read.id)).state).toBe("declined");
  });

  it("isn't cancelled once it runs", async () => {
    const id = await begin("request");
    await approve(id);
    expect(
      await refusal(
        fixture.act(ada, ({ tx }) =>
          createApprovals().endRestoreRequest(id, { state: "withdrawn", by: ada, reason: null }, tx),
        ),
      ),
    ).toContain("no longer waiting");
    expect((await stored(id)).state).toBe("running");
  });

  it.each([
    ["doesn't expire within its hour", hourMs - 1, false, "waiting"],
    ["expires after it, with an audit entry, and its typed token is forgotten", hourMs, false, "expired"],
    ["doesn't expire once it was approved", hourMs, true, "running"],
  ])("%s", async (_, ageMs, isApproved, state) => {
    const id = await begin("request");
    if (isApproved) await approve(id);
    const { jobs } = createApprovals();
    jobs.typedSecrets.set(id, { token: "typed", tokenAfter: undefined });
    await expireAfter(ageMs);
    expect((await stored(id)).state).toBe(state);
    expect([await expiryEntries(id), jobs.typedSecrets.size]).toEqual(state === "expired" ? [1, 0] : [0, 1]);
  });
});

describe("the page of a request", () => {
  it.each<[string, (id: string) => unknown, Caller, object]>([
    [
      "lets another user approve it",
      () => undefined,
      bob,
      { state: "waiting", mayApprove: true, isOwn: false, sourceRoleText: null },
    ],
    ["doesn't let its user approve it", () => undefined, ada, { mayApprove: false, isOwn: true }],
    ["shows that it was approved", approve, bob, { state: "approved", mayApprove: false }],
    [
      "shows a cancelled one as withdrawn",
      cancel,
      bob,
      { state: "withdrawn", byName: "ada", mayApprove: false },
    ],
    [
      "shows the approval of a restore that was cancelled later",
      (id) => approve(id).then(() => changeRow({ state: "cancelled" })(id)),
      bob,
      { state: "approved" },
    ],
    ["shows that it has expired", () => expireAfter(hourMs), bob, { state: "expired", mayApprove: false }],
    ["shows that it was declined", decline, bob, { state: "declined", byName: "bob", mayApprove: false }],
  ])("%s", async (_, meanwhile, viewer, approval) => {
    const id = await begin("request");
    await meanwhile(id);
    expect((await fixture.services.restores.get(id, viewer)).approval).toMatchObject(approval);
  });

  it("has no approval for a restore that needed none", async () => {
    expect((await fixture.services.restores.get((await addRestore({})).id, bob)).approval).toBeNull();
  });
});
