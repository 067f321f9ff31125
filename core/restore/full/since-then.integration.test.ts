import { readFileSync } from "node:fs";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { systemClock } from "#core/kernel/time/clock.ts";
import { hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { askConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { quickRestores, restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { administrator, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";
import { approvalValidMs } from "./contract.ts";

// Earlier facts about a datacenter that no longer apply: it is another Consul now, the clock was changed, or too much
// time has passed.

const put = { method: "PUT", path: "/v1/snapshot" };

let consul: SingleServer;
let other: SingleServer;
let proxy: FaultProxy;
let snapkeep: TestRuntime;
let cluster: { name: string; addresses: string[] };
let clusterId: string;
let fixture: ReturnType<typeof restoreWords>;
let aheadMs = 0;
const clock = { ...systemClock, nowMs: () => systemClock.nowMs() + aheadMs };
// Monitoring lasts longer than any test, so it never ends because of the time.
const env = { ...quickRestores, SNAPKEEP_RESTORE_WATCH_MS: "600000" };
const options = { consulAddress: "http://127.0.0.1:1", clock, env };

beforeAll(async () => {
  [consul, other] = await Promise.all([startConsulServer({ dev: true }), startConsulServer({ dev: true })]);
  proxy = await startFaultProxy({ target: consul.target().httpAddress });
  snapkeep = await startRuntime(options);
  await writeKey(consul.target(), "kept", "from the snapshot");
  cluster = { name: "prod", addresses: [proxy.address] };
  clusterId = (await snapkeep.execute("clusters.create", cluster)).id;
  fixture = restoreWords(() => snapkeep, (await snapkeep.take({ clusterId })).id);
});
afterAll(async () => {
  await snapkeep?.remove();
  await proxy?.stop();
  await Promise.all([consul?.stop(), other?.stop()]);
});
beforeEach(async () => {
  aheadMs = 0;
  await proxy.clear();
});

const begin = () => fixture.begin({ clusterId });
const restore = async () => fixture.ended(await begin());
const leadTo = (addresses: string[]) =>
  snapkeep.execute("clusters.update", { ...cluster, id: clusterId, addresses });
const goBack = (id: string) =>
  snapkeep.execute("restores.returnToSafety", { id, confirmDatacenter: "dc1", reason: "back again" });
const checkAgain = (id: string) => snapkeep.execute("restores.checkAgain", { id });

describe("a cluster whose addresses now lead to another Consul", () => {
  it("can't be rolled back, and the other Consul isn't changed", async () => {
    const { id } = await restore();
    await writeKey(other.target(), "of-the-other", "stays");
    await leadTo([other.target().httpAddress]);
    const words =
      "All of the cluster's addresses have changed since then. Start a new restore of the safety snapshot to review the impact first.";
    expect(await fixture.read(id)).toMatchObject({ canReturn: false, whyNoReturn: words });
    expect(await refusal(goBack(id))).toBe(`conflict: ${words}`);
    expect(await readKey(other.target(), "of-the-other")).toBe("stays");
    await leadTo(cluster.addresses);
    expect(await fixture.read(id)).toMatchObject({ canReturn: true });
  });
});

describe("a clock that was set back", () => {
  it("doesn't make an older preflight valid after a restore, nor that restore the latest", async () => {
    const first = await restore();
    const input = await fixture.input({ clusterId });
    aheadMs = -hourMs;
    await fixture.restore({ clusterId });
    aheadMs = 0;
    expect(await refusal(snapkeep.execute("restores.start", input))).toBe(
      "conflict: dc1 has been restored since the preflight. Run the checks again.",
    );
    expect(await fixture.read(first.id)).toMatchObject({
      canReturn: false,
      whyNoReturn:
        "Another restore has run since then. Start a new restore of the safety snapshot to review the impact first.",
    });
  });

  it("makes a request expire if its age is unknown, and the log says that it wasn't approved", async () => {
    await snapkeep.execute("clusters.update", {
      ...cluster,
      id: clusterId,
      restoreApproval: "second-person",
    });
    await snapkeep.storeUsers(administrator);
    const { id } = await snapkeep.execute("restores.request", await fixture.input({ clusterId }));
    aheadMs = -2 * approvalValidMs;
    expect(await refusal(snapkeep.execute("restores.approve", { id }))).toMatch(/^conflict: /);
    // Requests are checked for expiry as soon as Snapkeep starts.
    const { dataFolder } = snapkeep;
    await snapkeep.stop();
    snapkeep = await startRuntime({ ...options, dataFolder });
    const row = await waitFor("the request to expire", async () => {
      const found = await fixture.read(id);
      return found.state === "expired" ? found : null;
    });
    expect(row).toMatchObject({ bytesSent: 0, approval: { state: "expired" } });
    const rows = (await snapkeep.auditRows()).filter(({ targetId }) => targetId === id);
    expect(rows.map(({ action, outcome, detail }) => [action, outcome, detail])).toContainEqual([
      "restore.request",
      "failed",
      "Nobody approved the request in time. Nothing was sent to Consul.",
    ]);
    aheadMs = 0;
    await snapkeep.execute("clusters.update", { ...cluster, id: clusterId, restoreApproval: "none" });
  });
});

describe("a restore whose whole archive was sent, and that only a gateway has answered", () => {
  async function restoreUnanswered() {
    await writeKey(consul.target(), "later", "not in the snapshot");
    await proxy.use({ kind: "answer-at-once", status: 504, text: "Gateway Time-out" }, put);
    const row = await restore();
    await proxy.clear();
    expect(row).toMatchObject({ state: "unknown", verdict: "safety", isComparedEachMinute: true });
    return row;
  }
  async function compareAfter(minutes: number, id: string) {
    aheadMs = minutes * minuteMs;
    await snapkeep.runtime.compareUnansweredRestores();
    return fixture.ended(id);
  }

  it("succeeds once Consul has applied it", async () => {
    const { id, snapshotId } = await restoreUnanswered();
    await askConsul(consul.target(), "PUT", "/v1/snapshot", readFileSync(snapkeep.archivePath(snapshotId)));
    const row = await compareAfter(1, id);
    expect(row).toMatchObject({ state: "succeeded", canReturn: true, isComparedEachMinute: false });
    expect(row.outcomeText).toMatch(/^A gateway responded with 504, and a new snapshot confirms/);
    const rows = (await snapkeep.auditRows()).filter(({ targetId }) => targetId === id);
    expect(rows.filter(({ action }) => action === "restore.check")).toMatchObject([
      { outcome: "intent" },
      { outcome: "ok" },
    ]);
  });

  it("fails after ten unchanged minutes, and leaves the rollback of the restore before it", async () => {
    const earlier = await restore();
    const { id } = await restoreUnanswered();
    expect(await compareAfter(9, id)).toMatchObject({ state: "unknown", isComparedEachMinute: true });
    const row = await compareAfter(10, id);
    expect(row).toMatchObject({ state: "failed", canReturn: false, isComparedEachMinute: false });
    expect(row.outcomeText).toMatch(
      /After 10 minutes, dc1 still has its previous data\. Nothing was replaced/,
    );
    expect(await refusal(goBack(id))).toMatch(/^conflict: Nothing was replaced/);
    expect(await fixture.read(earlier.id)).toMatchObject({ canReturn: true });
  });

  it("no longer says that the previous data is there while Consul rejects the token", async () => {
    const { id } = await restoreUnanswered();
    await proxy.use(
      { kind: "answer-at-once", status: 403, text: "ACL not found" },
      { path: /^\/v1\/snapshot/ },
    );
    const row = await compareAfter(1, id);
    await proxy.clear();
    expect(row).toMatchObject({
      state: "unknown",
      verdict: null,
      outcomeText: expect.stringContaining("use a token from the snapshot"),
    });
    expect(row.nextSteps).not.toEqual([]);
    expect(await compareAfter(2, id)).toMatchObject({ state: "unknown", verdict: "safety" });
  });

  it("doesn't block a retry, whose data doesn't count as its own", async () => {
    const { id } = await restoreUnanswered();
    expect(await restore()).toMatchObject({ state: "succeeded" });
    expect(await compareAfter(1, id)).toMatchObject({ state: "unknown", isComparedEachMinute: false });
  });
});

describe("a restore that is compared again", () => {
  it("keeps its age, and an earlier proof stays", async () => {
    await writeKey(consul.target(), "later", "not in the snapshot");
    await proxy.use({ kind: "answer-at-once", status: 500, text: "disk is gone" }, put);
    const first = await restore();
    await proxy.clear();
    expect(first).toMatchObject({
      state: "failed",
      verdict: "safety",
      canCheckAgain: true,
      canReturn: false,
    });
    aheadMs = 25 * hourMs;
    await writeKey(consul.target(), "later", "written since");
    await writeKey(consul.target(), "kept", "changed since");
    await checkAgain(first.id);
    const again = await fixture.ended(first.id);
    expect(again).toMatchObject({
      state: "failed",
      verdict: "safety",
      finishedAt: first.finishedAt,
    });
    expect(again).toMatchObject({ checkedAt: first.checkedAt, outcomeText: first.outcomeText });
    const rows = (await snapkeep.auditRows()).filter(({ action }) => action === "restore.check");
    expect(rows.at(-1)).toMatchObject({
      outcome: "failed",
      detail: expect.stringMatching(
        /^Compared again: dc1 has data that both snapshots have\. The result from .* still applies: nothing was replaced\.$/,
      ),
    });
    aheadMs = 8 * 24 * hourMs;
    const words = "This restore is more than a week old, so the current data no longer shows its result.";
    expect(await fixture.read(first.id)).toMatchObject({ canCheckAgain: false });
    expect(await refusal(checkAgain(first.id))).toBe(`conflict: ${words}`);
  });
});

it("stops monitoring a restore when its cluster is removed", async () => {
  const { id } = await restore();
  await snapkeep.execute("clusters.remove", { id: clusterId });
  await expect.poll(async () => (await fixture.read(id)).phase, { timeout: 30_000 }).toBe("done");
  expect((await fixture.read(id)).steps.at(-1)?.text).toMatch(/ The cluster was removed from Snapkeep\.$/);
});
