import { toErrorCode, toErrorMessage } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Timer } from "#core/kernel/time/timer.ts";
import {
  describeDatabaseFaultPublicly,
  needsAdministrator,
  noTableCode,
  toDatabaseConnectionError,
} from "./faults.ts";
import type { LeaseConnection } from "./lease-connection.ts";

export type Lease = {
  /** The name of this instance in the fence. */
  holder: string;
  /** Resolves while no other instance can be active. Await it before each change outside the database. */
  whenHeld(): Promise<void>;
  /** Why this instance has paused its work, without names. Null: it works. */
  getFault(): string | null;
  /** Resolves when there is a {@link fault}. */
  whenPaused(): Promise<void>;
  /** Changes whenever the connection to the database was interrupted. */
  getConnectionEra(): number;
  /** Runs `work` while the lease is held, and again if an interruption made it fail. It must change nothing. */
  runAcrossOutages<T>(work: () => Promise<T>): Promise<T>;
  /** The same for the start of a transaction. Gives up if that keeps failing although the database responds. */
  beginTransaction<T>(work: () => Promise<T>): Promise<T>;
  /** Ends the process, so that the next active instance starts from what is stored. */
  stopAndReportLeaseLost(reason: string): void;
  /** Lets another instance take over at once. Call it after the last write. */
  release(): Promise<void>;
};

/** The lease expires this long after its last renewal. */
export const leaseLifetimeMs = 6_000;
/** Time for a change that has just started to leave this host. */
const marginMs = 500;
const renewEveryMs = 1_000;
const retryEveryMs = 250;
/** Longer than a failover. A restore must not continue much later, when users have long acted without Snapkeep. */
const pauseMaxMs = 300_000;
/** Longer than a command can block the fence. */
const uselessMs = 60_000;
const uselessFailures = 3;

type Options = {
  url: string;
  holder: string;
  connection: LeaseConnection;
  /** @returns whether this instance has had the fence all the time. */
  renew: () => Promise<boolean>;
  giveBack: () => Promise<unknown>;
  /** When the statement that took the lease was sent. */
  renewedMs: number;
  onLost: (reason: string) => void;
  log: Logger;
  timer: Timer;
};

/** Renews the lease. While that fails, the instance pauses: only the database knows whether it is still the active one. */
export function startRenewingLease(options: Options): Lease {
  const { url, holder, connection, log, timer } = options;
  const ended = new AbortController();
  let { renewedMs } = options;
  let failure: { error: unknown } | null = null;
  let isReleased = false;
  let failing: { sinceMs: number; era: number; times: number } | null = null;
  let waiting: (() => void)[] = [];

  const hasExpired = () => timer.monotonicMs() >= renewedMs + leaseLifetimeMs - marginMs;
  const getFault = () =>
    failure !== null && hasExpired() ? describeDatabaseFaultPublicly(failure.error) : null;

  function wake(): void {
    for (const resume of waiting) resume();
    waiting = [];
  }
  const waitForNextAttempt = () => new Promise<void>((resolve) => waiting.push(resolve));
  async function waitUntil(isTrue: () => boolean): Promise<void> {
    while (!isReleased && !isTrue()) await waitForNextAttempt();
  }
  const whenHeld = () => waitUntil(() => !ended.signal.aborted && failure === null && !hasExpired());

  function stopAndReportLeaseLost(reason: string): void {
    if (ended.signal.aborted) return;
    ended.abort();
    options.onLost(reason);
  }

  async function renewOnce(): Promise<void> {
    const askedMs = timer.monotonicMs();
    try {
      if (!(await options.renew())) return stopAndReportLeaseLost("Another instance has taken over.");
      if (failure !== null) log.info("the database is back, and this instance is still the active one");
      renewedMs = askedMs;
      failure = null;
    } catch (error) {
      if (toErrorCode(error) === noTableCode)
        return stopAndReportLeaseLost("Snapkeep's tables were removed from the database.");
      const reason = toDatabaseConnectionError(url, error).userMessage;
      // A restart reads the settings again, for example a new password.
      if (needsAdministrator(error) && hasExpired()) return stopAndReportLeaseLost(reason);
      if (timer.monotonicMs() - renewedMs >= pauseMaxMs) return stopAndReportLeaseLost(reason);
      if (
        failure === null ||
        describeDatabaseFaultPublicly(failure.error) !== describeDatabaseFaultPublicly(error)
      )
        log.warn({ reason }, "this instance pauses until the database is back");
      failure = { error };
    }
  }

  async function runRenewalLoop(): Promise<void> {
    for (;;) {
      await timer.sleep(failure === null ? renewEveryMs : retryEveryMs, ended.signal).catch(() => undefined);
      if (ended.signal.aborted) return;
      await renewOnce();
      wake();
    }
  }
  const renewalLoop = runRenewalLoop();

  async function runAcrossOutages<T>(work: () => Promise<T>): Promise<T> {
    for (;;) {
      await whenHeld();
      const era = connection.countOpened();
      try {
        return await work();
      } catch (error) {
        const failedMs = timer.monotonicMs();
        await waitUntil(() => renewedMs > failedMs);
        if (connection.countOpened() === era) throw error;
      }
    }
  }

  async function beginTransaction<T>(work: () => Promise<T>): Promise<T> {
    try {
      const result = await runAcrossOutages(work);
      failing = null;
      return result;
    } catch (error) {
      const era = connection.countOpened();
      if (failing?.era !== era) failing = { sinceMs: timer.monotonicMs(), era, times: 0 };
      failing.times += 1;
      if (failing.times >= uselessFailures && timer.monotonicMs() - failing.sinceMs >= uselessMs)
        stopAndReportLeaseLost(`It could not write for a minute: ${toErrorMessage(error)}`);
      throw error;
    }
  }

  return {
    holder,
    whenHeld,
    getFault,
    async whenPaused() {
      while (getFault() === null) await waitForNextAttempt();
    },
    getConnectionEra: connection.countOpened,
    runAcrossOutages,
    beginTransaction,
    stopAndReportLeaseLost,
    async release() {
      ended.abort();
      await renewalLoop;
      await options
        .giveBack()
        .catch((error: unknown) =>
          log.warn({ err: error }, "another instance takes over some seconds later"),
        );
      connection.close();
      isReleased = true;
      wake();
    },
  };
}
