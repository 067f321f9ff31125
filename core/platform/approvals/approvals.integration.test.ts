import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { refusal } from "#testing/refusal.ts";
import {
  administrator,
  clusterId,
  startRuntime,
  systemCaller,
  type TestRuntime,
  type UserCaller,
} from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";

const ada = administrator;
const bob: UserCaller = { ...administrator, userId: "u-bob", name: "bob" };

let consul: SingleServer;
let snapkeep: TestRuntime;
let nowMs = Date.parse("2027-03-01T12:00:00Z");
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startRuntime({
    consulAddress: consul.server.httpAddress,
    env: { SNAPKEEP_RESTORE_APPROVAL: "second-person" },
    clock: { nowMs: () => nowMs, monotonicMs: () => performance.now() },
  });
  await snapkeep.storeUsers(ada);
  await snapkeep.execute("clusters.update", { id: clusterId, objectiveFollows: false }, systemCaller);
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
});

const schedules = async () => (await snapkeep.execute("schedules.list", {})).schedules;
const waiting = async (caller: UserCaller) => (await snapkeep.execute("approvals.list", {}, caller)).waiting;

describe("if a cluster requires approvals", () => {
  it("one user can set a schedule, but disabling it needs a second one", async () => {
    const save = (change: object) =>
      snapkeep.execute("schedules.save", { clusterId, cron: "0 * * * *", ...change }, ada);
    expect(await save({})).toMatchObject({ waiting: false });
    expect(await save({ cron: "*/15 * * * *" })).toMatchObject({ waiting: false });
    const { id } = await save({ enabled: false });
    expect(await schedules()).toMatchObject([{ enabled: true, cron: "*/15 * * * *" }]);
    expect(await waiting(ada)).toMatchObject([
      { id, isOwn: true, text: "disable the schedule (all datacenters in default)" },
    ]);
    expect(await refusal(snapkeep.execute("approvals.agree", { id }, ada))).toBe(
      "forbidden: You can't approve your own request.",
    );
    await snapkeep.execute("approvals.agree", { id }, bob);
    expect(await schedules()).toMatchObject([{ enabled: false, byName: "bob" }]);
    expect(await waiting(bob)).toEqual([]);
    const rows = (await snapkeep.auditRows()).slice(-6);
    expect(rows.map(({ action, outcome, actorName }) => `${action} ${outcome} ${actorName}`)).toEqual([
      "schedule.set.request ok ada",
      "approval.agree intent ada",
      "approval.agree denied ada",
      "approval.agree intent bob",
      "schedule.set ok bob",
      "approval.agree ok bob",
    ]);
    const [change, earlier] = (await snapkeep.execute("audit.list", { action: "schedule.set" })).rows;
    expect([change?.approval, earlier?.approval]).toEqual([{ requestedBy: "ada", approvedBy: "bob" }, null]);
  });

  it("turning on retention needs an approval, and the requester can cancel the request", async () => {
    const save = (change: object, caller: UserCaller) =>
      snapkeep.execute("retention.save", { clusterId, daily: 30, leastDays: 0, ...change }, caller);
    const { id } = await save({}, ada);
    await snapkeep.execute("approvals.decline", { id }, ada);
    expect((await snapkeep.execute("retention.list", {})).retentions).toEqual([]);
    await snapkeep.execute("approvals.agree", { id: (await save({}, ada)).id }, bob);
    expect((await snapkeep.execute("retention.list", {})).retentions).toMatchObject([{ daily: 30 }]);
    expect(await save({ daily: 60 }, ada)).toMatchObject({ waiting: false });
    expect(await save({ daily: 7 }, ada)).toMatchObject({ waiting: true });
  });

  it("a request names the rules that go with a schedule, and its requester reads who declined it", async () => {
    await snapkeep.execute("schedules.save", { clusterId, cron: "0 * * * *", enabled: true }, systemCaller);
    const [schedule] = await schedules();
    const { id } = await snapkeep.execute(
      "schedules.remove",
      { id: schedule?.id ?? "", retention: "remove" },
      ada,
    );
    await snapkeep.execute("approvals.decline", { id, reason: "We need them" }, bob);
    const text = expect.stringContaining("remove the retention rules and remove the schedule");
    expect((await snapkeep.execute("approvals.list", {}, ada)).declined).toEqual([
      { id, text, byName: "bob", reason: "We need them" },
    ]);
    expect((await snapkeep.execute("approvals.list", {}, bob)).declined).toEqual([]);
  });
});

