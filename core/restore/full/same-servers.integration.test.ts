import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from "vitest";
import { otherServersText } from "#core/platform/clusters/names.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { readKey, writeKey } from "#testing/consul-http.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { quickRestores, restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { runPeriodically } from "#testing/periodic-rounds.ts";
import { refusal } from "#testing/refusal.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { waitFor } from "#testing/wait-for.ts";

runPeriodically("open repairs");

// The proxy is staging's address. Like a name in Consul's DNS, it can lead to production after a restore.

let production: SingleServer;
let staging: SingleServer;
let proxy: FaultProxy;
let snapkeep: TestRuntime;
let words: ReturnType<typeof restoreWords>;

const leadTo = ({ server }: SingleServer) => proxy.retarget(server.httpAddress);
const ownerOf = (consul: SingleServer) => readKey(consul.target(), "owner");
const fail = (path: RegExp) =>
  proxy.use({ kind: "answer-at-once", status: 500, text: "not now" }, { method: "GET", path });
const hideServers = () => fail(/autopilot|agent\/members/);

async function rollBack(id: string, more = {}) {
  const input = { id, confirmDatacenter: "dc1", reason: "a test", ...more };
  return words.ended((await snapkeep.execute("restores.returnToSafety", input)).id);
}

beforeAll(async () => {
  [production, staging] = await Promise.all([
    startConsulServer({ dev: true }),
    startConsulServer({ dev: true }),
  ]);
  await writeKey(production.target(), "owner", "production");
  proxy = await startFaultProxy({ target: staging.server.httpAddress });
  snapkeep = await startRuntime({ consulAddress: proxy.address, env: quickRestores });
  const connection = { name: "production", addresses: [production.server.httpAddress] };
  const { id: clusterId } = await snapkeep.execute("clusters.create", connection);
  words = restoreWords(() => snapkeep, (await snapkeep.take({ clusterId })).id);
});
afterAll(async () => {
  await snapkeep?.remove();
  await proxy?.stop();
  await Promise.all([production?.stop(), staging?.stop()]);
});
beforeEach(async () => {
  await proxy.clear();
  leadTo(staging);
  await writeKey(staging.target(), "owner", "staging");
});

// This comes first: after a restore, staging's catalog no longer names its server's version.
it("the safety snapshot shows other servers that Consul doesn't list", async () => {
  await hideServers();
  const input = await words.input();
  leadTo(production);
  expect(await words.restore(input)).toMatchObject({
    state: "failed",
    bytesSent: 0,
    hasMetOtherServers: true,
  });
});

it("a rollback runs if Consul doesn't list its servers, and marks the restore as rolled back", async () => {
  const { id } = await words.restore();
  await hideServers();
  expect(await rollBack(id)).toMatchObject({ state: "succeeded", isRolledBack: false });
  expect(await ownerOf(staging)).toBe("staging");
  expect(await words.read(id)).toMatchObject({ state: "succeeded", isRolledBack: true, nextSteps: [] });
});

it("rollbacks and repairs never reach other servers", async () => {
  const { id } = await words.restore();
  const refused = {
    state: "failed",
    bytesSent: 0,
    hasMetOtherServers: true,
    outcomeText: `${otherServersText} If the servers were really replaced, restore the safety snapshot like any other snapshot. Nothing was sent to Consul.`,
  };
  leadTo(production);
  expect(await refusal(snapkeep.execute("restores.repairNodes", { id, reason: "a test" }))).toContain(
    otherServersText,
  );
  expect(await rollBack(id)).toMatchObject({ ...refused, safetySnapshot: null });

  await hideServers();
  expect(await rollBack(id)).toMatchObject({ ...refused, safetySnapshot: { state: "verified" } });

  await fail(/v1\/snapshot/);
  await rollBack(id);
  await proxy.clear();
  expect(await rollBack(id, { withoutSafetyReason: "It can't give a snapshot." })).toMatchObject(refused);

  expect(await ownerOf(production)).toBe("production");
  expect(await words.read(id)).toMatchObject({ isRolledBack: false });
});

it("an address that changes after the safety snapshot gets no archive", async () => {
  const input = await words.input();
  const held = await proxy.hold("answer", { method: "GET", path: "/v1/snapshot" });
  const id = await words.begin(input);
  await held.reached;
  leadTo(production);
  held.release();
  expect(await words.ended(id)).toMatchObject({ state: "failed", bytesSent: 0, hasMetOtherServers: true });
});

