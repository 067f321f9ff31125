import type { DeletionService } from "#core/backup/deletion/index.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import { AppError, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { AuditSubject } from "#core/platform/audit/index.ts";
import type { JobEnd, Turn } from "#core/platform/jobs/index.ts";
import type { TakeInput } from "../contract.ts";
import type { Delivery } from "../downloading/delivery.ts";
import type { SnapshotRecord } from "../store.ts";
import { startSavingProgress } from "../storing/heartbeat.ts";
import type { SnapshotOutcomes } from "../storing/outcomes.ts";
import { commitOrRemove, type OnOutline } from "../storing/store-archive.ts";
import type { TransferJob } from "../storing/transfer-progress.ts";
import { readClusterFacts, readMissingAuthMethods, toAnswerColumns, toAnswerFacts } from "./answer-facts.ts";
import { type FetchDeps, fetchSnapshot } from "./fetch.ts";
import { markIfBehind } from "./lagging-follower.ts";
import { nameEarlierLeaders } from "./leader-names.ts";
import { type TurnDeps, takeInTurn } from "./take-turn.ts";
import { linkOrCopyTemporarySnapshot, type TemporaryToKeep } from "./temporary.ts";

export type TakeDeps = FetchDeps &
  TurnDeps & {
    deletion: Pick<DeletionService, "removeUnlistedArchive">;
    archives: ArchiveStore;
    outcomes: SnapshotOutcomes;
    log: Logger;
    /** A follower that has a leader has given a snapshot with a lower index than the previous good one. */
    onBehind: (dc: Datacenter) => Promise<void>;
  };

export type Take = {
  row: SnapshotRecord;
  input: TakeInput;
  subject: AuditSubject;
  /** For the client that requested the archive. undefined: it is only stored. */
  delivery: Delivery | undefined;
  onOutline: OnOutline | undefined;
  /** Set if Consul has already sent the archive. */
  temporary: TemporaryToKeep | undefined;
  /** The previous snapshot of the datacenter. */
  before: Pick<SnapshotRecord, "leaderName" | "missingAuthMethods"> | null;
};

/**
 * Takes a snapshot: requests it from Consul, verifies and stores it. Always saves the result in the row and the audit
 * log.
 */
export async function runSnapshotJob(deps: TakeDeps, take: Take, job: TransferJob): Promise<void> {
  const { row, subject } = take;
  let startedMs = deps.clock.monotonicMs();
  const measureElapsedMs = () => Math.round(deps.clock.monotonicMs() - startedMs);
  const takeAndStore = async () => {
    if (take.temporary !== undefined) return storeTemporary(deps, take, take.temporary, job);
    return takeInTurn(deps, take, job, (startedRow, turn) => {
      // The duration without the waiting time, because it is the estimate for the next snapshot.
      startedMs = deps.clock.monotonicMs();
      const stopHeartbeat = startSavingProgress(deps, job);
      return fetchAndStore(deps, { ...take, row: startedRow, turn }, job, measureElapsedMs).finally(
        stopHeartbeat,
      );
    });
  };
  const logFields = { snapshotId: row.id, cluster: row.clusterName, datacenter: row.datacenter };
  const end = await takeAndStore().catch((error: unknown) => {
    const failure = toSnapshotFailure(error, row.clusterName);
    deps.log.warn({ ...logFields, code: failure.code, reason: failure.message }, "snapshot failed");
    take.delivery?.fail(failure);
    return deps.outcomes.buildFailedEnd(row, { failure, durationMs: measureElapsedMs(), subject });
  });
  await job.end(end);
  if (end.outcome === "ok")
    deps.log.info({ ...logFields, result: end.text, durationMs: measureElapsedMs() }, "snapshot finished");
  if (end.outcome === "ok" && row.mode === "stale")
    await reportIfBehind(deps, take).catch((error: unknown) =>
      deps.log.warn({ ...logFields, err: error }, "consistent snapshot could not be started"),
    );
}

