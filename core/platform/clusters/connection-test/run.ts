import { type ConsulClient, pickMoreUsefulError, readAgentSelf } from "#core/engine/consul/index.ts";
import { type AppError, type ErrorCode, isAppError } from "#core/kernel/errors.ts";
import type { ConnectionCheck, ConnectionReport } from "../contract.ts";
import { toFailedHealthReading } from "../read-health.ts";
import { findServiceAddressWarning } from "../service-address.ts";
import {
  checkAddressAllowsWrites,
  checkKnownServers,
  checkOtherAddresses,
  checkRouting,
  type DatacenterServers,
  findFirstReachable,
  probeAddresses,
} from "./address-checks.ts";
import {
  type ClusterNameFinder,
  checkClock,
  checkLeader,
  checkServers,
  checkVersion,
} from "./agent-checks.ts";
import { createConnectionBlocker, createConnectionPass, createConnectionWarning } from "./check.ts";
import { createDeadlineWaiter } from "./deadline.ts";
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
  findClusterName: ClusterNameFinder;
  /** The servers of the saved cluster that is being edited. */
  ownServers: readonly DatacenterServers[];
};
type Findings = Omit<ConnectionReport, "durationMs" | "ok">;

/**
 * Tests a cluster's connection and describes the results. Doesn't throw for errors of Consul: each failed request is a
 * line of the report.
 */
export async function runConnectionTest(options: TestOptions): Promise<ConnectionReport> {
  const startedAt = performance.now();
  const { checks, ...facts } = await runChecks(options);
  const warning = findServiceAddressWarning(options.addresses);
  if (warning !== null)
    checks.push(createConnectionWarning("address", warning.title, `${warning.detail} ${warning.todo}`));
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
  findClusterName,
  ownServers,
}: TestOptions): Promise<Findings> {
  const awaitInTime = createDeadlineWaiter(limitMs);
  const prober = connect([...addresses]);
  const probes = probeAddresses(prober, awaitInTime);
  const reached = await findFirstReachable(probes);
  if (Array.isArray(reached))
    return { checks: [createUnreachableBlocker(reached)], consulVersion: null, datacenters: [] };
  const { address, datacenters } = reached;
  const client = connect(addresses.slice(prober.addresses.indexOf(address)));

  async function awaitChecksOrWarn(
    name: ConnectionCheck["name"],
    work: Promise<ConnectionCheck | ConnectionCheck[]>,
  ): Promise<ConnectionCheck[]> {
    const result = await awaitInTime(work);
    return isAppError(result)
      ? [createConnectionWarning(name, `Could not check the ${name}`, result.userMessage)]
      : [result].flat();
  }
  const tokenChecks = awaitChecksOrWarn("token", checkToken(client, hasToken));
  const agent = await awaitInTime(readAgentSelf(client));
  const agentFacts = isAppError(agent) ? null : agent;
  const ownDatacenter = agentFacts?.datacenter ?? datacenters[0] ?? "";
  const otherDatacenters = datacenters.filter((datacenter) => datacenter !== agentFacts?.datacenter);
  const checks = await Promise.all([
    checkVersion(agent, describeTls(address)),
    ...checkOtherAddresses(prober, probes, {
      reachedAddress: address,
      datacenter: ownDatacenter,
      awaitInTime,
    }),
    ...ownServers
      .filter(({ datacenter }) => datacenter === ownDatacenter)
      .map((dc) => awaitChecksOrWarn("servers", checkKnownServers(client, address, dc))),
    ...probes.map((probe) => checkAddressAllowsWrites(prober, probe, awaitInTime)),
    awaitChecksOrWarn("datacenters", checkRouting(client, reached)),
    awaitChecksOrWarn("leader", checkLeader(client, ownDatacenter)),
    awaitChecksOrWarn("servers", checkServers(client, ownDatacenter, findClusterName)),
    createConnectionPass("datacenters", "Datacenters found", datacenters.join(", ")),
    awaitChecksOrWarn("clock", checkClock(client, nowMs)),
    tokenChecks,
    // The token's check only passes without ACLs, and a blocked token has to be replaced anyway.
    tokenChecks.then(([check]) =>
      check?.result === "warning" && datacenters.length > 1
        ? checkOtherDatacenters(client, otherDatacenters, awaitInTime)
        : [],
    ),
  ]);
  return { checks: checks.flat(), consulVersion: agentFacts?.version ?? null, datacenters };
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
