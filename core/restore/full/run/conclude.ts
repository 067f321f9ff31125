import type { SendArchiveOutcome } from "#core/engine/consul/index.ts";
import { settleAllThenThrowIfFailed } from "#core/kernel/concurrency/wait-for-all.ts";
import {
  type FailedRestoreComparison,
  isProvenUnchanged,
  type RestoreComparison,
  type RestoreVerification,
  sleepOrThrowOnAbort,
  verdictDataTexts,
  verifyRestoredData,
} from "#core/restore/verdict/index.ts";
import type { RestoreSample } from "../contract.ts";
import type { LateImpact } from "../preflight/late-impact.ts";
import { toRestoreRow } from "../rows.ts";
import type { RestoreRecord } from "../store.ts";
import type { CheckCounter } from "./check-counter.ts";
import { buildComparisonInput } from "./comparison-input.ts";
import type { RestoreRunDeps, RunningRestore } from "./deps.ts";
import { mergeDoubtsIntoVerdictJson } from "./doubts.ts";
import { endRestore } from "./end.ts";
import { readWorkloadAndTokenImpact } from "./late-impact.ts";
import { createMonitoring } from "./monitoring.ts";
import {
  createNotComparedOutcome,
  createStillUnchangedOutcome,
  isUnanswered,
  mayServersDiffer,
  toComparedOutcome,
  wasAlreadyProvenUnchanged,
} from "./outcome-text.ts";
import {
  countRecordsRemovedByRestore,
  type StoredRemovedCounts,
  summarizeRemovedRecords,
} from "./removed.ts";
import { repairAndStoreSnapshot } from "./repair.ts";
import { createVerificationSnapshotTaker, type FreshSnapshots } from "./sides.ts";
import { recordTokenStep } from "./token-step.ts";
import { fetchDatacenterSample } from "./watch.ts";

/** A leader is usually elected within moments. If not, the comparison shows the problem, too. */
const leaderForMs = 30_000;
const skipHealthCheckCount: CheckCounter = async () => null;

