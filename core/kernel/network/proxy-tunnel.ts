import http from "node:http";
import https from "node:https";
import type { Socket } from "node:net";
import { isAppError } from "../errors.ts";
import { extractBasicAuthHeader } from "./basic-auth.ts";
import { createProxyError, describeNetworkFault } from "./network-faults.ts";
import { createProxyChoice, type Proxies } from "./proxies.ts";
import { lookUpHostRefusal, parseIpLiteral, type TargetPolicy } from "./target-policy.ts";
import { loadSecureContext } from "./trust.ts";

/** Without a policy, for addresses that only the operator of the host can set. */
export type TunnelRoute = TargetPolicy | { proxies: Proxies; lookup?: undefined };

/** Shorter than the clients' own limits for connecting, whose errors don't name the proxy. */
const timeoutMs = 7_000;

/**
 * Connects to a server through its proxy. TLS to the server is left to the caller, so the proxy can't read along.
 * @returns null if no proxy applies to the server. Rejects with a `createProxyError`.
 */
export function openTunnelIfProxied(target: URL, route: TunnelRoute): Promise<Socket> | null {
  try {
    const proxy = createProxyChoice(route.proxies)(target);
    return proxy && assertAllowed([proxy, target], route).then(() => askForTunnel(proxy, target, route));
  } catch (error) {
    return Promise.reject(isAppError(error) ? createProxyError(error.userMessage.replace(/\.$/, "")) : error);
  }
}

async function assertAllowed(urls: readonly URL[], route: TunnelRoute): Promise<void> {
  if (route.lookup === undefined) return;
  for (const refusal of await Promise.all(urls.map(({ hostname }) => lookUpHostRefusal(hostname, route))))
    if (refusal !== null) throw createProxyError(refusal);
}

function askForTunnel(proxy: URL, target: URL, { lookup }: TunnelRoute): Promise<Socket> {
  const host = `${target.hostname}:${target.port || (target.protocol === "https:" ? 443 : 80)}`;
  const authorization = extractBasicAuthHeader(proxy);
  const request = (proxy.protocol === "https:" ? https : http).request(proxy.origin, {
    method: "CONNECT",
    path: host,
    headers: { host, ...(authorization !== null && { "proxy-authorization": authorization }) },
    // Node would expect the name in the Host header in the proxy's certificate.
    servername: parseIpLiteral(proxy.hostname) === null ? proxy.hostname : "",
    ...(proxy.protocol === "https:" && { secureContext: loadSecureContext() }),
    agent: false,
    lookup,
  });
  const timer = setTimeout(() => request.destroy(new Error("timed out")), timeoutMs);
  return new Promise<Socket>((resolve, reject) => {
    const fail = (what: string) =>
      reject(createProxyError(`the proxy ${proxy.host} (SNAPKEEP_USE_PROXY) ${what}`));
    request.on("error", (error) => fail(`opened no connection: ${describeNetworkFault(error)}`));
    request.on("connect", ({ statusCode }, socket) => {
      if (statusCode === 200) return resolve(socket);
      socket.destroy();
      fail(
        statusCode === 407
          ? "needs a valid username and password in its URL"
          : `responded with ${statusCode}`,
      );
    });
    request.end();
  }).finally(() => clearTimeout(timer));
}
