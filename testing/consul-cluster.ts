import { randomUUID } from "node:crypto";
import { isAtLeast } from "#core/kernel/consul/consul-version.ts";
import { waitForClientAcls } from "./consul/client-acls.ts";
import {
  type AgentOptions,
  type ConsulAgent,
  PortTakenError,
  type ReservedAgent,
  reserveAgent,
  startAgent,
} from "./consul/consul-agent.ts";
import type { ConsulTlsOptions } from "./consul/consul-config.ts";
import { completeOwnNode } from "./consul/own-node.ts";
import { askConsul, type ConsulTarget, callConsul } from "./consul-http.ts";
import { noteSecret } from "./evidence.ts";
import { waitFor } from "./wait-for.ts";

export interface AclOptions {
  /** The policy for tokens without a matching rule. Default: "deny". */
  defaultPolicy?: "allow" | "deny";
  /**
   * "configured" (default): every server knows the management token and creates it again after a restore.
   * "bootstrapped": created through /v1/acl/bootstrap, so a restore can remove it. "none": not created yet, as in a new
   * cluster.
   */
  management?: "configured" | "bootstrapped" | "none";
  /** Default: random. Only for "configured". */
  managementToken?: string;
}

export interface ClusterOptions {
  servers?: number;
  datacenter?: string;
  primaryDatacenter?: string;
  /** The address of its nodes in the catalog. Default: 127.0.0.1. */
  address?: string;
  acl?: AclOptions | true;
  tls?: ConsulTlsOptions;
  /** WAN addresses (`127.0.0.1:<serf wan port>`) of servers in another datacenter. */
  joinWan?: string[];
  extraConfig?: AgentOptions["extra"];
  /** A single server with its data in memory. It is ready two seconds earlier, but loses everything in a restart. */
  dev?: boolean;
}

export interface ConsulCluster {
  readonly datacenter: string;
  readonly address: string;
  readonly servers: ConsulAgent[];
  /** null without ACLs. */
  readonly managementToken: string | null;
  /** For requests to a server (default: the first one) with the management token. */
  target(server?: ConsulAgent): ConsulTarget;
  /** The server that the running ones report as the leader. Waits up to 90 s for an election. */
  leader(): Promise<ConsulAgent>;
  followers(): Promise<ConsulAgent[]>;
  /** Resolves when every running server knows a leader that serves consistent reads. */
  waitUntilReady(): Promise<void>;
  stop(): Promise<void>;
}

export interface SingleServer extends ConsulCluster {
  readonly server: ConsulAgent;
}

export async function startConsulServer(
  options: Omit<ClusterOptions, "servers"> = {},
): Promise<SingleServer> {
  const cluster = await startConsulCluster({ ...options, servers: 1 });
  const [server] = cluster.servers;
  if (server === undefined) throw new Error("The cluster has no server.");
  return { ...cluster, server };
}

/** A client agent of the cluster. It stores nothing and forwards requests to a server. */
export async function startConsulClient(
  cluster: ConsulCluster,
  name = "client-1",
  extra: AgentOptions["extra"] = {},
): Promise<ConsulAgent> {
  const token = cluster.managementToken;
  const client = await startAgent(await reserveAgent(), {
    name,
    datacenter: cluster.datacenter,
    address: cluster.address,
    mode: "client",
    bootstrapExpect: 0,
    joinLan: cluster.servers.map((server) => `${cluster.address}:${server.ports.serfLan}`),
    joinWan: [],
    acl: token === null ? null : { defaultPolicy: "deny", managementToken: null },
    tls: null,
    extra: {
      ...(token === null ? {} : { acl: { enabled: true, default_policy: "deny", tokens: { agent: token } } }),
      ...extra,
    },
  });
  await waitFor(`${name} to find a server`, () => knownLeader(cluster.target(client)));
  // The leader adds a client to the catalog a moment after it joins.
  await waitFor(`${name} to be in the catalog`, () =>
    callConsul<object | null>(cluster.target(), "GET", `/v1/catalog/node/${name}`),
  );
  if (token !== null && !isAtLeast(client.version, 1, 11))
    await waitForClientAcls(cluster.target(), client.httpAddress);
  // A client with a rate limit can refuse this right after the requests above.
  await waitFor(`${name} to complete its node`, () => completeOwnNode(cluster.target(client)));
  return client;
}

