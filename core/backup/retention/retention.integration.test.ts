import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "vitest";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";

const dc = { clusterId, datacenter: "dc1" };

let consul: SingleServer;
let proxy: FaultProxy;
let snapkeep: TestRuntime;
let nowMs: number;
let passedMs: number;
/** Time passes. To change only the clock, use `nowMs`. */
const pass = (ms: number) => {
  nowMs += ms;
  passedMs += ms;
};
/** The IDs of one snapshot per day, oldest first. */
let ids: string[];

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  proxy = await startFaultProxy({ target: consul.server.httpAddress });
});
beforeEach(async () => {
  nowMs = Date.parse("2027-03-01T12:00:00Z");
  passedMs = 0;
  snapkeep = await startRuntime({
    consulAddress: proxy.address,
    clock: { nowMs: () => nowMs, monotonicMs: () => performance.now() + passedMs },
  });
  ids = [];
  for (let day = 0; day < 6; day += 1) {
    pass(dayMs);
    ids.push((await snapkeep.take()).id);
  }
  // An archive that is being compared isn't deleted yet.
  await snapkeep.runtime.summarize();
});
afterEach(async () => {
  await proxy.clear();
  await snapkeep.remove();
});
afterAll(async () => {
  await proxy?.stop();
  await consul?.stop();
});

const left = async () => (await snapkeep.listRows()).map(({ id }) => id).reverse();
const lastRun = async () => (await snapkeep.execute("retention.list", {})).places[0]?.lastRun;

it("nothing is deleted before a user turns it on, and then only an hour later", async () => {
  await snapkeep.runtime.sweep();
  expect(await left()).toEqual(ids);
  await snapkeep.execute("retention.save", { ...dc, last: 2, leastDays: 0 });
  await snapkeep.runtime.sweep();
  expect(await left()).toEqual(ids);
  pass(hourMs);
  await snapkeep.runtime.sweep();
  expect(await left()).toEqual(ids.slice(-2));
  expect(snapkeep.archiveFiles()).toEqual(
    ids
      .slice(-2)
      .map((id) => `${id}.snap`)
      .sort(),
  );
  expect(await lastRun()).toMatchObject({ deleted: 4, kept: 2, text: null });
  const deletes = (await snapkeep.auditRows()).filter(({ action }) => action === "snapshot.delete");
  expect(deletes.filter(({ outcome }) => outcome === "ok").map(({ actorName }) => actorName)).toEqual(
    Array(4).fill("retention"),
  );
  const byUsers = await snapkeep.execute("audit.list", { action: "snapshot.delete", actorKind: "person" });
  expect(byUsers.rows).toEqual([]);
});

it("a snapshot shows the rules that keep it; pinned and proven ones always stay", async () => {
  const [pinned = "", proven = "", third = ""] = ids;
  await snapkeep.execute("snapshots.pin", { id: pinned, pinned: true });
  await askRecords(
    snapkeep.dataFolder,
    `UPDATE "Snapshot" SET "drillState" = 'passed' WHERE "id" = '${proven}'`,
  );
  await snapkeep.execute("retention.save", { clusterId, daily: 4, leastDays: 0 });
  const why = (id: string) => snapkeep.execute("retention.why", { id });
  expect(await why(third)).toEqual({
    isOn: true,
    text: "Kept until at least 8 Mar 2027 because of the daily rule.",
    reasons: [{ by: "daily", until: "2027-03-08T00:00:00.000Z" }],
  });
  expect((await why(pinned)).reasons.map(({ by }) => by)).toEqual(["pinned"]);
  expect((await why(proven)).reasons.map(({ by }) => by)).toEqual(["proven"]);
  pass(hourMs);
  await snapkeep.runtime.sweep();
  expect(await left()).toEqual(ids);
});

it("a month of failed snapshots deletes nothing, and shows the reason", async () => {
  await snapkeep.execute("retention.save", { ...dc, last: 1, leastDays: 0 });
  await proxy.use(
    { kind: "answer-at-once", status: 500, text: "No cluster leader" },
    { path: "/v1/snapshot" },
  );
  for (let day = 0; day < 30; day += 1) {
    pass(dayMs);
    if (day % 10 === 0) await snapkeep.take();
    await snapkeep.runtime.sweep();
  }
  expect((await left()).slice(0, ids.length)).toEqual(ids);
  expect(await lastRun()).toMatchObject({
    deleted: 0,
    text: expect.stringContaining("until there is a good snapshot"),
  });
  await proxy.clear();
  const { id } = await snapkeep.take();
  // An archive in use is deleted by the next retention run.
  const kept = async () => {
    await snapkeep.runtime.sweep();
    const rows = await snapkeep.listRows();
    return rows.filter(({ state }) => state === "verified").map((row) => row.id);
  };
  await expect.poll(kept).toEqual([id]);
});

it("a pin with an end date is removed at that time, with an audit entry", async () => {
  const [first = ""] = ids;
  const until = new Date(nowMs + dayMs).toISOString();
  await snapkeep.execute("snapshots.pin", { id: first, pinned: true, until });
  await snapkeep.runtime.sweep();
  expect(await snapkeep.snapshotRow(first)).toMatchObject({ pinned: true, pinnedUntil: until });
  pass(dayMs);
  await snapkeep.runtime.sweep();
  expect(await snapkeep.snapshotRow(first)).toMatchObject({ pinned: false, pinnedUntil: null });
  expect((await snapkeep.auditRows()).at(-1)).toMatchObject({
    action: "snapshot.pin",
    actorName: "retention",
  });
});

