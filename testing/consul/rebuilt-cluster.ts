import { type ConsulCluster, startConsulClient, startConsulCluster } from "../consul-cluster.ts";
import { type ConsulTarget, callConsul } from "../consul-http.ts";
import { noteSecret } from "../evidence.ts";
import { waitFor } from "../wait-for.ts";
import type { ConsulAgent } from "./consul-agent.ts";

export const oldAddress = "127.0.0.2";
export const newAddress = "127.0.0.1";
export const nodeNames = ["client-1", "dc1-server-1", "dc1-server-2", "dc1-server-3"];

export type Generation = {
  cluster: ConsulCluster;
  client: ConsulAgent;
  token: string;
  stop: () => Promise<void>;
};

/**
 * Three servers and a client with ACLs and the service mesh, as Terraform or Helm build them: each time with the same
 * node names, but with new node IDs, a new bootstrap token and a new CA. The client runs the service `web`.
 */
export async function buildCluster(address: string): Promise<Generation> {
  const cluster = await startConsulCluster({ address, acl: { management: "bootstrapped" } });
  const token = noteSecret(cluster.managementToken ?? "");
  const client = await startConsulClient(cluster);
  await callConsul(cluster.target(client), "PUT", "/v1/agent/service/register", { Name: "web", Port: 80 });
  await waitFor("web and the CA", async () => {
    const { TrustDomain } = await callConsul<{ TrustDomain: string }>(
      cluster.target(),
      "GET",
      "/v1/connect/ca/roots",
    );
    return TrustDomain !== "" && (await lookUp(cluster.target(), "web")).length === 1 ? true : null;
  });
  // Otherwise, the health of the servers can change between a preflight and its restore.
  await waitFor("autopilot to know all servers", async () => {
    const { Servers } = await callConsul<{ Servers: unknown[] }>(
      cluster.target(),
      "GET",
      "/v1/operator/autopilot/health",
    );
    return Servers.length === 3 ? true : null;
  });
  const stop = async () => void (await Promise.all([client.stop(), cluster.stop()]));
  return { cluster, client, token, stop };
}

type Entry = { Node: { Address: string }; Service: { Address: string } };

/** The addresses that an application gets for a service. */
export async function lookUp(target: ConsulTarget, service: string): Promise<string[]> {
  const entries = await callConsul<Entry[]>(
    target,
    "GET",
    `/v1/health/service/${service}?passing&consistent`,
  );
  return entries.map(({ Node, Service }) => Service.Address || Node.Address);
}

/** Creates a session without a TTL on a node, which locks a key. @returns its ID. */
export async function holdLock(target: ConsulTarget, node: string, key: string): Promise<string> {
  const session = { Name: `holder of ${key}`, Node: node, LockDelay: "0s" };
  const { ID } = await callConsul<{ ID: string }>(target, "PUT", "/v1/session/create", session);
  await callConsul(target, "PUT", `/v1/kv/${key}?acquire=${ID}`, node);
  return ID;
}
