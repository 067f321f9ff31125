import "server-only";
import { cookies, headers } from "next/headers";
import { cache } from "react";
import { zoneCookie } from "#app/_ui/text/zone-cookie.ts";
import type { RequestContext } from "#core/kernel/operations/operation.ts";
import { normalizeTimeZone } from "#core/kernel/time/time-zone.ts";

/** The client's address and the request ID, which server/main.ts put into the headers. */
export async function readRequestContext(door: RequestContext["door"]): Promise<RequestContext> {
  const received = await headers();
  return {
    requestId: received.get("x-request-id") ?? "req-unknown",
    address: received.get("x-snapkeep-address") ?? "unknown",
    userAgent: received.get("user-agent")?.slice(0, 300) ?? null,
    door,
  };
}

/** The nonce for scripts and styles of this page, created by server/http-server.ts. */
export async function readRequestNonce(): Promise<string | undefined> {
  return (await headers()).get("x-nonce") ?? undefined;
}

/** The requested path and query. The host is a placeholder. */
export async function readRequestUrl(): Promise<URL> {
  return new URL((await headers()).get("x-snapkeep-path") ?? "/", "http://snapkeep.invalid");
}

/** The time zone in which this browser has last shown a page. */
export const readRequestTimeZone = cache(async () =>
  normalizeTimeZone((await cookies()).get(zoneCookie)?.value),
);
