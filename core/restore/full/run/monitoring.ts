import { readLeader } from "#core/engine/consul/index.ts";
import { createConflictError, isAppError, nullIfExpected } from "#core/kernel/errors.ts";
import { otherServersText } from "#core/platform/clusters/names.ts";
import type { RestoreSample } from "../contract.ts";
import { otherConsulText, wereClusterAddressesReplaced } from "../other-consul.ts";
import { formatPreflightDuration } from "../preflight/check-result.ts";
import { areOtherServersAnswering } from "../same-servers.ts";
import type { RestoreRecord } from "../store.ts";
import { type CheckCounter, createCachedHealthCheckCounter } from "./check-counter.ts";
import type { RestoreProgress, RestoreRunDeps, RunningRestore } from "./deps.ts";
import { describeSampleState, monitorRestoredDatacenter } from "./watch.ts";

type RecordSample = (
  row: RestoreRecord,
  token: string | undefined,
  count: CheckCounter,
) => Promise<RestoreSample>;

/** Monitors a datacenter until the time is over, a user ends it, or another restore starts there. */
export function createMonitoring(deps: RestoreRunDeps, recordSample: RecordSample) {
  const { store, clusters, clock, log } = deps;

  /** Why the cluster no longer leads to the restored datacenter, or null. */
  async function findOutOfReachReason(row: RestoreRecord, token: string | undefined): Promise<string | null> {
    if (row.clusterId !== null && !(await clusters.exists(row.clusterId)))
      return "The cluster was removed from Snapkeep.";
    if (await wereClusterAddressesReplaced(clusters, row)) return `${otherConsulText}.`;
    // Without a leader, Consul holds the request for its servers back, and the outage would be recorded late.
    const client = await clusters.getClient(row.clusterId ?? "");
    const leader = await readLeader(client, row.datacenter).catch(nullIfExpected);
    return leader !== null && (await areOtherServersAnswering(deps, row, token)) ? otherServersText : null;
  }

  return async function monitorDatacenter({ row, job, secrets, steps }: RunningRestore): Promise<void> {
    const { watching } = job.progress;
    // Uses the monotonic clock, so that setting the clock back doesn't extend the monitoring by days.
    const remainingMs = (row.watchUntil?.getTime() ?? 0) - clock.nowMs();
    const forMs = Math.max(0, Math.min(deps.watchMs, remainingMs));
    const endStep = await steps.beginOrResume("watch");
    const count = createCachedHealthCheckCounter(clock);
    const lastSample = await monitorRestoredDatacenter({
      takeSample: async () => {
        const reason = await findOutOfReachReason(row, secrets.tokenAfter);
        if (reason !== null) {
          watching.abort(createConflictError(reason));
          return null;
        }
        const sample = await recordSample(row, secrets.tokenAfter, count);
        if (sample.problem === null) await deps.repairs.queueOpenRepairsRefresh(row.id, secrets.tokenAfter);
        return sample;
      },
      onFailure: (error) => log.warn({ err: error, restoreId: row.id }, "monitoring check failed"),
      log: steps.log,
      clock,
      forMs,
      signal: AbortSignal.any([watching.signal, job.signal]),
    });
    // If Snapkeep is stopping, its next start continues the monitoring.
    if (job.signal.aborted) return;
    const at = new Date(clock.nowMs());
    const watchedMs = at.getTime() - (row.finishedAt ?? at).getTime();
    if (lastSample === null)
      await endStep("skipped", `Monitoring was not possible.${describeEarlyEnd(job.progress)}`);
    else
      await endStep(
        "done",
        `${formatPreflightDuration(Math.max(0, watchedMs))}: ${describeSampleState(lastSample)}.${describeEarlyEnd(job.progress)}`,
      );
    await job.saveWithRetries(() => store.update(row.id, { phase: "done", watchEndedAt: at, runner: null }));
    job.progress.phase = "done";
  };
}

/** Why the monitoring ended early. Empty if it ran for its full time. */
function describeEarlyEnd({ watching: { signal } }: RestoreProgress): string {
  if (!signal.aborted) return "";
  return isAppError(signal.reason) ? ` ${signal.reason.userMessage}` : " Ended manually.";
}
