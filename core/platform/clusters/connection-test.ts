import {
  type ConsulClient,
  consulSays,
  readAgentSelf,
  readAuthorized,
  readAutopilot,
  readClock,
  readDatacenters,
  readLeader,
  readTokenSelf,
  tokenHelp,
} from "#core/engine/consul/index.ts";
import type { Servers } from "#core/kernel/consul-servers.ts";
import { type AppError, type ErrorCode, isAppError, toAppError } from "#core/kernel/errors.ts";
import { sentence } from "#core/kernel/sentence.ts";
import type { ConnectionCheck, ConnectionReport } from "./contract.ts";
import { failedReading } from "./read-health.ts";
import { serversOfAutopilot } from "./servers/answering.ts";
import { serviceAddressWarning } from "./service-address.ts";

const clockSlackMs = 30_000;
const respondedTitles: Partial<Record<ErrorCode, string>> = {
  consul_denied: "Consul rejected this token",
  consul_no_leader: "No cluster leader",
  consul_error: "This address responds, but can't be used",
};

/** Finds the cluster that has one of these servers, and returns its name. */
export type ClusterOf = (servers: Servers) => string | null;

type TestOptions = {
  hasToken: boolean;
  addresses: readonly string[];
  nowMs: () => number;
  clusterOf: ClusterOf;
};

const pass = (name: ConnectionCheck["name"], title: string, detail: string): ConnectionCheck => ({
  name,
  result: "pass",
  title,
  detail,
});
const warning = (name: ConnectionCheck["name"], title: string, detail: string): ConnectionCheck => ({
  name,
  result: "warning",
  title,
  detail,
});
const block = (name: ConnectionCheck["name"], title: string, detail: string): ConnectionCheck => ({
  name,
  result: "block",
  title,
  detail,
});

/**
 * Tests a cluster's connection and describes the results. Doesn't throw for errors of Consul: each failed request is a
 * line of the report.
 */
export async function testConnection(
  client: ConsulClient,
  tlsWords: string,
  { hasToken, addresses, nowMs, clusterOf }: TestOptions,
): Promise<ConnectionReport> {
  const startedAt = performance.now();
  const checks: ConnectionCheck[] = [];
  const finish = (consulVersion: string | null, datacenters: string[]): ConnectionReport => ({
    checks: [...checks, ...checkAddresses(addresses)],
    durationMs: Math.round(performance.now() - startedAt),
    consulVersion,
    datacenters,
    ok: checks.every((check) => check.result !== "block"),
  });

  let datacenters: string[];
  try {
    datacenters = await readDatacenters(client);
  } catch (error) {
    const failure = toAppError(error);
    checks.push(
      block("reached", respondedTitles[failure.code] ?? "Can't connect", failedReading(error).problem),
    );
    return finish(null, []);
  }
  const agent = await readAgentSelf(client).catch(toAppError);
  checks.push(checkVersion(agent, tlsWords));
  const self = isAppError(agent) ? null : agent;
  const home = self?.datacenter ?? datacenters[0] ?? "";
  checks.push(await checkLeader(client, home));
  checks.push(...(await checkServers(client, home, clusterOf)));
  checks.push(pass("datacenters", "Datacenters found", datacenters.join(", ")));
  checks.push(...(await checkClock(client, nowMs)));
  checks.push(await checkToken(client, hasToken));
  return finish(self?.version ?? null, datacenters);
}

function checkAddresses(addresses: readonly string[]): ConnectionCheck[] {
  const words = serviceAddressWarning(addresses);
  return words === null ? [] : [warning("address", words.title, `${words.detail} ${words.todo}`)];
}

function checkVersion(agent: { version: string } | AppError, tlsWords: string): ConnectionCheck {
  if (!isAppError(agent)) return pass("reached", "Connected", `${tlsWords}, Consul ${agent.version}`);
  return agent.code === "consul_denied"
    ? pass("reached", "Connected", `${tlsWords}, version unknown (the token lacks agent:read)`)
    : warning("reached", "Connected, but could not check the version", agent.userMessage);
}

