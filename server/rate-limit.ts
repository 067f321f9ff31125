import type { IncomingMessage } from "node:http";
import { RateLimiterMemory, RateLimiterRes } from "rate-limiter-flexible";
import { AppError } from "#core/kernel/errors.ts";
import { toClientNetwork } from "#core/runtime/index.ts";

const windowS = 60;

/**
 * Limits expensive requests per address (for IPv6, per customer network). Not per token, because made-up tokens would
 * each get their own limit. Static files don't count: a browser requests many at once, and they are cheap.
 */
export function createRateLimit(requestsPerMinute: number) {
  const limiter = new RateLimiterMemory({ points: requestsPerMinute, duration: windowS });

  return {
    /** @throws AppError `rate_limited` with the time of the next attempt. */
    async count(req: IncomingMessage, address: string): Promise<void> {
      if (req.url?.startsWith("/_next/static/")) return;
      try {
        await limiter.consume(toClientNetwork(address));
      } catch (refused) {
        if (!(refused instanceof RateLimiterRes)) throw refused;
        const waitS = Math.max(1, Math.ceil(refused.msBeforeNext / 1_000));
        throw new AppError({
          code: "rate_limited",
          userMessage: `Too many requests. Try again in ${waitS} s.`,
          retryable: true,
          retryAfterS: waitS,
        });
      }
    },
  };
}
