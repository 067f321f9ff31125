import { request } from "undici";
import { type AppError, createConflictError, isAppError } from "#core/kernel/errors.ts";
import { extractBasicAuthHeader } from "#core/kernel/network/basic-auth.ts";
import { readCaFile } from "#core/kernel/network/ca-file.ts";
import { createDispatcher } from "#core/kernel/network/dispatcher.ts";
import {
  describeNetworkFault,
  explainConnectionFault,
  findInnermostFault,
  isNeverConnected,
} from "#core/kernel/network/network-faults.ts";
import { formatProxyHint } from "#core/kernel/network/proxies.ts";
import { parseIpLiteral, type TargetPolicy } from "#core/kernel/network/target-policy.ts";
import { diagnoseTlsFault } from "#core/kernel/network/tls-faults.ts";
import { markErrorAsCaMismatch } from "#core/kernel/network/trust.ts";
import { createRedactedRemoteError, extractUrlSecrets } from "#core/kernel/text/foreign-text.ts";

const timeoutMs = 10_000;
/** Enough for a complete address in the response. A truncated one would not be recognized and redacted. */
const readCharsMax = 16_384;

type OutgoingRequest = {
  method?: "GET" | "POST";
  headers?: Record<string, string>;
  body?: string;
  /** The only trusted CAs. If unset, the usual CAs are trusted. */
  caFile?: string;
  /** Secrets of the request that must not appear in messages, besides the address. */
  secrets?: readonly (string | undefined)[];
  /** Whether the text of a successful response reports a failure. */
  isRefusal?: (said: string) => boolean;
};

/**
 * Sends a request to another server. Doesn't follow redirects, because they could lead to a forbidden address. A user
 * and password in the URL are sent as Basic authentication, unless `headers` has an `authorization`.
 * @throws AppError `conflict` for a refused target, an error or a response other than 2xx, with the server's own words;
 * `outcome_unknown` if the server may have received everything.
 */
export async function sendHttp(
  url: string,
  { method = "POST", headers = {}, body, caFile, secrets = [], isRefusal = () => false }: OutgoingRequest,
  targets: TargetPolicy,
  waitMs = timeoutMs,
): Promise<void> {
  const { protocol, hostname, host } = new URL(url);
  const literal = parseIpLiteral(hostname);
  const reason = literal === null ? null : targets.findRefusalReason(literal);
  if (reason !== null || !/^https?:$/.test(protocol))
    throw createSendError(host, reason ?? "only HTTP and HTTPS are supported");
  const ca = readCaFile(caFile);
  const authorization = extractBasicAuthHeader(new URL(url));
  const hidden = [...extractUrlSecrets(url), authorization?.split(" ")[1], ...secrets];
  const dispatcher = createDispatcher(targets, { timeout: waitMs, ca });
  try {
    const answer = await request(url, {
      dispatcher,
      method,
      headers: { "user-agent": "snapkeep", ...(authorization !== null && { authorization }), ...headers },
      body,
      headersTimeout: waitMs,
      bodyTimeout: waitMs,
    });
    const said = await readResponseStart(answer.body);
    const isGood = answer.statusCode >= 200 && answer.statusCode <= 299;
    if (isGood && !isRefusal(said)) return;
    const userMessage = `Can't send to ${host}: it responded with ${answer.statusCode}.`;
    throw createRedactedRemoteError({ code: "conflict", userMessage }, { said, secrets: hidden });
  } catch (error) {
    if (isAppError(error)) throw error;
    markErrorAsCaMismatch(error, ca);
    const why = explainConnectionFault(error);
    const code = isNeverConnected(error) || isTlsFault(error) ? "conflict" : "outcome_unknown";
    const userMessage = `Can't send to ${host}${why === null ? "" : `: ${why}`}.${formatProxyHint(targets.proxies, url, error)}`;
    const said = why === null ? describeNetworkFault(error) : "";
    throw createRedactedRemoteError({ code, userMessage }, { said, secrets: hidden, cause: error });
  } finally {
    await dispatcher.destroy();
  }
}

type Extra = Pick<OutgoingRequest, "headers" | "caFile" | "secrets" | "isRefusal">;

export const postJson = (
  url: string,
  body: unknown,
  targets: TargetPolicy,
  { headers = {}, ...extra }: Extra = {},
): Promise<void> =>
  sendHttp(
    url,
    { ...extra, headers: { "content-type": "application/json", ...headers }, body: JSON.stringify(body) },
    targets,
  );

/** The start of a response. Services explain wrong keys or formats there. */
async function readResponseStart(body: AsyncIterable<Buffer>): Promise<string> {
  let text = "";
  for await (const piece of body) {
    text += piece.toString("utf8");
    if (text.length > readCharsMax) break;
  }
  return text.trimStart().startsWith("<") ? "" : text.trim();
}

const createSendError = (host: string, why: string): AppError =>
  createConflictError(`Can't send to ${host}: ${why}.`);

/** Nothing is sent before the certificate is checked. */
const isTlsFault = (cause: unknown): boolean => diagnoseTlsFault(findInnermostFault(cause)) !== null;
