import type { IncomingMessage } from "node:http";
import { AppError, toAppError } from "#core/kernel/errors.ts";
import type { TicketOwner } from "#core/kernel/operations/operation.ts";
import { agentPaths, agentQuestion } from "#core/platform/clusters/contract.ts";
import { parseBearerToken } from "#core/runtime/index.ts";
import {
  type ConsulExchange,
  describeRefusedRestore,
  describeUnservedRequest,
  sendAgentResponse,
  sendConsulStyleError,
  sendText,
} from "./consul-responses.ts";
import { takeAndSendSnapshot } from "./consul-snapshot.ts";

/** How long a client can send a body that is ignored. */
const discardMsMax = 30 * 60_000;

/**
 * Whether a request uses an address for `CONSUL_HTTP_ADDR`, also a mistyped one. The pages would respond to those with
 * 404, or with a redirect that curl saves as the archive.
 */
export const isConsulApiRequest = (req: IncomingMessage): boolean =>
  /^\/+(?:consul\/|(?!api\/)(?:[^/?]+\/+)?v1\/)/.test(req.url ?? "");

/**
 * Responds to `consul snapshot save` and other clients of `/v1/snapshot` like Consul. Only accepts the token in the
 * request and no session, so that pages of other sites can't use a user's session.
 */
export async function answerConsulClient(
  exchange: ConsulExchange,
  countRequest: () => Promise<void>,
): Promise<void> {
  const { runtime, req, res, context } = exchange;
  try {
    const request = parseConsulRequest(req);
    // Removes the token from the URL, so that it can't be logged.
    req.url = request.pathname;
    await countRequest();
    await routeRequest(exchange, request);
  } catch (error) {
    const { requestId } = context;
    const failure = runtime.logFailure(error, { requestId }, "request for Consul rejected or failed");
    if (res.headersSent) res.destroy();
    else sendConsulStyleError(res, failure, requestId);
  }
}

async function routeRequest(exchange: ConsulExchange, request: ConsulRequest): Promise<void> {
  const { runtime, req, res, context } = exchange;
  const { method = "" } = req;
  const { cluster, datacenter, isStale, isPretty } = request;
  const path = agentPaths.find((agentPath) => agentPath === request.path);
  if (path === undefined && request.path !== "snapshot")
    return refuseUnserved(exchange, request, describeConsulRequest(method, request.path));
  const methods = path === undefined ? ["GET", "PUT"] : ["GET"];
  const allow = { Allow: ["OPTIONS", ...methods].join(",") };
  if (method === "OPTIONS") return void res.writeHead(200, allow).end();
  if (!methods.includes(method)) return sendText(res, 405, `method ${method} not allowed`, allow);
  if (method === "PUT") {
    await discardBody(req);
    return sendText(res, 403, describeRefusedRestore(runtime.consulApi.restoreUrl));
  }
  if (request.isMalformed) throw createMalformedQueryError();
  if (path === undefined)
    return takeAndSendSnapshot(exchange, await authenticateCaller(exchange, request.token), {
      cluster,
      datacenter,
      isStale,
    });
  const query = agentQuestion.shape.query.safeParse(request.parameters).data;
  // Dropping an unsupported parameter, such as a filter, would return other data than the client asked for.
  if (query === undefined) return refuseUnserved(exchange, request, `GET /v1/${path} with these parameters`);
  const caller = await authenticateCaller(exchange, request.token);
  sendAgentResponse(
    res,
    await runtime.consulApi.answerAgentRequest(caller, { cluster, datacenter, path, query }, context),
    isPretty,
  );
}

/**
 * Responds with 501, which every client treats as an error and none retries. A script may ignore the error, so the
 * request is also recorded on its API token, where users see it.
 */