const startAttempts = 3;

/** Starts servers (default: three) and waits for their leader. */
export async function startConsulCluster(options: ClusterOptions = {}): Promise<ConsulCluster> {
  if (options.dev === true && options.servers !== 1)
    throw new Error("A dev server stands alone: say servers: 1.");
  for (let attempt = 1; ; attempt++) {
    try {
      return await tryStart(options);
    } catch (error) {
      if (!(error instanceof PortTakenError) || attempt === startAttempts) throw error;
    }
  }
}

async function tryStart(options: ClusterOptions): Promise<ConsulCluster> {
  const count = options.servers ?? 3;
  const datacenter = options.datacenter ?? "dc1";
  const address = options.address ?? "127.0.0.1";
  const acl = options.acl === true ? {} : (options.acl ?? null);
  const configured =
    acl === null || acl.management === "bootstrapped" || acl.management === "none"
      ? null
      : noteSecret(acl.managementToken ?? randomUUID());
  const reserved = await Promise.all(Array.from({ length: count }, reserveAgent));
  const agentOptions = (index: number): AgentOptions => ({
    name: `${datacenter}-server-${index + 1}`,
    datacenter,
    address,
    primaryDatacenter: options.primaryDatacenter,
    mode: options.dev === true ? "dev" : "server",
    bootstrapExpect: count,
    joinLan: count === 1 ? [] : reserved.map(({ ports }) => `${address}:${ports.serfLan}`),
    joinWan: options.joinWan ?? [],
    acl: acl === null ? null : { defaultPolicy: acl.defaultPolicy ?? "deny", managementToken: configured },
    tls: options.tls ?? null,
    extra: options.extraConfig,
  });
  const servers = await startAll(reserved, agentOptions);
  try {
    await waitForLeader(servers);
    const token = acl?.management === "bootstrapped" ? await bootstrapAcl(servers) : configured;
    const cluster = toCluster({ datacenter, address }, servers, token);
    if (acl?.management === "none") await waitUntilEstablished(cluster.target());
    else {
      await cluster.waitUntilReady();
      await Promise.all(servers.map((server) => completeOwnNode(cluster.target(server))));
    }
    return cluster;
  } catch (error) {
    await Promise.all(servers.map((server) => server.stop()));
    throw error;
  }
}

async function startAll(
  reserved: ReservedAgent[],
  options: (index: number) => AgentOptions,
): Promise<ConsulAgent[]> {
  const results = await Promise.allSettled(reserved.map((one, index) => startAgent(one, options(index))));
  const started = results.flatMap((result) => (result.status === "fulfilled" ? [result.value] : []));
  const failed = results.find((result) => result.status === "rejected");
  if (failed === undefined) return started;
  await Promise.all(started.map((server) => server.stop()));
  throw failed.reason;
}

function toCluster(
  names: Pick<ConsulCluster, "datacenter" | "address">,
  servers: ConsulAgent[],
  managementToken: string | null,
): ConsulCluster {
  const target = (server = servers.find((one) => one.isRunning()) ?? servers[0]): ConsulTarget => {
    if (server === undefined) throw new Error("The cluster has no server.");
    return {
      httpAddress: server.httpAddress,
      ...(managementToken === null ? {} : { token: managementToken }),
    };
  };
  const leader = () => waitForLeader(servers);
  return {
    ...names,
    servers,
    managementToken,
    target,
    leader,
    followers: async () => {
      const chosen = await leader();
      return servers.filter((server) => server !== chosen && server.isRunning());
    },
    waitUntilReady: async () => {
      const running = servers.filter((server) => server.isRunning());
      await leader();
      await Promise.all(
        running.map((server) => waitUntilServing(target(server), server.name, running.length)),
      );
      await waitForAutopilot(target(), running);
    },
    stop: async () => {
      await Promise.all(servers.map((server) => server.stop()));
    },
  };
}

