import { AppError, isAppError } from "#core/kernel/errors.ts";
import type { ConsulAddress } from "./address.ts";
import { fromFault } from "./errors.ts";
import { RateLimitError } from "./rate-limit.ts";

export const noAddress = () =>
  new AppError({ code: "consul_unreachable", userMessage: "This cluster has no address." });

/**
 * Puts the address that responded last first. Otherwise, a server that doesn't respond would delay every request by the
 * whole timeout.
 */
export function createAddressOrder(addresses: readonly ConsulAddress[]) {
  let lastAnswered: string | null = null;
  let asideTexts: readonly string[] = [];
  return {
    setAside(texts: readonly string[]): void {
      asideTexts = texts;
    },

    answered(text: string): void {
      lastAnswered = text;
    },

    inOrder(): ConsulAddress[] {
      return addresses
        .filter(({ text }) => !asideTexts.includes(text))
        .sort((a, b) => Number(b.text === lastAnswered) - Number(a.text === lastAnswered));
    },

    /** @throws AppError `invalid_input` if the address doesn't belong to this cluster. */
    only(text: string): ConsulAddress[] {
      const matches = addresses.filter((address) => address.text === text);
      if (matches.length > 0) return matches;
      throw new AppError({
        code: "invalid_input",
        field: "address",
        userMessage: `${text} is not an address of this cluster.`,
      });
    },
  };
}

type Reading<T> = {
  ask: (address: ConsulAddress) => Promise<T>;
  /** Whether another address may know more than this response contains. */
  isPoor: (answer: T) => boolean;
  /** Called before the next address after one had no leader. */
  knowsLeader: (address: ConsulAddress) => Promise<boolean>;
};

/**
 * Reads from the first address with a useful response. If one has no leader, asks to slow down or is unreachable, the
 * next one is tried. A refused token or request would be the same everywhere.
 */
export async function readFromFirst<T>(addresses: readonly ConsulAddress[], reading: Reading<T>): Promise<T> {
  let poorAnswer: { answer: T } | null = null;
  let failure: AppError | null = null;
  for (const address of addresses) {
    // Consul searches for a leader for seven seconds before it gives up. With several addresses, that would add up.
    if (failure?.code === "consul_no_leader" && !(await reading.knowsLeader(address))) continue;
    try {
      const answer = await reading.ask(address);
      if (!reading.isPoor(answer)) return answer;
      poorAnswer ??= { answer };
    } catch (error) {
      const next = isAppError(error) ? error : fromFault(error, address.text);
      if (!mayDifferByAddress(next)) throw next;
      failure = moreTelling(failure, next);
    }
  }
  // The server that limits requests may know more, and will say so in a moment.
  if (poorAnswer !== null && !(failure instanceof RateLimitError)) return poorAnswer.answer;
  throw failure ?? noAddress();
}

export function mayDifferByAddress(failure: AppError): boolean {
  return failure.retryable || failure.code === "consul_tls" || failure.code === "consul_unknown_datacenter";
}

export const isSilence = (failure: AppError): boolean =>
  failure.code === "consul_unreachable" || failure.code === "consul_tls";

/** An error from Consul is more informative than a TLS error, and that more than an unreachable address. */
export function moreTelling(before: AppError | null, next: AppError): AppError {
  const rankOf = ({ code }: AppError): number =>
    code === "consul_unreachable" ? 0 : code === "consul_tls" ? 1 : 2;
  return before !== null && rankOf(before) > rankOf(next) ? before : next;
}
