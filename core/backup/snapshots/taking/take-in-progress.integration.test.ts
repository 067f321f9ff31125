import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import type { Clock } from "#core/kernel/time/clock.ts";
import { systemClock } from "#core/kernel/time/clock.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import { seedKeys } from "#testing/consul/consul-seed.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { fetchArchive } from "#testing/consul-http.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { createHold, type Hold } from "#testing/faults/hold.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";
import type { SnapshotDetail } from "../contract.ts";

const onSnapshot = { path: "/v1/snapshot" };
/** Only for tests with a blocked stream, because a busy machine could exceed it elsewhere. */
const shortIdleMs = 1_000;

let consul: SingleServer;
let proxy: FaultProxy;
let snapkeep: TestRuntime;
/** Each archive is written anew by Consul, so this is right to a few hundred bytes. */
let archiveBytes: number;
let offsetMs = 0;
const jumpingClock: Clock = { ...systemClock, nowMs: () => Date.now() + offsetMs };
let hold: Hold;

const options = () => ({ consulAddress: proxy.address, clock: jumpingClock, aroundStore: hold.around });

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  await seedKeys({ client: consul.target(), count: 1_000 });
  archiveBytes = (await fetchArchive(consul.target())).length;
  proxy = await startFaultProxy({ target: consul.server.httpAddress });
  hold = createHold();
  snapkeep = await startRuntime(options());
});

afterAll(async () => {
  hold?.release();
  await snapkeep?.remove();
  await proxy?.stop();
  await consul?.stop();
});

beforeEach(async () => {
  hold.release();
  offsetMs = 0;
  await proxy.clear();
});

const filesOf = (id: string) => snapkeep.archiveFiles().filter((name) => name.startsWith(id));

async function outcomesOf(row: Pick<SnapshotDetail, "correlationId">) {
  const rows = await snapkeep.auditRows();
  return rows.filter((entry) => entry.correlationId === row.correlationId).map((entry) => entry.outcome);
}

const someBytes = (id: string) =>
  waitFor("the first bytes", async () => {
    const row = await snapkeep.snapshotRow(id);
    return (row?.progress?.bytesDone ?? 0) > 0 ? row : null;
  });

/** Starts a snapshot that takes minutes, and waits for the first data in the partial file. */
async function beginSlowTake(): Promise<string> {
  await proxy.use({ kind: "throttle-response", bytesPerSecond: 500 }, onSnapshot);
  const id = await snapkeep.beginTake();
  await someBytes(id);
  return id;
}

/** Starts a snapshot that stops in the middle until it may continue. */
async function beginHeldTake(): Promise<{ id: string; goOn: () => void }> {
  const goOn = await stall(5_000);
  const id = await snapkeep.beginTake();
  await someBytes(id);
  return { id, goOn };
}

/** Stops the body after `atByte`, until the returned function is called. */
async function stall(atByte: number): Promise<() => void> {
  let goOn: () => void = () => undefined;
  const waiting = new Promise<void>((resolve) => {
    goOn = resolve;
  });
  await proxy.use({ kind: "at-response-byte", atByte, run: () => waiting }, onSnapshot);
  return goOn;
}

