import { toShortPrintableLine } from "../text/clean-text.ts";
import { diagnoseTlsFault, type TlsFault, type TlsProblem } from "./tls-faults.ts";

export type NetworkFault = TlsFault & {
  name?: unknown;
  cause?: unknown;
  errors?: unknown;
  socket?: { bytesRead?: unknown } | null;
};

/** Returns the original error. Libraries can wrap it several times; of several attempts, the first counts. */
export function findInnermostFault(error: unknown): NetworkFault {
  if (typeof error !== "object" || error === null) return {};
  let current = error as NetworkFault;
  for (let depth = 0; depth < 5; depth += 1) {
    const inner = Array.isArray(current.errors) ? current.errors[0] : current.cause;
    if (typeof inner !== "object" || inner === null) break;
    current = inner as NetworkFault;
  }
  return current;
}

const faultTexts: Record<string, string> = {
  ECONNREFUSED: "connection refused",
  ECONNRESET: "the connection was reset",
  EPIPE: "the server closed the connection",
  ENOTFOUND: "the hostname can't be resolved",
  EAI_AGAIN: "the hostname can't be resolved at the moment",
  EHOSTUNREACH: "no route to the host",
  ENETUNREACH: "the network is unreachable",
  ETIMEDOUT: "timed out",
  ETARGETREFUSED: "the hostname resolves to an address that isn't allowed",
  ENOENT: "the socket file doesn't exist",
  EACCES: "permission denied for the socket file",
  // Our own timeouts (AbortSignal.timeout) and parse errors have a name instead of a code.
  TimeoutError: "timed out",
  HTTPParserError: "the server there doesn't speak HTTP",
  UND_ERR_CONNECT_TIMEOUT: "timed out while connecting",
  UND_ERR_HEADERS_TIMEOUT: "no response in time",
  UND_ERR_BODY_TIMEOUT: "the transfer stalled for too long",
  UND_ERR_SOCKET: "the connection was closed",
};

const toStringOrEmpty = (value: unknown): string => (typeof value === "string" ? value : "");
const describeKnownFault = ({ code, name, message }: NetworkFault): string | undefined =>
  code === "EPROXY"
    ? toStringOrEmpty(message)
    : (faultTexts[toStringOrEmpty(code)] ?? faultTexts[toStringOrEmpty(name)]);

/** No tunnel was opened. It has a code like other network errors, because the clouds' libraries keep only that and the text. */
export const createProxyError = (why: string): Error => Object.assign(new Error(why), { code: "EPROXY" });

/** Whether a network that only allows connections through its proxy can cause this error. */
export function mayBeFirewall(error: unknown): boolean {
  const fault = findInnermostFault(error);
  return describeKnownFault(fault) !== undefined && fault.code !== "ETARGETREFUSED";
}

/** A short description of a connection error: "connection refused". */
export function describeNetworkFault(error: unknown): string {
  const fault = findInnermostFault(error);
  const message = toStringOrEmpty(fault.message);
  return describeKnownFault(fault) ?? (message === "" ? "unknown error" : toShortPrintableLine(message));
}

const tlsHelp: Partial<Record<TlsProblem, string>> = {
  plain: "Use another port, or connect without TLS",
  early: "Check the clocks of both hosts",
  other_ca: "Add the issuing CA to its CA file",
  short_key: "RSA keys need at least 2048 bits, so issue a new certificate",
};

/**
 * Why another server (a notification channel, a bucket) could not be reached, and what helps. Without a full
 * stop.
 * @returns null if it isn't a connection error.
 */
export function explainConnectionFault(error: unknown, caSetting = "its CA file"): string | null {
  const fault = findInnermostFault(error);
  const tls = diagnoseTlsFault(fault);
  if (tls === null) return describeKnownFault(fault) ?? null;
  const isUntrusted = tls.problem === "self_signed" || tls.problem === "unknown_ca";
  const help = isUntrusted ? `Set ${caSetting} to the CA certificate` : tlsHelp[tls.problem];
  return help === undefined ? tls.what : `${tls.what}. ${help}`;
}

/** Whether the connection failed before any data was sent, so that trying another address repeats nothing. */
export function isNeverConnected(error: unknown): boolean {
  return neverConnected.has(toStringOrEmpty(findInnermostFault(error).code));
}
const neverConnected: ReadonlySet<string> = new Set([
  "ECONNREFUSED",
  "ENOTFOUND",
  "EAI_AGAIN",
  "EHOSTUNREACH",
  "ENETUNREACH",
  "ETARGETREFUSED",
  "EPROXY",
  "ENOENT",
  "EACCES",
  "UND_ERR_CONNECT_TIMEOUT",
]);
