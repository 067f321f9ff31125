import {
  assertEnteredAddressAllowed,
  type ConsulClient,
  createConsulClient,
  hasConsulErrorText,
  parseConsulAddress,
  toConsulResponseError,
} from "#core/engine/consul/index.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import { readCaFile } from "#core/kernel/network/ca-file.ts";
import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { ChannelConfig } from "#core/monitoring/channels/contract.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";

/** Longer than three pings, so that a restart raises no alert. */
const ttl = "5m";
/** The same value as the Enterprise agent. */
const deregisterAfter = "72h";
const agentsKeptMs = 3_600_000;

type Config = Extract<ChannelConfig, { kind: "consul" }>;

/** Registers the service of the Enterprise agent, in each cluster or at a single agent. */
export function createConsulServiceReporter(deps: {
  clusters: Pick<ClusterService, "getClient">;
  targets: TargetPolicy;
  clock: Clock;
}) {
  const { clusters, targets, clock } = deps;
  /** By channel and cluster: when each agent answered last. */
  const agents = new Map<string, Map<string, number>>();

  /**
   * Whether several agents responded within an hour. Each has its own registration, and the older one becomes critical.
   */
  function recordAgentAndDetectOthers(key: string, agent: string): boolean {
    const nowMs = clock.nowMs();
    const recentAgents = [...(agents.get(key) ?? [])].filter(([, atMs]) => nowMs - atMs < agentsKeptMs);
    const next = new Map([...recentAgents, [agent, nowMs] as const]);
    agents.set(key, next);
    return next.size > 1;
  }

  return {
    /**
     * @param fault why there is no good snapshot, or null.
     * @returns a problem with the channel's settings, or null.
     */
    async report(
      channelId: string,
      config: Config,
      clusterIds: ReadonlySet<string>,
      fault: string | null,
    ): Promise<string | null> {
      if (config.address !== undefined) {
        const client = createAgentClient({ ...config, address: config.address }, targets);
        await updateChecksAndReadAgentNode(client, config.service, fault).finally(client.close);
        return null;
      }
      let spread = false;
      for (const clusterId of clusterIds) {
        const agent = await updateChecksAndReadAgentNode(
          await clusters.getClient(clusterId),
          config.service,
          fault,
        );
        spread = recordAgentAndDetectOthers(`${channelId}/${clusterId}`, agent) || spread;
      }
      return spread ? severalAgentsText : null;
    },
  };
}

const severalAgentsText =
  "Different Consul agents respond, and each keeps its own copy of the service. Copies that get no updates turn critical. Enter the address of one agent in the channel.";

/** Uses its own token, because a cluster's token is only sent to the cluster's addresses. */
function createAgentClient({ address, token, caFile }: Config & { address: string }, targets: TargetPolicy) {
  assertEnteredAddressAllowed(parseConsulAddress(address), targets);
  const connection = {
    addresses: [address],
    token: token ?? null,
    caPem: readCaFile(caFile) ?? "",
    clientCertPem: "",
    clientKeyPem: "",
    tlsServerName: "",
    tlsVerify: true,
  };
  return createConsulClient(connection, targets);
}

/**
 * Registers a service with the two checks of the Enterprise agent, so that existing alerts continue to work, and
 * updates their status.
 * @returns the name of the agent with the registration; empty if another agent responded.
 */
async function updateChecksAndReadAgentNode(
  client: ConsulClient,
  service: string,
  fault: string | null,
): Promise<string> {
  const sendPutRequest = (path: string, body: object) =>
    client.change(path, { method: "PUT", body: JSON.stringify(body), timeoutMs });
  const alive = { CheckID: `${service}:alive`, Name: "Consul Snapshot Agent Alive", fault: null };
  const saving = { CheckID: `${service}:saving`, Name: "Consul Snapshot Agent Saving Snapshots", fault };
  const updateConsulCheck = async (check: typeof alive | typeof saving) =>
    sendPutRequest(`/v1/agent/check/update/${encodeURIComponent(check.CheckID)}`, {
      Status: check.fault === null ? "passing" : "critical",
      Output: check.fault ?? "All datacenters meet their RPO.",
    });
  const first = await updateConsulCheck(alive);
  if (first.status !== 200) {
    // Another agent responded, or the agent was restarted. A new registration starts with failing checks.
    const answer = await sendPutRequest("/v1/agent/service/register", {
      ID: service,
      Name: service,
      Checks: [alive, saving].map(({ CheckID, Name }) => ({
        CheckID,
        Name,
        TTL: ttl,
        DeregisterCriticalServiceAfter: deregisterAfter,
      })),
    });
    if (answer.status !== 200) throw toConsulResponseError(answer);
  }
  for (const check of [alive, saving]) {
    const answer = await updateConsulCheck(check);
    // The registration existed a moment ago, so requests go to different agents.
    if (hasConsulErrorText("checkNotFound", answer.text)) throw createConflictError(severalAgentsText);
    if (answer.status !== 200) throw toConsulResponseError(answer);
  }
  const filter = encodeURIComponent(`CheckID == "${alive.CheckID}"`);
  const registeredChecks = (await client.getJson(`/v1/agent/checks?filter=${filter}`)) as Record<
    string,
    { Node?: string }
  >;
  return registeredChecks[alive.CheckID]?.Node ?? "";
}
const timeoutMs = 10_000;
