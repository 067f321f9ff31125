import type { IncomingMessage, ServerResponse } from "node:http";
import { type AppError, type ErrorCode, toPublicError } from "#core/kernel/errors.ts";
import type { RequestContext } from "#core/kernel/operations/operation.ts";
import type { AgentAnswer } from "#core/platform/clusters/contract.ts";
import type { Runtime } from "#core/runtime/index.ts";

export type ConsulExchange = {
  runtime: Runtime;
  req: IncomingMessage;
  res: ServerResponse;
  context: RequestContext;
};

export const describeUnservedRequest = (request: string): string =>
  `Snapkeep doesn't serve ${request}. It only takes snapshots and lists Consul's servers. Send this request to Consul itself.`;

export const describeRefusedRestore = (url: string): string =>
  `Snapkeep doesn't restore through this address. Upload the archive and restore it at ${url}`;

export function sendText(
  res: ServerResponse,
  status: number,
  text: string,
  headers: Record<string, string> = {},
): void {
  res.writeHead(status, {
    "Content-Type": "text/plain; charset=utf-8",
    "Content-Length": Buffer.byteLength(text),
    ...headers,
  });
  res.end(text);
}

/**
 * Consul responds with 500 to all errors that aren't caused by the request itself. Nothing gets 404, because Consul's
 * clients read that as an empty result.
 */
const statuses: Partial<Record<ErrorCode, number>> = {
  invalid_input: 400,
  unauthenticated: 403,
  forbidden: 403,
  not_found: 400,
  rate_limited: 429,
  stopping: 503,
};

/** Consul's own words, which come before ours. */
const consulPrefixes: Partial<Record<ErrorCode, string>> = {
  unauthenticated: "ACL not found. ",
  forbidden: "Permission denied. ",
};

/** Responds to an error like Consul: with a status and plain text. */
export function sendConsulStyleError(res: ServerResponse, failure: AppError, requestId: string): void {
  const text = `${consulPrefixes[failure.code] ?? ""}${toPublicError(failure, requestId).message}`;
  const { retryAfterS } = failure;
  const headers: Record<string, string> =
    retryAfterS === undefined ? {} : { "Retry-After": String(retryAfterS) };
  sendText(res, statuses[failure.code] ?? 500, text, headers);
}

/** Passes Consul's JSON on, with the status and headers that its clients read. */
export function sendAgentResponse(res: ServerResponse, answer: AgentAnswer, isPretty: boolean): void {
  const { json, index, knownLeader, lastContactMs } = answer;
  const headers = { Index: index, KnownLeader: knownLeader, LastContact: lastContactMs };
  for (const [name, value] of Object.entries(headers))
    if (value !== null) res.setHeader(`X-Consul-${name}`, String(value));
  const isUnhealthy =
    typeof json === "object" && json !== null && "Healthy" in json && json.Healthy === false;
  res.writeHead(isUnhealthy ? 429 : 200, { "Content-Type": "application/json", "Cache-Control": "no-store" });
  res.end(isPretty ? `${JSON.stringify(json, null, 4)}\n` : JSON.stringify(json));
}
