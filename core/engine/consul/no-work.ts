import { isAppError } from "#core/kernel/errors.ts";
import { isNeverConnected } from "#core/kernel/network-faults.ts";
import type { ConsulAnswer } from "./gateway-answers.ts";

/**
 * Consul's errors before it starts a snapshot or a write (all versions since 1.7): no leader, no path to the datacenter,
 * rate limits, or a leader that can't confirm its role. All other errors, and a gateway's 503, can come after it wrote
 * the state to its disk.
 */
const saidBefore =
  /^(?:rpc error making call: )*(?:No cluster leader|Raft leader not found in server lookup mapping|No path to datacenter|No known Consul servers|Not ready to serve consistent reads|node is not the leader|(?:RPC )?rate limit exceeded)/i;

/** Whether no server can have started the requested work, so that another server can be tried. */
export function isBeforeWork({ status, text }: ConsulAnswer): boolean {
  return status === 429 || saidBefore.test(text.trim());
}

/** The same for a request without a response: there was no connection, or the TLS handshake failed. */
export function isNeverSent(error: unknown): boolean {
  // A retryable TLS error is a connection that was closed without a response, possibly after the handshake.
  return isNeverConnected(error) || (isAppError(error) && error.code === "consul_tls" && !error.retryable);
}
