import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import type { Tx } from "#core/engine/db/index.ts";
import type { Caller, RequestContext } from "#core/kernel/operations/operation.ts";
import { everywhere, type Scope } from "#core/kernel/operations/scope.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { Reach, Role, UserView } from "#core/platform/access/contract.ts";
import {
  type ApprovalFixture,
  at,
  dc1,
  openApprovalFixture,
  request,
  system,
  tokenOf,
  user,
} from "#testing/fixtures/approval-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import type { ApprovalChangeRequest, ApprovalService } from "./service.ts";

const weekMs = 7 * dayMs;
const [ada, bob] = [user("ada"), user("bob")];
const dc2 = { ...dc1, datacenter: "dc2" };
const inDc1 = user("bob", "administrator", dc1);
const inDc2 = user("bob", "administrator", dc2);
const asked: ApprovalChangeRequest = {
  operation: "schedules.save",
  input: { on: false },
  ...dc1,
  text: "disable it",
  basis: "1",
};
const copies = { operation: "copies.save" };
type Account = Pick<UserView, "id" | "grants" | "disabledAt">;
const account = (id = "bob", role: Role = "administrator", scope: Scope = everywhere): Account => ({
  id,
  grants: [{ role, ...scope }],
  disabledAt: null,
});

let fixture: ApprovalFixture;
let approvals: ApprovalService;
let isTokenActive: boolean;
let accounts: Account[];
/** The version of the settings, and the changes that were made to them. */
let state: string;
let made: { by: string; operation: string; input: object | null }[];

/** An operation that asks for approval before it changes anything. @returns the ID of its request. */
function change(
  caller: Caller,
  more: Partial<ApprovalChangeRequest> = {},
  cause?: RequestContext["cause"],
  claim?: (tx: Tx) => Promise<void>,
) {
  const wanted = { ...asked, basis: state, ...more };
  return fixture.act(
    caller,
    async (context) => {
      await claim?.(context.tx);
      const id = await approvals.requestApprovalIfRequired(context, wanted);
      expect(context.subject.action).toBe(id === null ? "change" : "change.request");
      if (id === null) made.push({ by: caller.name, operation: wanted.operation, input: wanted.input });
      return id ?? "";
    },
    cause,
  );
}
const waiting = async () =>
  (await fixture.prisma.approval.findMany({ where: { state: "waiting" } })).map(({ id }) => id);
const approve = (id: string, caller: Caller) => refusal(approvals.approveAndExecute(id, { caller, request }));

beforeAll(async () => {
  fixture = await openApprovalFixture({
    readUserGrants: async (userId) =>
      [...accounts, account("bob")].find(({ id }) => id === userId)?.grants ?? null,
    isTokenActive: async () => isTokenActive,
    listUsers: async () => accounts,
    getRequiredPermission: (operation) =>
      operation === "snapshots.get" ? "snapshot.read" : "cluster.manage",
    perform: (operation, caller, input, { cause }, claim) =>
      change(caller, { operation, input }, cause, claim),
  });
});
beforeEach(async () => {
  [accounts, state, made] = [[account("ada")], "1", []];
  isTokenActive = true;
  await fixture.reset();
  ({ approvals } = fixture.services);
});
afterAll(() => fixture.close());

describe("a change", () => {
  const slot = { kind: "slot", scheduleId: "1", due: at(0) } as const;
  it.each<[string, () => Promise<unknown>, boolean]>([
    ["by a user waits, even for the only one", () => change(ada), true],
    ["by an API token waits", () => change(tokenOf(null)), true],
    ["with another cause than an approval waits", () => change(ada, {}, slot), true],
    ["by Snapkeep itself is made", () => change(system), false],
    ["that reduces nothing is made", () => change(ada, { text: null }), false],
    [
      "in a cluster without approvals is made",
      () => fixture.changeCluster({ restoreApproval: "none" }).then(() => change(ada)),
      false,
    ],
  ])("%s", async (_, act, isHeld) => {
    await act();
    expect([(await waiting()).length, made.length]).toEqual(isHeld ? [1, 0] : [0, 1]);
  });

  it.each<[string, Account, Caller, Partial<ApprovalChangeRequest>, boolean]>([
    ["waits for another user with the permission there", account("bob", "administrator", dc1), ada, {}, true],
    ["doesn't wait for its own user", account("ada"), ada, {}, false],
    ["doesn't wait for the creator of its token", account("ada"), tokenOf("ada"), {}, false],
    ["doesn't wait for a disabled user", { ...account(), disabledAt: at(0).toISOString() }, ada, {}, false],
    ["doesn't wait for a user without the permission", account("bob", "restorer"), ada, {}, false],
    ["doesn't wait for a user of another datacenter", account("bob", "administrator", dc2), ada, {}, false],
    ["to a destination waits for a user of all clusters", account(), ada, copies, true],
    [
      "to a destination doesn't wait for a user of one datacenter",
      account("bob", "administrator", dc1),
      ada,
      copies,
      false,
    ],
  ])("that a single user can make %s", async (_, other, caller, more, isHeld) => {
    accounts.push(other);
    await change(caller, { ...more, skipWithoutApprover: true });
    expect([(await waiting()).length, made.length]).toEqual(isHeld ? [1, 0] : [0, 1]);
  });
});

