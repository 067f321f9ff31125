/**
 * The demo's Consul: three servers in dc1 and one in dc2, connected over the WAN, with ACLs and sample data. Runs as a
 * child of scripts/demo.mjs, reports its progress in messages, and ends with it.
 */
import { randomUUID } from "node:crypto";
import { seedKeys } from "../../testing/consul/consul-seed.ts";
import { seedCatalog, seedSessions, seedWorld } from "../../testing/consul/consul-seed-world.ts";
import { type ConsulCluster, startConsulCluster } from "../../testing/consul-cluster.ts";
import { joinWan } from "../../testing/consul-wan.ts";

type Message =
  | { kind: "doing"; text: string }
  | { kind: "ready"; address: string; token: string; datacenters: string[]; leader: string; stop: string }
  | { kind: "failed"; text: string };

function tell(message: Message): void {
  process.send?.(message);
}

async function startDatacenters(token: string): Promise<[ConsulCluster, ConsulCluster]> {
  const shared = { primaryDatacenter: "dc1", acl: { managementToken: token } };
  tell({ kind: "doing", text: "three servers in dc1" });
  const first = await startConsulCluster({ ...shared, datacenter: "dc1", servers: 3 });
  tell({ kind: "doing", text: "one server in dc2, joined over the WAN" });
  // The second datacenter replicates the tokens of the first, so it must join before it is ready.
  const wan = first.servers.map((server) => `127.0.0.1:${server.ports.serfWan}`);
  const second = await startConsulCluster({ ...shared, datacenter: "dc2", servers: 1, joinWan: wan });
  await joinWan(first, second);
  return [first, second];
}

async function main(): Promise<void> {
  const token = randomUUID();
  const [first, second] = await startDatacenters(token);
  tell({ kind: "doing", text: "writing keys, services and sessions" });
  await seedWorld({
    client: first.target(),
    keys: 3_000,
    nodes: 12,
    servicesPerNode: 4,
    sessions: 6,
    acl: true,
    tokens: 5,
  });
  // Intentions and ACL records belong to the primary datacenter. These three kinds are separate in each.
  const client = second.target();
  await seedKeys({ client, count: 400 });
  const { nodes } = await seedCatalog(client, 4, 3);
  await seedSessions(client, nodes, 2);
  const leader = await first.leader();
  // A follower forwards requests to the leader, but serves a snapshot in stale mode itself.
  const follower = first.servers.find(({ name }) => name !== leader.name) ?? leader;
  tell({
    kind: "ready",
    address: follower.httpAddress,
    token,
    datacenters: [first.datacenter, second.datacenter],
    leader: leader.name,
    // Keeps the server that Snapkeep uses, which then has no leader.
    stop: `kill ${first.servers
      .filter((server) => server !== follower)
      .map((server) => server.pid())
      .join(" ")}`,
  });
}

// The helper ends its servers and removes their folders with this process, whatever the reason.
process.on("disconnect", () => process.exit(0));
try {
  await main();
} catch (error) {
  tell({ kind: "failed", text: error instanceof Error ? error.message : String(error) });
  process.exitCode = 1;
  process.disconnect();
}
