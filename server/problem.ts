import type { IncomingMessage, ServerResponse } from "node:http";
import { toAppError } from "#core/kernel/errors.ts";
import { toHttpProblem } from "#core/kernel/operations/http-problem.ts";

/** How long a client can continue to send after its request was refused. */
export const lingerMs = 5_000;

/** Whether a page calls a server action. */
export const isServerAction = ({ headers }: IncomingMessage): boolean => headers["next-action"] !== undefined;

/** Sends an error as application/problem+json. If the headers were already sent, it can only close the connection. */
export function sendProblem(res: ServerResponse, thrown: unknown, requestId: string): void {
  if (res.headersSent) {
    res.destroy();
    return;
  }
  const { status, headers, body } = toHttpProblem(toAppError(thrown), requestId);
  // A refused upload still has data in transit, so the connection can't be used again.
  res.writeHead(status, {
    ...headers,
    // Next's client hands the body of a refused action to the page only with exactly this type.
    ...(isServerAction(res.req) && { "content-type": "text/plain" }),
    "content-length": Buffer.byteLength(body),
    connection: "close",
  });
  res.write(body);
  endAfterDrainingRequest(res);
}

/**
 * Closing the connection while data arrives would reset it, and the client might not read the reason. So the response
 * is sent completely, and further data is ignored for a while.
 */
export function endAfterDrainingRequest(res: ServerResponse): void {
  const { req } = res;
  if (req.complete || req.destroyed) {
    res.end();
    return;
  }
  const endResponse = () => {
    clearTimeout(timer);
    res.end();
  };
  const timer = setTimeout(endResponse, lingerMs);
  req.once("end", endResponse).once("close", endResponse).resume();
}
