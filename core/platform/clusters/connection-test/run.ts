import { type ConsulClient, pickMoreUsefulError, readAgentSelf } from "#core/engine/consul/index.ts";
import { type AppError, type ErrorCode, isAppError } from "#core/kernel/errors.ts";
import type { ConnectionCheck, ConnectionReport } from "../contract.ts";
import { toFailedHealthReading } from "../read-health.ts";
import { findServiceAddressWarning } from "../service-address.ts";
import {
  checkOtherAddresses,
  checkRouting,
  checkWrites,
  findFirstReachable,
  probeAddresses,
} from "./address-checks.ts";
import { type ClusterOf, checkClock, checkLeader, checkServers, checkVersion } from "./agent-checks.ts";
import { createConnectionBlocker, createConnectionWarning, pass } from "./check.ts";
import { createDeadline } from "./deadline.ts";
import { checkOtherDatacenters, checkToken } from "./token-checks.ts";

/** Users are promised a result within 15 seconds. */
const limitMs = 14_000;
const respondedTitles: Partial<Record<ErrorCode, string>> = {
  consul_denied: "Consul rejected this token",
  consul_no_leader: "No cluster leader",
  consul_error: "This address responds, but can't be used",
};

type TestOptions = {
  /** Creates a client for this test alone. Closing it afterwards ends the requests that took too long. */
  connect: (addresses: string[]) => ConsulClient;
  hasToken: boolean;
  addresses: readonly string[];
  describeTls: (address: string) => string;
  nowMs: () => number;
  clusterOf: ClusterOf;
};
type Findings = Omit<ConnectionReport, "durationMs" | "ok">;

/**
 * Tests a cluster's connection and describes the results. Doesn't throw for errors of Consul: each failed request is a
 * line of the report.
 */
export async function testConnection(options: TestOptions): Promise<ConnectionReport> {
  const startedAt = performance.now();
  const { checks, ...facts } = await runChecks(options);
  const words = findServiceAddressWarning(options.addresses);
  if (words !== null)
    checks.push(createConnectionWarning("address", words.title, `${words.detail} ${words.todo}`));
  return {
    checks,
    durationMs: Math.round(performance.now() - startedAt),
    ...facts,
    ok: checks.every((check) => check.result !== "block"),
  };
}

/** The checks run side by side, so that a slow one doesn't use up the time of the others. */
async function runChecks({
  connect,
  addresses,
  hasToken,
  describeTls,
  nowMs,
  clusterOf,
}: TestOptions): Promise<Findings> {
  const inTime = createDeadline(limitMs);
  const prober = connect([...addresses]);
  const probes = probeAddresses(prober, inTime);
  const reached = await findFirstReachable(probes);
  if (Array.isArray(reached))
    return { checks: [createUnreachableBlocker(reached)], consulVersion: null, datacenters: [] };
  const { address, datacenters } = reached;
  const client = connect(addresses.slice(prober.addresses.indexOf(address)));

  async function awaitChecksOrWarn(
    name: ConnectionCheck["name"],
    work: Promise<ConnectionCheck | ConnectionCheck[]>,
  ): Promise<ConnectionCheck[]> {
    const result = await inTime(work);
    return isAppError(result)
      ? [createConnectionWarning(name, `Could not check the ${name}`, result.userMessage)]
      : [result].flat();
  }
  const tokenChecks = awaitChecksOrWarn("token", checkToken(client, hasToken));
  const agent = await inTime(readAgentSelf(client));
  const self = isAppError(agent) ? null : agent;
  const home = self?.datacenter ?? datacenters[0] ?? "";
  const otherDatacenters = datacenters.filter((datacenter) => datacenter !== self?.datacenter);
  const checks = await Promise.all([
    checkVersion(agent, describeTls(address)),
    ...checkOtherAddresses(prober, probes, { reachedAddress: address, datacenter: home, inTime }),
    ...probes.map((probe) => checkWrites(prober, probe, inTime)),
    awaitChecksOrWarn("datacenters", checkRouting(client, reached)),
    awaitChecksOrWarn("leader", checkLeader(client, home)),
    awaitChecksOrWarn("servers", checkServers(client, home, clusterOf)),
    pass("datacenters", "Datacenters found", datacenters.join(", ")),
    awaitChecksOrWarn("clock", checkClock(client, nowMs)),
    tokenChecks,
    // The token's check only passes without ACLs, and a blocked token has to be replaced anyway.
    tokenChecks.then(([check]) =>
      check?.result === "warning" && datacenters.length > 1
        ? checkOtherDatacenters(client, otherDatacenters, inTime)
        : [],
    ),
  ]);
  return { checks: checks.flat(), consulVersion: self?.version ?? null, datacenters };
}

function createUnreachableBlocker(failures: readonly AppError[]): ConnectionCheck {
  const { code } = failures.reduce(pickMoreUsefulError);
  const problems = new Set(failures.map((failure) => toFailedHealthReading(failure).problem));
  return createConnectionBlocker(
    "reached",
    respondedTitles[code] ?? "Can't connect",
    [...problems].join(" "),
  );
}
