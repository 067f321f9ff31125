import { createHash } from "node:crypto";
import { Readable } from "node:stream";
import { AppError, type ErrorReason } from "#core/kernel/errors.ts";
import { yieldAndFreeChunks } from "#core/kernel/files/free-buffer.ts";
import { describeNetworkFault } from "#core/kernel/network/network-faults.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { ConsulClient } from "../client.ts";
import { hasConsulErrorText } from "../errors/consul-texts.ts";
import { archiveTooLargeHelp, toConsulConnectionError, toConsulResponseError } from "../errors/errors.ts";
import { type ConsulTextResponse, describeGatewayResponse } from "../errors/gateway-responses.ts";
import {
  describeHowToRaiseLimit,
  describeTransferLimit,
  isPastLimit,
  type LimitSetting,
  readTransferLimits,
  type TransferLimits,
} from "./transfer-limits.ts";

/** The outcome of a restore, in one sentence that promises no more than is known. */
export type SendArchiveOutcome = {
  state: "succeeded" | "refused" | "failed" | "unknown" | "cancelled";
  text: string;
  consulStatus: number | null;
  reason?: ErrorReason;
  /** The time limit of Consul that ended the restore, if any: `http_config.read_timeout of …`. */
  cutBy?: string;
  /** Only for `unknown`: whether the whole archive was sent. */
  isAllSent?: boolean;
};

export type ArchiveToSend = { bytes: number; sha256: string; open: () => Promise<Readable> };

/**
 * Reads the archive again and compares it with the verified checksum. A byte that changed on the disk since then must
 * not reach Consul.
 * @throws AppError `archive_invalid`.
 */
export async function assertArchiveUnchanged(archive: ArchiveToSend, signal: AbortSignal): Promise<void> {
  const hash = createHash("sha256");
  let bytes = 0;
  for await (const chunk of yieldAndFreeChunks<Buffer>(await archive.open())) {
    signal.throwIfAborted();
    bytes += chunk.length;
    hash.update(chunk);
  }
  if (hash.digest("hex") === archive.sha256 && bytes === archive.bytes) return;
  throw new AppError(
    "archive_invalid",
    "The stored archive no longer matches its checksum. Nothing was sent to Consul.",
  );
}

type SendArchiveOptions = {
  client: ConsulClient;
  datacenter: string;
  token: string | undefined;
  archive: ArchiveToSend;
  idleTimeoutMs: number;
  /** Timeout for Consul's response after it received everything. */
  answerTimeoutMs: number;
  signal: AbortSignal;
  /** Awaited before each address is tried. If it throws, nothing is sent, and the caller gets the error. */
  assertAddress?: (address: string) => Promise<void>;
  /** Awaited before the first byte is sent: the database must know before Consul does. */
  beforeFirstByte: () => Promise<void>;
  onBytes: (bytes: number) => void;
  onAllSent: () => void;
};

/**
 * Sends the archive to `PUT /v1/snapshot?dc=` and judges the response. The next address is only tried if nothing was
 * sent. After the first byte, every response except 200 leaves the outcome unknown: an error can also come after Consul
 * replaced the data, from its next step or from a proxy.
 */
export async function sendArchive(options: SendArchiveOptions): Promise<SendArchiveOutcome> {
  let lastOutcome: SendArchiveOutcome = {
    state: "failed",
    text: "This cluster has no address.",
    consulStatus: null,
  };
  for (const address of options.client.listAddressesInOrder(options.datacenter)) {
    // Read in advance, because the restore can remove the token.
    const limits = await readTransferLimits(options.client, { address, token: options.token });
    await options.assertAddress?.(address);
    const attempt: Attempt = {
      address,
      limits,
      startedMs: performance.now(),
      started: false,
      whole: false,
      hasEnded: false,
    };
    const body = Readable.from(streamArchive(options, attempt), {
      objectMode: false,
      highWaterMark: 1024 * 1024,
    });
    try {
      const request = {
        datacenter: options.datacenter,
        token: options.token,
        bytes: options.archive.bytes,
        body,
        idleTimeoutMs: options.idleTimeoutMs,
        answerTimeoutMs: options.answerTimeoutMs,
        signal: options.signal,
      };
      return toResponseOutcome(await options.client.putSnapshot(request, address), attempt);
    } catch (error) {
      if (attempt.started) return toInterruptedOutcome(error, attempt);
      lastOutcome = toNotSentOutcome(error, address, options.signal);
      if (options.signal.aborted) return lastOutcome;
    } finally {
      attempt.hasEnded = true;
      body.destroy();
    }
  }
  return { ...lastOutcome, text: options.client.appendSetAsideNote(lastOutcome.text) };
}

