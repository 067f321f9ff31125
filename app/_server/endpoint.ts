import "server-only";
import { AppError } from "#core/kernel/errors.ts";
import { buildHttpProblem } from "#core/kernel/operations/http-problem.ts";
import { refuseUnknownFields } from "#core/kernel/operations/unknown-fields.ts";
import { resolveApiCaller } from "./caller.ts";
import { readJsonObjectBody } from "./read-body.ts";
import { createJsonResponse, runWithProblemResponse, toProblemResponse } from "./route.ts";
import { getRuntime } from "./runtime.ts";
import { recordSessionActivity } from "./session.ts";

const apiPath = "/api/v1";

/**
 * Handles a request to the JSON API. The input of a GET is in the query and the path, that of a change in the JSON body
 * and the path.
 */
export function serveEndpoint(request: Request): Promise<Response> {
  return runWithProblemResponse(async (context) => {
    // Before looking for the endpoint, so that unauthenticated callers can't find out which exist.
    const caller = await resolveApiCaller(context.address, context.requestId);
    if (caller === null) throw new AppError("unauthenticated", "Sign in to continue.");
    await recordSessionActivity(caller);
    const runtime = getRuntime();
    const { pathname, searchParams } = new URL(request.url);
    const path = pathname.slice(apiPath.length);
    if (path === "/openapi.json" && request.method === "GET")
      return createJsonResponse(runtime.openApi(), 200, context);
    const match = runtime.matchEndpoint(request.method, path);
    if (!("endpoint" in match)) return createNoEndpointResponse(match.allowed, context.requestId);
    // Only server/ serves these, for tokens. Here a session cookie would be enough.
    if (match.endpoint.bytes !== undefined) return createNoEndpointResponse([], context.requestId);
    const { endpoint } = match;
    const hasBody = endpoint.method === "POST" || endpoint.method === "PUT";
    const body = await readJsonObjectBody(request);
    const query = Object.fromEntries(searchParams);
    refuseUnknownFields(
      Object.keys(hasBody ? query : body),
      `The fields of a ${endpoint.method} request belong in its ${hasBody ? "JSON body" : "query"}.`,
    );
    const input = { ...(hasBody ? body : query), ...match.params };
    const prefer = request.headers.get("prefer");
    const { output, status } = await runtime.callEndpoint(endpoint, {
      caller,
      input,
      prefer,
      request: context,
    });
    return createJsonResponse(output, status, context);
  });
}

function createNoEndpointResponse(allowedMethods: string[], requestId: string): Response {
  const commonFields = { retryable: false, requestId };
  if (allowedMethods.length === 0)
    return toProblemResponse(
      buildHttpProblem(404, { code: "not_found", message: "Not found.", ...commonFields }),
    );
  const allow = allowedMethods.join(", ");
  const message = `Method not allowed. Use ${allow}.`;
  return toProblemResponse(
    buildHttpProblem(405, { code: "invalid_input", message, ...commonFields }, { allow }),
  );
}