describe("a request", () => {
  const own = "forbidden: You can't approve your own request.";
  const onlyUsers = "forbidden: Only a user can approve this, not an API token.";
  it.each([
    ["is approved by another user", ada, bob, "ok"],
    ["of a token without a creator is approved by a user", tokenOf(null), bob, "ok"],
    ["isn't approved by Snapkeep itself", tokenOf(null), system, onlyUsers],
    ["isn't approved by its user", ada, ada, own],
    ["isn't approved by the creator of its token", tokenOf("ada"), ada, own],
    ["isn't approved by another user's API token", ada, tokenOf("bob"), onlyUsers],
    ["isn't approved by an API token without a creator", ada, tokenOf(null), onlyUsers],
  ])("%s", async (_, requester, approver, outcome) => {
    const [id, other] = [await change(requester), await change(ada, { input: {} })];
    expect(await approve(id, approver)).toBe(outcome);
    const isMade = outcome === "ok";
    expect(made).toEqual(
      isMade ? [{ by: approver.name, operation: asked.operation, input: asked.input }] : [],
    );
    expect((await waiting()).sort()).toEqual(isMade ? [other] : [id, other].sort());
  });

  it.each<[string, (id: string) => unknown, RegExp, number]>([
    ["is still approved within a week", () => fixture.setTime(weekMs - 1), /^ok/, 0],
    ["expires after that", () => fixture.setTime(weekMs), /^not_found/, 1],
    [
      "isn't approved after it was declined",
      (id) => approvals.decline(id, bob),
      /^conflict: This request is no longer/,
      0,
    ],
    [
      "isn't approved twice",
      (id) => approve(id, bob).then(() => made.pop()),
      /^conflict: This request is no longer/,
      0,
    ],
    ["stays if its effect has changed", () => (state = "2"), /^conflict: .*another effect/, 1],
  ])("%s", async (_, meanwhile, outcome, left) => {
    const id = await change(ada);
    await meanwhile(id);
    expect(await approve(id, bob)).toMatch(outcome);
    expect([made.length, (await waiting()).length]).toEqual([outcome.test("ok") ? 1 : 0, left]);
  });

  it.each<[string, (id: string) => Promise<string>]>([
    ["a decline", (id) => refusal(approvals.decline(id, user("kim")))],
    ["a withdrawal", (id) => refusal(approvals.decline(id, ada))],
    ["another approval", (id) => approve(id, user("kim"))],
  ])("is decided once if an approval meets %s", async (name, decide) => {
    for (const isApprovalFirst of [true, false]) {
      made = [];
      const id = await change(ada);
      const rival = isApprovalFirst ? null : decide(id);
      const outcomes = await Promise.all([approve(id, bob), rival ?? decide(id)]);
      expect(outcomes.toSorted()).toEqual([
        "conflict: This request is no longer waiting for approval.",
        "ok",
      ]);
      const isMade = outcomes[0] === "ok" || name === "another approval";
      expect([made.length, await waiting()]).toEqual([isMade ? 1 : 0, []]);
    }
  });

  it.each<[string, () => Promise<string>, number]>([
    ["is returned if it is repeated", () => change(ada), 1],
    [
      "is returned if only its reason differs",
      () => change(ada, { input: { on: false, reason: "again" } }),
      1,
    ],
    ["isn't returned for another input", () => change(ada, { input: { on: true } }), 2],
    ["isn't returned for other settings", () => change(ada, { basis: "2" }), 2],
    ["isn't returned for another operation", () => change(ada, copies), 2],
    ["isn't returned to another user", () => change(bob), 2],
    ["isn't returned to its user's token", () => change(tokenOf("ada")), 2],
  ])("%s", async (_, repeat, count) => {
    const ids = new Set([await change(ada), await repeat()]);
    expect([ids.size, (await waiting()).length]).toEqual([count, count]);
  });

  it.each<[string, string | null, (id: string) => unknown]>([
    ["approved", "bob", (id) => approve(id, bob)],
    ["declined", "bob", (id) => approvals.decline(id, bob)],
    ["withdrawn", "ada", (id) => approvals.decline(id, ada)],
    ["outdated", null, () => fixture.changeCluster({ restoreApproval: "none" })],
    ["expired", null, () => fixture.setTime(weekMs)],
  ])("that is %s keeps its row, without its input", async (state, endedByName, end) => {
    const id = await change(tokenOf("ada"));
    await end(id);
    await approvals.endUnusableRequests();
    const requester = { byUserId: "ada", byTokenId: "t-1", byName: "script", at: at(0) };
    const endedAt = at(state === "expired" ? weekMs : 0);
    expect(await fixture.prisma.approval.findMany()).toMatchObject([
      { id, state, ...requester, endedByName, endedAt, sealedInput: null },
    ]);
  });

  const demoteAda = (role: Role, scope?: Scope) => () => (accounts = [account("ada", role, scope)]);
  const everywhereAccess = { access: { permission: "alert.manage" as const, scopes: [everywhere] } };
  it.each<[string, Caller, () => unknown, string | null, Partial<ApprovalChangeRequest>?]>([
    ["is approved if its user keeps the role there", ada, demoteAda("administrator", dc1), null],
    ["is outdated if its user is gone", ada, () => (accounts = []), "ada was removed or disabled"],
    ["is outdated if its user has lost the role", ada, demoteAda("restorer"), "ada no longer has the role"],
    [
      "is outdated if its user's role has moved",
      ada,
      demoteAda("administrator", dc2),
      "no longer has the role",
    ],
    [
      "is outdated without the wider role that it needed",
      ada,
      demoteAda("administrator", dc1),
      "no longer has",
      everywhereAccess,
    ],
    [
      "is outdated if its token has ended",
      tokenOf(null),
      () => (isTokenActive = false),
      "revoked or has expired",
    ],
    [
      "is outdated if its token's creator has lost the role",
      tokenOf("ada"),
      demoteAda("viewer"),
      "The creator of script",
    ],
  ])("%s", async (_, requester, meanwhile, cause, more) => {
    const id = await change(requester, more);
    meanwhile();
    expect((await approvals.list(null, bob)).waiting).toHaveLength(cause === null ? 1 : 0);
    expect(await approve(id, bob)).toMatch(cause ?? /^ok$/);
    await approvals.endUnusableRequests();
    const { state } = await fixture.prisma.approval.findUniqueOrThrow({ where: { id } });
    expect([state, made.length]).toEqual(cause === null ? ["approved", 1] : ["outdated", 0]);
  });

  it("for a plan is the only one", async () => {
    const plan = { operation: "recoveries.apply", basis: "v-1" };
    const [id, other] = [await change(ada, plan), await change(ada, { ...plan, basis: "v-2" })];
    expect(await refusal(change(bob, plan))).toMatch(/^conflict: This plan already waits .* by ada/);
    await approvals.decline(id, bob);
    expect(await waiting()).toEqual([other]);
  });

  it("is refused for changed settings even if it would no longer need approval", async () => {
    await fixture.changeCluster({ restoreApproval: "none" });
    const approved = change(bob, { text: null }, { kind: "approval", basis: "0" });
    expect([await refusal(approved), made]).toEqual([expect.stringMatching(/^conflict/), []]);
  });

  it.each<[string, Caller, Partial<ApprovalChangeRequest>, boolean]>([
    ["is declined by a user with the permission there", inDc1, {}, true],
    ["is withdrawn by its user", ada, {}, true],
    ["is declined by Snapkeep itself", system, {}, true],
    ["isn't declined without the permission for the change", user("bob", "restorer"), {}, false],
    [
      "is declined with the lower permission of its operation",
      user("bob", "restorer"),
      { operation: "snapshots.get" },
      true,
    ],
    ["isn't declined from another datacenter", inDc2, {}, false],
    ["for a cluster isn't declined from one datacenter", inDc1, { datacenter: null }, false],
    ["for a destination isn't declined from one datacenter", inDc1, copies, false],
  ])("%s", async (_, caller, more, isDeclined) => {
    const id = await change(ada, more);
    expect(await refusal(approvals.decline(id, caller))).toMatch(isDeclined ? /^ok/ : /^forbidden/);
    expect([await waiting(), made]).toEqual([isDeclined ? [] : [id], []]);
  });
});