async function reportIfBehind(
  deps: TakeDeps,
  { row, input: { clusterId, datacenter } }: Take,
): Promise<void> {
  const stored = await deps.store.find(row.id);
  if (stored?.knownLeader && stored.behindIndex !== null) await deps.onBehind({ clusterId, datacenter });
}

/**
 * Downloads, verifies and commits the archive.
 * @returns the job's end, which the caller saves. If Snapkeep is killed before that, the next start keeps the archive.
 */
async function fetchAndStore(
  deps: TakeDeps,
  { row, input, subject, delivery, onOutline, before, turn }: Take & { turn: Turn },
  { signal, progress }: TransferJob,
  elapsedMs: () => number,
): Promise<JobEnd> {
  let rowWithHeaders = row;
  let clusterFacts: ReturnType<typeof readClusterFacts> | null = null;
  const { report, inspection, writer, transfer } = await fetchSnapshot(deps, {
    ...input,
    id: row.id,
    store: deps.archives,
    stale: row.mode === "stale",
    token: input.token,
    address: input.address,
    signal,
    turn,
    delivery,
    onOutline,
    onBytes: progress.addBytes,
    onAllRead: () => progress.setPhase("verifying"),
    onAnswer: async (client, answer) => {
      progress.markFirstByte(answer.firstByteMs);
      // Saved immediately, because a restart after a crash needs the headers to finish a complete archive.
      rowWithHeaders = await deps.store.update(row.id, { ...toAnswerColumns(answer), phase: "streaming" });
      clusterFacts = readClusterFacts(deps, client, input, answer.address);
    },
  });
  progress.setPhase("storing");
  const facts = toAnswerFacts(await clusterFacts, { inspection, transfer }, elapsedMs());
  facts.missingAuthMethods = await readMissingAuthMethods(deps, input, {
    inspection,
    consulVersion: facts.consulVersion,
    previousCount: before?.missingAuthMethods ?? null,
  });
  // Before the commit, because a restart after a crash judges a complete archive by its row.
  rowWithHeaders = await markIfBehind(deps.store, rowWithHeaders, input, report).catch(
    async (error: unknown) => {
      await writer.abort();
      throw error;
    },
  );
  await commitOrRemove(deps.deletion, row.id, writer);
  if (before?.leaderName === null)
    await nameEarlierLeaders(deps.store, row, inspection?.servers ?? []).catch((error: unknown) =>
      deps.log.warn({ err: error }, "leaders of earlier snapshots could not be named"),
    );
  return deps.outcomes.buildStoredEnd(rowWithHeaders, { report, facts, subject });
}

async function storeTemporary(
  deps: TakeDeps,
  { row, input, subject, before }: Take,
  temporary: TemporaryToKeep,
  { signal, progress }: TransferJob,
): Promise<JobEnd> {
  const { answer, report, durationMs } = temporary;
  progress.setPhase("storing");
  const rowWithHeaders = await deps.store.update(row.id, { ...toAnswerColumns(answer), phase: "storing" });
  const clusterFacts = await readClusterFacts(
    deps,
    await deps.clusters.getClient(input.clusterId),
    input,
    answer.address,
  );
  const tokenAccessorId = clusterFacts.tokenAccessorId ?? temporary.previousAccessorId;
  const facts = toAnswerFacts({ ...clusterFacts, tokenAccessorId }, temporary, durationMs);
  facts.missingAuthMethods = await readMissingAuthMethods(deps, input, {
    inspection: temporary.inspection,
    consulVersion: facts.consulVersion,
    previousCount: before?.missingAuthMethods ?? null,
  });
  await commitOrRemove(
    deps.deletion,
    row.id,
    await linkOrCopyTemporarySnapshot(temporary, deps.archives, row.id, signal),
  );
  return deps.outcomes.buildStoredEnd(rowWithHeaders, { report, facts, subject });
}

function toSnapshotFailure(error: unknown, clusterName: string): AppError {
  const failure = toAppError(error);
  if (failure.code !== "internal") return failure;
  return new AppError(
    "internal",
    `The snapshot of ${clusterName} failed because of an internal error: ${failure.message}. Nothing was stored.`,
    { cause: error },
  );
}
