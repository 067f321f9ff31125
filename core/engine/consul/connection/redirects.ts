import { AppError } from "#core/kernel/errors.ts";
import { parseIpLiteral, type TargetPolicy } from "#core/kernel/network/target-policy.ts";

export const redirectStatuses: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);
/** The same limit as in Go's client. */
export const redirectsMax = 10;

/**
 * Returns the URL of a redirect. Go would send the token to any host and only hold back CONSUL_HTTP_AUTH. Here, both
 * only go to the same host or a subdomain, and never from TLS to plain HTTP.
 * @param request.name the name of the address for the message.
 * @throws AppError if the redirect can't be followed.
 */
export function resolveRedirectUrl(
  from: URL,
  location: string,
  request: { name: string; hasCredentials: boolean; targets: TargetPolicy },
): URL {
  const createRedirectError = (why: string) =>
    new AppError("consul_error", `${request.name} sent a redirect that Snapkeep doesn't follow: ${why}.`);
  const next = URL.parse(location, from.href);
  if (next === null || !["http:", "https:"].includes(next.protocol))
    throw createRedirectError("the target isn't an HTTP URL");
  const literal = parseIpLiteral(next.hostname);
  const refusal = literal === null ? null : request.targets.findRefusalReason(literal);
  if (refusal !== null) throw createRedirectError(refusal);
  if (request.hasCredentials && !mayReceiveCredentials(from, next))
    throw createRedirectError(`the credentials aren't sent to ${next.origin}. Enter that address instead`);
  // A user name and password in the server's redirect aren't Snapkeep's.
  next.username = "";
  next.password = "";
  return next;
}

function mayReceiveCredentials(from: URL, to: URL): boolean {
  if (from.protocol === "https:" && to.protocol !== "https:") return false;
  return to.hostname === from.hostname || to.hostname.endsWith(`.${from.hostname}`);
}
