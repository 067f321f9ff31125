import { randomBytes } from "node:crypto";
import {
  createServer,
  type IncomingMessage,
  maxHeaderSize,
  type RequestListener,
  type Server,
  type ServerResponse,
  STATUS_CODES,
} from "node:http";
import type { Duplex } from "node:stream";
import compression from "compression";
import { AppError, errorTable, toAppError } from "#core/kernel/errors.ts";
import { newRequestId } from "#core/kernel/ids.ts";
import { buildHttpProblem } from "#core/kernel/operations/http-problem.ts";
import type { Runtime } from "#core/runtime/index.ts";
import { answerConsulClient, isConsulApiRequest } from "./consul-api.ts";
import { answerIfHealthRequest } from "./health.ts";
import { countResponseStatus, metricsPath, sendMetrics } from "./metrics.ts";
import { assertSameOrigin } from "./origin.ts";
import { isServerAction, lingerMs, sendProblem } from "./problem.ts";
import { hostHeader, type IdentifiedRequest, identifyRequestAndSetHeaders } from "./request-context.ts";
import { createRequestLimit } from "./request-limit.ts";
import { normalizeRequestTarget } from "./request-target.ts";
import { handleStream, isStreamRequest } from "./streams.ts";
import { renameStyleAttributes } from "./style-attributes.ts";
import { createTrustedHopCounter } from "./trusted-proxies.ts";
import { onResponseClosed } from "./when-closed.ts";

/** The timeout for small request bodies, which all except streams are. */
const bodyMsMax = 60_000;

/** Next's own limit for a server action. If Next refuses one itself, the page sees only a failed request. */
const actionBytesMax = 1024 * 1024;

/**
 * Longer than the idle timeout of proxies in front. Otherwise, they could send a request into a closing connection and
 * respond with 502. nginx and AWS use 60 s by default, Google's load balancers always 600 s.
 */
const keepAliveMs = 620_000;

/** Handles all other requests: Next, except in tests. */
export type PageHandler = (req: IncomingMessage, res: ServerResponse) => Promise<void>;

type Options = { dev: boolean; bodyMs?: number };

/** The HTTP server with its streams, before it listens. It doesn't know Next. */
export const createHttpServer = (runtime: Runtime, pages: PageHandler, options: Options): Server =>
  createConfiguredServer(createListener(runtime, pages, options));

/** A server with the timeouts that uploads and downloads need, before it listens. */
export function createConfiguredServer(listener: RequestListener): Server {
  const server = createServer({ highWaterMark: 1024 * 1024 }, listener);
  // An upload can take hours, but a connection without a request can't.
  server.requestTimeout = 0;
  server.headersTimeout = 30_000;
  server.keepAliveTimeout = keepAliveMs;
  return server.on("clientError", respondToUnparsableRequest);
}

/** Answers all requests, including streams. */
export function createListener(runtime: Runtime, pages: PageHandler, options: Options): RequestListener {
  const { ownOrigin, hsts, signForwarded } = runtime.web;
  const countProxyHops = createTrustedHopCounter(runtime.web);
  const https = runtime.baseUrl.startsWith("https:");
  const rateLimit = createRequestLimit(runtime.web);
  // Not Next's own, which would run before the style attributes are renamed.
  const compress = compression();

  async function serve(
    req: IncomingMessage,
    res: ServerResponse,
    { context, isFollowUp }: IdentifiedRequest,
  ): Promise<void> {
    if (!isFollowUp) await rateLimit.countRequestOrThrow(req, context.address);
    assertSameOrigin(req, ownOrigin);
    // Next compares the Origin again, with the requested host. Behind many proxies, that is our own address.
    if (ownOrigin !== null) req.headers[hostHeader] = new URL(ownOrigin).host;
    if (req.method === "GET" && req.url?.split("?")[0] === metricsPath)
      return sendMetrics(runtime, req, res, context);
    if (isServerAction(req) && Number(req.headers["content-length"]) > actionBytesMax)
      throw createActionTooLargeError();
    if (isStreamRequest(req)) return handleStream(runtime, req, res, context);
    limitBodyTime(req, res, options.bodyMs ?? bodyMsMax);
    compress(req as never, res as never, () => undefined);
    if (!options.dev) renameStyleAttributes(res);
    // nginx would otherwise hold back the progress that some server actions send.
    if (isServerAction(req)) res.setHeader("X-Accel-Buffering", "no");
    await pages(req, res);
  }

  return (req, res) => {
    // All rules about paths, here and in Next, must use the same path.
    const target = normalizeRequestTarget(req.url ?? "/");
    req.url = target ?? "/";
    const isForwarded = req.headers["x-forwarded-for"] !== undefined;
    const identified = identifyRequestAndSetHeaders(req, countProxyHops(req), signForwarded);
    const { context, isFollowUp } = identified;
    if (isForwarded && !isFollowUp) runtime.web.noteProxy();
    countResponseStatus(res);
    setSecurityHeaders(req, res, { https, hsts, dev: options.dev });
    if (answerIfHealthRequest(runtime, req, res)) return;
    res.setHeader("X-Request-Id", context.requestId);
    if (target !== null && isConsulApiRequest(req)) {
      void answerConsulClient({ runtime, req, res, context }, () =>
        rateLimit.countRequestOrThrow(req, context.address),
      );
      return;
    }
    const work = target === null ? Promise.reject(createNotFoundError()) : serve(req, res, identified);
    work.catch((error: unknown) => {
      const { logLevel } = errorTable[toAppError(error).code];
      runtime.log[logLevel]({ err: error, requestId: context.requestId }, "request rejected or failed");
      sendProblem(res, error, context.requestId);
    });
  };
}

