import { setImmediate as nextTurn } from "node:timers/promises";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { type Instance, type LeaseFixture, openLeaseFixture } from "#testing/fixtures/lease-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { leaseStatementTimeoutMs } from "./lease-connection.ts";

let fixture: LeaseFixture;
beforeAll(async () => {
  fixture = await openLeaseFixture();
});
beforeEach(() => fixture.reset());
afterAll(() => fixture.close());

/** No test waits for a timer, so one that runs this long hangs. */
const expiredMs = 6_001;
const replaced = "lost: Another instance has taken over.";
const silent = "Can't use the database: it doesn't respond.";
const lockFence = `SELECT 1 FROM "Lease" WHERE "name" = 'active' FOR UPDATE`;
const failStatements = () => fixture.sql(`ALTER TABLE "Lease" RENAME "holder" TO "hidden"`);
const allowStatements = () => fixture.sql(`ALTER TABLE "Lease" RENAME "hidden" TO "holder"`);
const holders = async () => [(await fixture.beat())?.holder, await fixture.fence()];

async function takeOver(name: string): Promise<Instance> {
  await fixture.pass(expiredMs);
  return fixture.start(name);
}

const isSettled = (promise: Promise<unknown>): Promise<boolean> =>
  Promise.race([promise.then(() => true), nextTurn(false)]);
/** Whether the instance would change something outside the database now. */
const works = (one: Instance): Promise<boolean> => isSettled(one.lease().whenHeld());

/** Runs `work` while this user can't connect. */
async function withRefusedUser(work: (username: string, refuse: () => Promise<unknown>) => Promise<void>) {
  const { password } = new URL(fixture.url);
  await fixture.sql(`CREATE USER "refused" SUPERUSER PASSWORD '${password}'`);
  const refuse = () =>
    fixture
      .sql(`ALTER USER "refused" NOLOGIN`)
      .then(() =>
        fixture.sql(
          `SELECT pg_terminate_backend("pid", 5000) FROM pg_stat_activity WHERE "usename" = 'refused'`,
        ),
      );
  await work("refused", refuse).finally(() => fixture.sql(`DROP USER "refused"`));
}

describe("a starting instance", () => {
  it.each([
    ["waits while the lease is new", 0, "waiting", "a", "a"],
    ["waits until the last moment of the lease", 6_000, "waiting", "a", null],
    ["takes an expired lease", expiredMs, "active", "b", null],
    ["waits if the database's clock was set back a little", -6_000, "waiting", "a", "a"],
    ["doesn't wait for a clock that was set back further", -6_001, "active", "b", null],
  ])("%s", async (_, passedMs, state, holder, active) => {
    await fixture.start("a");
    await fixture.pass(passedMs);
    const b = await fixture.start("b");
    expect([b.state(), b.seen]).toEqual([state, [{ active, fault: null }]]);
    expect(await holders()).toEqual([holder, holder]);
  });

  it("waits for another one with the same address", async () => {
    await fixture.start("http://a/#1");
    const twin = await fixture.start("http://a/#1");
    expect([twin.state(), twin.seen]).toEqual(["waiting", [{ active: "http://a/#1", fault: null }]]);
  });

  it("is the only active one of several that start together", async () => {
    const all = await Promise.all(["a", "b", "c"].map((name) => fixture.start(name)));
    expect(all.map((one) => one.state()).sort()).toEqual(["active", "waiting", "waiting"]);
  });

  it("names the holder of the lease before that one has moved the fence", async () => {
    await fixture.start("a", { cutAt: 2 });
    expect((await fixture.start("b")).seen).toEqual([{ active: "a", fault: null }]);
  });

  it.each([
    ["table", `DROP TABLE "Lease"`],
    ["rows", `DELETE FROM "Lease"`],
    ["row beside the fence", `DELETE FROM "Lease" WHERE "name" = 'beat'`],
  ])("creates the missing %s", async (_, remove) => {
    await fixture.sql(remove);
    const a = await fixture.start("a");
    await a.step();
    expect([a.state(), a.warnings, await holders()]).toEqual(["active", [], ["a", "a"]]);
  });

  it("asks twice per second, and leaves no connection when it is told to stop", async () => {
    await fixture.start("a");
    const b = await fixture.start("b");
    await b.step();
    expect([b.seen.length, b.timer.monotonicMs()]).toEqual([2, 500]);
    await b.stopWaiting(new Error("stopped"));
    await expect.poll(b.state).toBe("fault: Error: stopped");
    await expect.poll(fixture.connections).toBe(1);
  });
});

