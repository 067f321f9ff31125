import { AppError, type ErrorReason, isAppError } from "#core/kernel/errors.ts";
import {
  describeNetworkFault,
  findInnermostFault,
  type NetworkFault,
} from "#core/kernel/network/network-faults.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { isRateLimited, RateLimitError } from "../retries/rate-limit.ts";
import { recognizeConsulRefusal } from "./consul-refusals.ts";
import { hasConsulErrorText, stripForwardingPrefix } from "./consul-texts.ts";
import {
  type ConsulTextResponse,
  describeGatewayResponse,
  extractNonConsulMessage,
} from "./gateway-responses.ts";
import { closedAfterHandshake, describeConsulTlsFault } from "./tls-faults.ts";

/** Consul's own limit doesn't apply to `/v1/snapshot`. */
export const archiveTooLargeHelp =
  "The archive is too large for a gateway in front of Consul. Increase its limit (nginx: client_max_body_size).";
const tooLargeHelp =
  "The request is too large for Consul or a gateway in front of it. Increase the limit (Consul: limits.http_max_request_body_size, nginx: client_max_body_size).";

/** A successful response can contain values and tokens, so no error may quote it. */
export const unexpectedResponseText = "Consul responded with 200, but Snapkeep couldn't read the response.";

/**
 * Turns a response that Snapkeep can't use into an error: who responded, with which words, and how to fix it.
 * @param betterHelp replaces the usual advice for one of Consul's refusals.
 */
export function toConsulResponseError(errorResponse: ConsulTextResponse, betterHelp?: string): AppError {
  const { status, text } = errorResponse;
  if (status === 200 && extractNonConsulMessage(text) === null)
    return new AppError("consul_error", unexpectedResponseText);
  const consulText = toShortPrintableLine(text);
  const response = { status, hasText: consulText !== "" };
  const createResponseError = (
    code: AppError["code"],
    message: string,
    retryable = false,
    reason?: ErrorReason,
  ) =>
    isRateLimited(errorResponse)
      ? new RateLimitError(message)
      : new AppError(code, message, { retryable, response, ...(reason && { reason }) });

  if (hasConsulErrorText("needsHttps", consulText)) {
    return createResponseError("consul_tls", "This address uses HTTPS. Add https:// to it.");
  }
  const refusal =
    extractNonConsulMessage(text) === null
      ? recognizeConsulRefusal(consulText, errorResponse.isSnapshot ?? false)
      : null;
  if (refusal !== null) {
    const message = appendHelp(stripForwardingPrefix(consulText), betterHelp ?? refusal.help);
    return createResponseError(refusal.code, message, refusal.retryable, refusal.reason);
  }
  const isBusy = status === 429 || status === 503;
  const gateway = describeGatewayResponse(errorResponse);
  if (gateway !== null)
    return createResponseError("consul_error", gateway, isBusy || status === 502 || status === 504);
  const quoted = consulText === "" ? `Consul responded with ${status} and no message` : consulText;
  if (status === 403) {
    const help =
      "This doesn't look like a response from Consul. A proxy in front of it may have rejected the request.";
    return createResponseError("consul_error", appendHelp(quoted, help));
  }
  if (status === 413) {
    const help = errorResponse.isSnapshot ? archiveTooLargeHelp : tooLargeHelp;
    return createResponseError("consul_error", appendHelp(quoted, help));
  }
  if (status === 404) {
    const help = "This Consul version doesn't have this endpoint, or the address isn't Consul.";
    return createResponseError("consul_error", appendHelp(quoted, help));
  }
  return createResponseError(
    "consul_error",
    appendHelp(quoted, isBusy ? "Consul is rate-limiting Snapkeep, or is overloaded." : ""),
    status >= 500,
  );
}

/** Whether Consul has responded with only this status. A gateway's page with the same status means something else. */
export const isBareStatus = (error: unknown, status: number): boolean =>
  isAppError(error) && error.response?.status === status && !error.response.hasText;

function appendHelp(consulText: string, help: string): string {
  return help === "" ? consulText : `${ensureFullStop(consulText)} ${help}`;
}

function isSilentClose(fault: NetworkFault): boolean {
  return fault.code === "UND_ERR_SOCKET" && fault.socket?.bytesRead === 0;
}

/** Whether the server, or a proxy in between, closed an established connection. */
export function isConnectionClosedError(error: unknown): boolean {
  const { code } = findInnermostFault(error);
  return code === "UND_ERR_SOCKET" || code === "ECONNRESET" || code === "EPIPE";
}

/** Consul's other ports accept a connection and close it, or use another protocol. */
const otherPorts: Record<string, string> = {
  8300: "the servers' RPC",
  8301: "gossip in the datacenter",
  8302: "gossip between datacenters",
  8502: "gRPC",
  8503: "gRPC over TLS",
  8600: "DNS",
};

function describePortMixup(addressText: string): string {
  const port = /:(\d+)\/?$/.exec(addressText)?.[1] ?? "";
  const use = otherPorts[port];
  return use === undefined
    ? ""
    : ` Consul uses port ${port} for ${use}. By default, the HTTP API uses port 8500, or 8501 for HTTPS.`;
}

/** Turns a network error into an AppError with the address and the reason. */
export function toConsulConnectionError(error: unknown, addressText: string): AppError {
  const fault = findInnermostFault(error);
  const isClosed = isSilentClose(fault) && addressText.startsWith("https://");
  const tls = isClosed ? closedAfterHandshake : describeConsulTlsFault(fault);
  const help = describePortMixup(addressText);
  if (tls !== null) {
    return new AppError("consul_tls", `TLS connection to ${addressText} failed: ${tls}${help}`, {
      retryable: isClosed,
      cause: error,
    });
  }
  return new AppError(
    "consul_unreachable",
    `Can't connect to ${addressText}: ${describeNetworkFault(error)}.${help}`,
    { retryable: true, cause: error },
  );
}
