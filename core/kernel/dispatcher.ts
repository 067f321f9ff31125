import { Agent, buildConnector, setGlobalDispatcher } from "undici";
import type { Proxies } from "./proxies.ts";
import { openTunnel, type Route } from "./proxy-tunnel.ts";

/** The connections of undici and `fetch`, through a proxy where one applies. */
export function createDispatcher(
  route: Route,
  options: { timeout?: number; ca?: string | undefined } = {},
): Agent {
  const connect = buildConnector({ ...options, ...(route.lookup && { lookup: route.lookup }) });
  return new Agent({
    connect(to, done) {
      const tunnel = openTunnel(new URL(`${to.protocol}//${to.host}`), route);
      if (tunnel === null) return connect(to, done);
      tunnel
        .then((httpSocket) =>
          to.protocol === "https:" ? connect({ ...to, httpSocket }, done) : done(null, httpSocket),
        )
        .catch((error: Error) => done(error, null));
    },
  });
}

/** Applies to the whole process, because the sign-in library calls the global `fetch` and takes no dispatcher. */
export const fetchThrough = (proxies: Proxies): void => setGlobalDispatcher(createDispatcher({ proxies }));
