import { isAppError } from "#core/kernel/errors.ts";
import { isNeverConnected } from "#core/kernel/network/network-faults.ts";
import { hasConsulErrorText } from "../errors/consul-texts.ts";
import type { ConsulTextResponse } from "../errors/gateway-responses.ts";

/**
 * Whether no server can have started the requested work, so that another server can be tried. All other errors, and a
 * gateway's 503, can come after Consul wrote the state to its disk.
 */
export function isRefusedBeforeWork({ status, text }: ConsulTextResponse): boolean {
  return status === 429 || hasConsulErrorText("notStarted", text);
}

/** The same for a request without a response: there was no connection, or the TLS handshake failed. */
export function isNeverSent(error: unknown): boolean {
  // A retryable TLS error is a connection that was closed without a response, possibly after the handshake.
  return isNeverConnected(error) || (isAppError(error, "consul_tls") && !error.retryable);
}
