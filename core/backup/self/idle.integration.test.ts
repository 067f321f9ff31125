import { appendFileSync, mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterEach, beforeEach, expect, it, onTestFinished } from "vitest";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { startConsulServer, waitForServerVersions } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { startRuntime, systemCaller, type TestRuntime } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { anchorsName } from "./backup-file-names.ts";

let disk: string;
let snapkeep: TestRuntime;
let passedMs = 0;
const clock = { nowMs: () => Date.now() + passedMs, monotonicMs: () => performance.now() + passedMs };

const listBackupFiles = (): string[] =>
  readdirSync(disk, { recursive: true, encoding: "utf8" }).filter((name) => /\.tar\.gz$|~/.test(name));

async function passTenMinutes(): Promise<void> {
  passedMs += 10 * minuteMs;
  await snapkeep.runtime.readiness.ready();
  await snapkeep.runtime.backUp();
}

beforeEach(async () => {
  disk = makeTempFolder("snapkeep-idle-");
  snapkeep = await startRuntime({ consulAddress: "", clock });
  await snapkeep.execute("copies.saveDestination", {
    encryption: "none",
    name: "nas",
    config: { kind: "folder", path: disk },
  });
  await snapkeep.runtime.copy();
  // The notice about the instance key is a real change.
  await snapkeep.runtime.watch();
  for (let round = 0; round < 3; round += 1) await passTenMinutes();
});
afterEach(async () => {
  await snapkeep.remove();
  removeTempFolder(disk);
});

it("two idle hours write no backup, and count as successful ones", async () => {
  const filesBefore = listBackupFiles();
  for (let round = 0; round < 12; round += 1) await passTenMinutes();
  expect(listBackupFiles()).toEqual(filesBefore);
  const { destinations } = await snapkeep.execute("copies.destinations", {});
  expect(clock.nowMs() - Date.parse(destinations[0]?.backup?.lastAt ?? "")).toBeLessThan(10 * minuteMs);
  await snapkeep.runtime.watch();
  const { alarms: alerts } = await snapkeep.execute("alerts.active", {});
  expect(alerts.filter(({ title }) => /database/i.test(title))).toEqual([]);
});

it("other teams' writes to Consul write no backup between two snapshots", async () => {
  const consul = await startConsulServer({ dev: true });
  onTestFinished(() => consul.stop());
  // Saving the servers is a real change, so it has to happen in the first rounds.
  await waitForServerVersions(consul.target());
  const cluster = { name: "prod", addresses: [consul.server.httpAddress] };
  const { id: clusterId } = await snapkeep.execute("clusters.create", cluster);
  await snapkeep.take({ clusterId, datacenter: "dc1" });
  async function passBusyRounds(count: number): Promise<void> {
    for (let round = 0; round < count; round += 1) {
      await writeKey(consul.target(), `jobs/${passedMs}`, "done");
      await snapkeep.runtime.checkLive();
      await snapkeep.runtime.copy();
      await snapkeep.runtime.sweep();
      await snapkeep.runtime.watch();
      // After a longer pause, the deletion check would be overdue, and its return would be news.
      passedMs += 5 * minuteMs;
      await snapkeep.runtime.backUp();
    }
  }
  await passBusyRounds(8);
  const filesBefore = listBackupFiles();
  await passBusyRounds(6);
  expect(listBackupFiles()).toEqual(filesBefore);
});

it("a program that only reads with its API token, such as Prometheus, writes no backup", async () => {
  const { text } = await snapkeep.execute(
    "tokens.create",
    { name: "reader", grants: [{ role: "viewer" }] },
    systemCaller,
  );
  await passTenMinutes();
  const filesBefore = listBackupFiles();
  for (let round = 0; round < 3; round += 1) {
    await snapkeep.runtime.identifyCaller(new Headers({ authorization: `Bearer ${text}` }), "127.0.0.1");
    await passTenMinutes();
  }
  expect(listBackupFiles()).toEqual(filesBefore);
  expect((await snapkeep.execute("tokens.list", {})).tokens[0]?.lastUsedBy).toBe("127.0.0.1");
});

it("a destination that was emptied meanwhile gets its backup again", async () => {
  rmSync(path.join(disk, "snapkeep-database"), { recursive: true });
  await passTenMinutes();
  expect(listBackupFiles()).toEqual([expect.stringMatching(/000000\.tar\.gz$/)]);
});

function addAuditFile(): void {
  mkdirSync(path.join(snapkeep.dataFolder, "audit"), { recursive: true });
  writeFileSync(path.join(snapkeep.dataFolder, "audit", "segment.jsonl.gz"), "entries");
}

it.each<[string, () => unknown]>([
  ["an operation", () => snapkeep.execute("clusters.create", { name: "b", addresses: ["127.0.0.1:1"] })],
  ["another process", () => askRecords(snapkeep.dataFolder, `UPDATE "Destination" SET "name" = 'far'`)],
  ["a new file beside the database", addAuditFile],
])("a change by %s reaches the next backup", async (_, change) => {
  const countParts = () => listBackupFiles().filter((name) => name.endsWith(".tar.gz")).length;
  const partsBefore = countParts();
  await change();
  await passTenMinutes();
  expect(countParts()).toBe(partsBefore + 1);
});

it("each new anchor of the audit log reaches the next backup", async () => {
  const anchorsFile = path.join(snapkeep.dataFolder, anchorsName);
  mkdirSync(path.dirname(anchorsFile), { recursive: true });
  for (let round = 0; round < 2; round += 1) {
    const filesBefore = listBackupFiles();
    appendFileSync(anchorsFile, "\n");
    await passTenMinutes();
    expect(listBackupFiles()).not.toEqual(filesBefore);
  }
});
