import type { Clock } from "#core/kernel/clock.ts";

const lifeMs = 5 * 60_000;
/** A limit, because requests for challenges need no sign-in. */
const challengesMax = 10_000;

/**
 * The single-use challenges that passkeys sign. They stay in memory, where a flood of requests only displaces the
 * oldest. After a restart, users repeat the sign-in.
 */
export function createChallenges(clock: Clock) {
  const waiting = new Map<string, { userId: string | null; untilMs: number }>();

  return {
    add(challenge: string, userId: string | null): void {
      const nowMs = clock.nowMs();
      for (const [key, entry] of waiting) {
        if (entry.untilMs > nowMs && waiting.size < challengesMax) break;
        waiting.delete(key);
      }
      waiting.set(challenge, { userId, untilMs: nowMs + lifeMs });
    },

    /** @returns whether the challenge is known, belongs to this user, is recent and unused. */
    take(challenge: string, userId: string | null): boolean {
      const entry = waiting.get(challenge);
      if (entry === undefined || entry.userId !== userId) return false;
      waiting.delete(challenge);
      return entry.untilMs > clock.nowMs();
    },
  };
}
