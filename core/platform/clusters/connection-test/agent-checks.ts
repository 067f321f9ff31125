import { type ConsulClient, readAgentClock, readAutopilot, readLeader } from "#core/engine/consul/index.ts";
import type { RaftServers } from "#core/kernel/consul/consul-servers.ts";
import { type AppError, isAppError, toAppError } from "#core/kernel/errors.ts";
import type { ConnectionCheck } from "../contract.ts";
import { hasOnlyTwoVoters, twoVotersText } from "../names.ts";
import { countVoters, toServersFromAutopilot } from "../servers/answering.ts";
import { createConnectionBlocker, createConnectionPass, createConnectionWarning } from "./check.ts";

const clockSlackMs = 30_000;

/** Finds the cluster that has one of these servers, and returns its name. */
export type ClusterNameFinder = (servers: RaftServers) => string | null;

export function checkVersion(agent: { version: string } | AppError, tlsText: string): ConnectionCheck {
  if (!isAppError(agent))
    return createConnectionPass("reached", "Connected", `${tlsText}, Consul ${agent.version}`);
  return agent.code === "consul_denied"
    ? createConnectionPass("reached", "Connected", `${tlsText}, version unknown (the token lacks agent:read)`)
    : createConnectionWarning("reached", "Connected, but could not check the version", agent.userMessage);
}

/** Snapshots get the time of the Snapkeep host. A wrong clock breaks their order and therefore retention. */
export async function checkClock(client: ConsulClient, nowMs: () => number): Promise<ConnectionCheck[]> {
  const consulMs = await readAgentClock(client).catch(toAppError);
  if (isAppError(consulMs))
    return [createConnectionWarning("clock", "Could not check the clocks", consulMs.userMessage)];
  if (consulMs === null) return [];
  const aheadMs = nowMs() - consulMs;
  if (Math.abs(aheadMs) < clockSlackMs)
    return [createConnectionPass("clock", "Clocks are in sync", "less than 30 seconds apart")];
  const direction = aheadMs > 0 ? "ahead of" : "behind";
  const offsetText = `The Snapkeep host's clock is ${Math.round(Math.abs(aheadMs) / 1_000)} s ${direction} Consul's.`;
  return [
    createConnectionWarning(
      "clock",
      "Clocks are not in sync",
      `${offsetText} Snapshot times use the Snapkeep host's clock.`,
    ),
  ];
}

export async function checkLeader(client: ConsulClient, datacenter: string): Promise<ConnectionCheck> {
  try {
    const leader = await readLeader(client, datacenter);
    if (leader === null)
      return createConnectionWarning(
        "leader",
        "No cluster leader",
        "Until a leader is elected, only stale snapshots are possible.",
      );
    return createConnectionPass("leader", "Leader found", leader);
  } catch (error) {
    const { code, userMessage } = toAppError(error);
    return createConnectionWarning(
      "leader",
      code === "consul_no_leader" ? "No cluster leader" : "Could not check the leader",
      userMessage,
    );
  }
}

export async function checkServers(
  client: ConsulClient,
  datacenter: string,
  findClusterName: ClusterNameFinder,
): Promise<ConnectionCheck[]> {
  try {
    const health = await readAutopilot(client, datacenter);
    // A newly elected leader has no data about the servers yet.
    if (health.Servers.length === 0) return [];
    const healthy = health.Servers.filter((server) => server.Healthy).length;
    const risk = hasOnlyTwoVoters({ serversVoting: countVoters(health) }) ? `, but ${twoVotersText}` : "";
    const text = `${healthy} of ${health.Servers.length} servers healthy${risk}`;
    const connectedName = findClusterName(toServersFromAutopilot(health));
    return [
      health.Healthy
        ? createConnectionPass("servers", "Servers", text)
        : createConnectionWarning("servers", "Servers", text),
      ...(connectedName === null ? [] : [createAlreadyConnectedBlocker(connectedName)]),
    ];
  } catch (error) {
    const { code, userMessage } = toAppError(error);
    // The check of the leader has reported that.
    if (code === "consul_no_leader") return [];
    return [
      createConnectionWarning(
        "servers",
        "Server health unknown",
        code === "consul_denied" ? "The token lacks operator:read." : userMessage,
      ),
    ];
  }
}

const createAlreadyConnectedBlocker = (name: string): ConnectionCheck =>
  createConnectionBlocker(
    "known",
    `Already connected as ${name}`,
    `These are the servers of ${name}. If this address is new, edit ${name} to add it. A second cluster would have its own history, schedules and alerts.`,
  );
