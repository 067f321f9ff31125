import { createSocket } from "node:dgram";
import { createServer, type Server } from "node:net";

export type TempConsulPorts = { readonly http: number; readonly server: number; readonly serfLan: number };

/**
 * Finds three free loopback ports, the last one also free for UDP. If another process takes one before Consul does,
 * Consul reports that and other ports are tried.
 */
export async function findFreePorts(): Promise<TempConsulPorts> {
  const listeners = await Promise.all([listenOnFreePort(), listenOnFreePort(), listenOnFreePort()]);
  const [http = 0, server = 0, serfLan = 0] = listeners.map(getListeningPort);
  const isFree = await isUdpFree(serfLan);
  await Promise.all(listeners.map((listener) => new Promise((resolve) => listener.close(resolve))));
  return isFree ? { http, server, serfLan } : findFreePorts();
}

function listenOnFreePort(): Promise<Server> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once("error", reject);
    server.listen({ port: 0, host: "127.0.0.1" }, () => resolve(server));
  });
}

function getListeningPort(server: Server): number {
  const address = server.address();
  return typeof address === "object" && address !== null ? address.port : 0;
}

export function isUdpFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = createSocket("udp4");
    socket.once("error", () => {
      socket.close();
      resolve(false);
    });
    socket.bind({ port, address: "127.0.0.1", exclusive: true }, () => socket.close(() => resolve(true)));
  });
}
