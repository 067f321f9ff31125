import { AppError, isAppError } from "#core/kernel/errors.ts";
import { describeNetworkFault, isNeverConnected } from "#core/kernel/network/network-faults.ts";
import type { ConsulClient } from "../client.ts";
import { isConnectionClosedError, toConsulResponseError } from "../errors/errors.ts";
import { extractHtmlTitle } from "../responses/html-title.ts";
import {
  describeHowToRaiseLimit,
  describeTransferLimit,
  formatTransferDuration,
  isPastLimit,
  readTransferLimits,
} from "./transfer-limits.ts";

type SnapshotAnswer = Awaited<ReturnType<ConsulClient["getSnapshot"]>>;

const pageBytesMax = 16 * 1024;
/** The maximum of the database column: 24 days, which is effectively no limit. */
const limitMsMax = 2 ** 31 - 1;

/**
 * Reads the body of a response, and knows the agent's own time limit. A stream that ends at this limit looks like any
 * other interrupted stream.
 */
export function createSnapshotTransfer(
  client: ConsulClient,
  response: SnapshotAnswer,
  token: string | undefined,
) {
  const { address } = response;
  const startedMs = performance.now() - response.firstByteMs;
  // Requested while the agent still responds.
  const limits = readTransferLimits(client, { address, token, remembersDenial: true });
  let tookMs = 0;

  /** @returns null if the agent's limit isn't the reason. */
  async function findTimeLimitError(cause?: unknown): Promise<AppError | null> {
    const writeMs = (await limits)?.writeMs;
    return isPastLimit(tookMs, writeMs) ? createTimeLimitError(address, tookMs, writeMs, cause) : null;
  }

  async function* streamBytes(): AsyncGenerator<Buffer> {
    let isFirst = true;
    try {
      for await (const chunk of response.body as AsyncIterable<Buffer>) {
        if (isFirst) assertNotHtmlPage(response, chunk, (text) => client.redactCredentials(text, token));
        isFirst = false;
        yield chunk;
      }
    } catch (error) {
      if (isAppError(error)) throw error;
      tookMs = performance.now() - startedMs;
      throw (await findTimeLimitError(error)) ?? createInterruptedError(address, error);
    }
    tookMs = performance.now() - startedMs;
  }

  return {
    streamBytes,
    findTimeLimitError,
    /** The duration and the time limit of the transfer. Call it after the last byte. */
    readTransferFacts: async () => {
      const writeMs = (await limits)?.writeMs ?? null;
      return {
        transferMs: Math.round(tookMs),
        transferLimitMs: writeMs === null || writeMs > limitMsMax ? null : Math.round(writeMs),
      };
    },
  };
}

/** A gateway that requires a sign-in responds with 200 and a page instead of the archive. */
function assertNotHtmlPage(
  { status, headers }: SnapshotAnswer,
  start: Buffer,
  clean: (text: string) => string,
): void {
  const text = start.subarray(0, pageBytesMax).toString("utf8");
  if (extractHtmlTitle(text) === null) return;
  const server = headers.find(([name]) => name.toLowerCase() === "server")?.[1];
  throw toConsulResponseError({ status, text: clean(text), server, isSnapshot: true });
}

/** Errors of the stream contain the address, like errors of the connection. */
function createInterruptedError(address: string, cause: unknown): AppError {
  return new AppError(
    "consul_broken_stream",
    `The transfer from ${address} was interrupted: ${describeNetworkFault(cause)}.`,
    { retryable: true, cause },
  );
}

function createTimeLimitError(address: string, tookMs: number, limitMs: number, cause: unknown): AppError {
  const after = formatTransferDuration(tookMs);
  return new AppError(
    "consul_broken_stream",
    `The snapshot was interrupted after ${after}: ${describeTransferLimit("write_timeout", address, limitMs)}. ${describeHowToRaiseLimit("write_timeout", limitMs)}`,
    { cause },
  );
}

/** A server that rejects a certificate or doesn't support the protocol closes the connection well before this. */
const refusedWithinMs = 5_000;

/**
 * Explains why a requested snapshot never started. A server writes the whole archive before it sends the first byte. If
 * the connection ends in the meantime, that looks like a refused connection.
 * @returns the original error, unless more is known.
 */
export async function explainSnapshotNotStarted(
  client: ConsulClient,
  failure: unknown,
  request: { datacenter: string; address: string | undefined; token: string | undefined; elapsedMs: number },
): Promise<unknown> {
  const { elapsedMs, token } = request;
  const address = request.address ?? client.listAddressesInOrder(request.datacenter)[0];
  const isSilence =
    isAppError(failure) &&
    (failure.code === "consul_unreachable" || failure.code === "consul_tls") &&
    !isNeverConnected(failure.cause);
  if (!isSilence || address === undefined || elapsedMs < refusedWithinMs) return failure;
  const writeMs = (await readTransferLimits(client, { address, token }))?.writeMs;
  if (isPastLimit(elapsedMs, writeMs)) return createTimeLimitError(address, elapsedMs, writeMs, failure);
  if (!isConnectionClosedError(failure.cause)) return failure;
  return new AppError(
    "consul_unreachable",
    `The connection to ${address} was closed after ${formatTransferDuration(elapsedMs)}, before the first byte of the snapshot. Consul sends nothing while it writes the archive. Either Consul was stopped, or a proxy in between timed out.`,
    { retryable: true, cause: failure },
  );
}