describe("the list", () => {
  it.each<[string, Reach, number, number]>([
    ["has a request for a week", [dc1], weekMs - 1, 1],
    ["has no expired request", [dc1], weekMs, 0],
    ["has no request of another datacenter", [dc2], 0, 0],
  ])("%s", async (_, reach, ageMs, length) => {
    await change(ada);
    fixture.setTime(ageMs);
    expect((await approvals.list(reach, bob)).waiting).toHaveLength(length);
  });

  it.each([
    ["the viewer's own for its requester", ada, ada, true],
    ["the viewer's own for the requester's token", ada, tokenOf("ada"), true],
    ["someone else's for another user", ada, bob, false],
    ["someone else's if neither token has a creator", tokenOf(null), tokenOf(null), false],
  ])("marks a request as %s", async (_, requester, viewer, isOwn) => {
    await change(requester);
    expect((await approvals.list(null, viewer)).waiting).toMatchObject([{ isOwn }]);
  });

  it("says what is changed where, and until when, newest first", async () => {
    await change(ada);
    fixture.setTime(1);
    await change(bob, { datacenter: null });
    expect((await approvals.list(null, bob)).waiting).toMatchObject([
      {
        text: "disable it (all datacenters in prod)",
        byName: "bob",
        expiresAt: at(weekMs + 1).toISOString(),
      },
      { text: "disable it (dc1)", byName: "ada", permission: "cluster.manage", places: [dc1] },
    ]);
  });
});
