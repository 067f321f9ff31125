import { hash } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { RateLimiterMemory, RateLimiterRes } from "rate-limiter-flexible";
import { AppError } from "#core/kernel/errors.ts";
import { type Runtime, toClientNetwork } from "#core/runtime/index.ts";
import { toWebHeaders } from "./request-context.ts";

const windowS = 60;
const knownOwnersMax = 10_000;

/**
 * Limits the requests of each valid API token and of each user, so that pipelines don't lock out a user at the same
 * address. All others count for their address (for IPv6, their customer network), because made-up tokens would each get
 * their own limit. Static files don't count: a browser requests many at once, and they are cheap.
 */
export function createRequestLimit({ requestsPerMinute, findCredentialOwner }: Runtime["web"]) {
  const limiter = new RateLimiterMemory({ points: requestsPerMinute, duration: windowS });
  /** By the hash of valid credentials. They grant nothing here, so it is enough to check them once per window. */
  const knownOwners = new Map<string, string>();
  let knownSinceMs = performance.now();

  async function findOwner(req: IncomingMessage): Promise<string | null> {
    const credentials = [req.headers.authorization, req.headers["x-consul-token"], req.headers.cookie];
    if (credentials.every((text) => text === undefined)) return null;
    if (performance.now() - knownSinceMs > windowS * 1_000 || knownOwners.size >= knownOwnersMax) {
      knownOwners.clear();
      knownSinceMs = performance.now();
    }
    const key = hash("sha256", JSON.stringify(credentials));
    // The request itself reports a database that is unavailable.
    const owner = knownOwners.get(key) ?? (await findCredentialOwner(toWebHeaders(req)).catch(() => null));
    if (owner !== null) knownOwners.set(key, owner);
    return owner;
  }

  return {
    /** @throws AppError `rate_limited` with the time of the next attempt. */
    async countRequestOrThrow(req: IncomingMessage, address: string): Promise<void> {
      if (req.url?.startsWith("/_next/static/")) return;
      try {
        await limiter.consume((await findOwner(req)) ?? toClientNetwork(address));
      } catch (refused) {
        if (!(refused instanceof RateLimiterRes)) throw refused;
        const waitS = Math.max(1, Math.ceil(refused.msBeforeNext / 1_000));
        throw new AppError("rate_limited", `Too many requests. Try again in ${waitS} s.`, {
          retryable: true,
          retryAfterS: waitS,
        });
      }
    },
  };
}
