import http, { type Agent, type ClientRequest, type IncomingMessage, type ServerResponse } from "node:http";
import https from "node:https";
import { loadSecureContext } from "#core/kernel/network/trust.ts";
import { tunnelAddressSuffix } from "#core/runtime/index.ts";
import { forwardedHeader, type InstanceSigner } from "./forwarded.ts";
import { endAfterDrainingRequest } from "./problem.ts";
import { createTunnelAgent } from "./tunnel.ts";
import { isResponseClosed, onResponseClosed } from "./when-closed.ts";

/** Timeout for the connection to another instance. Its response has no timeout, because a download can take hours. */
const connectMs = 3_000;

/** The response of an instance that isn't active to a request from another instance. It prevents loops. */
export const notActiveStatus = 421;

/** Headers that are only valid for one connection. */
const hopByHopHeaders = [
  "connection",
  "keep-alive",
  "proxy-connection",
  "upgrade",
  "te",
  "trailer",
  "expect",
];

/** Another instance and the open connections to it. */
export type PeerInstance = { address: URL; agent: Agent };

/** @param address from the database, so that an attacker on the network can't turn off its tunnel. */
export function createPeer(address: string, sign: InstanceSigner): PeerInstance {
  const url = new URL(address);
  if (url.hash.startsWith(tunnelAddressSuffix))
    return { address: url, agent: createTunnelAgent(sign, connectMs) };
  if (url.protocol !== "https:") return { address: url, agent: new http.Agent({ keepAlive: true }) };
  return { address: url, agent: new https.Agent({ keepAlive: true, secureContext: loadSecureContext() }) };
}

/**
 * - `answered`: the client gets the response.
 * - `not-active`: the other instance is unreachable or not active. It didn't execute the request.
 * - `broken`: the connection ended before the response. The other instance may have executed the request.
 */
export type ForwardOutcome = "answered" | "not-active" | "broken";

const hasBody = ({ headers }: IncomingMessage): boolean =>
  headers["content-length"] !== undefined || headers["transfer-encoding"] !== undefined;

/** Removes headers, and keeps the order and spelling of the others. */
function removeHeaders(raw: readonly string[], names: readonly string[]): string[] {
  return raw.filter((_, index) => !names.includes((raw[index - (index % 2)] ?? "").toLowerCase()));
}

type RequestLine = Pick<IncomingMessage, "method" | "url">;

function openRequest(peer: PeerInstance, { method, url }: RequestLine, headers: string[]): ClientRequest {
  const { protocol, hostname, port } = peer.address;
  const { request } = protocol === "https:" ? https : http;
  const host = hostname.replace(/^\[|\]$/g, "");
  const peerRequest = request({ agent: peer.agent, host, port, method, path: url, headers });
  peerRequest.once("socket", (socket) => {
    if (!socket.connecting) return;
    const timer = setTimeout(() => peerRequest.destroy(new Error("no connection in time")), connectMs);
    socket.once("connect", () => clearTimeout(timer)).once("close", () => clearTimeout(timer));
  });
  return peerRequest;
}

/** @returns null if the other instance responds and is active, else why not. */
export function probePeerFault(peer: PeerInstance): Promise<string | null> {
  const peerRequest = openRequest(peer, { method: "GET", url: "/healthz" }, [
    "Host",
    peer.address.host,
    forwardedHeader,
    "",
  ]);
  return new Promise((resolve) => {
    peerRequest.setTimeout(connectMs, () => peerRequest.destroy());
    peerRequest.once("close", () => resolve("no response"));
    peerRequest.once("response", (peerResponse) => {
      peerResponse.resume();
      resolve(peerResponse.statusCode === notActiveStatus ? "it isn't active" : null);
    });
    peerRequest.on("error", (error) => resolve(error.message)).end();
  });
}

/**
 * Passes a request on to another instance and returns its response, both as streams. If one side closes its connection,
 * the other one is closed, too.
 *
 * @param forwarded the value of {@link forwardedHeader}
 */
export function forwardRequest(
  peer: PeerInstance,
  req: IncomingMessage,
  res: ServerResponse,
  forwarded: string,
): Promise<ForwardOutcome> {
  // A repeated request can come after its client has left. Nothing would close it then.
  if (isResponseClosed(res)) return Promise.resolve("broken");
  const headers = removeHeaders(req.rawHeaders, [...hopByHopHeaders, forwardedHeader]);
  headers.push(forwardedHeader, forwarded);
  if (!hasBody(req) && req.method !== "GET" && req.method !== "HEAD") headers.push("Content-Length", "0");
  const peerRequest = openRequest(peer, req, headers);
  return new Promise((resolve) => {
    let wasConnected = false;
    const stopWaiting = onResponseClosed(res, () => peerRequest.destroy());
    const settle = (outcome: ForwardOutcome) => {
      if (outcome !== "answered") stopWaiting();
      resolve(outcome);
    };
    peerRequest.once("socket", (socket) => {
      wasConnected = !socket.connecting;
      // A reused connection would gather a listener per request.
      if (!wasConnected)
        socket.once("connect", () => {
          wasConnected = true;
        });
    });
    // Can also happen after the response: an instance that rejects an upload closes the connection early.
    peerRequest.on("error", () => settle(wasConnected ? "broken" : "not-active"));
    peerRequest.once("response", (peerResponse) => {
      if (peerResponse.statusCode === notActiveStatus) {
        peerResponse.resume();
        return settle("not-active");
      }
      relayResponse(peerResponse, req, res);
      settle("answered");
    });
    if (hasBody(req)) req.pipe(peerRequest);
    else peerRequest.end();
  });
}

function relayResponse(peerResponse: IncomingMessage, req: IncomingMessage, res: ServerResponse): void {
  const headers = removeHeaders(peerResponse.rawHeaders, [...hopByHopHeaders, "transfer-encoding"]);
  // The rest of a rejected upload would look like the next request.
  if (!req.complete && hasBody(req)) headers.push("Connection", "close");
  res.writeHead(peerResponse.statusCode ?? 502, peerResponse.statusMessage, headers);
  // A stream of events can be silent at first, and the client must know that it is open.
  res.flushHeaders();
  peerResponse.pipe(res, { end: false });
  peerResponse.once("close", () => {
    req.unpipe();
    if (peerResponse.complete) endAfterDrainingRequest(res);
    else res.destroy();
  });
}
