import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { seedWorld } from "#testing/consul/consul-seed-world.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeArchive } from "#testing/data/archive-writer.ts";
import { auditOf, ended } from "#testing/drill-rows.ts";
import { noTraces, processesOn, tracesIn } from "#testing/drill-traces.ts";
import { startKillableServer } from "#testing/faults/killable-server.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { clusterId, startRuntime, type TestRuntime, type TestRuntimeOptions } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import { waitFor } from "#testing/wait-for.ts";

let consul: SingleServer;
let program: { path: string; version: string };
let snapkeep: TestRuntime;

beforeAll(async () => {
  program = await findConsul({ fetch: true });
  consul = await startConsulServer({ dev: true, acl: true });
  await seedWorld({ client: consul.target(), keys: 300, acl: true });
});
afterAll(() => consul?.stop());

const options = (env: Record<string, string> = {}): TestRuntimeOptions => ({
  consulAddress: consul.server.httpAddress,
  token: consul.managementToken,
  env: { CONSUL_BIN: program.path, ...env },
});
const drillsFolder = (dataFolder: string) => path.join(dataFolder, "drills");

const upload = (archive: Buffer) => uploadArchive(snapkeep, archive, { clusterId, datacenter: "dc1" });

describe("a manual drill", () => {
  beforeEach(async () => {
    snapkeep = await startRuntime(options());
  });
  afterEach(async () => {
    const { dataFolder } = snapkeep;
    await snapkeep.stop();
    expect(tracesIn(drillsFolder(dataFolder))).toEqual(noTraces);
    await snapkeep.remove();
  });

  it("proves a snapshot, as shown in its row and history", async () => {
    const { id: snapshotId } = await snapkeep.take();
    const { id } = await snapkeep.execute("drills.start", { snapshotId });
    const row = await ended(snapkeep, id);
    expect(row).toMatchObject({
      state: "passed",
      phase: "done",
      trigger: "manual",
      consulVersion: expect.stringContaining(program.version),
      snapshotVersion: program.version,
      sameVersion: true,
      cancellable: false,
      report: { matches: true, unexplained: 0, sampledKeys: 50, sampledEqual: 50 },
    });
    expect(row.outcomeText).toMatch(/^Consul \S+ restored all data: [\d,]+ records match(; [^.]+)?\.$/);
    // The result names the accepted differences with their count.
    const moved = row.report?.moved ?? 0;
    const named = [
      ...(row.outcomeText ?? "").matchAll(/; ([\d,]+) (?:catalog|other) records? changed automatically/g),
    ];
    expect(named.reduce((sum, [, count = ""]) => sum + Number(count.replaceAll(",", "")), 0)).toBe(moved);
    const { drill } = await snapkeep.execute("snapshots.get", { id: snapshotId });
    expect(drill).toEqual({
      id,
      state: "passed",
      at: row.finishedAt,
      ms: row.durationMs,
      consulVersion: expect.stringContaining(program.version),
    });
    expect(await auditOf(snapkeep, row)).toEqual(["snapshot.drill intent ada", "snapshot.drill ok ada"]);
    const activity = await snapkeep.execute("audit.custody", { id: snapshotId });
    expect(JSON.stringify(activity)).toContain("snapshot.drill");
    expect((await snapkeep.execute("drills.list", { snapshotId })).rows.map((one) => one.id)).toEqual([id]);
  });

  it("of an archive that Consul panics on fails in Consul's words", async () => {
    const snapshotId = await upload(writeArchive({ records: [{ type: 60, value: { A: 1 } }] }));
    const row = await ended(snapkeep, (await snapkeep.execute("drills.start", { snapshotId })).id);
    expect(row).toMatchObject({ state: "failed", report: null });
    expect(row.outcomeText).toContain("Unrecognized msg type 60");
    const { drill } = await snapkeep.execute("snapshots.get", { id: snapshotId });
    expect(drill?.state).toBe("failed");
    expect(await auditOf(snapkeep, row)).toEqual(["snapshot.drill intent ada", "snapshot.drill failed ada"]);
  });

  it("of a snapshot that another version took says both versions", async () => {
    const { id: snapshotId } = await snapkeep.take();
    await askRecords(snapkeep.dataFolder, `UPDATE "Snapshot" SET "consulVersion" = '1.21.3'`);
    const row = await ended(snapkeep, (await snapkeep.execute("drills.start", { snapshotId })).id);
    expect(row).toMatchObject({ state: "passed", sameVersion: false });
    expect(row.outcomeText).toMatch(
      new RegExp(
        `\\. The drill used Consul ${program.version}\\S*; the snapshot was taken by 1\\.21\\.3\\.$`,
      ),
    );
  });

  it("on a Consul that is too old fails with a warning, and leaves the snapshot's proof alone", async () => {
    await snapkeep.take();
    const snapshotId = await upload(readFileSync("testing/consul-snapshots/2.1/types-43-44-45.snap"));
    await askRecords(
      snapkeep.dataFolder,
      `UPDATE "Snapshot" SET "drillId" = 'earlier', "drillState" = 'passed', "drilledAt" = "takenAt", "drillMs" = 1`,
    );
    const row = await ended(snapkeep, (await snapkeep.execute("drills.start", { snapshotId })).id);
    expect(row).toMatchObject({ state: "failed", report: null });
    expect(row.outcomeText).toContain("is too old for this snapshot, which is from Consul 2.1 or later.");
    expect((await snapkeep.execute("snapshots.get", { id: snapshotId })).drill).toMatchObject({
      state: "passed",
    });
    await snapkeep.runtime.watch();
    expect((await snapkeep.execute("alerts.list", {})).alarms.map(({ condition }) => condition)).toContain(
      "drill",
    );
  });

  it("runs alone: a second one fails with a reference to the first, which can be cancelled and then proves nothing", async () => {
    const { id: snapshotId } = await snapkeep.take();
    const first = await snapkeep.execute("drills.start", { snapshotId });
    await expect(snapkeep.execute("drills.start", { snapshotId })).rejects.toMatchObject({
      code: "conflict",
      userMessage: expect.stringContaining("is already running. Wait until it finishes."),
    });
    await waitFor("Consul to run", async () =>
      processesOn(drillsFolder(snapkeep.dataFolder)).length > 0 ? true : null,
    );
    await snapkeep.execute("drills.cancel", first);
    // Cancelling ends only after everything is removed.
    expect(tracesIn(drillsFolder(snapkeep.dataFolder))).toEqual(noTraces);
    const row = await snapkeep.execute("drills.get", first);
    expect(row).toMatchObject({
      state: "cancelled",
      outcomeText: "Cancelled by ada. No cluster was touched.",
    });
    expect((await snapkeep.execute("snapshots.get", { id: snapshotId })).drill).toBeNull();
    await expect(snapkeep.execute("drills.cancel", first)).rejects.toMatchObject({ code: "conflict" });
    const again = await snapkeep.execute("drills.start", { snapshotId });
    expect((await ended(snapkeep, again.id)).state).toBe("passed");
  });

  it("ends with Snapkeep, which leaves no Consul behind", async () => {
    const { id: snapshotId } = await snapkeep.take();
    const { id } = await snapkeep.execute("drills.start", { snapshotId });
    await waitFor("Consul to run", async () =>
      processesOn(drillsFolder(snapkeep.dataFolder)).length > 0 ? true : null,
    );
    const { dataFolder } = snapkeep;
    await snapkeep.stop();
    expect(tracesIn(drillsFolder(dataFolder))).toEqual(noTraces);
    snapkeep = await startRuntime({ ...options(), dataFolder });
    const row = await snapkeep.execute("drills.get", { id });
    expect(row).toMatchObject({
      state: "cancelled",
      outcomeText: "Snapkeep stopped during the drill. No cluster was touched.",
    });
    expect((await snapkeep.execute("snapshots.get", { id: snapshotId })).drill).toBeNull();
  });
});

