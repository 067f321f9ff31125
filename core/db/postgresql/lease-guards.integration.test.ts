import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { type Instance, type LeaseRoom, openLeaseRoom } from "#testing/lease-room.ts";
import { answerMs } from "./lease-connection.ts";

let room: LeaseRoom;
beforeAll(async () => {
  room = await openLeaseRoom();
});
beforeEach(() => room.reset());
afterAll(() => room.close());

/** No test waits for a timer, so one that runs this long hangs. */
const expiredMs = 6_001;
const replaced = "lost: Another instance has taken over.";
const unreachable = "lost: The database doesn't respond.";
const lockFence = `SELECT 1 FROM "Lease" WHERE "name" = 'active' FOR UPDATE`;
const failStatements = () => room.sql(`ALTER TABLE "Lease" RENAME "holder" TO "hidden"`);
const allowStatements = () => room.sql(`ALTER TABLE "Lease" RENAME "hidden" TO "holder"`);
const holders = async () => [(await room.beat())?.holder, await room.fence()];

async function takeOver(name: string): Promise<Instance> {
  await room.pass(expiredMs);
  return room.start(name);
}

/** @returns the instance's time when it gave up. */
async function runUntilLost(one: Instance): Promise<number> {
  while (one.state() === "active" && one.timer.monotonicMs() < 20_000) await one.step();
  expect(one.state()).toBe(unreachable);
  return one.timer.monotonicMs();
}

describe("a starting instance", () => {
  it.each([
    ["waits while the lease is new", 0, "waiting", "a", "a"],
    ["waits until the last moment of the lease", 6_000, "waiting", "a", null],
    ["takes an expired lease", expiredMs, "active", "b", null],
    ["waits if the database's clock was set back a little", -6_000, "waiting", "a", "a"],
    ["doesn't wait for a clock that was set back further", -6_001, "active", "b", null],
  ])("%s", async (_, passedMs, state, holder, active) => {
    await room.start("a");
    await room.pass(passedMs);
    const b = await room.start("b");
    expect([b.state(), b.seen]).toEqual([state, [{ active, fault: null }]]);
    expect(await holders()).toEqual([holder, holder]);
  });

  it("waits for another one with the same address", async () => {
    await room.start("http://a/#1");
    const twin = await room.start("http://a/#1");
    expect([twin.state(), twin.seen]).toEqual(["waiting", [{ active: "http://a/#1", fault: null }]]);
  });

  it("is the only active one of several that start together", async () => {
    const all = await Promise.all(["a", "b", "c"].map((name) => room.start(name)));
    expect(all.map((one) => one.state()).sort()).toEqual(["active", "waiting", "waiting"]);
  });

  it("names the holder of the lease before that one has moved the fence", async () => {
    await room.start("a", { cutAt: 2 });
    expect((await room.start("b")).seen).toEqual([{ active: "a", fault: null }]);
  });

  it.each([
    ["table", `DROP TABLE "Lease"`],
    ["rows", `DELETE FROM "Lease"`],
    ["row beside the fence", `DELETE FROM "Lease" WHERE "name" = 'beat'`],
  ])("creates the missing %s", async (_, remove) => {
    await room.sql(remove);
    const a = await room.start("a");
    await a.step();
    expect([a.state(), a.warnings, await holders()]).toEqual(["active", [], ["a", "a"]]);
  });

  it("asks twice per second, and leaves no connection when it is told to stop", async () => {
    await room.start("a");
    const b = await room.start("b");
    await b.step();
    expect([b.seen.length, b.timer.monotonicMs()]).toEqual([2, 500]);
    await b.stopWaiting(new Error("stopped"));
    await expect.poll(b.state).toBe("fault: Error: stopped");
    await expect.poll(room.connections).toBe(1);
  });
});