/** The second half of a restore, which also runs after a restart: compare, save the outcome, monitor. */
export function createPostRestoreSteps(deps: RestoreRunDeps) {
  const { store, clusters, clock, log } = deps;
  const watch = createMonitoring(deps, recordSample);

  /** Compares the datacenter, saves the outcome, and monitors the datacenter if it has the restored data. */
  async function verifyEndAndMonitorRestore(restoring: RunningRestore): Promise<void> {
    const { row, steps } = restoring;
    await waitForLeader(restoring);
    const freshSnapshots = createVerificationSnapshotTaker(deps, row);
    const { outcome, tokenAfter } = await verifyRestoreAndRepair(restoring, freshSnapshots).finally(
      freshSnapshots.discard,
    );
    // Before the outcome, so that the restore never looks finished while lookups return dead hosts.
    if (outcome.state === "succeeded")
      await restoring.job.saveWithRetries(() => deps.repairs.queueOpenRepairsRefresh(row.id, tokenAfter));
    if (outcome.state === "unknown")
      await steps.recordSkipped(
        "watch",
        "Snapkeep only monitors a restore after a comparison has confirmed it.",
      );
    await endRestore(deps, restoring, outcome);
    const endedRow = await store.find(row.id);
    if (endedRow?.state === "succeeded")
      await deps
        .announceRestore({
          ...toRestoreRow(endedRow, null, {
            isRolledBack: false,
            reach: null,
            request: (await store.loadApprovals([row.id]))(row.id),
          }),
          removed: summarizeRemovedRecords(endedRow),
        })
        .catch((error: unknown) =>
          log.warn({ err: error, restoreId: row.id }, "restore could not be announced"),
        );
    if (endedRow?.phase === "watching")
      await watch({ ...restoring, row: endedRow, secrets: { ...restoring.secrets, tokenAfter } });
  }

  /** Only informative: if no leader is found, the comparison decides. */
  async function waitForLeader({ row, job: { signal }, secrets, steps }: RunningRestore): Promise<void> {
    const untilMs = clock.monotonicMs() + leaderForMs;
    const work = steps.run("leader", `Waiting for a leader of ${row.datacenter}`, async (setText) => {
      for (;;) {
        const health = await readSample(row, secrets.tokenAfter, skipHealthCheckCount);
        const { problem, leader, leaderName, serversHealthy, serversTotal } = health;
        const servers = serversTotal === null ? "" : `, ${serversHealthy} of ${serversTotal} servers healthy`;
        if (problem === null) return setText(`Leader: ${leaderName ?? leader}${servers}`);
        setText(problem);
        if (clock.monotonicMs() > untilMs) throw new Error(problem);
        await sleepOrThrowOnAbort(500, signal);
      }
    });
    await work.catch(() => signal.throwIfAborted());
  }

  /** @returns also the token for the monitoring. */
  async function verifyRestoreAndRepair(
    restoring: RunningRestore,
    freshSnapshots: FreshSnapshots,
  ): Promise<{ outcome: SendArchiveOutcome; tokenAfter: string | undefined }> {
    const { row, job, secrets, steps } = restoring;
    const question = await buildComparisonInput(deps, restoring, freshSnapshots);
    const { tokens } = question;
    const stepText = "Comparing a new snapshot with the restored one";
    const { result, outcome } = await steps.run("compared", stepText, async (setText) => {
      const { signal } = job;
      const onFirstResult = (examination: RestoreComparison) =>
        flagIfServersMayDiffer(restoring, examination);
      // The stored snapshots are read while Consul writes the new one.
      const [result, lateImpact, removedCounts] = await settleAllThenThrowIfFailed([
        verifyRestoredData(question, { clock, signal, printStep: steps.log, onFirstResult }),
        readWorkloadAndTokenImpact(deps, row, job.progress.safetyOutline),
        countRecordsRemovedByRestore(deps, restoring),
      ]);
      const outcome = await saveComparison(restoring, result, lateImpact, removedCounts);
      setText(outcome.text);
      if (!("problem" in result) && result.tokenAt > 0)
        await steps.log("Consul rejected the first token, so Snapkeep used another one.");
      return { result, outcome };
    });
    const tokenDeps = { store, steps, client: () => clusters.getClient(row.clusterId ?? "") };
    const isPrevious = !("problem" in result) && result.tokenAt === tokens.length;
    const previousToken = isPrevious ? await question.lastToken() : null;
    await recordTokenStep(tokenDeps, { row, secrets, tokens, previousToken }, result).catch(
      (error: unknown) => log.warn({ err: error, restoreId: row.id }, "token status could not be read"),
    );
    const compared = freshSnapshots.getLast();
    if (outcome.state === "succeeded" && compared !== null)
      await repairAndStoreSnapshot(deps, restoring, compared);
    return { outcome, tokenAfter: previousToken ?? secrets.tokenAfter };
  }

  /** Saved at once, because the second comparison can fail, and Snapkeep can stop before it. */
  async function flagIfServersMayDiffer(
    { row, job }: RunningRestore,
    examination: RestoreComparison,
  ): Promise<void> {
    if (mayServersDiffer(row, examination))
      await job.saveWithRetries(() =>
        store.update(row.id, mergeDoubtsIntoVerdictJson(row, { mayServersDiffer: true })),
      );
  }

  async function saveComparison(
    { row, job }: RunningRestore,
    result: RestoreVerification | FailedRestoreComparison,
    lateImpact: LateImpact | undefined,
    removedCounts: StoredRemovedCounts,
  ): Promise<SendArchiveOutcome> {
    if ("problem" in result) {
      const resultText = `could not be compared: ${result.problem}`;
      if (wasAlreadyProvenUnchanged(row)) return createStillUnchangedOutcome(row, resultText);
      if (isUnanswered(row)) await job.saveWithRetries(() => store.update(row.id, { verdict: null }));
      return createNotComparedOutcome(row, result);
    }
    const { verdict, snapshot, safety } = result;
    const isProof = verdict === "snapshot" || isProvenUnchanged(verdict, row.consulStatus);
    if (wasAlreadyProvenUnchanged(row) && !isProof)
      return createStillUnchangedOutcome(row, `has ${verdictDataTexts[verdict]}`);
    const checkedAt = new Date(clock.nowMs());
    const outcome = toComparedOutcome(row, result, checkedAt);
    const removed = outcome.state === "succeeded" ? removedCounts : {};
    const doubt = { mayServersDiffer: mayServersDiffer(row, result) };
    const verdictJson = JSON.stringify({ snapshot, safety, ...doubt, ...lateImpact, ...removed });
    await job.saveWithRetries(() => store.update(row.id, { verdict, verdictJson, checkedAt }));
    return outcome;
  }

  async function readSample(row: RestoreRecord, token: string | undefined, count?: CheckCounter) {
    const client = await clusters.getClient(row.clusterId ?? "");
    return fetchDatacenterSample(client, row.datacenter, token, clock.nowMs(), count);
  }

  /** Checks the datacenter and saves the result for the chart. Returns the result even if saving fails. */
  async function recordSample(
    row: RestoreRecord,
    token: string | undefined,
    count?: CheckCounter,
  ): Promise<RestoreSample> {
    const health = await readSample(row, token, count);
    const { at, raftIndex, leaderName: _, ...rest } = health;
    const index = raftIndex === null ? null : BigInt(raftIndex);
    await store
      .addSample({ restoreId: row.id, at: new Date(at), raftIndex: index, ...rest })
      .catch((error: unknown) =>
        log.warn({ err: error, restoreId: row.id }, "comparison result could not be saved"),
      );
    return health;
  }

  return { verifyEndAndMonitorRestore, watch, recordSample };
}
