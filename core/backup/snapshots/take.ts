import type { Deletion } from "#core/backup/deletion/index.ts";
import {
  type ConsulClient,
  readAutopilot,
  readLeader,
  readTokenSelf,
  type SnapshotAnswer,
} from "#core/engine/consul/index.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import type { SeenClock } from "#core/kernel/clock.ts";
import { AppError, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { AuditSubject } from "#core/platform/audit/index.ts";
import type { JobEnd, JobQueue } from "#core/platform/jobs/index.ts";
import type { TakeInput } from "./contract.ts";
import type { Delivery } from "./delivery.ts";
import { type FetchDeps, fetchSnapshot } from "./fetch.ts";
import { startHeartbeat } from "./heartbeat.ts";
import { loadProblemColumn } from "./load-problem.ts";
import type { Outcomes } from "./outcomes.ts";
import type { SnapshotRecord, SnapshotStore } from "./store.ts";
import { commitOrRemove } from "./store-archive.ts";
import type { TransferJob } from "./transfer-progress.ts";

export type TakeDeps = FetchDeps & {
  deletion: Pick<Deletion, "removeStray">;
  archives: ArchiveStore;
  store: SnapshotStore;
  clock: SeenClock;
  outcomes: Outcomes;
  log: Logger;
  turns: JobQueue;
};

export type Take = {
  row: SnapshotRecord;
  input: TakeInput;
  subject: AuditSubject;
  /** For the client that requested the archive. undefined: it is only stored. */
  delivery: Delivery | undefined;
};

/** Additional requests are limited to this time, so that a datacenter in trouble doesn't delay its own snapshot. */
const sideQuestionMs = 3_000;

/**
 * Takes a snapshot: requests it from Consul, verifies and stores it. Always saves the result in the row and the audit
 * log.
 */
export async function runTake(deps: TakeDeps, take: Take, job: TransferJob): Promise<void> {
  const { row, subject } = take;
  let startedMs = deps.clock.monotonicMs();
  const elapsedMs = () => Math.round(deps.clock.monotonicMs() - startedMs);
  const keep = async () => {
    const turn = await waitForTurn(deps, row, job);
    // The duration without the waiting time, because it is the estimate for the next snapshot.
    startedMs = deps.clock.monotonicMs();
    const stopBeat = startHeartbeat(deps, job);
    try {
      return await keepSnapshot(deps, { ...take, row: turn.row }, job, elapsedMs);
    } finally {
      await stopBeat();
      turn.end();
    }
  };
  const about = { snapshotId: row.id, cluster: row.clusterName, datacenter: row.datacenter };
  const end = await keep().catch((error: unknown) => {
    const failure = toTakeFailure(error, row.clusterName);
    deps.log.warn({ ...about, code: failure.code, reason: failure.message }, "snapshot failed");
    take.delivery?.fail(failure);
    return deps.outcomes.failed(row, { failure, durationMs: elapsedMs(), subject });
  });
  await job.end(end);
  if (end.outcome === "ok")
    deps.log.info({ ...about, result: end.text, durationMs: elapsedMs() }, "snapshot finished");
}

/** Many parallel snapshots would fill the memory and Consul's disk. The safety snapshot of a restore doesn't wait. */
async function waitForTurn({ turns, store, clock }: TakeDeps, row: SnapshotRecord, job: TransferJob) {
  if (row.source === "safety") return { row, end: () => undefined };
  if (turns.isFree()) return { row, end: await turns.take(job.signal) };
  job.progress.enter("waiting");
  // Saved once and not every second, because each write blocks this process until the disk has it.
  await store.updateIf(row.id, ["taking"], { phase: "waiting" });
  const end = await turns.take(job.signal);
  job.progress.enter("asking");
  try {
    // Consul returns its current state, not that of the time of the request.
    const now = new Date(clock.nowMs());
    const seenAt = new Date(clock.seenMs());
    const begun = { takenAt: now, startedAt: now, seenAt, phase: "asking" } as const;
    return { row: await store.update(row.id, begun), end };
  } catch (error) {
    end();
    throw error;
  }
}

/** @returns the end of the row. The archive is already stored, so a restart would keep it. */
async function keepSnapshot(
  deps: TakeDeps,
  { row, input, subject, delivery }: Take,
  { signal, progress }: TransferJob,
  elapsedMs: () => number,
): Promise<JobEnd> {
  let answered = row;
  let around: ReturnType<typeof askAround> | null = null;
  const { report, inspection, writer, transfer } = await fetchSnapshot(deps, {
    ...input,
    id: row.id,
    store: deps.archives,
    stale: row.mode === "stale",
    token: input.token,
    address: input.address,
    signal,
    delivery,
    onBytes: progress.addBytes,
    onAllRead: () => progress.enter("verifying"),
    onAnswer: async (client, answer) => {
      progress.answered(answer.firstByteMs);
      // Saved immediately, because a restart after a crash needs the headers to finish a complete archive.
      answered = await deps.store.update(row.id, { ...answerColumns(answer), phase: "streaming" });
      around = askAround(deps, client, input, answer.address);
    },
  });
  progress.enter("storing");
  const unknown = { leader: null, consulVersion: null, tokenAccessorId: null };
  const { leader, consulVersion: answeredVersion, tokenAccessorId } = (await around) ?? unknown;
  const consulVersion = answeredVersion ?? inspection?.serverVersions.names[0] ?? null;
  const facts = {
    leader,
    consulVersion,
    tokenAccessorId,
    ...loadProblemColumn(inspection, consulVersion),
    durationMs: elapsedMs(),
    ...transfer,
  };
  await commitOrRemove(deps.deletion, row.id, writer);
  return deps.outcomes.kept(answered, { report, facts, subject });
}

function answerColumns(answer: SnapshotAnswer) {
  return {
    requestLine: answer.requestLine,
    answeredBy: answer.address,
    responseStatus: answer.status,
    responseHeadersJson: JSON.stringify(answer.headers),
    knownLeader: answer.knownLeader,
    lastContactMs: answer.lastContactMs === null ? null : BigInt(answer.lastContactMs),
    firstByteMs: answer.firstByteMs,
  };
}

/** Reads the leader, its version and the token's AccessorID while the archive is being transferred. All can stay unknown. */
async function askAround({ clusters }: TakeDeps, client: ConsulClient, input: TakeInput, address: string) {
  // A restore onto new servers needs the AccessorID, also of a snapshot that was taken without a leader.
  const staleAt = input.mode === "stale" ? address : undefined;
  // A token that was entered for one snapshot must never become the cluster's.
  const readSavedToken = async () =>
    !input.token && (await clusters.get(input.clusterId)).hasToken
      ? readTokenSelf(client, undefined, input.datacenter, staleAt)
      : null;
  const limit = <T>(work: Promise<T>): Promise<T | null> =>
    Promise.race([
      work.catch(() => null),
      new Promise<null>((resolve) => setTimeout(resolve, sideQuestionMs, null).unref()),
    ]);
  const [leader, health, self] = await Promise.all([
    limit(readLeader(client, input.datacenter)),
    limit(readAutopilot(client, input.datacenter, input.token)),
    limit(readSavedToken()),
  ]);
  return {
    leader,
    consulVersion: health?.Servers[0]?.Version ?? null,
    tokenAccessorId: self?.accessorId ?? null,
  };
}

function toTakeFailure(error: unknown, clusterName: string): AppError {
  const failure = toAppError(error);
  if (failure.code !== "internal") return failure;
  return new AppError({
    code: "internal",
    userMessage: `The snapshot of ${clusterName} failed because of an internal error: ${failure.message}. Nothing was stored.`,
    cause: error,
  });
}
