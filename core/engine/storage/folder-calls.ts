// A call to a file server that hangs can't be cancelled, and blocks one of the threads that Node also needs for
// archives, passwords and name lookups. So each call to a destination's folder waits here for its turn.

import { realpath } from "node:fs/promises";
import path from "node:path";
import { AppError, isAppError } from "#core/kernel/errors.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";

/** With two, a folder can be read while it flushes a large copy. */
export const callsPerFolder = 2;
/** A quarter of the threads stays free, however many folders hang. Node has four, unless it is started with more. */
const callsTogether = Math.max(1, Math.floor((Number(process.env.UV_THREADPOOL_SIZE) || 4) * 0.75));
const patienceMs = minuteMs;
/** After an abort, a folder that responds can still finish and clean up. */
const afterAbortMs = 2_000;

type Call = {
  folder: string;
  /** Its deadline has passed, and it still blocks its thread. */
  isOverdue: boolean;
  continuesTransfer: boolean;
  start(): void;
  /** Stops waiting for it. */
  giveUp(): void;
};

// The threads belong to the process, so all drivers share these.
const running = new Map<Call, { sinceMs: number }>();
const waiting = new Set<Call>();

const getRunningCalls = (folder: string): Call[] =>
  [...running.keys()].filter((call) => call.folder === folder);

const isUnresponsive = (folder: string): boolean =>
  getRunningCalls(folder).some(({ isOverdue }) => isOverdue);

const describeSilentFolder = (folder: string): string =>
  `${folder} doesn't respond. Check its file server or disk.`;
const describeBlockedFolder = (folder: string): string =>
  `Can't use ${folder}, because too many other folders don't respond.`;

/** The message for a folder that doesn't respond, until its overdue calls have returned. null: no call is overdue. */
export const describeUnresponsiveFolder = (folder: string): string | null =>
  isUnresponsive(path.resolve(folder)) ? describeSilentFolder(folder) : null;

/** Such an error says nothing about the files in the folder. A change that was in progress can still happen. */
export const isNoResponse = (error: unknown): boolean => isAppError(error) && error.reason === "no_response";

const createNoResponseError = (userMessage: string): AppError =>
  new AppError("storage_failed", userMessage, { reason: "no_response", retryable: true });

/** Whether a call has blocked its thread for a second or more. */
export const isAnyFolderBlocked = (): boolean =>
  running.values().some(({ sinceMs }) => performance.now() - sinceMs >= 1_000);

function startQueuedCalls(): void {
  for (const call of waiting) {
    if (running.size >= callsTogether) return;
    if (getRunningCalls(call.folder).length >= callsPerFolder || isUnresponsive(call.folder)) continue;
    waiting.delete(call);
    running.set(call, { sinceMs: performance.now() });
    call.start();
  }
}

async function runAndFreeSlot<T>(call: Call, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } finally {
    running.delete(call);
    startQueuedCalls();
  }
}

type CallOptions<T> = {
  /** For a call that can take long although the folder works. */
  extraMs?: number;
  /**
   * It only fails at its own deadline. Some mounts serve one call at a time, so another call can be overdue merely
   * because it waits for this transfer's flush.
   */
  continuesTransfer?: boolean;
  /** Gets a result that nobody waits for anymore. */
  onLate?: (result: T) => void;
  /** It keeps its place in the queue when nobody waits for it anymore. */
  mustRun?: boolean;
};

export type FolderCalls = ReturnType<typeof createFolderCallLimiter>;

/** The work that these functions get must make one call to the file system at a time, and no synchronous one. */
export function createFolderCallLimiter(root: string, signal?: AbortSignal) {
  const folder = path.resolve(root);

  /** @throws AppError for which `isNoResponse` is true, after a minute. New work fails at once while the folder doesn't respond. */
  const run = <T>(
    work: () => Promise<T>,
    { extraMs = 0, continuesTransfer = false, onLate, mustRun }: CallOptions<T> = {},
  ) =>
    new Promise<T>((resolve, reject) => {
      let isLate = false;
      let abortTimer: NodeJS.Timeout | undefined;
      const deadline = setTimeout(() => {
        call.giveUp();
        if (!running.has(call)) return;
        call.isOverdue = true;
        for (const other of [...running.keys(), ...waiting])
          if (other.folder === folder && !other.continuesTransfer) other.giveUp();
      }, patienceMs + extraMs).unref();
      const call: Call = {
        folder,
        isOverdue: false,
        continuesTransfer,
        start() {
          deadline.refresh();
          runAndFreeSlot(call, work)
            .then((result) => (isLate ? onLate?.(result) : resolve(result)), reject)
            .finally(clearTimersAndListener);
        },
        giveUp() {
          isLate = true;
          if (!mustRun && waiting.delete(call)) clearTimersAndListener();
          reject(
            createNoResponseError(
              getRunningCalls(folder).length > 0 ? describeSilentFolder(root) : describeBlockedFolder(root),
            ),
          );
        },
      };
      function onAbort(): void {
        abortTimer = setTimeout(call.giveUp, afterAbortMs);
      }
      function clearTimersAndListener(): void {
        clearTimeout(deadline);
        clearTimeout(abortTimer);
        signal?.removeEventListener("abort", onAbort);
      }
      if (signal?.aborted) onAbort();
      else signal?.addEventListener("abort", onAbort);
      waiting.add(call);
      if (isUnresponsive(folder) && !continuesTransfer) call.giveUp();
      else startQueuedCalls();
    });

  return {
    run,
    /** Runs the work now, or whenever the folder responds again. Never fails, and doesn't wait for a silent folder. */
    cleanUp: (work: () => Promise<void>): Promise<void> =>
      run(work, { mustRun: true }).catch(() => undefined),
  };
}

/**
 * Follows the links in a folder's path. A missing folder stays as written.
 * @throws AppError if it doesn't respond.
 */
export function resolveRealFolder(folder: string, signal?: AbortSignal): Promise<string> {
  return createFolderCallLimiter(folder, signal).run(() =>
    realpath(folder).catch(() => path.resolve(folder)),
  );
}