describe("approvals themselves", () => {
  const guarded = async (name: string) => {
    const input = { name, addresses: [consul.server.httpAddress], restoreApproval: "second-person" as const };
    return { ...input, id: (await snapkeep.execute("clusters.create", input, ada)).id };
  };
  const policyOf = async (id: string) =>
    (await snapkeep.execute("clusters.list", {})).clusters.find((one) => one.id === id)?.restoreApproval;

  it("are turned off by one administrator only while there is no other", async () => {
    const one = await guarded("alone");
    const off = { ...one, restoreApproval: "none" as const };
    expect(await snapkeep.execute("clusters.update", off, ada)).toMatchObject({ restoreApproval: "none" });

    // A one-time password must not help, because an administrator can give the other one a new one at any time.
    const { id } = await snapkeep.execute("people.create", {
      name: "carol",
      grants: [{ role: "administrator" }],
    });

    const { id: clusterId, ...rest } = await guarded("guarded");
    const change = { ...rest, id: clusterId, restoreApproval: "none" as const };
    expect(await snapkeep.execute("clusters.update", change, ada)).toMatchObject({ waiting: true });
    expect(await snapkeep.execute("clusters.remove", { id: clusterId }, ada)).toEqual({
      id: clusterId,
      waiting: true,
    });
    expect(await policyOf(clusterId)).toBe("second-person");
    const requests = (await waiting(ada))
      .filter((one) => one.clusterId === clusterId)
      .sort((a, b) => (a.text < b.text ? -1 : 1));
    expect(requests.map(({ text, permission }) => [text, permission])).toEqual([
      ["remove the cluster (all datacenters in guarded)", "cluster.manage"],
      ["turn off approvals for restores (all datacenters in guarded)", "cluster.manage"],
    ]);
    await snapkeep.execute("approvals.agree", { id: requests[1]?.id ?? "" }, { ...bob, userId: id });
    expect(await policyOf(clusterId)).toBe("none");
    expect((await waiting(ada)).filter((one) => one.clusterId === clusterId)).toEqual([]);
  });

  it("aren't needed for a new token, and don't store one as plain text", async () => {
    const { id, ...rest } = await guarded("token");
    const update = (change: object) => snapkeep.execute("clusters.update", { ...rest, id, ...change }, ada);
    expect(await update({ objectiveMinutes: 60, token: "t-1" })).toMatchObject({
      waiting: false,
      hasToken: true,
    });
    expect(await update({ restoreApproval: "none", token: "a-new-token" })).toMatchObject({ waiting: true });
    const stored = await askRecords(snapkeep.dataFolder, `SELECT * FROM "Approval"`);
    expect(JSON.stringify(stored)).not.toContain("a-new-token");
  });

  it("need the same permission as the change", async () => {
    await snapkeep.execute("schedules.save", { clusterId, cron: "*/5 * * * *", enabled: true }, systemCaller);
    const { id } = await snapkeep.execute("schedules.save", { clusterId, cron: "0 5 * * *" }, ada);
    const restorer: UserCaller = {
      ...bob,
      role: "restorer",
      grants: [{ role: "restorer", clusterId: null, datacenter: null }],
    };
    for (const name of ["approvals.agree", "approvals.decline"] as const)
      expect(await refusal(snapkeep.execute(name, { id }, restorer))).toBe(
        "forbidden: Requires the administrator role.",
      );
    await snapkeep.execute("approvals.decline", { id }, bob);
  });
});