/** Waits until the running servers agree, because one can still report a dead leader. */
function waitForLeader(servers: ConsulAgent[]): Promise<ConsulAgent> {
  return waitFor("the servers to agree on a leader", async () => {
    const running = servers.filter((server) => server.isRunning());
    const names = await Promise.all(
      running.map((server) => knownLeader({ httpAddress: server.httpAddress })),
    );
    const [first] = names;
    if (first === undefined || first === null || names.some((name) => name !== first)) return null;
    return running.find((server) => server.serverAddress === first) ?? null;
  });
}

async function knownLeader(target: ConsulTarget): Promise<string | null> {
  const answer = await askConsul(target, "GET", "/v1/status/leader", undefined, 2_000);
  const address: unknown = answer.status === 200 ? JSON.parse(answer.text) : "";
  return typeof address === "string" && address !== "" ? address : null;
}

/**
 * A new leader accepts an ACL bootstrap and a restore while it still sets itself up, and the restore then waits for
 * that. It serves consistent reads only afterwards. Without a token, this read returns an empty list.
 */
async function waitUntilEstablished(target: ConsulTarget): Promise<void> {
  await waitFor("the leader to serve consistent reads", () =>
    callConsul<unknown[]>(target, "GET", "/v1/catalog/nodes?consistent"),
  );
}

/** A newly elected leader refuses consistent reads, and a new ACL system knows no token yet. */
async function waitUntilServing(target: ConsulTarget, name: string, nodes: number): Promise<void> {
  await waitFor(`${name} to serve consistent reads`, async () => {
    const answer = await askConsul(target, "GET", "/v1/kv/snapkeep-ready?consistent");
    if (answer.status !== 404 && answer.status !== 200)
      throw new Error(`${answer.status} ${answer.text.trim()}`);
    // Each server ends its legacy ACL mode after it knows that the others support the new one.
    if (target.token !== undefined) await callConsul(target, "GET", "/v1/acl/policies");
    const catalog = await callConsul<unknown[]>(target, "GET", "/v1/catalog/nodes?consistent");
    return catalog.length >= nodes ? true : null;
  });
}

/** A new leader knows of no server's version before autopilot's first round, which takes two seconds on Consul 1.8. */
export async function waitForServerVersions(target: ConsulTarget): Promise<void> {
  await waitFor("the servers' versions", async () => {
    const { text } = await askConsul(target, "GET", "/v1/operator/autopilot/health");
    return /"Version": ?"\d/.test(text) ? true : null;
  });
}

/** Since Consul 1.9, autopilot calls a server that has just started unhealthy until its next round. That is an alert. */
async function waitForAutopilot(target: ConsulTarget, running: ConsulAgent[]): Promise<void> {
  if (!running.every(({ version }) => isAtLeast(version, 1, 9))) return;
  await waitFor("autopilot to call the running servers healthy", async () => {
    const { text } = await askConsul(target, "GET", "/v1/operator/autopilot/health");
    const { Servers } = JSON.parse(text) as { Servers: { Address: string; Healthy: boolean }[] | null };
    const healthy = (Servers ?? []).filter(({ Healthy }) => Healthy).map(({ Address }) => Address);
    return running.every(({ serverAddress }) => healthy.includes(serverAddress)) || null;
  });
}

/** The leader answers "not ready" for a moment after its election, and followers learn of the token a little later. */
async function bootstrapAcl(servers: ConsulAgent[]): Promise<string> {
  const [first] = servers;
  if (first === undefined) throw new Error("The cluster has no server.");
  const { SecretID: token } = await waitFor("the ACL bootstrap", () =>
    callConsul<{ SecretID: string }>(first, "PUT", "/v1/acl/bootstrap"),
  );
  // With a default policy of deny, the agents need a token to register themselves.
  for (const { httpAddress, name } of servers) {
    await waitFor(`${name} to take its agent token`, async () => {
      await callConsul({ httpAddress, token }, "PUT", "/v1/agent/token/agent", { Token: token });
      return true;
    });
  }
  return token;
}
