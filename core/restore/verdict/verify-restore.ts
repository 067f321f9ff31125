import {
  type ConsulPrimary,
  deniedAfterRestoreMs,
  estimateMaxApplyMs,
  replicatedAfterRestoreMs,
} from "#core/engine/consul/index.ts";
import { deferAsync } from "#core/kernel/disposal.ts";
import { AppError, isAppError, nullIfExpected } from "#core/kernel/errors.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { Timer } from "#core/kernel/time/timer.ts";
import { compareRestoreSides, type RestoreComparison, type RestoreComparisonSides } from "./compare.ts";
import { verdictDataTexts } from "./proof-text.ts";
import {
  type FailedRestoreComparison,
  retryComparisonUntil,
  sleepOrThrowOnAbort,
} from "./retry-comparison.ts";

/** Gives up if the datacenter can't be read for this long. A large one gets more time. */
const examineForMs = 10 * 60_000;
/** A token that expires between the new snapshot and the comparison counts as expired. */
const endsSoonMs = 60_000;

/** A temporary snapshot of the target for one comparison. */
type TemporarySnapshot = {
  /** @throws AppError `consul_denied`: the next token is tried. */
  take: (token: string | undefined, signal: AbortSignal) => Promise<unknown>;
  open: () => Promise<AsyncIterable<Buffer>>;
  /** Called after each comparison. Without it, `take` replaces the snapshot, and the caller gets the last one. */
  remove?: () => Promise<unknown>;
};

export type RestoreVerificationInput = RestoreComparisonSides & {
  fresh: TemporarySnapshot;
  /** Reads from Consul which datacenter replicates ACLs and config entries to the target. */
  readPrimary: () => Promise<ConsulPrimary | null>;
  /** Tried in this order while Consul denies access. undefined is the configured token. */
  tokens: readonly (string | undefined)[];
  /**
   * Only called if Consul has denied all `tokens`. If it works, `tokenAt` is `tokens.length`. null: there is no further
   * token.
   */
  lastToken?: () => Promise<string | null>;
  /**
   * The unpacked size of the restored state. Consul must apply it, and a datacenter of that size takes longer to read.
   */
  stateBytes: number;
  /**
   * How long Consul may still be applying a small archive without a 200. null: no second comparison, because the caller
   * compares again later.
   */
  settleMs: number | null;
  inProcess?: boolean;
};

type RestoreVerificationDeps = {
  clock: Clock;
  signal: AbortSignal;
  printStep: (text: string) => Promise<void>;
  /** Gets a result that still needs a second comparison, to save what that one may no longer see. */
  onFirstResult?: (examination: RestoreComparison) => Promise<void>;
  sleep?: Timer["sleep"];
};

export type RestoreVerification = RestoreComparison & {
  /** Which of the tokens worked. */
  tokenAt: number;
};

/**
 * Finds out which data the target has after a restore. If Consul didn't respond with 200, only a second comparison
 * proves that nothing was replaced.
 */
export async function verifyRestoredData(
  question: RestoreVerificationInput,
  deps: RestoreVerificationDeps,
): Promise<RestoreVerification | FailedRestoreComparison> {
  const { clock, signal, printStep, sleep } = deps;
  // A large datacenter takes longer to fetch and compare.
  const forMs = estimateMaxApplyMs(examineForMs, question.stateBytes);
  const untilMs = clock.monotonicMs() + forMs;
  const compareWithRetries = (pausedMs = 0) =>
    retryComparisonUntil((limited) => takeSnapshotAndCompare(question, clock, limited), {
      nowMs: clock.monotonicMs,
      untilMs: untilMs + pausedMs,
      readDeniedForMs: async () =>
        (await fetchPrimaryOrNull(question))?.acls === "tokens"
          ? replicatedAfterRestoreMs
          : deniedAfterRestoreMs,
      signal,
      sleep,
      onRetry: (problem) =>
        printStep(
          `${ensureFullStop(problem)} Retrying… Snapkeep tries for up to ${Math.round(forMs / 60_000)} min.`,
        ),
    });
  const first = await compareWithRetries();
  if ("problem" in first || question.isAnswered || first.verdict === "snapshot") return first;
  if (question.settleMs === null) return first;
  await deps.onFirstResult?.(first);
  // Consul may have received the whole archive and still be reading it. It would then replace the data a moment later.
  const settleMs = estimateMaxApplyMs(question.settleMs, question.stateBytes);
  const seconds = Math.round(settleMs / 1_000);
  await printStep(
    `The datacenter currently has ${verdictDataTexts[first.verdict]}. Checking again in ${seconds} s…`,
  );
  await sleepOrThrowOnAbort(settleMs, signal, sleep);
  const second = await compareWithRetries(settleMs);
  // The previous leader may be back by now. Its data says nothing about the other servers.
  return first.isMissingOnNewLeader ? { ...second, isMissingOnNewLeader: true } : second;
}

/** Also null if Consul doesn't respond. The target then counts as the owner of all its records. */
const fetchPrimaryOrNull = (question: RestoreVerificationInput): Promise<ConsulPrimary | null> =>
  question.readPrimary().catch(nullIfExpected);

/** One comparison, without retries. @throws AppError if Consul or an archive can't be read. */
export async function takeSnapshotAndCompare(
  question: RestoreVerificationInput,
  clock: Clock,
  signal: AbortSignal,
): Promise<RestoreVerification> {
  const { fresh, inProcess } = question;
  await using _fresh = deferAsync(() => fresh.remove?.());
  const tokenAt = await takeWithFirstWorkingToken(question, signal);
  const endsBeforeMs = clock.nowMs() + endsSoonMs;
  const options = { endsBeforeMs, primary: await fetchPrimaryOrNull(question), signal, inProcess };
  return { ...(await compareRestoreSides(fresh.open, question, options)), tokenAt };
}

/** @returns the index of the token that worked. */
async function takeWithFirstWorkingToken(
  { fresh, tokens, lastToken }: RestoreVerificationInput,
  signal: AbortSignal,
): Promise<number> {
  let denialError: unknown = null;
  for (const [at, token] of tokens.entries()) {
    try {
      await fresh.take(token, signal);
      return at;
    } catch (error) {
      if (!isAppError(error, "consul_denied")) throw error;
      denialError = error;
    }
  }
  const previousToken = (await lastToken?.()) ?? null;
  if (previousToken !== null) return fresh.take(previousToken, signal).then(() => tokens.length);
  throw denialError ?? new AppError("consul_denied", "No ACL token is available for the comparison.");
}
