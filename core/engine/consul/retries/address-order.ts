import { AppError, createFieldError, type ErrorCode, isAppError } from "#core/kernel/errors.ts";
import { formatAndList } from "#core/kernel/text/format-text.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { ConsulAddress } from "../connection/address.ts";
import { toConsulConnectionError } from "../errors/errors.ts";
import { RateLimitError } from "./rate-limit.ts";

export const createNoAddressError = () => new AppError("consul_unreachable", "This cluster has no address.");

/** The datacenter that a request is for. undefined: that of whichever agent responds. */
export const parseDatacenterParameter = (path: string): string | undefined =>
  new URLSearchParams(path.split("?")[1]).get("dc") ?? undefined;

/**
 * Puts the address that last responded for a datacenter first. Otherwise, a server that doesn't respond would delay every
 * request by the whole timeout. Each datacenter has its own order, because without the WAN link, an agent only reaches
 * its own.
 */
export function createAddressOrder(addresses: readonly ConsulAddress[]) {
  const lastResponders = new Map<string | undefined, string>();
  let setAsideAddresses: readonly string[] = [];
  const listInUse = (): ConsulAddress[] => addresses.filter(({ text }) => !setAsideAddresses.includes(text));

  /** Snapkeep may have set aside the wrong addresses, so a problem with the others names them. */
  const appendSetAsideNote = (problem: string): string =>
    setAsideAddresses.length === 0
      ? problem
      : `${ensureFullStop(problem)} Snapkeep has set aside ${formatAndList(setAsideAddresses)}, where other servers answered. Choose the addresses on the Clusters page.`;

  return {
    /** In the saved order. */
    listInUse,
    appendSetAsideNote,

    setAside(texts: readonly string[]): void {
      setAsideAddresses = texts;
    },

    recordResponder(datacenter: string | undefined, text: string): void {
      lastResponders.set(datacenter, text);
    },

    listInOrder(datacenter?: string): ConsulAddress[] {
      const rankAddress = ({ text }: ConsulAddress): number =>
        text === lastResponders.get(datacenter) ? 2 : Number(text === lastResponders.get(undefined));
      return listInUse().sort((a, b) => rankAddress(b) - rankAddress(a));
    },

    /** The error of a request that could use any address, after none has helped. */
    explainFailure(failure: unknown): unknown {
      const isAboutAddresses =
        isAppError(failure) && mayDifferByAddress(failure) && !(failure instanceof RateLimitError);
      if (!isAboutAddresses || setAsideAddresses.length === 0) return failure;
      const { code, retryable, cause, userMessage } = failure;
      return new AppError(code, appendSetAsideNote(userMessage), { retryable, cause });
    },

    /** @throws AppError `invalid_input` if the address doesn't belong to this cluster. */
    selectAddress(text: string): ConsulAddress[] {
      const matches = addresses.filter((address) => address.text === text);
      if (matches.length > 0) return matches;
      throw createFieldError("address", `${text} is not an address of this cluster.`);
    },
  };
}

type ReadAttempts<T> = {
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
export async function readFromFirstGoodAddress<T>(
  addresses: readonly ConsulAddress[],
  reading: ReadAttempts<T>,
): Promise<T> {
  let poorResponse: { answer: T } | null = null;
  let failure: AppError | null = null;
  for (const address of addresses) {
    // Consul searches for a leader for seven seconds before it gives up. With several addresses, that would add up.
    if (failure?.code === "consul_no_leader" && !(await reading.knowsLeader(address))) continue;
    try {
      const answer = await reading.ask(address);
      if (!reading.isPoor(answer)) return answer;
      poorResponse ??= { answer };
    } catch (error) {
      const next = isAppError(error) ? error : toConsulConnectionError(error, address.text);
      if (!mayDifferByAddress(next)) throw next;
      failure = pickMoreUsefulError(failure, next);
    }
  }
  // The server that limits requests may know more, and will say so in a moment.
  if (poorResponse !== null && !(failure instanceof RateLimitError)) return poorResponse.answer;
  throw failure ?? createNoAddressError();
}

export function mayDifferByAddress(failure: AppError): boolean {
  return failure.retryable || failure.code === "consul_tls" || failure.code === "consul_unknown_datacenter";
}

export const isConnectionFailure = (failure: AppError): boolean =>
  failure.code === "consul_unreachable" || failure.code === "consul_tls";

/** An error from the datacenter tells more than one from an agent that can't reach it, and so on down to no connection. */
const leastTellingFirst: readonly ErrorCode[] = [
  "consul_unreachable",
  "consul_tls",
  "consul_unknown_datacenter",
];

export function pickMoreUsefulError(before: AppError | null, next: AppError): AppError {
  const rankError = ({ code }: AppError): number =>
    leastTellingFirst.includes(code) ? leastTellingFirst.indexOf(code) : leastTellingFirst.length;
  return before !== null && rankError(before) > rankError(next) ? before : next;
}
