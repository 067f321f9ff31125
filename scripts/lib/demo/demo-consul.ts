/**
 * The demo's Consul: three servers in dc1 and one in dc2, connected over the WAN, with ACLs and sample data. Runs as a
 * child of the demo, and ends with it.
 */
import { randomUUID } from "node:crypto";
import { seedKeys } from "../../../testing/consul/consul-seed.ts";
import { seedCatalog, seedSessions, seedWorld } from "../../../testing/consul/consul-seed-world.ts";
import { type ConsulCluster, startConsulCluster } from "../../../testing/consul-cluster.ts";
import { joinWan } from "../../../testing/consul-wan.ts";
import { runForDemo, sayDoing } from "./demo-program.ts";

async function startDatacenters(token: string): Promise<[ConsulCluster, ConsulCluster]> {
  const shared = { primaryDatacenter: "dc1", acl: { managementToken: token } };
  sayDoing("three servers in dc1");
  const first = await startConsulCluster({ ...shared, datacenter: "dc1", servers: 3 });
  sayDoing("one server in dc2, joined over the WAN");
  // The second datacenter replicates the tokens of the first, so it must join before it is ready.
  const wan = first.servers.map((server) => `127.0.0.1:${server.ports.serfWan}`);
  const second = await startConsulCluster({ ...shared, datacenter: "dc2", servers: 1, joinWan: wan });
  await joinWan(first, second);
  return [first, second];
}

export type DemoConsul = Awaited<ReturnType<typeof main>>;

async function main() {
  const token = randomUUID();
  const [first, second] = await startDatacenters(token);
  sayDoing("writing keys, services and sessions");
  await seedWorld({
    client: first.target(),
    keys: 1_200,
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
  return {
    targets: { dc1: first.target(follower), dc2: client },
    leader: leader.name,
    // Without these two, the server that Snapkeep uses has no leader.
    otherPids: first.servers.filter((server) => server !== follower).map((server) => server.pid()),
  };
}

// The helper ends its servers and removes their folders with this process, whatever the reason.
await runForDemo(main);