it("a snapshot of other servers proves no restore, although it has the restored data", async () => {
  const held = await proxy.hold("answer", { method: "PUT", path: "/v1/snapshot" });
  const id = await words.begin();
  await held.reached;
  leadTo(production);
  held.release();
  expect(await words.ended(id)).toMatchObject({
    state: "unknown",
    nextSteps: [],
    outcomeText: expect.stringContaining(otherServersText),
  });
  await askRecords(
    snapkeep.dataFolder,
    `UPDATE "Restore" SET "outcomeText" = 'Reworded.' WHERE "id" = ?`,
    id,
  );
  expect(await words.read(id)).toMatchObject({ hasMetOtherServers: true, nextSteps: [] });

  leadTo(staging);
  await snapkeep.execute("restores.checkAgain", { id });
  expect(await words.ended(id)).toMatchObject({ state: "succeeded", hasMetOtherServers: false });
});

it("the monitoring ends without a sample of other servers", async () => {
  const { id } = await words.restore();
  // The next sample is five seconds away.
  await waitFor(
    "a line of the monitoring",
    async () => (await words.read(id)).log.find(({ text }) => text.includes("checks passing")) ?? null,
  );
  leadTo(production);
  await expect.poll(() => words.read(id)).toMatchObject({ phase: "done" });
  const { steps, leaderChanges } = await words.read(id);
  expect(steps.at(-1)?.text).toContain(otherServersText);
  expect(leaderChanges).toBe(0);
});

it.each(["its servers", "a user"])(
  "open repairs are a notice while other servers answer, and end through %s",
  async (ender) => {
    const { id } = await words.restore();
    leadTo(production);
    await expect.poll(() => words.read(id)).toMatchObject({ phase: "done" });
    const open = { staleNodes: 1, unsyncedNodes: 0, isTokenRejected: true };
    const update = `UPDATE "Restore" SET "openRepairsJson" = ? WHERE "id" = ?`;
    await askRecords(snapkeep.dataFolder, update, JSON.stringify(open), id);
    // Even a refused repair ends with the check that also runs in the background.
    const repair = () => snapkeep.execute("restores.repairNodes", { id, reason: "a test" });
    await refusal(repair());
    expect((await words.read(id)).openRepairs).toMatchObject({ ...open, hasOtherServers: true });
    const severities = async () => {
      const { alarms: alerts } = await snapkeep.execute("alerts.list", {});
      return alerts
        .filter(({ condition, endedAt }) => condition === "repairs" && endedAt === null)
        .map(({ severity }) => severity);
    };
    await expect
      .poll(() => snapkeep.runtime.watch().then(severities), { interval: 1_000 })
      .toEqual(["notice"]);

    if (ender === "a user") await snapkeep.execute("restores.dismissRepairs", { id });
    else leadTo(staging);
    await refusal(repair());
    expect((await words.read(id)).openRepairs).toBeNull();
  },
);

it("repairs can't be dismissed while the restored servers answer", async () => {
  const { id } = await words.restore();
  const open = JSON.stringify({ staleNodes: 1, unsyncedNodes: 0, isTokenRejected: false });
  await askRecords(
    snapkeep.dataFolder,
    `UPDATE "Restore" SET "openRepairsJson" = ? WHERE "id" = ?`,
    open,
    id,
  );
  expect(await refusal(snapkeep.execute("restores.dismissRepairs", { id }))).toContain(
    "only while other servers answer",
  );
});

it("the preflight warns if the servers of another connected cluster answer", async () => {
  const names = async () => (await words.preflight()).lines.map(({ name }) => name);
  expect(await names()).not.toContain("shared_servers");
  leadTo(production);
  expect(await names()).toContain("shared_servers");
});

it("a cluster ID that couldn't be read is no passed check", async () => {
  const { id: snapshotId } = await snapkeep.take();
  await fail(/connect\/ca\/roots/);
  const { lines } = await words.preflight({ snapshotId });
  expect(lines.filter(({ name }) => name === "origin" || name === "same_cluster")).toMatchObject([
    { name: "origin", result: "warning", title: "Could not check the target's cluster ID" },
  ]);
});

it("servers that were rebuilt without a service mesh get no warning about its CA", async () => {
  const { id: snapshotId } = await snapkeep.take();
  const rebuilt = await startConsulServer({ dev: true, extraConfig: { connect: { enabled: false } } });
  onTestFinished(() => rebuilt.stop());
  leadTo(rebuilt);
  const { lines } = await words.preflight({ snapshotId });
  expect(lines.filter(({ name }) => name === "origin" || name === "same_cluster")).toMatchObject([
    { name: "same_cluster", result: "pass" },
  ]);
});

it("the connection test doesn't blame the token for a failed request", async () => {
  await fail(/agent\/self|autopilot/);
  const { checks, ok } = await snapkeep.execute("clusters.test", { name: "new", addresses: [proxy.address] });
  expect(checks.filter(({ result }) => result === "warning").map(({ name }) => name)).toEqual([
    "reached",
    "servers",
  ]);
  expect(JSON.stringify(checks)).not.toContain("lacks");
  expect(ok).toBe(true);
});
