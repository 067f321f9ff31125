import type { IncomingMessage } from "node:http";
import { AppError } from "#core/kernel/errors.ts";
import { parseBearerToken } from "#core/runtime/index.ts";

const safeMethods = ["GET", "HEAD", "OPTIONS"];
/** These requests start a session with only their body. Another site must not be able to sign a browser in. */
const signInPaths = ["/api/v1/sign-in", "/api/v1/setup"];

/**
 * Changes must come from our own pages: their Origin must be Snapkeep's address. This single rule applies to actions,
 * routes and streams. Programs with an API token send no cookie, so other sites can't use their permissions.
 * @param ownOrigin from the configured base URL; null: the requested host.
 * @throws AppError `forbidden`.
 */
export function assertSameOrigin(req: IncomingMessage, ownOrigin: string | null): void {
  if (safeMethods.includes(req.method ?? "GET")) return;
  if (isAuthenticatedByToken(req)) return;
  const { origin, host } = req.headers;
  if (origin !== undefined && URL.canParse(origin)) {
    if (ownOrigin === null ? new URL(origin).host === host : new URL(origin).origin === ownOrigin) return;
  }
  const help = ownOrigin === null ? "Behind a proxy," : `Open Snapkeep at ${ownOrigin}, or`;
  throw new AppError(
    "forbidden",
    `This request came from a different origin. ${help} set SNAPKEEP_BASE_URL to the URL in the browser's address bar.`,
  );
}

/**
 * A form on another site can make a browser send a name and password (Basic), but never an API token. Any other Bearer
 * token can come from a proxy, which also adds it to that form's request, so it doesn't count if there is a cookie.
 */
function isAuthenticatedByToken(req: IncomingMessage): boolean {
  const path = (req.url ?? "/").split("?")[0] ?? "/";
  if (!path.startsWith("/api/v1/") || signInPaths.includes(path)) return false;
  const bearer = parseBearerToken(req.headers.authorization);
  return bearer !== null && (bearer.own || req.headers.cookie === undefined);
}
