import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import type { Caller } from "#core/kernel/operations/operation.ts";
import { systemClock } from "#core/kernel/time/clock.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { readKey, writeKey } from "#testing/consul-http.ts";
import { quickRestores } from "#testing/fixtures/restore-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { startRuntime, type TestRuntime, userWith } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";
import { approvalValidMs, preflightNames, preflightValidMs, type StartRestoreInput } from "./contract.ts";

let consul: SingleServer;
let snapkeep: TestRuntime;
let clusterId: string;
let snapshotId: string;
let aheadMs = 0;

const ada = { ...userWith("restorer"), userId: "u-ada", name: "ada" };
const bob = { ...userWith("restorer"), userId: "u-bob", name: "bob" };
const token = (makerId: string | null): Caller => ({
  kind: "token",
  tokenId: "k-1",
  name: "api:ci",
  role: "restorer",
  makerId,
  grants: userWith("restorer").grants,
});

const clock = { ...systemClock, nowMs: () => systemClock.nowMs() + aheadMs };
const options = () => ({ consulAddress: "http://127.0.0.1:1", clock, env: quickRestores });

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  await writeKey(consul.target(), "kept", "from the snapshot");
  snapkeep = await startRuntime(options());
  await snapkeep.storeUsers(ada, bob);
  const cluster = { name: "prod", addresses: [consul.target().httpAddress] };
  clusterId = (await snapkeep.execute("clusters.create", { ...cluster, restoreApproval: "second-person" }))
    .id;
  snapshotId = (await snapkeep.take({ clusterId })).id;
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
});
beforeEach(async () => {
  aheadMs = 0;
  await writeKey(consul.target(), "later", "after the snapshot");
});

async function input(): Promise<StartRestoreInput> {
  const target = { snapshotId, clusterId, datacenter: "dc1" };
  const { id: preflightId } = await snapkeep.execute("restores.startPreflight", target, ada);
  await waitFor("the preflight", async () => {
    const { state } = await snapkeep.execute("restores.preflight", { id: preflightId });
    return state === "ready" ? state : null;
  });
  return {
    ...target,
    preflightId,
    accepted: [...preflightNames],
    confirmDatacenter: "dc1",
    reason: "CHG-4821",
  };
}

const request = async (caller: Caller = ada, more: Partial<StartRestoreInput> = {}) =>
  (await snapkeep.execute("restores.request", { ...(await input()), ...more }, caller)).id;
const approve = (id: string, caller: Caller) => snapkeep.execute("restores.approve", { id }, caller);
const read = (id: string, caller: Caller = ada) => snapkeep.execute("restores.get", { id }, caller);
const ended = (id: string) =>
  waitFor("the restore", async () => {
    const row = await read(id);
    return ["succeeded", "failed", "unknown"].includes(row.state) ? row : null;
  });
const isUntouched = async () => (await readKey(consul.target(), "later")) === "after the snapshot";

