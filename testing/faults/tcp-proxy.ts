import type { AddressInfo } from "node:net";
import { connect, createServer, type Socket } from "node:net";

/** A proxy in front of a server on loopback that can interrupt the network without closing a connection. */
export type TcpProxy = {
  port: number;
  /** Stops all bytes. Connections stay open, and new ones are accepted. */
  cut(): void;
  /** Closes all connections, also new ones. */
  refuse(): void;
  mend(): void;
  /** Stops all bytes of the open connections for ever. New ones work. */
  silence(): void;
  stop(): Promise<void>;
};

export async function startTcpProxy(targetPort: number): Promise<TcpProxy> {
  const sockets = new Set<Socket>();
  let isCut = false;
  let isRefusing = false;
  const server = createServer((client) => {
    if (isRefusing) return void client.destroy();
    const target = connect(targetPort, "127.0.0.1");
    for (const [from, to] of [
      [client, target],
      [target, client],
    ] as const) {
      sockets.add(from);
      if (isCut) from.pause();
      from.on("data", (bytes) => to.write(bytes));
      from.on("error", () => to.destroy());
      from.once("close", () => {
        sockets.delete(from);
        // While the network is interrupted, neither side notices that the other one closed.
        if (!isCut) to.destroy();
      });
    }
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return {
    port: (server.address() as AddressInfo).port,
    cut() {
      isCut = true;
      for (const socket of sockets) socket.pause();
    },
    silence() {
      for (const socket of sockets) socket.removeAllListeners("data");
    },
    refuse() {
      isRefusing = true;
      for (const socket of sockets) socket.destroy();
    },
    mend() {
      isRefusing = false;
      isCut = false;
      for (const socket of sockets) socket.resume();
    },
    stop() {
      for (const socket of sockets) socket.destroy();
      return new Promise((resolve) => server.close(() => resolve()));
    },
  };
}