/** The progress of one attempt. */
type Attempt = {
  readonly address: string;
  readonly limits: TransferLimits | null;
  readonly startedMs: number;
  started: boolean;
  whole: boolean;
  /** Its outcome is known. A read of the archive can still be pending, and must not report progress after that. */
  hasEnded: boolean;
};

async function* streamArchive(options: SendArchiveOptions, attempt: Attempt): AsyncGenerator<Buffer> {
  const stream = await options.archive.open();
  let bytesLeft = options.archive.bytes;
  for await (const chunk of stream as AsyncIterable<Buffer>) {
    if (attempt.hasEnded) return;
    if (!attempt.started) {
      // After this line, cancelling is too late.
      options.signal.throwIfAborted();
      await options.beforeFirstByte();
      attempt.started = true;
    }
    options.onBytes(chunk.length);
    bytesLeft -= chunk.length;
    // A response can come before the next read finds the end of the file.
    attempt.whole = bytesLeft <= 0;
    yield chunk;
  }
  if (attempt.hasEnded) return;
  options.onAllSent();
}

/**
 * The agent's own time limit, if the exchange lasted that long.
 * @param isUploadIncomplete whether Consul had not received the whole archive: bytes that were sent can still be in transit.
 */
function findExceededLimit(
  { address, limits, startedMs }: Attempt,
  isUploadIncomplete: boolean,
): { cutBy: string; help: string } | null {
  const elapsedMs = performance.now() - startedMs;
  const setting: LimitSetting =
    isUploadIncomplete && isPastLimit(elapsedMs, limits?.readMs) ? "read_timeout" : "write_timeout";
  const limitMs = setting === "read_timeout" ? limits?.readMs : limits?.writeMs;
  if (!isPastLimit(elapsedMs, limitMs)) return null;
  return {
    cutBy: describeTransferLimit(setting, address, limitMs),
    help: describeHowToRaiseLimit("both", limitMs),
  };
}

function toResponseOutcome(response: ConsulTextResponse, attempt: Attempt): SendArchiveOutcome {
  const consulStatus = response.status;
  if (consulStatus === 200) {
    return { state: "succeeded", text: "Consul responded with 200.", consulStatus };
  }
  if (!attempt.started) {
    const text = `${ensureFullStop(toConsulResponseError(response).userMessage)} Nothing was sent to Consul.`;
    return { state: "refused", text, consulStatus };
  }
  const consulText = toShortPrintableLine(response.text);
  const help = consulStatus === 413 ? `. ${archiveTooLargeHelp}` : "";
  const responseText = ensureFullStop(
    describeGatewayResponse(response) ??
      `Consul responded with ${consulStatus}${consulText === "" ? " and no message" : `: ${consulText}`}${help}`,
  );
  const exceededLimit = hasConsulErrorText("timedOut", consulText) ? findExceededLimit(attempt, true) : null;
  const why = exceededLimit === null ? "" : ` That is because ${exceededLimit.cutBy}. ${exceededLimit.help}`;
  return {
    state: "unknown",
    text: `${responseText}${why} Part of the archive had been sent, and Consul can send this response even after it has replaced the data.`,
    consulStatus,
    isAllSent: attempt.whole,
    ...(exceededLimit === null ? {} : { cutBy: exceededLimit.cutBy }),
  };
}

function toInterruptedOutcome(error: unknown, attempt: Attempt): SendArchiveOutcome {
  const exceededLimit = findExceededLimit(attempt, !attempt.whole);
  const why =
    exceededLimit === null
      ? `${describeNetworkFault(error)}.`
      : `${exceededLimit.cutBy}. ${exceededLimit.help}`;
  return {
    state: "unknown",
    text: `No response from ${attempt.address}: ${why} Part of the archive had been sent, so the data may have been replaced.`,
    consulStatus: null,
    isAllSent: attempt.whole,
    ...(exceededLimit === null ? {} : { cutBy: exceededLimit.cutBy }),
  };
}

function toNotSentOutcome(error: unknown, address: string, signal: AbortSignal): SendArchiveOutcome {
  if (signal.aborted) {
    const text = signal.reason instanceof Error ? signal.reason.message : "Cancelled.";
    return { state: "cancelled", text: `${text} Nothing was sent to Consul.`, consulStatus: null };
  }
  return {
    state: "failed",
    text: `${toConsulConnectionError(error, address).userMessage} Nothing was sent to Consul.`,
    consulStatus: null,
  };
}
