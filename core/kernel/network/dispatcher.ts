import { Agent, buildConnector, setGlobalDispatcher } from "undici";
import type { Env } from "../env.ts";
import { readNonConsulProxies } from "./proxies.ts";
import { openTunnelIfProxied, type TunnelRoute } from "./proxy-tunnel.ts";
import { loadSecureContext } from "./trust.ts";

/** The connections of undici and `fetch`, through a proxy where one applies. */
export function createDispatcher(
  route: TunnelRoute,
  { ca, ...limits }: { timeout?: number; ca?: string } = {},
): Agent {
  const options = { ...limits, allowH2: false, ...(route.lookup && { lookup: route.lookup }) };
  return new Agent({
    allowH2: false,
    connect(to, done) {
      const isTls = to.protocol === "https:";
      const connect = buildConnector({
        ...options,
        ...(isTls && { secureContext: loadSecureContext({ ca }) }),
      });
      const tunnel = openTunnelIfProxied(new URL(`${to.protocol}//${to.host}`), route);
      if (tunnel === null) return connect(to, done);
      tunnel
        .then((httpSocket) => (isTls ? connect({ ...to, httpSocket }, done) : done(null, httpSocket)))
        .catch((error: Error) => done(error, null));
    },
  });
}

/** Gives `fetch` the proxies and the host's CAs. */
export function installGlobalDispatcher(env: Env): void {
  setGlobalDispatcher(createDispatcher({ proxies: readNonConsulProxies(env) }));
}
