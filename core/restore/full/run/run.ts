import type { SendArchiveOutcome } from "#core/engine/consul/index.ts";
import { assertSafetyOfSameServers, assertSameServersAnswer } from "../same-servers.ts";
import type { RestoreRecord } from "../store.ts";
import { createPostRestoreSteps } from "./conclude.ts";
import type { RestoreRunDeps, RunningRestore } from "./deps.ts";
import { endRestore } from "./end.ts";
import {
  assertQuickChecksPass,
  assertRevokedTokensWereAccepted,
  assertSafetySnapshotVerified,
  assertServersCanLoad,
} from "./final-checks.ts";
import { toFailedRunOutcome } from "./outcome-text.ts";
import { createResume } from "./resume.ts";
import { takeRestoreSafetySnapshot } from "./safety.ts";
import { sendRestoreArchive, verifyArchiveInAdvance } from "./send.ts";

/** Runs a restore: check, safety snapshot, send, compare, monitor. Always writes the outcome to the row. */
export function createRestoreRun(
  deps: RestoreRunDeps,
  endEarlierMonitoring: (row: RestoreRecord) => Promise<void>,
) {
  const { store, clock } = deps;
  const conclusion = createPostRestoreSteps(deps);

  async function run(restoring: RunningRestore): Promise<void> {
    const { row, job, steps } = restoring;
    const outcome = await takeSafetySnapshotAndRestore(restoring).catch((error: unknown) =>
      toFailedRunOutcome(error, job.progress.firstByteSent, job.signal.aborted),
    );
    if (outcome.state !== "succeeded" && outcome.state !== "unknown")
      return endRestore(deps, restoring, outcome);
    await saveResponse(restoring, outcome);
    await steps.log(outcome.text);
    if (outcome.state === "succeeded") await steps.recordDone("applied", "");
    job.progress.phase = "comparing";
    const currentRow = await job.saveWithRetries(() => store.find(row.id));
    await conclusion.verifyEndAndMonitorRestore({ ...restoring, row: currentRow ?? row });
  }

  async function takeSafetySnapshotAndRestore(restoring: RunningRestore): Promise<SendArchiveOutcome> {
    const { row, job, secrets, steps } = restoring;
    // Asked first, so that another cluster's data doesn't end up in this history as a safety snapshot.
    await assertSameServersAnswer(deps, row, secrets.token);
    await assertQuickChecksPass(deps, restoring);
    const authMethodNames = await deps.saveAuthMethods(row, secrets.token);
    if (authMethodNames.length > 0)
      await steps.log(`Auth methods saved with the safety snapshot: ${authMethodNames.join(", ")}`);
    const abortVerification = new AbortController();
    const [checkedVersion, sample] = await Promise.all([
      verifyArchiveInAdvance(deps, row.snapshotId, AbortSignal.any([job.signal, abortVerification.signal])),
      // Without a safety snapshot, the raft index must be read as late as possible.
      row.withoutSafetyReason === null ? conclusion.recordSample(row, secrets.token) : null,
      takeRestoreSafetySnapshot(deps, restoring),
    ]).finally(() => abortVerification.abort());
    job.signal.throwIfAborted();
    await assertSafetyOfSameServers(deps, row);
    await assertServersCanLoad(deps, restoring);
    await assertRevokedTokensWereAccepted(deps, restoring);
    job.progress.phase = "sending";
    if (sample === null)
      await saveLiveIndexIfNoSafetySnapshot(row.id, await conclusion.recordSample(row, secrets.token));
    await assertSafetySnapshotVerified(deps, row.id);
    await endEarlierMonitoring(row);
    return sendRestoreArchive(deps, restoring, checkedVersion);
  }

  /** Without a safety snapshot, the servers' own index must show which records were written later. */
  async function saveLiveIndexIfNoSafetySnapshot(
    id: RestoreRecord["id"],
    { raftIndex }: { raftIndex: number | null },
  ): Promise<void> {
    const row = await store.find(id);
    if (raftIndex === null || row === null || row.safetySnapshotId !== null) return;
    await store.update(id, { liveIndex: BigInt(raftIndex) });
  }

  /** Saves Consul's response before the comparison starts, so that it survives a crash. */
  async function saveResponse({ row, job }: RunningRestore, outcome: SendArchiveOutcome): Promise<void> {
    const isAnswered = outcome.state === "succeeded";
    const now = new Date(clock.nowMs());
    const data = {
      phase: "comparing",
      state: isAnswered ? "running" : "interrupted",
      bytesSent: BigInt(job.progress.bytesSent),
      consulStatus: outcome.consulStatus,
      cutBy: outcome.cutBy ?? null,
      outcomeText: outcome.text,
      ...(isAnswered ? { answeredAt: now } : { interruptedAt: now }),
    } as const;
    await job.saveWithRetries(() => store.update(row.id, data));
  }

  return {
    run,
    conclude: conclusion.verifyEndAndMonitorRestore,
    watch: conclusion.watch,
    resume: createResume(deps, conclusion),
  };
}
