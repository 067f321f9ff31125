import { AppError } from "../errors.ts";

/** How many can run at once: for one user including their API tokens, and for all users together. */
type Limit = { each: number; all: number; words: string };

/**
 * The shared resources that operations use while they run. Restores have their own limit, so that read-only
 * users can't exhaust it.
 */
export const concurrencyLimits = {
  /** Reads the contents of a snapshot. If its index is missing, this reads the whole archive. */
  contents: { each: 20, all: 100, words: "requests for snapshot contents" },
  /** Reads two whole archives. */
  comparison: { each: 3, all: 6, words: "comparisons" },
  preview: { each: 3, all: 12, words: "previews" },
  /** Applies the retention rules of all datacenters to the next day. */
  outlook: { each: 10, all: 40, words: "retention forecasts" },
  snapshot: { each: 200, all: 500, words: "snapshots" },
  /** Reads an archive to write all or parts of it into a datacenter. */
  restore: { each: 10, all: 20, words: "restores, preflights and plans" },
  /** Replaces every other resource for the folder role except snapshots, so that teams can't exhaust those of other roles. */
  folderRole: { each: 5, all: 20, words: "requests with the folder role" },
  /** Downloads an archive that only a destination has. */
  fetch: { each: 5, all: 20, words: "downloads from destinations" },
  /** Sends or receives data for as long as the client takes. */
  transfer: { each: 10, all: 50, words: "downloads and uploads" },
  /** A connection that notifies open pages of changes. A browser has one for all its tabs. */
  events: { each: 10, all: 500, words: "browsers with open pages" },
  /** Waits for another server's response. */
  answer: { each: 10, all: 40, words: "requests that wait for another server" },
  auditLog: { each: 2, all: 4, words: "audit log checks" },
} satisfies Record<string, Limit>;
export type LimitedResource = keyof typeof concurrencyLimits;

const retryAfterS = 5;

export type ConcurrencyLimiter = ReturnType<typeof createConcurrencyLimiter>;

/** Counts the operations in progress and rejects those above the limit. */
export function createConcurrencyLimiter() {
  const counts = new Map<string, number>();
  const add = (key: string, more: number): void => {
    const now = (counts.get(key) ?? 0) + more;
    if (now === 0) counts.delete(key);
    else counts.set(key, now);
  };

  return {
    /**
     * @param callerId null: Snapkeep itself, which has its own limits.
     * @returns a function that releases the slot. Further calls do nothing.
     * @throws AppError `rate_limited` with a message for the user.
     */
    acquireSlot(load: LimitedResource, callerId: string | null): () => void {
      if (callerId === null) return () => undefined;
      const { each, all, words }: Limit = concurrencyLimits[load];
      const callerKey = `${load} ${callerId}`;
      const isOwn = (counts.get(callerKey) ?? 0) >= each;
      if (isOwn || (counts.get(load) ?? 0) >= all) {
        const reason = isOwn
          ? `You already have ${each} ${words} in progress.`
          : `Snapkeep already has ${all} ${words} in progress.`;
        throw new AppError("rate_limited", `${reason} Try again when one of them has finished.`, {
          retryable: true,
          retryAfterS,
        });
      }
      const keys = [callerKey, load];
      for (const key of keys) add(key, 1);
      return () => {
        for (const key of keys.splice(0)) add(key, -1);
      };
    },
  };
}
