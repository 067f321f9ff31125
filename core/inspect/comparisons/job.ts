import type { OnOutline, SnapshotService, StoredArchive } from "#core/backup/snapshots/index.ts";
import { type ConsulPrimary, readPrimaryIfSecondary } from "#core/engine/consul/index.ts";
import type { RemovableStore } from "#core/engine/storage/index.ts";
import { extractServers, type RaftServers } from "#core/kernel/consul/consul-servers.ts";
import { isAppError, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { AuditSubject } from "#core/platform/audit/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { RunningJob } from "#core/platform/jobs/index.ts";
import type { StartComparisonInput } from "./contract.ts";
import { createDifferencesReader } from "./differences-file.ts";
import type { ComparisonEntry } from "./register.ts";
import { runComparison } from "./run.ts";
import { createValueWindow } from "./value-window.ts";

export type ComparisonJobDeps = {
  snapshots: SnapshotService;
  clusters: ClusterService;
  log: Logger;
  /** Only for the temporary snapshots of live sides. */
  live: RemovableStore;
  /** For the differences. */
  results: RemovableStore;
};
export type LiveComparisonOptions = {
  /** Replaces the cluster's token. */
  token?: string;
  onOutline?: OnOutline;
  /** Gets the servers that wrote the snapshot of a live side. */
  onServers?: (servers: RaftServers) => void;
  /** Asked once both archives are there. If true, they are only compared when someone opens the comparison. */
  canWait?: () => boolean;
};
type ComparisonRequest = LiveComparisonOptions & { input: StartComparisonInput };

/** Gets both sides, taking a snapshot of a live one, and compares them. */
export function createComparisonJob({ snapshots, clusters, log, live, results }: ComparisonJobDeps) {
  async function findArchiveOrTakeSnapshot(
    { progress: entry, signal }: RunningJob<ComparisonEntry>,
    side: "a" | "b",
    { input, token, onOutline, onServers }: ComparisonRequest,
  ): Promise<StoredArchive> {
    const sideInput = input[side];
    if ("snapshotId" in sideInput) return snapshots.findStoredArchive(sideInput.snapshotId);
    entry.phase = "taking";
    const id = `live-${entry.id.slice(2)}${side}`;
    entry.liveIds.push(id);
    const onBytes = () => undefined;
    const temporarySnapshot = await snapshots.takeTemporary({
      ...sideInput,
      id,
      token,
      store: live,
      signal,
      onBytes,
      onOutline,
    });
    const { report, takenAtMs } = temporarySnapshot;
    onServers?.(extractServers(report.meta));
    entry[side] = {
      ...entry[side],
      takenAt: new Date(takenAtMs).toISOString(),
      raftIndex: report.meta?.index ?? null,
      archiveBytes: report.archiveBytes,
      state: "verified",
    };
    return { id, store: live, stateSha256: report.digests.stateSha256 ?? "" };
  }

  /**
   * The primary datacenter of the live side. null if both sides are snapshots: replicated changes then count like all
   * others.
   */
  async function fetchLivePrimary({ a, b }: ComparisonRequest["input"]): Promise<ConsulPrimary | null> {
    const side = "clusterId" in a ? a : b;
    if (!("clusterId" in side)) return null;
    const client = await clusters.getClient(side.clusterId);
    return readPrimaryIfSecondary(client, side.datacenter).catch((error: unknown) => {
      log.warn({ err: error, datacenter: side.datacenter }, "the primary datacenter could not be read");
      return null;
    });
  }

  async function compare(job: RunningJob<ComparisonEntry>, request: ComparisonRequest): Promise<string> {
    const { progress: entry, signal } = job;
    entry.archives ??= [
      await findArchiveOrTakeSnapshot(job, "a", request),
      await findArchiveOrTakeSnapshot(job, "b", request),
    ];
    if (request.canWait?.()) {
      entry.isPostponed = true;
      return "not compared yet";
    }
    const [a, b] = entry.archives;
    entry.phase = "comparing";
    entry.bytesDone = 0;
    entry.bytesTotal = (await a.store.stat(a.id))?.bytes ?? 0;
    entry.bytesTotal += (await b.store.stat(b.id))?.bytes ?? 0;
    const onBytes = (bytes: number) => {
      entry.bytesDone += bytes;
    };
    const sides = [a, b] as const;
    const primary = await fetchLivePrimary(request.input);
    const work = { id: entry.id, sides, primary, results, signal, onBytes };
    const { summary, sections } = await runComparison(work);
    entry.sections = sections;
    entry.summary = summary;
    const { readLinesAroundKey } = createDifferencesReader(results, entry.id, sections);
    entry.valueWindow = createValueWindow(sides, readLinesAroundKey);
    const { added, changed, removed } = summary.total;
    return `${added} added, ${changed} changed, ${removed} removed`;
  }

  /** @param subject null: the comparison has no audit entry of its own. */
  return async function run(
    job: RunningJob<ComparisonEntry>,
    request: ComparisonRequest,
    subject: AuditSubject | null,
  ): Promise<void> {
    const { id, progress: entry } = job;
    const { failure, ...end } = await compare(job, request).then(
      (text) => ({ outcome: "ok" as const, text, failure: null }),
      async (error: unknown) => {
        log.warn({ comparisonId: id, err: error }, "a comparison failed");
        if (isAppError(error, "archive_invalid"))
          for (const side of [request.input.a, request.input.b])
            if ("snapshotId" in side) await snapshots.recheckArchive(side.snapshotId);
        const failure = toAppError(error);
        return { outcome: "failed" as const, text: failure.userMessage, failure };
      },
    );
    entry.state = end.outcome === "ok" ? "ready" : "failed";
    entry.failure = failure;
    if (subject !== null) await job.end({ subject, ...end });
    entry.phase = "done";
  };
}
