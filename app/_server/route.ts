import "server-only";
import { timeHeader } from "#app/_client/requests/server-clock.ts";
import { type HttpProblem, toHttpProblem } from "#core/kernel/operations/http-problem.ts";
import type { RequestContext } from "#core/kernel/operations/operation.ts";
import { refuseUnknownFields } from "#core/kernel/operations/unknown-fields.ts";
import { readJsonObjectBody } from "./read-body.ts";
import { readRequestContext } from "./request.ts";
import { getRuntime } from "./runtime.ts";

/** For the routes of a session, which have no operation. @throws AppError `invalid_input` for any other field. */
export async function readKnownFields(
  request: Request,
  names: readonly string[],
): Promise<Record<string, unknown>> {
  const body = await readJsonObjectBody(request);
  const otherNames = Object.keys(body).filter((name) => !names.includes(name));
  refuseUnknownFields([...otherNames, ...new URL(request.url).searchParams.keys()]);
  return body;
}

/** Converts errors to responses for the whole JSON API. */
export async function runWithProblemResponse(
  work: (context: RequestContext) => Promise<Response>,
): Promise<Response> {
  const context = await readRequestContext("route");
  try {
    return await work(context);
  } catch (thrown) {
    const { requestId } = context;
    const error = getRuntime().logFailure(thrown, { requestId }, "request rejected or failed");
    return toProblemResponse(toHttpProblem(error, requestId));
  }
}

export function toProblemResponse({ status, headers, body }: HttpProblem): Response {
  return new Response(body, { status, headers });
}

export function createJsonResponse(data: unknown, status: number, context: RequestContext): Response {
  const headers = {
    "cache-control": "no-store",
    [timeHeader]: String(Date.now()),
    "x-request-id": context.requestId,
  };
  return Response.json(data, { status, headers });
}
