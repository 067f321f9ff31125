import { isIPv6 } from "node:net";
import ipaddr from "ipaddr.js";
import { AppError } from "#core/kernel/errors.ts";
import type { Clock } from "#core/kernel/time/clock.ts";

/** Failures for one account from one address. Further guesses from there are blocked without affecting other users. */
const failuresPerPair = 5;
const failuresPerAddress = 20;
/** From all addresses together. It doesn't affect users at addresses where they signed in recently. */
const failuresPerAccount = 20;
const windowMs = 5 * 60_000;
/** A limit, so that made-up names can't fill the memory. */
const keysMax = 20_000;

export type Throttle = ReturnType<typeof createThrottle>;

/**
 * Counts failed sign-ins in memory: a restart forgets them, but an attack only gains minutes. Attempts are counted
 * before the password is checked and removed after a success, which no library supports.
 */
export function createThrottle(clock: Clock) {
  const failures = new Map<string, number[]>();
  // If the clock was set back, failures in the future must not block an account until then.
  const getRecentFailures = (key: string) =>
    (failures.get(key) ?? []).filter((atMs) => Math.abs(clock.nowMs() - atMs) < windowMs);

  function assertAllowed(key: string, max: number): void {
    const times = getRecentFailures(key);
    const oldest = times.at(-max);
    if (times.length < max || oldest === undefined) return;
    const waitS = Math.max(1, Math.ceil((oldest + windowMs - clock.nowMs()) / 1_000));
    throw new AppError(
      "rate_limited",
      `Too many failed sign-ins. Try again in ${waitS > 90 ? `${Math.ceil(waitS / 60)} min` : `${waitS} s`}.`,
      { retryable: true, retryAfterS: waitS },
    );
  }

  /** The keys are sorted by their last failure, so expired and surplus entries are removed from the front. */
  function recordFailure(key: string, atMs: number): void {
    const times = [...getRecentFailures(key), atMs];
    failures.delete(key);
    for (const [oldest, failureTimes] of failures) {
      if (failures.size < keysMax && (failureTimes.at(-1) ?? 0) > atMs - windowMs) break;
      failures.delete(oldest);
    }
    failures.set(key, times);
  }

  function removeFailure(key: string, atMs: number): void {
    const times = getRecentFailures(key);
    const attemptIndex = times.lastIndexOf(atMs);
    failures.set(key, attemptIndex < 0 ? times : times.toSpliced(attemptIndex, 1));
  }

  return {
    /**
     * Counts an attempt as failed before the check, so that parallel attempts get no additional guesses.
     * @param isFamiliarAddress the account signed in from this address recently.
     * @returns a function to call after a successful check.
     * @throws AppError `rate_limited` with the time of the next attempt.
     */
    countAttemptOrThrow(account: string, address: string, isFamiliarAddress = false): () => void {
      const from = toClientNetwork(address);
      const name = account.toLowerCase();
      const pairKey = `pair:${from} ${name}`;
      const accountKey = `account:${name}`;
      const addressKey = `address:${from}`;
      assertAllowed(pairKey, failuresPerPair);
      assertAllowed(addressKey, failuresPerAddress);
      if (!isFamiliarAddress) assertAllowed(accountKey, failuresPerAccount);
      const atMs = clock.nowMs();
      for (const key of [pairKey, accountKey, addressKey]) recordFailure(key, atMs);
      return () => {
        failures.delete(pairKey);
        // Only one failure is removed: the same client may be guessing other passwords, and other clients this one.
        removeFailure(accountKey, atMs);
        removeFailure(addressKey, atMs);
      };
    },
  };
}

/** Reduces an IPv6 address to its first 64 bits, because a customer can use all addresses in that range. */
export function toClientNetwork(address: string): string {
  if (!isIPv6(address)) return address;
  const parsed = ipaddr.IPv6.parse(address);
  if (parsed.isIPv4MappedAddress()) return parsed.toIPv4Address().toString();
  const first = parsed.parts.slice(0, 4).map((part) => part.toString(16));
  return `${first.join(":")}::/64`;
}
