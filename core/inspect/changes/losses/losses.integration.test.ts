import { rmSync } from "node:fs";
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "vitest";
import { dayMs, hourMs, minuteMs } from "#core/kernel/durations.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, fetchArchive } from "#testing/consul-http.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { deleteTree, partialRestoreWords, writeKeys } from "#testing/fixtures/partial-restore-fixture.ts";
import { quickRestores, restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import {
  clusterId,
  startRuntime,
  type TestRuntime,
  type TestRuntimeOptions,
  userWith,
} from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";
import type { Loss } from "../contract.ts";

const begin = Date.parse("2027-03-01T12:00:00Z");

let consul: SingleServer;
let proxy: FaultProxy;
let snapkeep: TestRuntime;
let passedMs: number;
let first: string;

const call = <T>(method: "PUT" | "DELETE", path: string, body?: unknown) =>
  callConsul<T>(consul.target(), method, `/v1/${path}`, body);
const fill = (folder: string, count: number) =>
  writeKeys(
    consul.target(),
    Array.from({ length: count }, (_, at) => ({ key: `${folder}${at}`, value: "x" })),
  );
const remove = (prefix: string) => deleteTree(consul.target(), prefix);
async function take(afterMs = hourMs): Promise<string> {
  passedMs += afterMs;
  const { id } = await snapkeep.take();
  await snapkeep.runtime.summarize();
  return id;
}
async function stored() {
  const [state] = (await snapkeep.execute("losses.list", { clusterId, datacenter: "dc1" })).datacenters;
  if (state === undefined) throw new Error("dc1 is not listed");
  return state;
}
async function check(afterMs = minuteMs) {
  passedMs += afterMs;
  await snapkeep.runtime.checkLive();
  return stored();
}
const counts = async (afterMs?: number) => (await check(afterMs)).losses.map(({ count }) => count);
/** Plans a loss as it is, and applies the plan. @returns how many records the plan creates */
async function restore(loss: Loss | undefined): Promise<number> {
  const partialRestore = partialRestoreWords(() => snapkeep, loss?.snapshot.snapshotId ?? "");
  const { id, counts } = await partialRestore.plan(loss?.selections ?? []);
  expect((await partialRestore.apply(id)).state).toBe("applied");
  return counts.create;
}
async function alerts() {
  await snapkeep.runtime.watch();
  return (await snapkeep.execute("alerts.list", {})).alarms.filter(({ endedAt }) => endedAt === null);
}
const start = async (more: Partial<TestRuntimeOptions> = {}) => {
  const clock = { nowMs: () => begin + passedMs, monotonicMs: () => performance.now() + passedMs };
  const { token } = consul.target();
  snapkeep = await startRuntime({ consulAddress: proxy.address, token, env: quickRestores, clock, ...more });
};
async function startAgain(more: Partial<TestRuntimeOptions> = {}): Promise<void> {
  await snapkeep.stop();
  await start({ dataFolder: snapkeep.dataFolder, ...more });
}
const save = (change: object) =>
  snapkeep.execute("clusters.update", {
    id: clusterId,
    name: "default",
    addresses: [proxy.address],
    ...change,
  });

beforeAll(async () => {
  consul = await startConsulServer({ dev: true, acl: true });
  proxy = await startFaultProxy({ target: consul.server.httpAddress });
});
beforeEach(async () => {
  await proxy.clear();
  await remove("");
  await Promise.all([fill("app/", 100), fill("payments/routes/eu/", 30), fill("payments/routes/us/", 30)]);
  await fill("payments/limits/", 20);
  passedMs = 0;
  await start();
  first = await take();
});
afterEach(() => snapkeep?.remove());
afterAll(async () => {
  await proxy?.stop();
  await consul?.stop();
});

it("shows a folder that was deleted after the snapshot, until its plan is applied", async () => {
  const { ID } = await call<{ ID: string }>("PUT", "session/create", { Behavior: "delete" });
  await call("PUT", `kv/deploy/locks/release-58?acquire=${ID}`, "x");
  // Consul's list escapes these names, or replaces their bytes.
  for (const name of ["%3Ca%3E%22%5C", "%E2%82x%FF", "%C3%A4"]) await call("PUT", `kv/odd/${name}`, "x");
  const snapshotId = await take();
  await call("PUT", `session/destroy/${ID}`);
  expect(await check()).toMatchObject({ check: { state: "checked", keys: 183 }, losses: [] });

  await remove("payments/routes/");
  const { losses } = await check();
  expect(losses).toMatchObject([
    {
      ...{ count: 60, folder: "payments/routes/", leads: true, isCritical: false, missingIn: null },
      snapshot: { snapshotId },
      firstSeenAt: "2027-03-01T14:02:00.000Z",
      selections: [{ prefix: "payments/routes/", onlyMissing: true }],
    },
  ]);
  expect(await alerts()).toMatchObject([
    { condition: "loss", severity: "warning", title: "dc1 in default is missing 60 keys." },
  ]);

  // A new snapshot, retention and a restart change nothing about it.
  await snapkeep.execute("retention.save", { clusterId, last: 1 });
  const missingIn = { snapshotId: await take(2 * hourMs) };
  await check();
  await snapkeep.runtime.sweep();
  await startAgain();
  expect((await check()).losses).toMatchObject([{ ...losses[0], missingIn }]);

  expect(await restore(losses[0])).toBe(60);
  expect([await counts(), await alerts()]).toEqual([[], []]);
  // The latest snapshot still lacks them, which a failed check must not fall back to.
  await proxy.use({ kind: "answer-at-once", status: 500, text: "broken" }, { path: "/v1/kv/" });
  await startAgain();
  expect(await check()).toMatchObject({ check: { state: "failed" }, losses: [] });
});

it("keeps a snapshot from retention until the next one was searched for losses", async () => {
  await snapkeep.execute("retention.save", { clusterId, last: 1 });
  await check();
  await take(2 * hourMs);
  await check();
  await remove("payments/routes/");
  await take(2 * hourMs);
  await snapkeep.runtime.sweep();
  expect((await snapkeep.listRows()).map(({ id }) => id)).not.toContain(first);
  expect(await restore((await check()).losses[0])).toBe(60);
});

it("calls the loss of the last keys critical, also in a datacenter's first hours", async () => {
  await remove("payments/limits/");
  await take(minuteMs);
  await check();
  await remove("");
  const expected = [
    { count: 160, isCritical: true, removalId: null },
    { count: 20, isCritical: false },
  ];
  expect((await check()).losses).toMatchObject(expected);
  await take(minuteMs);
  expect((await check()).losses).toMatchObject(expected);
});

it("ends a loss whose snapshot has no index any more, as after a restore of Snapkeep", async () => {
  await remove("payments/routes/");
  await take();
  const [loss] = (await check()).losses;
  rmSync(snapkeep.archivePath(first).replace(/snap$/, "contents"));
  await startAgain();
  expect([await restore(loss), await counts()]).toEqual([60, []]);
});

it("checks in the background, and at once after a restore", async () => {
  await remove("payments/routes/");
  await startAgain({ liveChecksEveryMs: 20 });
  await snapkeep.execute("clusters.datacenters", {});
  const loss = await waitFor("the loss", async () => (await stored()).losses[0] ?? null);
  await restore(loss);
  await waitFor("its end", async () => (await stored()).losses.length === 0 || null, { timeoutMs: 30_000 });
});

it("lists keys only if their index has moved, and not at all when the check is off", async () => {
  const listings = () => proxy.requests.filter(({ url }) => url.includes("keys=")).length;
  await check();
  const before = listings();
  await take();
  await check();
  expect(listings()).toBe(before);
  await remove("payments/limits/");
  expect([await counts(), listings()]).toEqual([[20], before + 1]);

  await save({ liveCheck: false });
  await remove("payments/routes/");
  expect([await check(), listings()]).toMatchObject([{ check: { state: "off" }, losses: [] }, before + 1]);
  await take();
  expect([await counts(), listings()]).toEqual([[80], before + 1]);
});

it("makes one loss of a folder that was emptied in steps, and another of a later deletion", async () => {
  await remove("payments/routes/eu/1");
  await check();
  const second = await take(minuteMs);
  await remove("payments/routes/");
  await check();
  await remove("payments/limits/");
  const { losses } = await check(30 * minuteMs);
  expect(losses).toMatchObject([
    { count: 20, snapshot: { snapshotId: second } },
    { count: 60, snapshot: { snapshotId: first }, parts: [{ count: 60, of: 60 }] },
  ]);
  expect(await restore(losses[1])).toBe(60);
  expect(await counts()).toEqual([20]);
  expect(await counts(dayMs)).toEqual([]);
});

it("learns what is routine, and still sees a larger removal there", async () => {
  const seen: number[][] = [];
  for (const count of [12, 12, 12, 12, 40]) {
    await fill("queue/jobs/", count);
    await take();
    await remove("queue/");
    seen.push((await check()).losses.flatMap(({ missingIn, count }) => (missingIn === null ? [count] : [])));
    await take();
  }
  expect(seen).toEqual([[12], [12], [12], [], [40]]);
});

it("ends a loss that is marked as intended, but not what goes later", async () => {
  await save({ watchedFolders: ["payments/"] });
  await remove("payments/routes/eu/");
  const [loss] = (await check()).losses;
  expect(loss).toMatchObject({ count: 30, isCritical: true });
  const input = { id: loss?.id ?? "", reason: "moved" };
  const mark = (more = {}, role = "administrator") =>
    snapkeep.execute("losses.markIntended", { ...input, ...more }, userWith(role));
  expect(await refusal(mark({}, "operator"))).toMatch(/^forbidden/);
  expect(await refusal(mark({ count: 29 }))).toContain("More is missing by now: 30 keys");
  await mark({ count: 30 });
  expect((await stored()).losses).toEqual([]);
  await take();
  expect(await counts()).toEqual([]);
  await remove("payments/routes/");
  expect(await counts()).toEqual([30]);
});

it("shows a suspected removal at once with exact counts, and ends both with one mark", async () => {
  await fill("later/", 5);
  const full = await take(4 * hourMs);
  await remove("");
  expect((await check()).losses).toMatchObject([{ count: 185, isCritical: true, removalId: null }]);
  await take(minuteMs);
  const { losses, removal } = await check();
  expect(removal).toMatchObject({ state: "suspected" });
  expect(losses).toMatchObject([{ count: 185, snapshot: { snapshotId: full }, removalId: removal?.id }]);
  expect(await counts(2 * dayMs)).toEqual([185]);
  await take();
  await check();
  expect(await alerts()).toMatchObject([
    { condition: "removal", title: "dc1 in default has lost 185 of 185 keys." },
  ]);
  await snapkeep.execute("removals.confirm", { id: removal?.id ?? "", reason: "on purpose" });
  expect([await stored(), await check()]).toMatchObject(Array(2).fill({ losses: [], removal: null }));
});

it("sees that the keys of a removal are back, and takes a snapshot of them", async () => {
  await take(4 * hourMs);
  await remove("");
  await take(minuteMs);
  expect(await restore((await check()).losses[0])).toBe(180);
  expect(await check()).toMatchObject({ losses: [], removal: null });
  await snapkeep.runtime.checkRemovals();
  await snapkeep.waitForSnapshot((await snapkeep.listRows())[0]?.id ?? "");
  await check();
  expect((await snapkeep.execute("removals.list", {})).rows).toMatchObject([{ state: "over" }]);
});

it("finds other records by their names, also after they got new IDs", async () => {
  const { ID } = await call<{ ID: string }>("PUT", "acl/policy", { Name: "web", Rules: 'acl = "read"' });
  await call("PUT", "config", { Kind: "service-defaults", Name: "web", Protocol: "http" });
  await call("PUT", "catalog/register", { Node: "Old", Address: "192.0.2.1", Service: { Service: "db" } });
  await take();
  await call("DELETE", `acl/policy/${ID}`);
  await call("DELETE", "config/service-defaults/web");
  await call("PUT", "catalog/deregister", { Node: "Old" });
  const [loss] = (await check()).losses;
  expect(loss?.parts.map(({ kind, names }) => `${kind} ${names}`)).toEqual([
    ...["acl-policy web", "config-entry service-defaults/web", "node old", "service db"],
  ]);
  expect([loss?.leads, await restore(loss)]).toEqual([true, 2]);
  expect((await check()).losses).toMatchObject([{ count: 2, leads: false, selections: [] }]);
});

it("doesn't take a restore of an older snapshot for a loss", async () => {
  await fill("newer/", 50);
  await take();
  expect(await restoreWords(() => snapkeep, first).restore()).toMatchObject({ state: "succeeded" });
  expect(await check()).toMatchObject({ check: { state: "checked", keys: 180 }, losses: [] });
  await remove("payments/limits/");
  expect((await check()).losses).toMatchObject([{ count: 20, snapshot: { snapshotId: first } }]);
});

it("asks the leader if the index has gone back, and reports what a restore by another tool removed", async () => {
  const archive = await fetchArchive(consul.target());
  await fill("newer/", 50);
  await take();
  await call("PUT", "snapshot", archive);
  expect(await counts()).toEqual([50]);
  expect(proxy.requests.findLast(({ url }) => url.includes("keys="))?.url).toContain("leader=");
});

it("marks a loss only after an approval where restores need one", async () => {
  await startAgain({ env: { SNAPKEEP_RESTORE_APPROVAL: "second-person" } });
  await remove("payments/routes/");
  const input = { id: (await check()).losses[0]?.id ?? "", reason: "moved" };
  expect(await snapkeep.execute("losses.markIntended", input)).toMatchObject({ waiting: true });
  expect(JSON.stringify(await snapkeep.execute("approvals.list", {}))).toContain(
    "mark the loss of 60 keys as intended",
  );
  expect(await counts()).toEqual([60]);
});
