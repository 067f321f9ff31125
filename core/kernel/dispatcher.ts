import { Agent, buildConnector, setGlobalDispatcher } from "undici";
import type { Env } from "./env.ts";
import { otherProxies } from "./proxies.ts";
import { openTunnel, type Route } from "./proxy-tunnel.ts";
import { secureContextOf } from "./trust.ts";

/** The connections of undici and `fetch`, through a proxy where one applies. */
export function createDispatcher(
  route: Route,
  { ca, ...limits }: { timeout?: number; ca?: string | undefined } = {},
): Agent {
  const options = { ...limits, ...(route.lookup && { lookup: route.lookup }) };
  return new Agent({
    connect(to, done) {
      const isTls = to.protocol === "https:";
      const connect = buildConnector({
        ...options,
        ...(isTls && { secureContext: secureContextOf({ ca }) }),
      });
      const tunnel = openTunnel(new URL(`${to.protocol}//${to.host}`), route);
      if (tunnel === null) return connect(to, done);
      tunnel
        .then((httpSocket) => (isTls ? connect({ ...to, httpSocket }, done) : done(null, httpSocket)))
        .catch((error: Error) => done(error, null));
    },
  });
}

/**
 * Gives `fetch` the proxies and the host's CAs, if requests to this URL need them. It applies to the whole process,
 * because the sign-in library calls the global `fetch` and takes no dispatcher.
 */
export function prepareFetch(env: Env, url: string | undefined): void {
  if (env.SNAPKEEP_USE_PROXY || (/^https:/i.test(url ?? "") && !usesProxyOfNode()))
    setGlobalDispatcher(createDispatcher({ proxies: otherProxies(env) }));
}

/** Node has then set a dispatcher of its own, which may be the only way out of the network. */
const usesProxyOfNode = (): boolean =>
  process.env.NODE_USE_ENV_PROXY === "1" || (process.env.NODE_OPTIONS ?? "").includes("--use-env-proxy");