describe("if a cluster's restores need an approval", () => {
  it("a repeated request returns the one that waits, unless it has another token", async () => {
    const repeatedInput = await input();
    const ask = async (more: Partial<StartRestoreInput> = {}) =>
      (await snapkeep.execute("restores.request", { ...repeatedInput, ...more }, ada)).id;
    const ids = [await ask(), await ask({ reason: "second try" }), await ask({ token: randomUUID() })];
    expect(ids.map((id) => id === ids[0])).toEqual([true, true, false]);
    for (const id of new Set(ids))
      await snapkeep.execute("restores.decline", { id, reason: "wrong snapshot" }, bob);
    expect(ids).not.toContain(
      await ask().then(async (id) => (await snapkeep.execute("restores.cancel", { id }, ada)).id),
    );
  });

  it.each([
    ["people.disable", true],
    ["people.remove", true],
    ["people.setGrants", true],
    ["tokens.revoke", false],
  ] as const)(
    "%s makes the requests outdated that their requesters can no longer make",
    async (operation, isUserAffected) => {
      const grants = [{ role: "restorer", clusterId: null, datacenter: null } as const];
      const { id: userId, name } = await snapkeep.execute("people.create", {
        name: operation.toLowerCase(),
        grants,
      });
      const leaver = { ...ada, userId, name };
      const { token: created } = await snapkeep.execute(
        "tokens.create",
        { name: "ci", grants, lifeDays: 1 },
        leaver,
      );
      const tokenCaller = { ...token(userId), tokenId: created.id };
      const restoreIds = [await request(leaver), await request(tokenCaller), await request(bob)];
      const silence = { clusterId, datacenter: null, minutes: 60, reason: "maintenance" };
      const { id: silenceId } = await snapkeep.execute("silences.create", silence, tokenCaller);
      const demotion = { id: isUserAffected ? userId : created.id, grants: [{ role: "viewer" as const }] };
      await snapkeep.execute(operation, demotion);
      const states = await Promise.all(restoreIds.map(async (id) => (await read(id)).approval?.state));
      expect(states).toEqual([isUserAffected ? "outdated" : "waiting", "outdated", "waiting"]);
      expect(await refusal(snapkeep.execute("approvals.agree", { id: silenceId }, bob))).toBe(
        "conflict: This request is no longer waiting for approval.",
      );
      for (const id of restoreIds.filter((_, at) => states[at] === "waiting"))
        await snapkeep.execute("restores.cancel", { id }, bob);
    },
  );

  it("nobody starts one alone: the request waits, and starts when another user approves it", async () => {
    expect(await refusal(snapkeep.execute("restores.start", await input(), ada))).toBe(
      "conflict: Restores in this cluster require approval. Request approval instead.",
    );
    const id = await request();
    expect(await read(id, bob)).toMatchObject({
      state: "waiting",
      phase: "waiting",
      bytesSent: 0,
      steps: [],
      approval: { state: "waiting", mayApprove: true, whyNot: null },
    });
    expect(await isUntouched()).toBe(true);
    await approve(id, bob);
    const row = await ended(id);
    expect(row).toMatchObject({
      state: "succeeded",
      byName: "ada",
      approval: { state: "approved", byName: "bob", mayApprove: false },
    });
    expect(row.steps[0]).toMatchObject({ step: "approval", text: "bob approved the request by ada" });
    expect(await readKey(consul.target(), "later")).toBeNull();
    const rows = (await snapkeep.auditRows()).filter(({ targetId }) => targetId === id);
    expect(rows.map(({ action, outcome, actorName }) => `${action} ${outcome} ${actorName}`)).toEqual([
      "restore.request ok ada",
      "restore.run intent bob",
      "restore.approve ok bob",
      expect.stringMatching(/^snapshot\.take|^restore\.run ok bob/),
      ...rows.slice(4).map(() => expect.any(String)),
    ]);
    expect(rows.at(-1)).toMatchObject({
      action: "restore.run",
      outcome: "ok",
      actorName: "bob",
      reason: "CHG-4821",
    });
  });

  it("the requester can't approve it, nor the creator of the requesting token, nor a token, nor a user without the permission", async () => {
    const id = await request();
    expect((await read(id, ada)).approval).toMatchObject({
      mayApprove: false,
      whyNot: "You can't approve your own request.",
    });
    expect(await refusal(approve(id, ada))).toBe("conflict: You can't approve your own request.");
    expect(await refusal(approve(id, token("u-bob")))).toBe(
      "conflict: Only a user can approve this, not an API token.",
    );
    expect(await refusal(approve(id, { ...userWith("operator"), userId: "u-eve" }))).toMatch(/^forbidden: /);
    const byToken = await request(token("u-bob"));
    expect(await refusal(approve(byToken, bob))).toBe("conflict: You can't approve your own request.");
    expect(await isUntouched()).toBe(true);
    await snapkeep.execute("restores.cancel", { id });
    await snapkeep.execute("restores.cancel", { id: byToken });
    expect(await read(id)).toMatchObject({
      state: "cancelled",
      outcomeText: "Withdrawn by ada. Nothing was sent to Consul.",
    });
  });

  it("a declined request ends, and never starts a restore", async () => {
    const id = await request();
    await snapkeep.execute("restores.decline", { id, reason: "not tonight" }, bob);
    expect(await read(id)).toMatchObject({
      state: "declined",
      outcomeText: "bob declined the request: not tonight. Nothing was sent to Consul.",
      approval: { state: "declined", byName: "bob", at: (await read(id)).finishedAt },
    });
    expect(await refusal(approve(id, bob))).toBe("conflict: This restore is no longer waiting for approval.");
    expect(await isUntouched()).toBe(true);
  });

  it("a withdrawn request says who withdrew it, and when", async () => {
    const id = await request();
    await snapkeep.execute("restores.cancel", { id }, ada);
    const { approval, finishedAt } = await read(id);
    expect(approval).toMatchObject({ state: "withdrawn", byName: "ada", at: finishedAt });
  });

  it("the approval of one request ends the other as outdated, and so does a change of the cluster", async () => {
    const [first, second] = [await request(), await request()];
    await approve(first, bob);
    await expect
      .poll(() => read(second, bob))
      .toMatchObject({
        state: "expired",
        outcomeText:
          "The request is outdated. dc1 has been restored since the preflight. Nothing was sent to Consul.",
        approval: { state: "outdated", mayApprove: false },
      });
    await snapkeep.execute("restores.finishWatch", { id: first });
    const third = await request();
    await snapkeep.execute("clusters.update", { id: clusterId, removalPercent: 60 });
    expect(await read(third)).toMatchObject({ approval: { state: "outdated" } });
    await snapkeep.runtime.watch();
    const { alarms } = await snapkeep.execute("alerts.list", {});
    expect(
      alarms.filter(({ title, endedAt }) => title.startsWith("A restore of") && endedAt === null),
    ).toEqual([]);
  });

  it("two simultaneous approvals start only one restore", async () => {
    const id = await request();
    const answers = await Promise.all([
      refusal(approve(id, bob)),
      refusal(approve(id, { ...bob, userId: "u-carl", name: "carl" })),
    ]);
    expect(answers.filter((answer) => answer === "ok")).toHaveLength(1);
    await ended(id);
    const runs = (await snapkeep.auditRows()).filter(
      (row) => row.targetId === id && row.action === "restore.run",
    );
    expect(runs.map(({ outcome }) => outcome)).toEqual(["intent", "ok"]);
  });

  it("a request expires, regardless of changes to the clock", async () => {
    const id = await request();
    aheadMs = approvalValidMs + 1_000;
    expect(await refusal(approve(id, bob))).toBe("conflict: The request has expired. Submit a new one.");
    await snapkeep.stop();
    snapkeep = await startRuntime({ ...options(), dataFolder: snapkeep.dataFolder });
    await waitFor("it to expire", async () => ((await read(id)).state === "expired" ? true : null));
    expect(await isUntouched()).toBe(true);
  });

  it("a preflight that is too old, or from the future, is rejected", async () => {
    const old = await input();
    for (const ms of [preflightValidMs + 1_000, -3_600_000]) {
      aheadMs = ms;
      expect(await refusal(snapkeep.execute("restores.request", old, ada))).toBe(
        "conflict: The preflight is out of date. Run the checks again.",
      );
    }
  });

  it("a restart ends the requests that have a typed token or ask for a repair", async () => {
    const typed = await request(ada, { token: "00000000-1111-2222-3333-444444444444" });
    const repairing = await request(ada, { repair: true });
    const plain = await request();
    await snapkeep.stop();
    snapkeep = await startRuntime({ ...options(), dataFolder: snapkeep.dataFolder });
    for (const id of [typed, repairing]) {
      expect(await refusal(approve(id, bob))).toMatch(/^conflict/);
      await expect
        .poll(() => read(id))
        .toMatchObject({
          approval: { state: "outdated" },
          outcomeText: expect.stringContaining("Snapkeep was restarted"),
        });
    }
    await approve(plain, bob);
    expect(await ended(plain)).toMatchObject({ state: "succeeded" });
  });

  it("a rollback needs no approval during monitoring, but does afterwards", async () => {
    const id = await request();
    await approve(id, bob);
    await ended(id);
    const back = { id, confirmDatacenter: "dc1", reason: "back" };
    const first = (await snapkeep.execute("restores.returnToSafety", back, ada)).id;
    expect(await ended(first)).toMatchObject({ state: "succeeded", returnOf: id });
    expect(await refusal(snapkeep.execute("restores.returnToSafety", back, ada))).toBe(
      `conflict: ada has already started this rollback. See ${first} for its result.`,
    );
    const approved = await read(id);
    expect(approved.isRolledBack).toBe(true);
    expect(Date.parse((await read(first)).returnUntil ?? "")).toBe(
      Date.parse(approved.finishedAt ?? "") + 600_000,
    );
    await ended((await snapkeep.execute("restores.returnToSafety", { ...back, id: first }, ada)).id);
    expect([(await read(id)).isRolledBack, (await read(first)).isRolledBack]).toEqual([false, true]);
    const other = await request();
    await approve(other, bob);
    const { finishedAt } = await ended(other);
    await snapkeep.execute("restores.finishWatch", { id: other });
    expect(await read(other)).toMatchObject({
      canReturn: true,
      returnUntil: new Date(Date.parse(finishedAt ?? "") + 600_000).toISOString(),
    });
    aheadMs = 3_600_000;
    // The page says so before its form.
    expect(await snapkeep.execute("restores.get", { id: other })).toMatchObject({
      canReturn: false,
      whyNoReturn: expect.stringContaining("require approval"),
    });
    expect(await refusal(snapkeep.execute("restores.returnToSafety", { ...back, id: other }, ada))).toMatch(
      /^conflict: The time for a direct rollback is over, and restores in this cluster require approval\./,
    );
  });
});