/** Snapshots get the time of the Snapkeep host. A wrong clock breaks their order and therefore retention. */
async function checkClock(client: ConsulClient, nowMs: () => number): Promise<ConnectionCheck[]> {
  const consulMs = await readClock(client).catch(toAppError);
  if (isAppError(consulMs)) return [warning("clock", "Could not check the clocks", consulMs.userMessage)];
  if (consulMs === null) return [];
  const aheadMs = nowMs() - consulMs;
  if (Math.abs(aheadMs) < clockSlackMs)
    return [pass("clock", "Clocks are in sync", "less than 30 seconds apart")];
  const how = aheadMs > 0 ? "ahead of" : "behind";
  const words = `The Snapkeep host's clock is ${Math.round(Math.abs(aheadMs) / 1_000)} s ${how} Consul's.`;
  return [
    warning("clock", "Clocks are not in sync", `${words} Snapshot times use the Snapkeep host's clock.`),
  ];
}

async function checkLeader(client: ConsulClient, datacenter: string): Promise<ConnectionCheck> {
  try {
    const leader = await readLeader(client, datacenter);
    if (leader === null)
      return warning(
        "leader",
        "No cluster leader",
        "Until a leader is elected, only stale snapshots are possible.",
      );
    return pass("leader", "Leader found", leader);
  } catch (error) {
    const { code, userMessage } = toAppError(error);
    return warning(
      "leader",
      code === "consul_no_leader" ? "No cluster leader" : "Could not check the leader",
      userMessage,
    );
  }
}

async function checkServers(
  client: ConsulClient,
  datacenter: string,
  clusterOf: ClusterOf,
): Promise<ConnectionCheck[]> {
  try {
    const health = await readAutopilot(client, datacenter);
    // A newly elected leader has no data about the servers yet.
    if (health.Servers.length === 0) return [];
    const healthy = health.Servers.filter((server) => server.Healthy).length;
    const text = `${healthy} of ${health.Servers.length} servers healthy`;
    const other = clusterOf(serversOfAutopilot(health));
    return [
      health.Healthy ? pass("servers", "Servers", text) : warning("servers", "Servers", text),
      ...(other === null ? [] : [alreadyThere(other)]),
    ];
  } catch (error) {
    const { code, userMessage } = toAppError(error);
    // The check of the leader has reported that.
    if (code === "consul_no_leader") return [];
    return [
      warning(
        "servers",
        "Server health unknown",
        code === "consul_denied" ? "The token lacks operator:read." : userMessage,
      ),
    ];
  }
}

const alreadyThere = (name: string): ConnectionCheck =>
  block(
    "known",
    `Already connected as ${name}`,
    `These are the servers of ${name}. If this address is new, edit ${name} to add it. A second cluster would have its own history, schedules and alerts.`,
  );

/** Whether the token can take and restore snapshots. Consul says so without writing an archive. */
async function checkToken(client: ConsulClient, hasToken: boolean): Promise<ConnectionCheck> {
  try {
    if ((await readTokenSelf(client)) === null)
      return pass(
        "token",
        "ACLs are off",
        "Anyone who can connect to this address can take and restore snapshots.",
      );
    const canWriteAcls = await readAuthorized(client, { resource: "acl", access: "write" });
    if (canWriteAcls === null)
      return warning("token", "Could not check the token", `${tokenHelp} Take a snapshot to find out.`);
    if (!canWriteAcls)
      return block("token", "This token can't take snapshots", `Permission denied. ${tokenHelp}`);
    return warning(
      "token",
      "This is a management token",
      "It can take and restore snapshots. Consul requires a management token because archives contain all secrets.",
    );
  } catch (error) {
    if (isAppError(error) && error.code === "consul_denied") {
      if (hasToken && consulSays("aclNotFound", error))
        return block(
          "token",
          "Unknown token",
          `${sentence(error.userMessage)} Enter the SecretID of a token, not its AccessorID.`,
        );
      // Without a token, Consul says "not found", which would be misleading.
      return hasToken
        ? block("token", "This token can't take snapshots", `${sentence(error.userMessage)} ${tokenHelp}`)
        : block("token", "ACL token required", `ACLs are enabled, but no token is set. ${tokenHelp}`);
    }
    return warning("token", "Could not check the token", toAppError(error).userMessage);
  }
}
