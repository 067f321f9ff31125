import type { Clock } from "#core/kernel/time/clock.ts";
import { toClientNetwork } from "#core/platform/access/index.ts";

const windowMs = 5 * 60_000;
/** More than the rate limit for sign-ins allows in that time. */
const rowsPerWindow = 100;
const networksMax = 20_000;

/**
 * Limits the entries for rejected requests per network, because unauthenticated callers could fill the audit log, which
 * can't be cleaned. The last entry says that more followed.
 */
export function createRefusalEntryLimiter(clock: Clock) {
  const networks = new Map<string, { sinceMs: number; rows: number }>();

  return {
    /**
     * Counts a rejected request. @returns the text for its entry, with a remark in the last one, or null for no entry
     */
    countAndGetDetailToLog(address: string, detail: string): string | null {
      const nowMs = clock.monotonicMs();
      const network = toClientNetwork(address);
      const previousEntry = networks.get(network);
      const isFresh = previousEntry !== undefined && nowMs - previousEntry.sinceMs < windowMs;
      const entry = isFresh ? previousEntry : { sinceMs: nowMs, rows: 0 };
      entry.rows += 1;
      if (!isFresh) {
        networks.delete(network);
        for (const [oldest, { sinceMs }] of networks) {
          if (networks.size < networksMax && nowMs - sinceMs < windowMs) break;
          networks.delete(oldest);
        }
        networks.set(network, entry);
      }
      if (entry.rows > rowsPerWindow) return null;
      return entry.rows < rowsPerWindow
        ? detail
        : `${detail} Further rejected requests from this address are not logged for 5 minutes.`;
    },
  };
}
