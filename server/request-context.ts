import { createHmac, randomBytes, timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { isIP } from "node:net";
import { newRequestId } from "#core/kernel/ids.ts";
import type { RequestContext } from "#core/kernel/operations/operation.ts";
import { forwardedHeader, type InstanceSigner, readForwardedAddress } from "./forwarded.ts";

/** Headers with which the server passes data to Next. Values from clients are replaced. */
const requestIdHeader = "x-request-id";
export const clientAddressHeader = "x-snapkeep-address";

/** The first place where Next looks for the requested host. */
export const hostHeader = "x-forwarded-host";

/**
 * For some actions, Next sends another request to this server with the headers of the first: if another page has the
 * action, or if the action redirects. This seal over ID and address identifies such a request as a part of the original
 * one. The key is new at each start, and only Next gets a seal.
 */
const sealHeader = "x-snapkeep-seal";
const sealKey = randomBytes(32);

/** The requested page, so that the sign-in can return to it. */
const pathHeader = "x-snapkeep-path";

/** A proxy's headers about the original request. Without a configured proxy, they are ignored. */
const forwardedHeaders = [
  "forwarded",
  "x-forwarded-for",
  hostHeader,
  "x-forwarded-proto",
  "x-forwarded-port",
  "x-real-ip",
];

export type IdentifiedRequest = { context: RequestContext; isFollowUp: boolean };

/**
 * Assigns an ID and the client's address to a request, and writes both into headers for Next.
 * @param trustedHops the number of our own proxies in front.
 * @param signForwarded the signature of instances that pass requests on. Null: there are no other instances.
 */
export function identifyRequestAndSetHeaders(
  req: IncomingMessage,
  trustedHops: number,
  signForwarded: InstanceSigner | null = null,
): IdentifiedRequest {
  const originalRequest = parseSignedValues(req);
  const addressFromInstance = signForwarded === null ? null : readForwardedAddress(signForwarded, req);
  const { requestId, address } = originalRequest ?? {
    requestId: newRequestId(),
    address: addressFromInstance ?? resolveClientAddress(req, trustedHops),
  };
  delete req.headers[forwardedHeader];
  // Also with proxies: Next and the sign-in library would believe the first entry, which the client wrote.
  for (const name of forwardedHeaders) delete req.headers[name];
  req.headers[requestIdHeader] = requestId;
  req.headers[clientAddressHeader] = address;
  req.headers[sealHeader] = signRequestValues(requestId, address);
  req.headers[pathHeader] = req.url ?? "/";
  const userAgent = req.headers["user-agent"]?.slice(0, 300) ?? null;
  return { context: { requestId, address, userAgent, door: "stream" }, isFollowUp: originalRequest !== null };
}

function signRequestValues(requestId: string, address: string): string {
  return createHmac("sha256", sealKey).update(`${requestId} ${address}`).digest("base64url");
}

/** The values that this server wrote into an earlier request, or null if the seal is invalid. */
function parseSignedValues({ headers }: IncomingMessage): { requestId: string; address: string } | null {
  const [requestId, address, seal] = [requestIdHeader, clientAddressHeader, sealHeader].map(
    (name) => headers[name],
  );
  if (typeof requestId !== "string" || typeof address !== "string" || typeof seal !== "string") return null;
  const actual = Buffer.from(seal);
  const expected = Buffer.from(signRequestValues(requestId, address));
  return actual.length === expected.length && timingSafeEqual(actual, expected)
    ? { requestId, address }
    : null;
}

/**
 * Each proxy appends the address that it saw to X-Forwarded-For. With N of our proxies, the client is therefore the Nth
 * from the end. The client itself can have written everything before that.
 */
export function resolveClientAddress(req: IncomingMessage, trustedHops: number): string {
  const peer = stripIpv6Mapping(req.socket.remoteAddress ?? "unknown");
  if (trustedHops === 0) return peer;
  const forwarded = [req.headers["x-forwarded-for"] ?? []].flat().join(",");
  const forwardedAddresses = forwarded
    .split(",")
    .map((part) => part.trim())
    .filter((part) => part !== "");
  const client = stripPort(forwardedAddresses.at(-trustedHops) ?? forwardedAddresses[0] ?? peer);
  // Invalid addresses don't count, because a client could use a new one each time.
  return isIP(client) === 0 ? peer : client;
}

const stripIpv6Mapping = (address: string): string => address.replace(/^::ffff:(?=\d+\.)/i, "");

/** Some proxies add the port, which changes with each connection. */
function stripPort(text: string): string {
  const bracketed = /^\[([^\]]+)\](?::\d+)?$/.exec(text)?.[1];
  return stripIpv6Mapping(bracketed ?? text.replace(/^(\d+\.\d+\.\d+\.\d+):\d+$/, "$1"));
}

/** Converts Node's headers to a `Headers` object, for the session check. */
export function toWebHeaders(req: IncomingMessage): Headers {
  const headers = new Headers();
  for (const [name, value] of Object.entries(req.headers)) {
    if (value !== undefined) headers.set(name, Array.isArray(value) ? value.join(", ") : value);
  }
  return headers;
}
