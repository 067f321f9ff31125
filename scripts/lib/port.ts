import { once } from "node:events";
import { createServer, type Server } from "node:net";
import type { Variables } from "./run.ts";

/** Whether this process could listen there now. */
export function isPortFree(port: number, host: string): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(false));
    server.listen({ port, host, exclusive: true }, () => server.close(() => resolve(true)));
  });
}

/** The first free port from `port` on, or null when none of the next hundred is. */
export async function findNextFreePort(port: number, host: string): Promise<number | null> {
  for (let candidate = port; candidate < port + 100 && candidate < 65_536; candidate++) {
    if (await isPortFree(candidate, host)) return candidate;
  }
  return null;
}

export const defaultPort = 8680;

/** The server's address, by the rules of core/kernel/env.ts. */
export function readWantedAddress(env: Variables = process.env): {
  host: string;
  port: number;
  isExplicit: boolean;
} {
  const written = env.SNAPKEEP_PORT?.trim() ?? "";
  // Kubernetes sets tcp://… for a service called snapkeep.
  const text = written.includes("://") ? "" : written;
  return {
    host: env.SNAPKEEP_HOST?.trim() || "127.0.0.1",
    port: text === "" ? defaultPort : Number(text),
    isExplicit: text !== "",
  };
}

/** Listens on any free port, and returns it. */
export async function listenOnLoopback(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = server.address();
  return typeof address === "object" && address !== null ? address.port : 0;
}

/** Any free port on loopback. */
export async function findFreePort(): Promise<number> {
  await using server = createServer();
  return await listenOnLoopback(server);
}
