import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { Env } from "#core/kernel/env.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { RequestContext } from "#core/kernel/operations/operation.ts";
import { type Runtime, renderInactiveMetrics } from "#core/runtime/index.ts";
import { listen } from "./listen.ts";
import { toWebHeaders } from "./request-context.ts";

export const metricsPath = "/metrics";

/** The number of responses by the first digit of their status. */
const responseCounts: Record<string, number> = { "2xx": 0, "3xx": 0, "4xx": 0, "5xx": 0 };

export function countResponseStatus(res: ServerResponse): void {
  res.once("finish", () => {
    const kind = `${Math.floor(res.statusCode / 100)}xx`;
    responseCounts[kind] = (responseCounts[kind] ?? 0) + 1;
  });
}

/** Sends the metrics to clients with an API token or a session. */
export async function sendMetrics(
  runtime: Runtime,
  req: IncomingMessage,
  res: ServerResponse,
  context: RequestContext,
): Promise<void> {
  const caller = await runtime.identifyCaller(toWebHeaders(req), context.address, context.requestId);
  if (caller === null) throw new AppError("unauthenticated", "An API token is required.");
  const { text, contentType } = await runtime.metrics(caller, responseCounts);
  res.writeHead(200, { "Content-Type": contentType, "Cache-Control": "no-store" }).end(text);
}

/**
 * A separate port for metrics without a sign-in.
 * @param getActiveRuntime null while this instance stands by, or has no database
 */
export function createMetricsServer(getActiveRuntime: () => Runtime | null): Server {
  return createServer((req, res) => {
    if (req.method !== "GET" || req.url?.split("?")[0] !== metricsPath) {
      res.writeHead(404).end();
      return;
    }
    const runtime = getActiveRuntime();
    (runtime?.metrics(null, responseCounts) ?? renderInactiveMetrics()).then(
      ({ text, contentType }) => res.writeHead(200, { "Content-Type": contentType }).end(text),
      (error: unknown) => {
        runtime?.log.warn({ err: error }, "metrics could not be collected");
        res.writeHead(500).end();
      },
    );
  });
}

/** @returns null without SNAPKEEP_METRICS_PORT. @throws AppError if it can't listen. */
export async function listenForMetrics(
  env: Env,
  getActiveRuntime: () => Runtime | null,
): Promise<Server | null> {
  if (env.SNAPKEEP_METRICS_PORT === undefined) return null;
  const server = createMetricsServer(getActiveRuntime);
  await listen(server, env, "SNAPKEEP_METRICS_PORT");
  return server;
}