describe("a fault while waiting", () => {
  it.each([
    ["an unknown user", { username: "nobody" }],
    ["an unknown database", { pathname: "/nothing" }],
  ])("%s ends the start", async (_, login) => {
    expect((await room.start("a", { login })).state()).toMatch(/^storage_failed: Can't use the database/);
  });

  it("a refusal after the first attempt doesn't end it", async () => {
    const a = await room.start("a", { login: { username: "nobody" }, cutAt: 1 });
    await a.step();
    await a.mend();
    await a.step();
    expect([a.state(), a.seen.at(-1)?.fault]).toEqual(["waiting", expect.stringContaining("nobody")]);
  });

  it("any other fault is shown, logged once, and retried", async () => {
    await failStatements();
    const a = await room.start("a");
    await a.step();
    const seen = { active: null, fault: expect.stringContaining("holder") };
    expect([a.state(), a.seen, a.warnings.length]).toEqual(["waiting", [seen, seen], 1]);
    await allowStatements();
    await a.step();
    expect(a.state()).toBe("active");
  });

  it.each([
    ["a timeout keeps the known active instance, and is logged", 500, "the database doesn't respond", 1],
    ["a timeout during a suspension isn't logged", 501, "this process stood still", 0],
  ])("%s", async (_, lateMs, fault, warnings) => {
    await room.start("a");
    const b = await room.start("b");
    b.cut();
    await b.step();
    await b.step(lateMs);
    expect([b.seen.at(-1), b.warnings.length]).toEqual([{ active: "a", fault }, warnings]);
  });
});

describe("the fence", () => {
  it.each([
    ["is moved by a delayed statement if nobody took over", false, "active", "a"],
    ["isn't moved by a delayed statement after another instance took over", true, "waiting", "b"],
  ])("%s", async (_, isTakenOver, state, holder) => {
    const a = await room.start("a", { cutAt: 2 });
    expect([a.state(), await holders()]).toEqual(["waiting", ["a", ""]]);
    if (isTakenOver) await takeOver("b");
    await a.mend();
    expect([a.state(), await holders()]).toEqual([state, [holder, holder]]);
  });

  it("doesn't make an instance active whose lease was taken while it moved the fence", async () => {
    const a = await room.start("a", { cutAt: 2 });
    await room.pass(expiredMs);
    await room.start("b", { cutAt: 2 });
    await a.mend();
    expect([a.state(), (await room.beat())?.holder]).toEqual(["waiting", "b"]);
  });

  it("is moved without taking the lease from its previous holder, who has it again", async () => {
    const a = await room.start("a");
    await room.pass(expiredMs);
    const b = await room.start("b", { cutAt: 2 });
    await room.pass(expiredMs);
    await a.step();
    await b.mend();
    expect([b.state(), (await room.beat())?.holder]).toEqual(["waiting", "a"]);
  });

  it("is freed by ending the transaction that locks it, and no other", async () => {
    await room.start("a");
    const suspended = await room.begin(lockFence);
    const unrelated = await room.begin("SELECT pg_current_xact_id()");
    const b = await takeOver("b");
    expect([b.state(), await room.fence()]).toEqual(["active", "b"]);
    await expect(suspended.query("COMMIT")).rejects.toThrow();
    await unrelated.query("COMMIT");
  });

  it("ends no transaction if it can't be moved for another reason", async () => {
    await room.sql(`ALTER TABLE "Lease" ADD CHECK ("name" = 'beat' OR "holder" = '')`);
    const open = await room.begin(lockFence.replace("UPDATE", "KEY SHARE"));
    const a = await room.start("a");
    expect([a.state(), a.seen[0]?.fault]).toEqual(["waiting", expect.stringContaining("constraint")]);
    await open.query("COMMIT");
  });

  it("is written durably, unlike renewals, and waits for a lock for less than a statement can take", async () => {
    const isDurable = `current_setting('synchronous_commit') = 'on'`;
    const waitsBriefly = `current_setting('lock_timeout')::interval BETWEEN '1 ms' AND '${answerMs - 1} ms'`;
    const rule = `CASE "name" WHEN 'active' THEN ${isDurable} AND ${waitsBriefly} ELSE NOT ${isDurable} END`;
    await room.sql(`ALTER TABLE "Lease" ADD CHECK (${rule}) NOT VALID`);
    expect((await room.start("a")).seen).toEqual([{ active: null, fault: null }]);
  });
});

describe("the active instance", () => {
  it("renews the lease every second for six seconds, also during its own transaction", async () => {
    const a = await room.start("a");
    await room.begin(lockFence);
    await room.pass(1_000);
    await a.step();
    await a.step();
    expect([a.state(), a.timer.monotonicMs()]).toEqual(["active", 2_000]);
    expect(await room.beat()).toEqual({ holder: "a", leftMs: 6_000 });
  });

  it.each<[string, () => Promise<unknown>, string]>([
    ["continues after its lease expired if nobody took it", async () => undefined, "active"],
    [
      "ends if another one has the lease, but not yet the fence",
      () => room.start("b", { cutAt: 2 }),
      replaced,
    ],
    [
      "ends if another one was active in between",
      () => room.start("b").then(() => room.pass(expiredMs)),
      replaced,
    ],
    [
      "ends if another one was active and has stopped",
      async () => (await room.start("b")).release(),
      replaced,
    ],
  ])("%s", async (_, meanwhile, state) => {
    const a = await room.start("a");
    await room.pass(expiredMs);
    await meanwhile();
    await a.step(60_000);
    expect(a.state()).toBe(state);
  });

  it.each<[string, (one: Instance) => unknown]>([
    ["get no response", (one) => one.cut()],
    ["fail at once", failStatements],
  ])("ends well before its lease expires if statements %s", async (_, fault) => {
    const a = await room.start("a");
    await fault(a);
    expect(await runUntilLost(a)).toBe(4_250);
  });

  it.each([
    ["tries again if that can time out and leave time to end", 3_000, "active"],
    ["doesn't try again later", 3_001, unreachable],
  ])("logs a failed renewal, and %s", async (_, lateMs, state) => {
    const a = await room.start("a");
    await failStatements();
    await a.step(lateMs);
    expect([a.state(), a.warnings.length]).toEqual([state, 1]);
  });

  it.each([
    ["taking the lease", 1, 0, 4_250],
    ["the latest renewal", 4, 1, 5_250],
  ])("counts from the start of %s, not from a slow response", async (_, cutAt, steps, lostMs) => {
    const a = await room.start("a", { cutAt });
    if (steps > 0) await a.step();
    a.timer.pass(1_000);
    await a.mend();
    await failStatements();
    expect(await runUntilLost(a)).toBe(lostMs);
  });

  it.each([
    ["ends after the last timeout", 500, unreachable],
    ["asks again if it was suspended during the last timeout", 501, "active"],
  ])("%s", async (_, lateMs, state) => {
    const a = await room.start("a");
    a.cut();
    await a.step(10_000);
    await a.step(lateMs);
    expect(a.state()).toBe(state);
  });

  it("stays active after a short interruption, and returns to its usual pace", async () => {
    const a = await room.start("a");
    a.cut();
    await a.step();
    await a.step();
    await a.mend();
    await a.step();
    expect([a.state(), a.timer.monotonicMs(), a.timer.sleepsMs()]).toEqual(["active", 2_750, [1_000]]);
  });
});

describe("releasing the lease", () => {
  it("clears the fence, closes the connection, and lets another instance take over at once", async () => {
    const a = await room.start("a");
    await a.release();
    expect([a.state(), a.timer.sleepsMs(), await holders()]).toEqual(["active", [], ["", ""]]);
    await expect.poll(room.connections).toBe(0);
    expect((await room.start("b")).state()).toBe("active");
  });

  it("takes nothing from an instance that has taken over", async () => {
    const a = await room.start("a");
    await takeOver("b");
    await a.release();
    expect([a.state(), await holders()]).toEqual(["active", ["b", "b"]]);
  });

  it("waits for a running renewal, whose timeout would end its connection", async () => {
    const a = await room.start("a");
    a.cut();
    await a.step();
    const released = a.release();
    await a.settle();
    expect(a.timer.sleepsMs()).toEqual([answerMs]);
    void a.mend();
    await released;
    expect(await holders()).toEqual(["", ""]);
  });

  it("doesn't fail if the database does", async () => {
    const a = await room.start("a");
    await failStatements();
    await a.release();
    expect(a.warnings).toEqual([expect.stringContaining("takes over some seconds later")]);
  });
});
