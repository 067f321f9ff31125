import { z } from "zod";
import {
  type ConsulClient,
  parseConsulResponse,
  readAgentSelf,
  readAutopilot,
  readLeader,
} from "#core/engine/consul/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { AgentAnswer, AgentPath, AgentQuestion } from "./contract.ts";

const raftConfiguration = z.object({
  Servers: z.array(z.object({ ID: z.string(), Node: z.string(), Address: z.string() })),
});

/** The response is passed on as it is, but only if it has Consul's form. */
const responseSchemas: Record<Exclude<AgentPath, "agent/self">, z.ZodType> = {
  "status/leader": z.string(),
  "status/peers": z.array(z.string()),
  "operator/raft/configuration": raftConfiguration,
  "operator/autopilot/health": z.object({ Healthy: z.boolean() }),
  "catalog/datacenters": z.array(z.string()),
  "catalog/service/consul": z.array(z.object({ Node: z.string() })),
  "health/service/consul": z.array(z.object({ Node: z.object({ Node: z.string() }) })),
  "agent/members": z.array(z.object({ Name: z.string() })),
};

const noStalenessHeaders = { index: null, knownLeader: null, lastContactMs: null };

/** Asks Consul about the servers of a datacenter for a backup script. */
export async function answerAgentApiRequest(
  client: ConsulClient,
  { datacenter, path, query }: AgentQuestion,
): Promise<AgentAnswer> {
  if (path === "agent/self")
    return { json: await emulateAgentSelfFromLeader(client, datacenter), ...noStalenessHeaders };
  if (path === "agent/members") await assertAgentInDatacenter(client, datacenter);
  const url = `/v1/${path}?${new URLSearchParams([["dc", datacenter], ...query])}`;
  const { json, index, knownLeader, lastContactMs } = await client.getJsonWithStaleness(url, {
    // Autopilot's status if a server is unhealthy.
    acceptStatuses: path === "operator/autopilot/health" ? [429] : [],
    keepOfItem: path === "agent/members" ? (member) => member : undefined,
    isPoor: (responseJson) => responseJson === "",
  });
  parseConsulResponse(responseSchemas[path], json, url);
  return { json, index, knownLeader, lastContactMs };
}

/** An agent ignores `dc` there, and would list the members of another datacenter. */
async function assertAgentInDatacenter(client: ConsulClient, datacenter: string): Promise<void> {
  if ((await readAgentSelf(client, { datacenter })).datacenter === datacenter) return;
  const userMessage = `Snapkeep has no connection to an agent in ${datacenter}, so it can't list its members. Use /v1/catalog/service/consul for its servers.`;
  throw new AppError("invalid_input", userMessage);
}

/**
 * Snapkeep is no agent, and its snapshots come from the leader. So `/v1/agent/self` describes the leader, with only
 * the fields that Consul has told. The agent that Snapkeep asks would make scripts that run only on the leader do
 * nothing.
 */
async function emulateAgentSelfFromLeader(client: ConsulClient, datacenter: string) {
  const address = await readLeader(client, datacenter);
  if (address === null)
    return { Config: { Datacenter: datacenter }, Stats: { consul: { leader: "false", leader_addr: "" } } };
  const url = `/v1/operator/raft/configuration?${new URLSearchParams({ dc: datacenter, stale: "" })}`;
  const { Servers } = parseConsulResponse(raftConfiguration, await client.getJson(url), url);
  const leader = Servers.find(({ Address }) => Address === address);
  if (leader === undefined) throw new AppError("consul_no_leader", "The leader is changing. Try again.");
  // A new leader doesn't know the versions yet, and one that has just lost its quorum doesn't respond.
  const health = await readAutopilot(client, datacenter).catch(() => null);
  const { ID, Node } = leader;
  const version = health?.Servers.find((server) => server.ID === ID)?.Version;
  return {
    Config: { Datacenter: datacenter, NodeName: Node, NodeID: ID, Version: version, Server: true },
    Member: { Name: Node, Addr: address.replace(/^\[?(.*?)\]?:\d+$/, "$1") },
    Stats: { consul: { server: "true", leader: "true", leader_addr: address }, raft: { state: "Leader" } },
  };
}