async function refuseUnserved(exchange: ConsulExchange, { token }: ConsulRequest, requestText: string) {
  const { runtime, res, context } = exchange;
  const { requestId, address } = context;
  const caller = await authenticateCaller(exchange, token).catch((error: unknown) => {
    // The response is the same without a valid token.
    if (toAppError(error).code !== "unauthenticated")
      runtime.log.warn({ err: error, requestId }, "API token could not be checked");
    return null;
  });
  runtime.log.warn(
    { requestId, address, by: caller?.name, asked: requestText },
    "request for Consul isn't served",
  );
  if (caller?.kind === "token") await runtime.consulApi.noteUnserved(caller.tokenId, requestText);
  sendText(res, 501, describeUnservedRequest(requestText));
}

/** @throws AppError `unauthenticated`. */
async function authenticateCaller(
  { runtime, req, context }: ConsulExchange,
  token: string,
): Promise<TicketOwner> {
  const createUnauthenticatedError = (userMessage: string) => new AppError("unauthenticated", userMessage);
  if (!/^skt_[\w-]+$/.test(token))
    throw createUnauthenticatedError(
      `${token === "" ? "There is no token" : "This isn't a Snapkeep token"}. Set CONSUL_HTTP_TOKEN to a Snapkeep API token with the backup role.`,
    );
  const headers = new Headers({
    authorization: `Bearer ${token}`,
    "user-agent": req.headers["user-agent"] ?? "",
  });
  const caller = await runtime.identifyCaller(headers, context.address, context.requestId);
  if (caller === null) throw createUnauthenticatedError("This API token was rejected.");
  return caller;
}

/** If a client gets a response before it has sent its whole body, it reports a broken connection instead. */
async function discardBody(req: IncomingMessage): Promise<void> {
  using _timer = setTimeout(() => req.destroy(), discardMsMax);
  for await (const _ of req);
}

/** An optional cluster in the path, followed by the path of Consul's own API. */
const consulPath = /^(?:\/+consul\/([^/]+))?\/+v1\/(.*)$/;
/** They have no effect on the response, or Snapkeep reads them itself. It never waits for a change. */
const ownParameters = ["token", "dc", "datacenter", "pretty", "index", "wait", "cached"];

type ConsulRequest = ReturnType<typeof parseConsulRequest>;

/** Reads a request in the same way as Consul's agent. */
function parseConsulRequest({ url = "/", headers }: Pick<IncomingMessage, "url" | "headers">) {
  const { pathname, search, searchParams: query } = new URL(`http://any${url}`);
  const [, cluster = null, path = null] = consulPath.exec(pathname) ?? [];
  const header = [headers["x-consul-token"] ?? []].flat()[0];
  return {
    pathname,
    /** Without `/v1/`. null: the address has another form. */
    path,
    cluster: cluster === null ? null : decodeOrKeep(cluster),
    datacenter: query.get("datacenter") || query.get("dc") || null,
    token: query.get("token") || header || parseBearerToken(headers.authorization)?.text || "",
    /** Whatever its value, also `false`. */
    isStale: query.has("stale"),
    isPretty: query.has("pretty"),
    parameters: [...query].filter(([name]) => !ownParameters.includes(name)),
    /** Consul rejects these. Old versions read `;` as `&`, so `?stale;dc=dc2` must not return another datacenter. */
    isMalformed: /;|%(?![0-9a-f]{2})/i.test(search),
  };
}

const createMalformedQueryError = () =>
  new AppError(
    "invalid_input",
    "The query of this request is invalid. Separate its parameters with &, and encode ; and %.",
  );

/** A request for logs and pages. The rest of a path can be the name of a key, or an ACL token. */
function describeConsulRequest(method: string, path: string | null): string {
  if (path === null) return `${method} outside of /consul/CLUSTER/v1/`;
  const [endpoint = ""] = /^kv\b|^[a-z-]{1,20}(?:\/[a-z-]{1,20})?(?=\/|$)/.exec(path) ?? [];
  return `${method} /v1/${endpoint}${endpoint === path ? "" : endpoint === "" ? "…" : "/…"}`;
}

function decodeOrKeep(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