describe("every change that reduces backups waits for an approval, through any interface", () => {
  const dc1 = { clusterId, datacenter: "dc1" };
  const config = { kind: "folder" as const, path: makeTempFolder("snapkeep-far-") };
  const far = { name: "far", giveUpDays: null };
  let destinationId: string;
  let ownRetentionId: string;
  beforeAll(async () => {
    const system = { kind: "system", name: "test" } as const;
    await snapkeep.execute("schedules.save", { clusterId, cron: "*/15 * * * *", enabled: true }, system);
    await snapkeep.execute("retention.save", { clusterId, daily: 7, leastDays: 0 }, system);
    ({ id: ownRetentionId } = await snapkeep.execute(
      "retention.save",
      { ...dc1, daily: 90, leastDays: 0 },
      system,
    ));
    ({ id: destinationId } = await snapkeep.execute(
      "copies.saveDestination",
      { encryption: "none", ...far, config },
      system,
    ));
  });
  const settings = async () => [
    (await schedules()).map(({ id, cron, enabled }) => [id, cron, enabled]),
    (await snapkeep.execute("retention.list", {})).retentions.map(({ id, daily }) => [id, daily]),
    (await snapkeep.execute("copies.destinations", {})).destinations.map((one) => [
      one.enabled,
      one.clusterId,
    ]),
  ];

  it.each<[string, () => Promise<{ waiting: boolean }>]>([
    [
      "by a schedule of its own for a datacenter, which is off",
      () => snapkeep.execute("schedules.save", { ...dc1, cron: "*/15 * * * *", enabled: false }),
    ],
    [
      "by a schedule that runs in one month",
      () => snapkeep.execute("schedules.save", { clusterId, cron: "*/15 * * 12 *" }),
    ],
    [
      "by removing generous rules, so that strict ones apply",
      () => snapkeep.execute("retention.remove", { id: ownRetentionId }),
    ],
    [
      "by switching a destination off",
      () => snapkeep.execute("copies.saveDestination", { ...far, id: destinationId, enabled: false }),
    ],
    [
      "by a destination that is for less",
      () => snapkeep.execute("copies.saveDestination", { ...far, id: destinationId, ...dc1 }),
    ],
    ["by removing a destination", () => snapkeep.execute("copies.removeDestination", { id: destinationId })],
  ])("%s", async (_words, change) => {
    const before = await settings();
    expect(await change()).toMatchObject({ waiting: true });
    expect(await settings()).toEqual(before);
  });

  it("and isn't applied if the settings have changed since the request", async () => {
    const rarer = { clusterId, cron: "0 * * * *" };
    const { id } = await snapkeep.execute("schedules.save", rarer, ada);
    nowMs += 1_000;
    await snapkeep.execute("schedules.save", { clusterId, cron: "*/5 * * * *" }, ada);
    expect(await refusal(snapkeep.execute("approvals.agree", { id }, bob))).toBe(
      "conflict: This request is no longer waiting for approval.",
    );
    expect(await schedules()).toMatchObject([{ cron: "*/5 * * * *" }]);
    const again = await snapkeep.execute("schedules.save", rarer, ada);
    await snapkeep.execute("approvals.agree", { id: again.id }, bob);
    expect(await schedules()).toMatchObject([{ cron: "0 * * * *" }]);
  });

  it("and expires after a week", async () => {
    const { id } = await snapkeep.execute("schedules.save", { clusterId, cron: "0 0 * * *" }, ada);
    nowMs += 7 * 24 * 3_600_000 - 1;
    expect((await waiting(bob)).map((one) => one.id)).toContain(id);
    nowMs += 1_000;
    expect(await waiting(bob)).toEqual([]);
    expect(await refusal(snapkeep.execute("approvals.agree", { id }, bob))).toMatch(/^not_found/);
  });
});
