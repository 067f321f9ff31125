import type { Server } from "node:http";
import type { Env } from "#core/kernel/env.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { createStandbySignerLoader, type Lease, waitForActiveLease } from "#core/runtime/index.ts";
import { createConfiguredServer } from "./http-server.ts";
import { listen } from "./listen.ts";
import { createStandby, type Standby } from "./standby.ts";
import { acceptTunnels } from "./tunnel.ts";

type StartedStandby = {
  server: Server;
  /** Resolves when this instance is active. */
  lease: Promise<Lease>;
  serveWith: Standby["serveWith"];
  /** Ends the waiting. */
  stop(): Promise<void>;
};

/**
 * Starts a server that passes requests on to the active instance, until this one is active.
 * @throws AppError if it can't listen.
 */
export async function startStandby(options: {
  env: Env;
  log: Logger;
  url: string;
  migrationsFolder: string;
}): Promise<StartedStandby> {
  const { env, log } = options;
  const signature = createStandbySignerLoader(env);
  const standby = createStandby({
    trustedHops: env.SNAPKEEP_TRUSTED_PROXIES,
    proxyAddresses: env.SNAPKEEP_PROXY_ADDRESSES,
    signature,
    log,
  });
  const server = createConfiguredServer(standby.listener);
  acceptTunnels(server, signature);
  await listen(server, env);
  const stopping = new AbortController();
  return {
    server,
    lease: waitForActiveLease({
      ...options,
      onWaiting: standby.updateActiveInstance,
      signal: stopping.signal,
    }),
    serveWith: standby.serveWith,
    async stop() {
      stopping.abort();
      const closed = new Promise((resolve) => server.close(resolve));
      server.closeAllConnections();
      await closed;
    },
  };
}