describe("a host that can't run drills", () => {
  it("without a consul program says where it looked, and starts nothing", async () => {
    const empty = makeTempFolder("snapkeep-path-");
    snapkeep = await startRuntime({ ...options(), env: { PATH: empty } });
    try {
      expect(await snapkeep.execute("drills.ability", {})).toEqual({
        able: false,
        consulVersion: null,
        problem: expect.stringContaining("consul is not on Snapkeep's PATH."),
      });
      const { id: snapshotId } = await snapkeep.take();
      await expect(snapkeep.execute("drills.start", { snapshotId })).rejects.toMatchObject({
        code: "conflict",
      });
      expect((await snapkeep.execute("drills.list", {})).rows).toEqual([]);
    } finally {
      await snapkeep.remove();
      removeTempFolder(empty);
    }
  });

  it("with too little disk space says how much is needed, and starts nothing", async () => {
    snapkeep = await startRuntime(options());
    try {
      const { id: snapshotId } = await snapkeep.take();
      await askRecords(snapkeep.dataFolder, `UPDATE "Snapshot" SET "stateBytes" = 1000000000000000`);
      await expect(snapkeep.execute("drills.start", { snapshotId })).rejects.toMatchObject({
        code: "storage_full",
        userMessage: expect.stringContaining("needs up to 4,000,000,000 MB"),
      });
      expect((await snapkeep.execute("drills.list", {})).rows).toEqual([]);
    } finally {
      await snapkeep.remove();
    }
  });

  it("without enough time reports that, which isn't a problem of the archive: an earlier proof stays valid", async () => {
    snapkeep = await startRuntime(options());
    try {
      const { id: snapshotId } = await snapkeep.take();
      const proven = await ended(snapkeep, (await snapkeep.execute("drills.start", { snapshotId })).id);
      expect(proven.state).toBe("passed");
      const { dataFolder } = snapkeep;
      await snapkeep.stop();
      snapkeep = await startRuntime({ ...options({ SNAPKEEP_DRILL_TIMEOUT_MS: "500" }), dataFolder });
      const row = await ended(snapkeep, (await snapkeep.execute("drills.start", { snapshotId })).id);
      expect(row).toMatchObject({
        state: "failed",
        outcomeText: "The drill exceeded the time limit of 1 second and was stopped.",
      });
      const { drill } = await snapkeep.execute("snapshots.get", { id: snapshotId });
      expect(drill).toMatchObject({ id: proven.id, state: "passed" });
      expect(tracesIn(drillsFolder(snapkeep.dataFolder))).toEqual(noTraces);
    } finally {
      await snapkeep.remove();
    }
  });
});

