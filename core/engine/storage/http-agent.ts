import { Agent as HttpAgent } from "node:http";
import { Agent as HttpsAgent } from "node:https";
import { isIPv6, Socket } from "node:net";
import type { Duplex } from "node:stream";
import { openTunnelIfProxied } from "#core/kernel/network/proxy-tunnel.ts";
import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import { loadSecureContext, markErrorAsCaMismatch } from "#core/kernel/network/trust.ts";

/** `idleMs` ends a connection on which nothing moves. */
type AgentOptions = { targets: TargetPolicy; ca: string | undefined; idleMs?: number };

/** The connections of a cloud's library: to allowed hosts only, and through a proxy where one applies. */
export function createHttpAgent(
  protocol: "http:" | "https:",
  { targets, ca, idleMs }: AgentOptions,
): HttpAgent {
  const options = { keepAlive: true, maxSockets: 8, lookup: targets.lookup, timeout: idleMs };
  const agent = protocol === "https:" ? new HttpsAgent(options) : new HttpAgent(options);
  const open = agent.createConnection.bind(agent);
  // The types also allow for agents that only pass their socket to the callback. Node's own return it.
  const connect = (...[to, done]: Parameters<typeof open>): Duplex =>
    open(
      { ...to, ...(protocol === "https:" && { secureContext: loadSecureContext({ ca }) }) },
      done,
    ) as Duplex;

  function addIdleTimeoutAndCaHint(socket: Duplex): Duplex {
    const late = Object.assign(new Error("The connection has stalled"), { code: "ETIMEDOUT" });
    if (idleMs !== undefined && socket instanceof Socket)
      socket.setTimeout(idleMs, () => socket.destroy(late));
    return socket.prependOnceListener("error", (error) => markErrorAsCaMismatch(error, ca));
  }

  function createConnection(...[to, done]: Parameters<typeof connect>): Duplex | undefined {
    const host = isIPv6(to.host ?? "") ? `[${to.host}]` : to.host;
    const tunnel = openTunnelIfProxied(new URL(`${protocol}//${host}:${to.port}`), targets);
    if (tunnel === null) return addIdleTimeoutAndCaHint(connect(to, done));
    tunnel
      .then((socket) => {
        const inside = { ...to, socket };
        const connection = protocol === "https:" ? connect(inside) : socket;
        done?.(null, addIdleTimeoutAndCaHint(connection));
      })
      // Node ignores the socket of a failed attempt, but its types require one.
      .catch((error: Error) => done?.(error, new Socket()));
    return undefined;
  }
  return Object.assign(agent, { createConnection });
}