describe("a fault while waiting", () => {
  it.each([
    ["an unknown user", { username: "nobody" }],
    ["an unknown database", { pathname: "/nothing" }],
  ])("%s ends the start", async (_, login) => {
    expect((await fixture.start("a", { login })).state()).toMatch(/^storage_failed: Can't use the database/);
  });

  it.each([
    ["a refusal after the first attempt doesn't end it at once", 9_999, /^waiting/],
    ["a refusal that lasts ends it", 10_000, /^storage_failed: .*nobody/],
  ])("%s", async (_, refusedMs, state) => {
    const a = await fixture.start("a", { login: { username: "nobody" }, cutAt: 1 });
    await a.step();
    await a.mend();
    await a.step();
    // Clients that aren't signed in can read this.
    expect(a.seen.at(-1)?.fault).toBe("Can't use the database: the user or the password is wrong.");
    await a.step(refusedMs - a.timer.monotonicMs() - 500);
    await expect.poll(a.state).toMatch(state);
  });

  it("an obstacle is shown and logged once, and nothing is written until it is gone", async () => {
    await fixture.sql(`DROP TABLE "Lease"`);
    let obstacle: string | null = "Not yet.";
    const a = await fixture.start("a", { obstacle: async () => obstacle });
    await a.step();
    expect([a.seen.at(-1), a.warnings.length]).toEqual([{ active: null, fault: "Not yet." }, 1]);
    expect(await fixture.sql(`SELECT to_regclass('"Lease"') AS "table"`)).toEqual([{ table: null }]);
    obstacle = null;
    await a.step();
    await a.step();
    expect(a.state()).toBe("active");
  });

  it.each([
    ["after an outage, an expired lease is left to its holder at first", 6_000, "waiting"],
    ["after an outage, an expired lease is taken if its holder doesn't renew it", 6_001, "active"],
  ])("%s", async (_, passedMs, state) => {
    await fixture.start("a");
    await failStatements();
    const b = await fixture.start("b");
    await fixture.pass(expiredMs);
    await allowStatements();
    await b.step(passedMs - 500);
    expect(b.state()).toBe(state);
  });

  it("any other fault is shown, logged once, and retried", async () => {
    await failStatements();
    const a = await fixture.start("a");
    await a.step();
    const seen = { active: null, fault: expect.stringContaining("error 42703") };
    expect([a.state(), a.seen, a.warnings.length]).toEqual(["waiting", [seen, seen], 1]);
    await allowStatements();
    await a.step();
    expect(a.state()).toBe("active");
  });

  it.each([
    ["a timeout keeps the known active instance, and is logged", 500, 1],
    ["a timeout during a suspension isn't logged", 501, 0],
  ])("%s", async (_, lateMs, warnings) => {
    await fixture.start("a");
    const b = await fixture.start("b");
    b.cut();
    await b.step();
    await b.step(lateMs);
    expect([b.seen.at(-1), b.warnings.length]).toEqual([{ active: "a", fault: silent }, warnings]);
  });
});

describe("the fence", () => {
  it.each([
    ["is moved by a delayed statement if nobody took over", false, "active", "a"],
    ["isn't moved by a delayed statement after another instance took over", true, "waiting", "b"],
  ])("%s", async (_, isTakenOver, state, holder) => {
    const a = await fixture.start("a", { cutAt: 2 });
    expect([a.state(), await holders()]).toEqual(["waiting", ["a", ""]]);
    if (isTakenOver) await takeOver("b");
    await a.mend();
    expect([a.state(), await holders()]).toEqual([state, [holder, holder]]);
  });

  it("doesn't make an instance active whose lease was taken while it moved the fence", async () => {
    const a = await fixture.start("a", { cutAt: 2 });
    await fixture.pass(expiredMs);
    await fixture.start("b", { cutAt: 2 });
    await a.mend();
    expect([a.state(), (await fixture.beat())?.holder]).toEqual(["waiting", "b"]);
  });

  it("is moved without taking the lease from its previous holder, who has it again", async () => {
    const a = await fixture.start("a");
    await fixture.pass(expiredMs);
    const b = await fixture.start("b", { cutAt: 2 });
    await fixture.pass(expiredMs);
    await a.step();
    await b.mend();
    expect([b.state(), (await fixture.beat())?.holder]).toEqual(["waiting", "a"]);
  });

  it("is freed by ending the transaction that locks it, and no other", async () => {
    await fixture.start("a");
    const suspended = await fixture.begin(lockFence);
    const unrelated = await fixture.begin("SELECT pg_current_xact_id()");
    const b = await takeOver("b");
    expect([b.state(), await fixture.fence()]).toEqual(["active", "b"]);
    await expect(suspended.query("COMMIT")).rejects.toThrow();
    await unrelated.query("COMMIT");
  });

  it("ends no transaction if it can't be moved for another reason", async () => {
    await fixture.sql(`ALTER TABLE "Lease" ADD CHECK ("name" = 'beat' OR "holder" = '')`);
    const open = await fixture.begin(lockFence.replace("UPDATE", "KEY SHARE"));
    const a = await fixture.start("a");
    expect([a.state(), a.warnings]).toEqual(["waiting", [expect.stringContaining("constraint")]]);
    await open.query("COMMIT");
  });

  it("is written durably, unlike renewals, and waits for a lock for less than a statement can take", async () => {
    const isDurable = `current_setting('synchronous_commit') = 'on'`;
    const waitsBriefly = `current_setting('lock_timeout')::interval BETWEEN '1 ms' AND '${leaseStatementTimeoutMs - 1} ms'`;
    const rule = `CASE "name" WHEN 'active' THEN ${isDurable} AND ${waitsBriefly} ELSE NOT ${isDurable} END`;
    await fixture.sql(`ALTER TABLE "Lease" ADD CHECK (${rule}) NOT VALID`);
    expect((await fixture.start("a")).seen).toEqual([{ active: null, fault: null }]);
  });
});

describe("the active instance", () => {
  it("renews the lease every second for six seconds, also during its own transaction", async () => {
    const a = await fixture.start("a");
    await fixture.begin(lockFence);
    await fixture.pass(1_000);
    await a.step();
    await a.step();
    expect([a.state(), a.timer.monotonicMs()]).toEqual(["active", 2_000]);
    expect(await fixture.beat()).toEqual({ holder: "a", leftMs: 6_000 });
  });

  it.each<[string, () => Promise<unknown>, string]>([
    ["continues after its lease expired if nobody took it", async () => undefined, "active"],
    [
      "ends if another one has the lease, but not yet the fence",
      () => fixture.start("b", { cutAt: 2 }),
      replaced,
    ],
    [
      "ends if another one was active in between",
      () => fixture.start("b").then(() => fixture.pass(expiredMs)),
      replaced,
    ],
    [
      "ends if another one was active and has stopped",
      async () => (await fixture.start("b")).release(),
      replaced,
    ],
  ])("%s", async (_, meanwhile, state) => {
    const a = await fixture.start("a");
    await fixture.pass(expiredMs);
    await meanwhile();
    await a.step(60_000);
    expect(a.state()).toBe(state);
  });

  it("ends if the tables are gone, because a dump may replace them", async () => {
    const a = await fixture.start("a");
    await fixture.sql(`DROP TABLE "Lease"`);
    await a.step();
    expect([a.state(), await works(a)]).toEqual([
      expect.stringMatching(/^lost: .*tables were removed/),
      false,
    ]);
  });

  it.each([
    ["tries again while its lease lasts if the database refuses it", 5_499, /^active/],
    ["then ends, so that a restart reads a new password", 5_500, /^lost: .*pg_hba/],
  ])("%s", (_, passedMs, state) =>
    withRefusedUser(async (username, refuse) => {
      const a = await fixture.start("a", { login: { username } });
      await refuse();
      await a.step();
      await a.step(passedMs - 1_250);
      expect(a.state()).toMatch(state);
    }),
  );

  it.each<[string, (one: Instance) => unknown, (one: Instance) => unknown]>([
    ["get no response", (one) => one.cut(), (one) => one.mend()],
    ["fail at once", failStatements, allowStatements],
  ])("pauses for as long as statements %s, logs it once, and continues", async (_, fault, mend) => {
    const a = await fixture.start("a");
    await fault(a);
    while (a.warnings.length === 0) await a.step();
    expect([await works(a), a.lease().getFault()]).toEqual([false, null]);
    const paused = a.lease().whenPaused();
    await a.step(120_000);
    if (a.timer.sleepsMs().includes(leaseStatementTimeoutMs)) await a.step();
    await paused;
    expect([a.state(), a.lease().getFault(), a.warnings.length]).toEqual(["active", expect.any(String), 1]);
    await fixture.pass(120_000);
    await mend(a);
    await a.step();
    expect([a.state(), await works(a), a.lease().getFault()]).toEqual(["active", true, null]);
  });

  it.each([
    ["pauses for up to five minutes", 299_999, /^active/],
    ["then ends, so that no restore continues much later", 300_000, /^lost: Can't use the database/],
  ])("%s", async (_, passedMs, state) => {
    const a = await fixture.start("a");
    await failStatements();
    await a.step(passedMs - 1_000);
    expect(a.state()).toMatch(state);
  });

  it("pauses while the server is read-only, as during a failover", async () => {
    const a = await fixture.start("a");
    const database = `ALTER DATABASE "${new URL(fixture.url).pathname.slice(1)}"`;
    await fixture.sql(`${database} SET default_transaction_read_only = on`);
    await fixture.disconnect();
    await a.step();
    await a.step(60_000).finally(() => fixture.sql(`${database} RESET default_transaction_read_only`));
    expect([a.state(), a.lease().getFault()]).toEqual(["active", expect.stringContaining("read-only")]);
  });

  it("never continues after a pause in which another one took over", async () => {
    const a = await fixture.start("a");
    await failStatements();
    await a.step();
    await allowStatements();
    await takeOver("b");
    await a.step();
    expect([a.state(), await works(a)]).toEqual([replaced, false]);
  });

  it.each([
    ["works until shortly before its lease expires", 5_499, true],
    ["doesn't work after a suspension, until it has asked again", 5_500, false],
  ])("%s", async (_, passedMs, isWorking) => {
    const a = await fixture.start("a");
    a.timer.pass(passedMs);
    expect([await works(a), a.lease().getFault()]).toEqual([isWorking, null]);
  });

  it.each([
    ["taking the lease", 1, 0],
    ["the latest renewal", 4, 1],
  ])("counts from the start of %s, not from a slow response", async (_, cutAt, steps) => {
    const a = await fixture.start("a", { cutAt });
    if (steps > 0) await a.step();
    a.timer.pass(1_000);
    await a.mend();
    a.timer.pass(4_500);
    expect(await works(a)).toBe(false);
  });

  it.each([
    ["repeats work that failed while the connection was lost", true, "ok"],
    ["doesn't repeat work that failed for another reason", false, "fault: Error: failed"],
  ])("%s", async (_, isInterrupted, result) => {
    const a = await fixture.start("a");
    let calls = 0;
    const done = refusal(
      a.lease().runAcrossOutages(async () => (calls++ === 0 ? Promise.reject(new Error("failed")) : null)),
    );
    if (isInterrupted) await fixture.disconnect();
    await nextTurn();
    await a.step();
    await a.step();
    expect(await done).toBe(result);
  });

  it.each<[string, string[], number, RegExp]>([
    [
      "ends if no transaction can start for a minute",
      ["fail", "fail", "fail"],
      30_000,
      /^lost: It could not/,
    ],
    ["doesn't end earlier", ["fail", "fail", "fail"], 29_999, /^active/],
    ["doesn't end for two failures", ["fail", "fail"], 60_000, /^active/],
    ["doesn't end if one started in between", ["fail", "start", "fail", "fail"], 30_000, /^active/],
    ["doesn't end if there was an outage in between", ["fail", "outage", "fail", "fail"], 30_000, /^active/],
  ])("%s", async (_, events, everyMs, state) => {
    const a = await fixture.start("a");
    for (const event of events) {
      if (event === "outage") {
        await fixture.disconnect();
        // The first renewal fails if the instance hasn't noticed the closed connection yet.
        await a.step();
        await a.step();
        continue;
      }
      const done = refusal(
        a.lease().beginTransaction(async () => (event === "fail" ? Promise.reject(new Error("no")) : null)),
      );
      await nextTurn();
      await a.step(everyMs - 1_000);
      await done;
    }
    expect(a.state()).toMatch(state);
  });

  it("stays active after a short interruption, and returns to its usual pace", async () => {
    const a = await fixture.start("a");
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
    const a = await fixture.start("a");
    await a.release();
    expect([a.state(), a.timer.sleepsMs(), await holders()]).toEqual(["active", [], ["", ""]]);
    await expect.poll(fixture.connections).toBe(0);
    expect((await fixture.start("b")).state()).toBe("active");
  });

  it("takes nothing from an instance that has taken over", async () => {
    const a = await fixture.start("a");
    await takeOver("b");
    await a.release();
    expect([a.state(), await holders()]).toEqual(["active", ["b", "b"]]);
  });

  it("waits for a running renewal, whose timeout would end its connection", async () => {
    const a = await fixture.start("a");
    a.cut();
    await a.step();
    const released = a.release();
    await a.settle();
    expect(a.timer.sleepsMs()).toEqual([leaseStatementTimeoutMs]);
    void a.mend();
    await released;
    expect(await holders()).toEqual(["", ""]);
  });

  it("doesn't fail if the database does", async () => {
    const a = await fixture.start("a");
    await failStatements();
    await a.release();
    expect(a.warnings).toEqual([expect.stringContaining("takes over some seconds later")]);
  });
});