describe("a slow Consul", () => {
  /** Runs a request with a short idle timeout, and removes everything afterwards. */
  async function withIdle<T>(idleMs: number, ask: (impatient: TestRuntime) => Promise<T>): Promise<T> {
    const impatient = await startRuntime({
      consulAddress: proxy.address,
      env: { SNAPKEEP_IDLE_TIMEOUT_MS: String(idleMs) },
    });
    try {
      return await ask(impatient);
    } finally {
      await impatient.remove();
    }
  }

  it("that needs longer for its first byte than the idle timeout isn't interrupted", async () => {
    // The stream itself starts at once and has enough time for 100 KB, even on a busy machine.
    const idleMs = 5_000;
    await proxy.use({ kind: "delay-first-byte", delayMs: idleMs * 1.2 }, onSnapshot);
    const row = await withIdle(idleMs, (impatient) => impatient.take());
    expect(row).toMatchObject({ state: "verified" });
    expect(row.firstByteMs).toBeGreaterThan(idleMs);
  });

  it("that sends slowly for longer than the idle timeout isn't interrupted", async () => {
    const idleMs = 5_000;
    await proxy.use({ kind: "throttle-response", bytesPerSecond: archiveBytes / 7 }, onSnapshot);
    const row = await withIdle(idleMs, (impatient) => impatient.take());
    expect(row).toMatchObject({ state: "verified" });
    expect(row.durationMs).toBeGreaterThan(idleMs);
  });

  it.each([1, 5_000])("that stops sending at byte %i fails with an explanation", async (atByte) => {
    const goOn = await stall(atByte);
    const { row, files, outcomes } = await withIdle(shortIdleMs, async (impatient) => {
      const taken = await impatient.take();
      const rows = await impatient.auditRows();
      const own = rows.filter(({ correlationId }) => correlationId === taken.correlationId);
      return { row: taken, files: impatient.archiveFiles(), outcomes: own.map(({ outcome }) => outcome) };
    });
    goOn();
    expect(row).toMatchObject({
      state: "failed",
      failureCode: "consul_broken_stream",
      responseStatus: 200,
    });
    expect(row.failureText).toMatch(/The transfer from .* was interrupted: .*stalled for too long\.$/);
    expect(files).toEqual([]);
    expect(outcomes).toEqual(["intent", "failed"]);
  });

  it("that is silent for longer than SNAPKEEP_FIRST_BYTE_TIMEOUT_MS fails with an explanation", async () => {
    const impatient = await startRuntime({
      consulAddress: proxy.address,
      env: { SNAPKEEP_FIRST_BYTE_TIMEOUT_MS: "1000" },
    });
    await proxy.hold("answer", onSnapshot);
    const row = await impatient.take();
    expect(row).toMatchObject({ state: "failed", failureCode: "consul_unreachable", responseStatus: null });
    expect(row.failureText).toBe(`Can't connect to ${proxy.address}: no response in time.`);
    await impatient.remove();
  });
});

describe("a cancelled snapshot", () => {
  async function expectCancelled(id: string, goOn: () => void = () => undefined): Promise<void> {
    await snapkeep.execute("snapshots.cancel", { id });
    goOn();
    const row = await snapkeep.waitForSnapshot(id);
    expect(row).toMatchObject({ state: "cancelled", failureCode: "cancelled", archiveBytes: null });
    expect(row.failureText).toBe("Cancelled by ada. Nothing was stored.");
    expect(filesOf(id)).toEqual([]);
    expect(await outcomesOf(row)).toEqual(["intent", "failed"]);
    await waitFor("the connection to Consul to end", async () => {
      const open = proxy.requests.filter((seen) => !seen.finished && seen.url.startsWith("/v1/snapshot"));
      if (open.length > 0) throw new Error(JSON.stringify(open));
      return true;
    });
  }

  it("leaves nothing while Consul still prepares its answer", async () => {
    const held = await proxy.hold("answer", onSnapshot);
    const id = await snapkeep.beginTake();
    await held.reached;
    await expectCancelled(id);
  });

  it("leaves nothing while bytes trickle in", async () => {
    const id = await beginSlowTake();
    expect(filesOf(id)).toEqual([`${id}.partial`]);
    await expectCancelled(id);
  });

  it("leaves nothing while Consul sends no data", async () => {
    const { id, goOn } = await beginHeldTake();
    await expectCancelled(id, goOn);
  });

  it("that finished before the cancellation isn't shown as cancelled: the archive is kept, and the user is informed", async () => {
    const held = hold.next("commit:before");
    const id = await snapkeep.beginTake();
    await held.reached;
    const cancelling = snapkeep.execute("snapshots.cancel", { id });
    const refused = expect(cancelling).rejects.toMatchObject({ code: "conflict" });
    // Wait until the cancellation has reached the snapshot before the commit continues. Its intent is in the log by
    // then.
    await waitFor("the cancel's intent", async () =>
      (await snapkeep.auditRows()).some(
        (entry) => entry.action === "snapshot.cancel" && entry.targetId === id,
      )
        ? true
        : null,
    );
    hold.release();
    await refused;
    expect(await snapkeep.waitForSnapshot(id)).toMatchObject({ state: "verified" });
    expect(filesOf(id)).toEqual([`${id}.snap`]);
  });

  it("can't be cancelled again", async () => {
    const { id } = await snapkeep.take();
    await expect(snapkeep.execute("snapshots.cancel", { id })).rejects.toMatchObject({ code: "conflict" });
    expect(filesOf(id)).toEqual([`${id}.snap`]);
  });
});

