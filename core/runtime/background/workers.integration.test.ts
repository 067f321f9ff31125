import { once } from "node:events";
import { rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import path from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { rehearsalFileName } from "#core/kernel/settings/rehearsal.ts";
import { dayMs, hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { workerNames } from "#core/kernel/workers/worker-names.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { createHold } from "#testing/faults/hold.ts";
import { runPeriodically } from "#testing/periodic-rounds.ts";
import {
  clusterId,
  newDataFolder,
  startRuntime,
  type TestRuntime,
  type TestRuntimeOptions,
} from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { waitFor } from "#testing/wait-for.ts";

runPeriodically(...workerNames);

let consul: SingleServer;
const auditReceiver = createServer((request, response) => request.resume().on("end", () => response.end()));

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  await once(auditReceiver.listen(0, "127.0.0.1"), "listening");
});
beforeEach(() => void vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] }));
afterEach(() => void vi.useRealTimers());
afterAll(async () => {
  auditReceiver.close();
  await consul?.stop();
});

async function start(options: Partial<TestRuntimeOptions>): Promise<TestRuntime> {
  const snapkeep = await startRuntime({
    consulAddress: consul.server.httpAddress,
    liveChecksEveryMs: minuteMs,
    backupsEveryMs: minuteMs,
    ...options,
  });
  onTestFinished(snapkeep.remove);
  return snapkeep;
}

const listIdleWorkers = ({ logLines }: TestRuntime): string[] =>
  workerNames.filter((name) => !logLines.some((line) => line.includes(`"worker":"${name}"`)));

it("every worker runs without being called, and none is left after the stop", async () => {
  const { port } = auditReceiver.address() as AddressInfo;
  const snapkeep = await start({ env: { SNAPKEEP_AUDIT_URL: `http://127.0.0.1:${port}` } });
  vi.advanceTimersByTime(hourMs);
  await snapkeep.stop();
  expect(listIdleWorkers(snapkeep)).toEqual([]);
  expect(vi.getTimerCount()).toBe(0);
});

it("a rehearsal starts no worker that takes, deletes or sends anything", async () => {
  const dataFolder = newDataFolder();
  writeFileSync(path.join(dataFolder, rehearsalFileName), "");
  const snapkeep = await start({ dataFolder });
  vi.advanceTimersByTime(hourMs);
  await snapkeep.stop();
  expect(listIdleWorkers(snapkeep)).toEqual([
    "audit feed",
    "database backups",
    "drills",
    "live checks",
    "retention",
    "schedules",
    "second looks",
  ]);
});

it("retention deletes old snapshots without being called", async () => {
  let passedMs = 0;
  const clock = { nowMs: () => Date.now() + passedMs, monotonicMs: () => performance.now() + passedMs };
  const snapkeep = await start({ clock });
  const old = await snapkeep.take();
  passedMs += 30 * dayMs;
  const latest = await snapkeep.take();
  await snapkeep.execute("retention.save", { clusterId, datacenter: "dc1", last: 1, leastDays: 0 });
  passedMs += hourMs;

  await waitFor("retention to delete the old snapshot", async () => {
    vi.advanceTimersByTime(10 * minuteMs);
    return (await snapkeep.snapshotRow(old.id)) === null ? true : null;
  });
  expect((await snapkeep.listRows()).map(({ id }) => id)).toEqual([latest.id]);
});

it("the stop doesn't wait while the search for losses reads a whole archive", async () => {
  const hold = createHold();
  const snapkeep = await start({ aroundStore: hold.around, liveChecksEveryMs: dayMs, backupsEveryMs: dayMs });
  onTestFinished(hold.release);
  const old = await snapkeep.take();
  await snapkeep.take();
  await snapkeep.runtime.summarize();
  // To find the records of this loss, the search has to create the index of its snapshot again.
  rmSync(snapkeep.archivePath(old.id).replace(/snap$/, "contents"));
  let isReading = false;
  void hold.next("open:before").reached.then(() => {
    isReading = true;
  });
  await askRecords(
    snapkeep.dataFolder,
    `INSERT INTO "Loss" ("id", "clusterId", "clusterName", "datacenter", "level", "snapshotId", "startedAt", "grewAt", "seenAt")
     SELECT 'm-1', "clusterId", "clusterName", "datacenter", 'warning', "id", "takenAt", "takenAt", "seenAt"
     FROM "Snapshot" WHERE "id" = ?`,
    old.id,
  );
  await snapkeep.takeScheduled();
  await waitFor("the search to read the archive", async () => {
    if (isReading) return true;
    vi.advanceTimersByTime(minuteMs);
    return null;
  });

  await snapkeep.stop();
  expect(snapkeep.archiveFiles().filter((name) => !name.endsWith(".snap"))).toEqual([]);
});