it("changing the clock deletes nothing and ends no pin or delay, and setting it back changes nothing", async () => {
  const [first = ""] = ids;
  await snapkeep.execute("retention.save", { ...dc, daily: 6, leastDays: 5 });
  for (const aheadMs of [4 * dayMs, 4_000 * dayMs, -4 * dayMs]) {
    nowMs += aheadMs;
    await snapkeep.runtime.sweep();
    ids.push((await snapkeep.take()).id);
    await snapkeep.runtime.sweep();
    nowMs -= aheadMs;
    await snapkeep.runtime.sweep();
  }
  expect((await left()).sort()).toEqual(ids.toSorted());
  pass(hourMs);
  await snapkeep.execute("snapshots.pin", {
    id: first,
    pinned: true,
    until: new Date(nowMs + dayMs).toISOString(),
  });
  nowMs += 30 * dayMs;
  await snapkeep.runtime.sweep();
  expect((await left()).sort()).toEqual(ids.toSorted());
  expect(await snapkeep.snapshotRow(first)).toMatchObject({ pinned: true });
  // The new time is permanent, so time counts normally again.
  pass(9 * dayMs);
  ids.push((await snapkeep.take()).id);
  await snapkeep.runtime.sweep();
  expect((await left()).length).toBeLessThan(ids.length);
  expect(await left()).toContain(ids.at(-1));
});

it("the preview of an unsaved form shows what it would keep in a year, and delete now", async () => {
  const found = await snapkeep.execute("retention.preview", {
    ...dc,
    cron: "30 2 * * *",
    last: 2,
    weekly: 4,
  });
  expect(found.year?.runs).toBe(365);
  expect(found.year?.kept.length).toBe(5);
  expect(found.now).toMatchObject({ kept: 2, deleted: 4 });
  expect(found.now.freedBytes).toBeGreaterThan(0);
  const unreadable = await snapkeep.execute("retention.preview", { ...dc, cron: "never", last: 2 });
  expect(unreadable).toMatchObject({ year: null, now: { kept: 2 }, expiring: 0 });
  const hourly = await snapkeep.execute("retention.preview", { ...dc, cron: "0 * * * *", last: 27 });
  expect(hourly).toMatchObject({ now: { kept: 6, deleted: 0 }, expiring: 3 });
});

it("shows what it deletes next and why, and what stops it", async () => {
  await snapkeep.execute("schedules.save", { ...dc, cron: "0 18 * * *" });
  await snapkeep.execute("retention.save", { ...dc, last: 6, leastDays: 0 });
  pass(hourMs);
  const next = () => snapkeep.execute("retention.outlook", {});
  const [oldest] = ids;
  expect(await next()).toMatchObject({
    places: [{ datacenter: "dc1", isOn: true, kept: 6 }],
    count: 1,
    rows: [
      {
        snapshotId: oldest,
        at: `${new Date(nowMs).toISOString().slice(0, 10)}T18:00:00.000Z`,
        why: "Retention keeps only the latest 6 snapshots",
        held: null,
      },
    ],
  });
  await proxy.use(
    { kind: "answer-at-once", status: 500, text: "No cluster leader" },
    { path: "/v1/snapshot" },
  );
  await snapkeep.take();
  const held = expect.stringContaining("Nothing is deleted until there is a good snapshot");
  expect((await next()).rows).toMatchObject([{ snapshotId: oldest, at: null, held }]);
});

it("a schedule and the rules of its scope are saved and removed as one change, or neither is", async () => {
  const both = async () => {
    const [{ schedules }, { retentions }] = await Promise.all([
      snapkeep.execute("schedules.list", {}),
      snapkeep.execute("retention.list", {}),
    ]);
    return [schedules.map(({ cron }) => cron), retentions.map(({ daily }) => daily)];
  };
  const save = (daily: number) =>
    snapkeep.execute("schedules.save", { ...dc, cron: "0 18 * * *", retention: { daily, leastDays: 0 } });
  await expect(save(0)).rejects.toThrow("At least one rule");
  expect(await both()).toEqual([[], []]);
  const { id } = await save(7);
  expect(await both()).toEqual([["0 18 * * *"], [7]]);
  const entry = (await snapkeep.auditRows()).at(-1);
  expect(entry).toMatchObject({ action: "schedule.set", outcome: "ok" });
  expect(JSON.stringify(entry)).toMatch(/retention.{3,5}last.*daily.{2,4}7/);

  await snapkeep.execute("schedules.remove", { id });
  expect(await both()).toEqual([[], [7]]);
  const again = await save(7);
  await snapkeep.execute("schedules.remove", { id: again.id, retention: "remove" });
  expect(await both()).toEqual([[], []]);
});

it("a datacenter's first rules start from those of its cluster", async () => {
  await snapkeep.execute("retention.save", { clusterId, last: 24, daily: 30, leastDays: 2 });
  await snapkeep.execute("retention.save", { ...dc, yearly: 3 });
  const { retentions } = await snapkeep.execute("retention.list", {});
  expect(retentions.find(({ datacenter }) => datacenter === "dc1")).toMatchObject({
    last: 24,
    daily: 30,
    yearly: 3,
    leastDays: 2,
  });
});