const createActionTooLargeError = () =>
  new AppError("too_large", "The request is larger than 1 MB. Enter or select less.");

const createNotFoundError = () => new AppError("not_found", "Not found.");

/** The server has no timeout for bodies, because uploads can take hours. This sets one for small bodies. */
function limitBodyTime(req: IncomingMessage, res: ServerResponse, bodyMs: number): void {
  const timer = setTimeout(() => {
    if (!req.complete) req.destroy();
  }, bodyMs);
  onResponseClosed(res, () => clearTimeout(timer));
}

/**
 * Sets the headers of every response. Next reads the nonce from the request's headers and adds it to its scripts. This
 * isn't done in Next's proxy, because that truncates bodies at 10 MB.
 */
function setSecurityHeaders(
  req: IncomingMessage,
  res: ServerResponse,
  options: { https: boolean; hsts: boolean; dev: boolean },
): void {
  const nonce = randomBytes(16).toString("base64");
  const policy = [
    "default-src 'self'",
    `script-src 'self' 'nonce-${nonce}' 'strict-dynamic'${options.dev ? " 'unsafe-eval'" : ""}`,
    // style-attributes.ts handles the style attributes of the initial HTML. In development, they are allowed.
    options.dev ? "style-src 'self' 'unsafe-inline'" : `style-src 'self' 'nonce-${nonce}'`,
    "img-src 'self' data:",
    "font-src 'self'",
    `connect-src 'self'${options.dev ? " ws:" : ""}`,
    "object-src 'none'",
    "base-uri 'none'",
    "form-action 'self'",
    "frame-ancestors 'none'",
  ].join("; ");
  req.headers["x-nonce"] = nonce;
  req.headers["content-security-policy"] = policy;
  res.setHeader("Content-Security-Policy", policy);
  res.setHeader("X-Content-Type-Options", "nosniff");
  res.setHeader("X-Frame-Options", "DENY");
  res.setHeader("Referrer-Policy", "same-origin");
  res.setHeader("Cross-Origin-Opener-Policy", "same-origin");
  res.setHeader("Cross-Origin-Resource-Policy", "same-origin");
  res.setHeader("Permissions-Policy", "camera=(), microphone=(), geolocation=()");
  // Browsers store this for the host and all its ports, so disabling it must also revoke it.
  const strict = options.hsts ? "max-age=31536000; includeSubDomains" : "max-age=0";
  if (options.https) res.setHeader("Strict-Transport-Security", strict);
}

/** The statuses that Node sends for its errors. All others get 400. */
const statuses: Record<string, number> = {
  HPE_CHUNK_EXTENSIONS_OVERFLOW: 413,
  ERR_HTTP_REQUEST_TIMEOUT: 408,
};

const formatResponseHead = (
  status: number,
  headers: Readonly<Record<string, string | number>> = {},
): string =>
  [
    `HTTP/1.1 ${status} ${STATUS_CODES[status]}`,
    ...Object.entries(headers).map(([name, value]) => `${name}: ${value}`),
    "connection: close\r\n\r\n",
  ].join("\r\n");

/** Responds to a request that Node can't parse. Unlike Node's own response, it names the limit for URL and headers. */
function respondToUnparsableRequest(
  { code = "" }: NodeJS.ErrnoException,
  socket: Duplex & { _httpMessage?: ServerResponse | null },
): void {
  // In the middle of a response, another one would look like a part of its body.
  const isResponding = socket._httpMessage?.headersSent === true;
  if (code !== "HPE_HEADER_OVERFLOW" || isResponding) {
    if (socket.writable && !isResponding) socket.write(formatResponseHead(statuses[code] ?? 400));
    socket.destroy();
    return;
  }
  // Each further piece of the request causes the error again.
  if (!socket.writable) return;
  const message = `The URL and the headers of a request can have at most ${maxHeaderSize / 1024} KB together.`;
  const { status, headers, body } = buildHttpProblem(431, {
    code: "too_large",
    message,
    retryable: false,
    requestId: newRequestId(),
  });
  socket.end(
    `${formatResponseHead(status, { ...headers, "content-length": Buffer.byteLength(body) })}${body}`,
  );
  setTimeout(() => socket.destroy(), lingerMs).unref();
}
