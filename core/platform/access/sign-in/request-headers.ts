import { authAddressHeader } from "./auth.ts";

const cookieCharsMax = 16_384;

/**
 * The headers for the sign-in library: the browser, its cookies, and the address that the server determined.
 * @param cookies the suffix of the cookie names to include. An existing session must not affect a sign-in. null: no
 * cookies.
 */
export function toAuthLibraryHeaders(headers: Headers, address: string, cookies: string | null): Headers {
  const libraryHeaders = new Headers({ [authAddressHeader]: address });
  const userAgent = headers.get("user-agent");
  if (userAgent !== null) libraryHeaders.set("user-agent", userAgent.slice(0, 300));
  const line = (headers.get("cookie") ?? "").slice(0, cookieCharsMax);
  if (cookies === null) return libraryHeaders;
  const pairs = line
    .split(/;\s*/)
    .filter((pair) => pair.split("=")[0]?.endsWith(cookies) === true && pair !== "");
  if (pairs.length > 0) libraryHeaders.set("cookie", pairs.join("; "));
  return libraryHeaders;
}

/** Converts the cookies of a response to the header of the next request. */
export function toCookieHeader(setCookies: string[]): string {
  return setCookies.map((line) => line.split(";")[0] ?? "").join("; ");
}
