// Instances talk to each other in TLS, inside a CONNECT request to their usual port. Both sides prove that they have the
// instance key, so there are no certificates.
import { Agent, request, type Server } from "node:http";
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import { type ConnectionOptions, connect, createServer } from "node:tls";
import type { InstanceSigner } from "./forwarded.ts";

/** In TLS 1.3, a server could use a certificate instead of the key. This cipher has a new key for each connection. */
const onlyWithKey = {
  ciphers: "ECDHE-PSK-CHACHA20-POLY1305",
  minVersion: "TLSv1.2",
  maxVersion: "TLSv1.2",
} as const;
const handshakeMs = 10_000;

/** The signed texts of `forwarded.ts` contain spaces, so none of them reveals this one. */
const deriveTunnelKey = (sign: InstanceSigner): Buffer => Buffer.from(sign("tunnel"), "hex");

/** Lets a server accept tunnels, and answer the requests in them like all others. */
export function acceptTunnels(server: Server, getSigner: () => InstanceSigner | null): void {
  const tls = createServer({
    ...onlyWithKey,
    handshakeTimeout: handshakeMs,
    pskCallback() {
      const sign = getSigner();
      return sign === null ? null : deriveTunnelKey(sign);
    },
  });
  tls.on("tlsClientError", (_, socket) => socket.destroy());
  tls.on("secureConnection", (socket) => {
    // Next would take this for the protocol of the browser, and of its own requests to this port.
    server.emit("connection", Object.assign(socket, { encrypted: false }));
  });
  server.on("connect", (_req, socket: Duplex) => {
    socket.on("error", () => socket.destroy());
    socket.write("HTTP/1.1 200 OK\r\n\r\n", (error) => error || tls.emit("connection", socket));
  });
}

type Target = { host: string; port: number };
type Done = (error: Error | null, socket?: Duplex) => void;

/**
 * An agent whose connections are tunnels. A request gets one only after the other side has proven the key. There is no
 * fallback, because an attacker on the network could force it.
 */
export function createTunnelAgent(sign: InstanceSigner, connectMs: number): Agent {
  function createConnection({ host, port }: Target, done: Done): undefined {
    openTunnel({ host, port }, { sign, connectMs }, done);
  }
  return Object.assign(new Agent({ keepAlive: true }), { createConnection });
}

function openTunnel(
  target: Target,
  { sign, connectMs }: { sign: InstanceSigner; connectMs: number },
  done: Done,
): void {
  const opening = request({ ...target, method: "CONNECT", path: "snapkeep:0", agent: false });
  let socket: Socket | null = null;
  let isSettled = false;
  function settle(error: Error | null, secure?: Duplex): void {
    if (isSettled) return;
    isSettled = true;
    clearTimeout(timer);
    if (error !== null) (socket ?? opening).destroy();
    done(error, secure);
  }
  const timer = setTimeout(settle, connectMs, new Error("no connection in time"));
  opening.on("error", (error: NodeJS.ErrnoException) =>
    settle(error.code === "ECONNRESET" ? new Error("there was no response to CONNECT") : error),
  );
  opening.once("connect", ({ statusCode }, opened) => {
    socket = opened.on("error", settle);
    if (statusCode !== 200) return settle(new Error(`the response to CONNECT was ${statusCode}`));
    const options: ConnectionOptions = {
      ...onlyWithKey,
      socket,
      pskCallback: () => ({ identity: "snapkeep", psk: deriveTunnelKey(sign) }),
      checkServerIdentity: () => undefined,
    };
    const secure = connect(options, () => settle(null, secure)).on("error", settle);
  });
  opening.end();
}
