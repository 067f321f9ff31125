import {
  type ConsulClient,
  hasConsulErrorText,
  parseGoDuration,
  RateLimitError,
  readAutopilot,
  readLeader,
} from "#core/engine/consul/index.ts";
import type { RaftServers } from "#core/kernel/consul/consul-servers.ts";
import { findOldestConsulVersion } from "#core/kernel/consul/consul-version.ts";
import { toAppError } from "#core/kernel/errors.ts";
import { compareNames } from "#core/kernel/text/compare-names.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { DatacenterHealth } from "./contract.ts";
import { countVoters, toServersFromAutopilot } from "./servers/answering.ts";

export type HealthReading = Partial<DatacenterHealth> & {
  state: DatacenterHealth["state"];
  raftServers?: RaftServers;
  /** The address that has listed `raftServers`. */
  answeredBy?: string;
  /** When this check asked for `raftIndex`, by `performance.now()`. Without it, the index is from an earlier check. */
  indexAskedMs?: number;
};

/** A client only logs that its certificate was rejected. Its responses are the same as for servers that are down. */
const withoutServers =
  "The agent responds, but can't reach the servers. If they were rebuilt, they reject a client with auto_encrypt until the restore.";

/** What a failed request says about a datacenter. Behind a rate limit, it responds, but its leader is unknown. */
export function toFailedHealthReading(error: unknown): HealthReading & { problem: string } {
  const { code, userMessage: problem } = toAppError(error);
  if (error instanceof RateLimitError) return { state: "unknown", problem };
  if (code === "consul_error" && hasConsulErrorText("serverLost", error))
    return { state: "unreachable", problem: `${ensureFullStop(problem)} ${withoutServers}` };
  return { state: code === "consul_no_leader" ? "no_leader" : "unreachable", problem };
}

/** Reads a datacenter's leader, and its servers if the token has the permission. */
export async function readHealth(
  client: ConsulClient,
  datacenter: string,
  token?: string,
): Promise<HealthReading> {
  let leader: string | null;
  try {
    leader = await readLeader(client, datacenter);
  } catch (error) {
    return toFailedHealthReading(error);
  }
  if (leader === null) return { state: "no_leader", problem: client.appendSetAsideNote("No cluster leader") };
  // A server without a leader can still return the old one for a while. Autopilot needs a live leader.
  try {
    const indexAskedMs = performance.now();
    const health = await readAutopilot(client, datacenter, token);
    const index = Math.max(0, ...health.Servers.map((server) => server.LastIndex ?? 0));
    const [first] = health.Servers;
    const healthy = health.Servers.filter((server) => server.Healthy);
    const contacts = healthy.map(({ LastContact = "" }) => parseGoDuration(LastContact) ?? 0);
    // A newly elected leader has no data about the servers yet.
    const facts = {
      leader,
      ...(first === undefined
        ? {}
        : {
            raftServers: toServersFromAutopilot(health).toSorted((a, b) => compareNames(a.id, b.id)),
            serversTotal: health.Servers.length,
            serversHealthy: healthy.length,
            serversVoting: countVoters(health),
            servers: health.Servers.map(({ Name, Leader, Healthy }) => ({
              name: Name,
              isLeader: Leader,
              isHealthy: Healthy,
            })).sort((a, b) => compareNames(a.name, b.name)),
            lastContactMs: Math.round(Math.max(0, ...contacts)),
            consulVersion: findOldestConsulVersion(health.Servers.map((server) => server.Version)),
          }),
      ...(index === 0 ? {} : { raftIndex: index, indexAskedMs }),
    };
    return { state: "ok", ...facts };
  } catch (error) {
    const failure = toAppError(error);
    if (failure.code === "consul_no_leader") return { state: "no_leader", problem: failure.userMessage };
    if (failure.code !== "consul_denied") return { state: "ok", leader, unclearAnswer: failure.userMessage };
    // Without operator:read, only the leader is known. Such a token can still take snapshots.
    if (hasConsulErrorText("denied", failure)) return { state: "ok", leader, lacksOperatorRead: true };
    return { state: "ok", leader, tokenProblem: failure.userMessage };
  }
}
