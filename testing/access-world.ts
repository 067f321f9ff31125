import { writeArchive } from "./archive-writer.ts";
import { recordSamples } from "./record-samples.ts";
import type { TestRuntime } from "./runtime.ts";
import { askRecords } from "./test-records.ts";
import { uploadArchive } from "./upload-archive.ts";
import { waitFor } from "./wait-for.ts";

/** The objects of each kind in one cluster, as targets for operations. */
export type ClusterWorld = {
  clusterId: string;
  datacenter: string;
  snapshotId: string;
  comparisonId: string;
  restoreId: string;
  preflightId: string;
  partialRestoreId: string;
  drillId: string;
  drillScheduleId: string;
  scheduleId: string;
  retentionId: string;
  removalId: string;
  silenceId: string;
};

/** Two similar clusters: one for the tested roles, and one that they must not access. */
export async function buildAccessWorld(snapkeep: TestRuntime, deadAddress: string) {
  const own = await buildCluster(snapkeep, "own", deadAddress);
  const foreign = await buildCluster(snapkeep, "foreign", deadAddress);
  return { own, foreign };
}

async function buildCluster(snapkeep: TestRuntime, name: string, address: string): Promise<ClusterWorld> {
  const { id: clusterId } = await snapkeep.execute("clusters.create", { name, addresses: [address] });
  const datacenter = "dc1";
  const snapshotId = await upload(snapkeep, clusterId, datacenter);
  const { id: comparisonId } = await snapkeep.execute("comparisons.start", {
    a: { snapshotId },
    b: { snapshotId: await upload(snapkeep, clusterId, datacenter) },
  });
  await waitFor("the comparison", async () => {
    const { state, failureText } = await snapkeep.execute("comparisons.get", { id: comparisonId });
    if (state === "failed") throw new Error(failureText ?? "The comparison failed.");
    return state === "ready" ? state : null;
  });
  const dc = { clusterId, datacenter };
  const yearly = { ...dc, cron: "0 4 1 1 *", enabled: false };
  const { id: drillScheduleId } = await snapkeep.execute("drills.saveSchedule", yearly);
  const { id: scheduleId } = await snapkeep.execute("schedules.save", yearly);
  const { id: retentionId } = await snapkeep.execute("retention.save", { ...dc, last: 9, enabled: false });
  const tomorrow = { startsAt: new Date(Date.now() + 86_400_000).toISOString(), minutes: 1, reason: "tests" };
  const { id: silenceId } = await snapkeep.execute("silences.create", { clusterId, ...tomorrow });
  return {
    ...dc,
    silenceId,
    snapshotId,
    comparisonId,
    drillScheduleId,
    scheduleId,
    retentionId,
    ...(await addRows(snapkeep.dataFolder, { ...dc, snapshotId, clusterName: name })),
  };
}

const upload = (snapkeep: TestRuntime, clusterId: string, datacenter: string): Promise<string> =>
  uploadArchive(snapkeep, writeArchive({ records: recordSamples }), { clusterId, datacenter });

/** Adds rows that would take long to get from a real Consul. */
async function addRows(
  dataFolder: string,
  target: { snapshotId: string; clusterId: string; datacenter: string; clusterName: string },
) {
  const byName = "ada";
  const startedAt = new Date().toISOString();
  async function add(table: string, prefix: string, row: Record<string, string | number>): Promise<string> {
    const id = `${prefix}-${target.clusterName}`;
    const columns = { id, ...target, ...row };
    const names = Object.keys(columns).map((name) => `"${name}"`);
    const text = `INSERT INTO "${table}" (${names.join(", ")}) VALUES (${names.map(() => "?").join(", ")})`;
    await askRecords(dataFolder, text, ...Object.values(columns));
    return id;
  }
  return {
    restoreId: await add("Restore", "r", {
      state: "succeeded",
      phase: "done",
      reason: "for tests",
      bytesTotal: 1,
      byName,
      startedAt,
      correlationId: "x-1",
    }),
    preflightId: await add("RestorePreflight", "p", {
      state: "ready",
      byName,
      startedAt,
      finishedAt: startedAt,
      correlationId: "x-2",
    }),
    partialRestoreId: await add("Recovery", "v", {
      state: "planned",
      selectionJson: "[]",
      byName,
      plannedAt: startedAt,
      correlationId: "x-3",
    }),
    drillId: await add("Drill", "l", {
      state: "passed",
      phase: "done",
      trigger: "manual",
      byName,
      startedAt,
      correlationId: "x-4",
    }),
    removalId: await add("Removal", "m", {
      state: "open",
      startedAt,
      lostJson: '[{"name":"keys","usual":20,"left":1}]',
      usualJson: '{"keys":20}',
    }),
  };
}
