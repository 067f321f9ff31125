// @ts-nocheck
import { createServer } from "node:net";

/** Whether this process could listen there now. */
export function isPortFree(port, host) {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(false));
    server.listen({ port, host, exclusive: true }, () => server.close(() => resolve(true)));
  });
}

/** The first free port from `port` on, or null when none of the next hundred is. */
export async function findNextFreePort(port, host) {
  for (let candidate = port; candidate < port + 100 && candidate < 65_536; candidate++) {
    if (await isPortFree(candidate, host)) return candidate;
  }
  return null;
}

export const defaultPort = 8680;

/** The server's address, by the rules of core/kernel/env.ts. */
export function readWantedAddress(env = process.env) {
  const written = env.SNAPKEEP_PORT?.trim() ?? "";
  // Kubernetes sets tcp://… for a service called snapkeep.
  const text = written.includes("://") ? "" : written;
  return {
    host: env.SNAPKEEP_HOST?.trim() || "127.0.0.1",
    port: text === "" ? defaultPort : Number(text),
    isExplicit: text !== "",
  };
}

/** Any free port on loopback. */
export function findFreePort() {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once("error", reject);
    server.listen(0, "127.0.0.1", () => {
      const address = server.address();
      server.close(() => resolve(typeof address === "object" && address !== null ? address.port : 0));
    });
  });
}
