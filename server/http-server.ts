import {
  createServer,
  type IncomingMessage,
  type RequestListener,
  type Server,
  type ServerResponse,
} from "node:http";
import compression from "compression";
import { AppError, errorTable, toAppError } from "#core/kernel/errors.ts";
import type { Runtime } from "#core/runtime/index.ts";
import { answerConsulClient, isForConsul } from "./consul-api.ts";
import { answerHealth } from "./health.ts";
import { countAnswer, metricsPath, sendMetrics } from "./metrics.ts";
import { assertSameOrigin } from "./origin.ts";
import { isAction, sendProblem } from "./problem.ts";
import { createRateLimit } from "./rate-limit.ts";
import { hostHeader, type Identified, identify } from "./request-context.ts";
import { normalizeRequestTarget } from "./request-target.ts";
import { setSecurityHeaders } from "./security-headers.ts";
import { handleStream, isStream } from "./streams.ts";
import { renameStyleAttributes } from "./style-attributes.ts";
import { createHopCounter } from "./trusted-proxies.ts";
import { answerUnreadable } from "./unreadable-request.ts";
import { onResponseClosed } from "./when-closed.ts";

/** The timeout for small request bodies, which all except streams are. */
const bodyMsMax = 60_000;

/** Next's own limit for a server action. Its refusal looks like an action that has failed on the way. */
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
  return server.on("clientError", answerUnreadable);
}

/** Answers all requests, including streams. */
export function createListener(runtime: Runtime, pages: PageHandler, options: Options): RequestListener {
  const { ownOrigin, hsts, signForwarded, requestsPerMinute } = runtime.web;
  const hopsOf = createHopCounter(runtime.web);
  const https = runtime.baseUrl.startsWith("https:");
  const rateLimit = createRateLimit(requestsPerMinute);
  // Not Next's own, which would run before the style attributes are renamed.
  const compress = compression();

  async function serve(
    req: IncomingMessage,
    res: ServerResponse,
    { context, isFollowUp }: Identified,
  ): Promise<void> {
    if (!isFollowUp) await rateLimit.count(req, context.address);
    assertSameOrigin(req, ownOrigin);
    // Next compares the Origin again, with the requested host. Behind many proxies, that is our own address.
    if (ownOrigin !== null) req.headers[hostHeader] = new URL(ownOrigin).host;
    if (req.method === "GET" && req.url?.split("?")[0] === metricsPath)
      return sendMetrics(runtime, req, res, context);
    if (isAction(req) && Number(req.headers["content-length"]) > actionBytesMax)
      throw createActionTooLargeError();
    if (isStream(req)) return handleStream(runtime, req, res, context);
    limitBodyTime(req, res, options.bodyMs ?? bodyMsMax);
    compress(req as never, res as never, () => undefined);
    if (!options.dev) renameStyleAttributes(res);
    // nginx would otherwise hold back the progress that some server actions send.
    if (isAction(req)) res.setHeader("X-Accel-Buffering", "no");
    await pages(req, res);
  }

  return (req, res) => {
    // All rules about paths, here and in Next, must use the same path.
    const target = normalizeRequestTarget(req.url ?? "/");
    req.url = target ?? "/";
    const isForwarded = req.headers["x-forwarded-for"] !== undefined;
    const identified = identify(req, hopsOf(req), signForwarded);
    const { context, isFollowUp } = identified;
    if (isForwarded && !isFollowUp) runtime.web.noteProxy();
    countAnswer(res);
    setSecurityHeaders(req, res, { https, hsts, dev: options.dev });
    if (answerHealth(runtime, req, res)) return;
    res.setHeader("X-Request-Id", context.requestId);
    if (target !== null && isForConsul(req)) {
      void answerConsulClient({ runtime, req, res, context }, () => rateLimit.count(req, context.address));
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
  new AppError({ code: "too_large", userMessage: "The request is larger than 1 MB. Enter or select less." });

const createNotFoundError = () => new AppError({ code: "not_found", userMessage: "Not found." });

/** The server has no timeout for bodies, because uploads can take hours. This sets one for small bodies. */
function limitBodyTime(req: IncomingMessage, res: ServerResponse, bodyMs: number): void {
  const timer = setTimeout(() => {
    if (!req.complete) req.destroy();
  }, bodyMs);
  onResponseClosed(res, () => clearTimeout(timer));
}
