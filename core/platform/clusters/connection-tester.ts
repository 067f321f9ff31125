import type { z } from "zod";
import {
  type ConsulClient,
  type ConsulConnection,
  createConsulClient,
  parseConsulAddress,
} from "#core/engine/consul/index.ts";
import { deferAsync } from "#core/kernel/disposal.ts";
import type { Proxies } from "#core/kernel/network/proxies.ts";
import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import type { ManagedSettings } from "#core/kernel/settings/managed-settings.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { DatacenterServers } from "./connection-test/address-checks.ts";
import type { ClusterNameFinder } from "./connection-test/agent-checks.ts";
import { runConnectionTest } from "./connection-test/run.ts";
import type { ConnectionReport, testConnectionInput } from "./contract.ts";
import type { Credentials } from "./credentials.ts";
import type { createEnvironmentCluster } from "./environment-cluster.ts";
import { assertSecretsReenteredIfNewAddress, assertValidClusterInput } from "./input-checks.ts";
import type { ClusterRow } from "./store.ts";
import { parseClusterTextList } from "./view.ts";

/** Runs the connection test, for a saved cluster or for a form. */
export function createConnectionTester(deps: {
  environment: ReturnType<typeof createEnvironmentCluster>;
  readConnection: Credentials["readConnection"];
  requireRow: (id: string) => Promise<ClusterRow>;
  managed: Pick<ManagedSettings, "applyRenewedCredentials">;
  clock: Clock;
  targets: TargetPolicy;
  proxies: Proxies;
}) {
  const { environment, readConnection, requireRow, managed, clock, targets, proxies } = deps;

  async function runTest(
    connection: ConsulConnection,
    findClusterName: ClusterNameFinder,
    ownServers: readonly DatacenterServers[],
  ): Promise<ConnectionReport> {
    const { addresses, tlsVerify, token } = connection;
    const tlsText = tlsVerify ? "TLS verified" : "TLS not verified";
    const clients: ConsulClient[] = [];
    function connect(chosenAddresses: string[]): ConsulClient {
      const client = createConsulClient({ ...connection, addresses: chosenAddresses }, targets);
      clients.push(client);
      return client;
    }
    await using _clients = deferAsync(() => Promise.all(clients.map((client) => client.close())));
    return await runConnectionTest({
      connect,
      hasToken: token !== null,
      addresses,
      describeTls: (address) => (parseConsulAddress(address).tls ? tlsText : "without TLS"),
      nowMs: clock.nowMs,
      findClusterName,
      ownServers,
    });
  }

  /** The connection in a form. Missing secrets come from the saved one. */
  async function resolveConnection(input: z.output<typeof testConnectionInput>): Promise<ConsulConnection> {
    const before = input.id === undefined ? null : await requireRow(input.id);
    const isFromEnvironment = before?.source === "environment";
    assertValidClusterInput(
      input,
      targets,
      isFromEnvironment ? parseClusterTextList(before.addressesJson) : [],
    );
    if (before !== null) assertSecretsReenteredIfNewAddress(before, input);
    const stored =
      before === null ? null : (environment.findRenewedConnection(before)?.read() ?? readConnection(before));
    return {
      addresses: input.addresses,
      token: input.token === undefined ? (stored?.token ?? null) : input.token === "" ? null : input.token,
      httpAuth: input.httpAuth ?? stored?.httpAuth ?? null,
      caPem: input.caPem ?? stored?.caPem ?? "",
      clientCertPem: input.clientCertPem ?? stored?.clientCertPem ?? "",
      clientKeyPem: input.clientKeyPem ?? stored?.clientKeyPem ?? "",
      tlsServerName: input.tlsServerName,
      tlsVerify: input.tlsVerify,
      proxies,
    };
  }

  return {
    /** Tests a saved connection. */
    async testSaved(id: string): Promise<ConnectionReport> {
      const clusterRow = await requireRow(id);
      return runTest(
        environment.findRenewedConnection(clusterRow)?.read() ??
          managed.applyRenewedCredentials(id, readConnection(clusterRow)),
        () => null,
        [],
      );
    },

    test: async (
      input: z.output<typeof testConnectionInput>,
      findClusterName: ClusterNameFinder,
      ownServers: readonly DatacenterServers[],
    ) => runTest(await resolveConnection(input), findClusterName, ownServers),

    /** Asks the Consul of a cluster that isn't saved. */
    async askUnsaved<Answer>(
      input: z.output<typeof testConnectionInput>,
      ask: (client: ConsulClient) => Promise<Answer>,
    ): Promise<Answer> {
      const client = createConsulClient(await resolveConnection(input), targets);
      return ask(client).finally(() => client.close());
    },
  };
}