it("a consul program that doesn't start a server says nothing about the snapshot", async () => {
  const folder = makeTempFolder("snapkeep-consul-");
  const file = path.join(folder, "consul");
  const words = `if [ "$1" = version ]; then echo "Consul v${program.version}"; exit 0; fi`;
  writeFileSync(file, `#!/bin/sh\n${words}\necho "==> no server today" >&2\nexit 1\n`, { mode: 0o755 });
  snapkeep = await startRuntime(options({ CONSUL_BIN: file }));
  try {
    const { id: snapshotId } = await snapkeep.take();
    const row = await ended(snapkeep, (await snapkeep.execute("drills.start", { snapshotId })).id);
    expect(row).toMatchObject({
      state: "failed",
      outcomeText: `Consul ${program.version} exited: no server today`,
    });
    expect((await snapkeep.execute("snapshots.get", { id: snapshotId })).drill).toBeNull();
  } finally {
    await snapkeep.remove();
    removeTempFolder(folder);
  }
});

it("after Snapkeep was killed during a drill, the next start stops its Consul and ends the drill", async () => {
  const server = await startKillableServer(options());
  const { id: snapshotId } = await server.take();
  const { id } = await server.execute("drills.start", { snapshotId });
  const folder = drillsFolder(server.dataFolder);
  const pid = await waitFor("Consul to run", async () => processesOn(folder)[0] ?? null);
  // Otherwise Consul could exit when it writes to its closed log, before the next start ends it.
  process.kill(pid, "SIGSTOP");
  await server.kill();
  expect(processesOn(folder)).toEqual([pid]);
  snapkeep = await startRuntime({ ...options(), dataFolder: server.dataFolder });
  try {
    expect(tracesIn(folder)).toEqual(noTraces);
    const row = await snapkeep.execute("drills.get", { id });
    expect(row).toMatchObject({
      state: "cancelled",
      outcomeText: "Snapkeep stopped during the drill. No cluster was touched.",
    });
    expect(await auditOf(snapkeep, row)).toEqual([
      "snapshot.drill intent ada",
      "snapshot.drill failed restart",
    ]);
    expect((await snapkeep.execute("snapshots.get", { id: snapshotId })).drill).toBeNull();
  } finally {
    await snapkeep.remove();
  }
});