it("a snapshot in progress can't be deleted", async () => {
  const { id, goOn } = await beginHeldTake();
  await expect(snapkeep.execute("snapshots.delete", { id })).rejects.toMatchObject({ code: "conflict" });
  goOn();
  expect(await snapkeep.waitForSnapshot(id)).toMatchObject({ state: "verified" });
});

describe("a graceful stop", () => {
  it("ends the snapshot in progress with the reason, and leaves no file", async () => {
    const before = await snapkeep.take();
    const id = await beginSlowTake();
    const { dataFolder } = snapkeep;
    await snapkeep.stop();
    expect(filesOf(id)).toEqual([]);
    snapkeep = await startRuntime({ ...options(), dataFolder });
    const row = await snapkeep.waitForSnapshot(id);
    expect(row).toMatchObject({
      state: "failed",
      failureCode: "stopping",
      failureText: "Snapkeep stopped before the snapshot was complete. Nothing was stored.",
    });
    expect(await outcomesOf(row)).toEqual(["intent", "failed"]);
    expect(await snapkeep.snapshotRow(before.id)).toMatchObject({ state: "verified" });
    expect(filesOf(before.id)).toEqual([`${before.id}.snap`]);
  });
});

describe("a clock set back by an hour during a snapshot", () => {
  it("causes no negative duration, and the list stays complete and in order", async () => {
    const first = await snapkeep.take();
    const { id, goOn } = await beginHeldTake();
    offsetMs = -hourMs;
    goOn();
    const jumped = await snapkeep.waitForSnapshot(id);
    await proxy.clear();
    const after = await snapkeep.take();

    expect(jumped).toMatchObject({ state: "verified" });
    for (const row of [first, jumped, after]) {
      expect(row.durationMs).toBeGreaterThanOrEqual(0);
      expect(row.firstByteMs).toBeGreaterThanOrEqual(0);
      expect(Date.parse(row.verifiedAt ?? "")).toBeGreaterThanOrEqual(Date.parse(row.takenAt));
    }
    const all = await snapkeep.listRows();
    const times = all.map((row) => Date.parse(row.takenAt));
    expect(times).toEqual([...times].sort((a, b) => b - a));
    const paged: string[] = [];
    for (let cursor: string | undefined; ;) {
      const page = await snapkeep.execute("snapshots.list", { limit: 2, ...(cursor ? { cursor } : {}) });
      paged.push(...page.rows.map((row) => row.id));
      if (page.nextCursor === null) break;
      cursor = page.nextCursor;
    }
    expect(paged).toEqual(all.map((row) => row.id));
  });

  it("keeps the audit log's numbers without a gap, and its chain intact", async () => {
    const rows = await snapkeep.auditRows();
    const entries = rows.map((row) => row.entry).sort((a, b) => a - b);
    expect(entries).toEqual(entries.map((_, at) => at + 1));
    expect(await snapkeep.execute("audit.verify", {})).toMatchObject({ state: "intact", broken: null });
  });
});
