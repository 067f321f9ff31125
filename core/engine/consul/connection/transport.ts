import { isIP, type LookupFunction } from "node:net";
import type { SecureContext } from "node:tls";
import { Agent, type Dispatcher, ProxyAgent } from "undici";
import { AppError } from "#core/kernel/errors.ts";
import { extractBasicAuthHeader } from "#core/kernel/network/basic-auth.ts";
import { createProxyChoice, noProxies } from "#core/kernel/network/proxies.ts";
import { lookUpHostRefusal, parseIpLiteral, type TargetPolicy } from "#core/kernel/network/target-policy.ts";
import { loadSecureContext } from "#core/kernel/network/trust.ts";
import type { ConsulAddress } from "./address.ts";
import { type ConsulConnection, stripServerNamePort } from "./connection.ts";

const connectTimeoutMs = 10_000;

/**
 * The connections to one cluster. CA, client certificate and server name are the same for all its addresses and their
 * redirects. The policy checks every connected host, including proxies.
 */
export function createTransport(connection: ConsulConnection, targets: TargetPolicy) {
  const chooseProxy = createProxyChoice(connection.proxies ?? noProxies);
  const connectOptions = createConnectOptions(connection, targets);
  const dispatchers = new Map<string, Dispatcher>();
  const refusalsByHost = new Map<string, Promise<string | null>>();
  const getOrCreateDispatcher = (url: URL, route: string, createNew: () => Dispatcher): Dispatcher => {
    const name = `${url.protocol} ${route}`;
    return dispatchers.getOrInsertComputed(name, createNew);
  };
  const findProxy = (url: URL, { socketPath }: ConsulAddress) =>
    socketPath === null ? chooseProxy(url) : null;

  return {
    findProxy,

    /** One address for each IP address of a name. A proxy resolves names itself, so behind one, the name stays whole. */
    async resolve(address: ConsulAddress): Promise<ConsulAddress[]> {
      const url = new URL(address.base);
      const isName = address.socketPath === null && parseIpLiteral(url.hostname) === null;
      const ips =
        isName && findProxy(url, address) === null ? await resolveAllowedIps(url.hostname, targets) : [];
      return ips.length > 1 ? ips.map((ip) => ({ ...address, ip })) : [address];
    },

    getDispatcher(url: URL, address: ConsulAddress): Dispatcher {
      const { socketPath, ip } = address;
      const connect = connectOptions.consul(url);
      if (socketPath !== null)
        return getOrCreateDispatcher(
          url,
          `unix:${socketPath}`,
          () => new Agent({ ...pool, connect: { ...connect, socketPath } }),
        );
      const proxy = findProxy(url, address);
      // A redirect can lead to another host.
      if (proxy === null && ip !== undefined && url.hostname === new URL(address.base).hostname)
        return getOrCreateDispatcher(
          url,
          ip,
          () => new Agent({ ...pool, connect: { ...connect, lookup: createFixedLookup(ip) } }),
        );
      if (proxy === null) return getOrCreateDispatcher(url, "direct", () => new Agent({ ...pool, connect }));
      return getOrCreateDispatcher(
        url,
        proxy.href,
        () =>
          new ProxyAgent({
            ...pool,
            uri: proxy.origin,
            ...toProxyCredentials(proxy),
            // Many proxies only allow tunnels to the https port. Like Go, this sends plain HTTP requests with their
            // whole URL instead.
            proxyTunnel: false,
            proxyTls: connectOptions.proxy(proxy),
            requestTls: connect,
          }),
      );
    },

    /**
     * Checks addresses that no connection of Snapkeep checks: a proxy's IP address, and a target that the proxy
     * resolves. A name that only the proxy knows can't be checked.
     * @throws AppError if the policy refuses an address.
     */
    async assertProxiedHostsAllowed(url: URL, address: ConsulAddress): Promise<void> {
      const proxy = findProxy(url, address);
      if (proxy === null) return;
      for (const host of [proxy.hostname, url.hostname]) {
        const refusal = refusalsByHost.getOrInsertComputed(host, () => lookUpHostRefusal(host, targets));
        const reason = await refusal;
        if (reason !== null) throw new AppError("consul_unreachable", `Can't use ${host}: ${reason}.`);
      }
    },

    /** Finishes the running requests and accepts no new ones. */
    close: () =>
      Promise.all([...dispatchers.values()].map((dispatcher) => dispatcher.close())).then(() => undefined),
    destroy: () =>
      Promise.all([...dispatchers.values()].map((dispatcher) => dispatcher.destroy())).then(() => undefined),
  };
}

/** Empty if the name is unknown, or if the policy refuses it. The connection to the name then reports that. */
const resolveAllowedIps = (hostname: string, targets: TargetPolicy): Promise<string[]> =>
  new Promise((resolve) =>
    targets.lookup(hostname, { all: true }, (error, entries) =>
      resolve(error === null && Array.isArray(entries) ? entries.map(({ address }) => address) : []),
    ),
  );

const createFixedLookup =
  (ip: string): LookupFunction =>
  (_, { all }, callback) =>
    // Node expects the result after the call, as from a real lookup.
    process.nextTick(callback, null, all ? [{ address: ip, family: isIP(ip) }] : ip, isIP(ip));

const pool = {
  // Each request to a silent datacenter keeps a connection until its timeout. By default, an agent accepts 200 from one
  // host (limits.http_max_conns_per_client).
  connections: 160,
  // Consul closes idle connections itself. A short timeout avoids sending a request into a closing connection.
  keepAliveTimeout: 4_000,
  pipelining: 1,
  // With HTTP/2, requests would share a connection, and an archive's stream could hold up or fail the others.
  allowH2: false,
  maxHeaderSize: 64 * 1024,
};

function createConnectOptions(connection: ConsulConnection, targets: TargetPolicy) {
  const { caPem: ca, clientCertPem: cert, clientKeyPem: key } = connection;
  const servername = stripServerNamePort(connection.tlsServerName);
  const common = {
    timeout: connectTimeoutMs,
    lookup: targets.lookup,
    rejectUnauthorized: connection.tlsVerify,
  };
  let secureContext: SecureContext | undefined;
  return {
    proxy: ({ protocol }: URL) =>
      protocol === "https:" ? { ...common, secureContext: loadSecureContext({ ca }) } : common,
    consul({ protocol }: URL) {
      if (protocol !== "https:") return common;
      secureContext ??= loadSecureContext({ ca, cert, key });
      return { ...common, secureContext, ...(servername === "" ? {} : { servername }) };
    },
  };
}

function toProxyCredentials(proxy: URL): { token?: string } {
  const token = extractBasicAuthHeader(proxy);
  return token === null ? {} : { token };
}
