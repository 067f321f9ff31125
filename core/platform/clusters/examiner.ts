import type { z } from "zod";
import {
  type ConsulClient,
  type ConsulConnection,
  createConsulClient,
  parseConsulAddress,
} from "#core/engine/consul/index.ts";
import type { Clock } from "#core/kernel/clock.ts";
import type { Proxies } from "#core/kernel/proxies.ts";
import type { TargetPolicy } from "#core/kernel/target-policy.ts";
import { type ClusterOf, testConnection } from "./connection-test.ts";
import type { ConnectionReport, testConnectionInput } from "./contract.ts";
import type { Credentials } from "./credentials.ts";
import type { createEnvironmentCluster } from "./environment-cluster.ts";
import { assertSecretsStayHome, checkInput } from "./input-checks.ts";
import type { ClusterRow } from "./store.ts";
import { parseTexts } from "./view.ts";

/** Runs the connection test, for a saved cluster or for a form. */
export function createExaminer(deps: {
  environment: ReturnType<typeof createEnvironmentCluster>;
  connectionOf: Credentials["connectionOf"];
  row: (id: string) => Promise<ClusterRow>;
  clientOf: (id: string) => Promise<ConsulClient>;
  clock: Clock;
  targets: TargetPolicy;
  proxies: Proxies;
}) {
  const { environment, connectionOf, row, clientOf, clock, targets, proxies } = deps;

  function examine(
    client: ConsulClient,
    { addresses, tlsVerify, token }: ConsulConnection,
    clusterOf: ClusterOf,
  ) {
    const tls = addresses.some((address) => parseConsulAddress(address).tls);
    const tlsWords = tls ? (tlsVerify ? "TLS verified" : "TLS not verified") : "without TLS";
    return testConnection(client, tlsWords, {
      hasToken: token !== null,
      addresses,
      nowMs: clock.nowMs,
      clusterOf,
    });
  }

  return {
    /** Tests a saved connection. */
    async examine(id: string): Promise<ConnectionReport> {
      const found = await row(id);
      return examine(
        await clientOf(id),
        environment.renewed(found)?.read() ?? connectionOf(found),
        () => null,
      );
    },

    /** Tests the connection in the form. Missing secrets come from the saved one. */
    async test(input: z.output<typeof testConnectionInput>, clusterOf: ClusterOf): Promise<ConnectionReport> {
      const before = input.id === undefined ? null : await row(input.id);
      const isFromEnvironment = before?.source === "environment";
      checkInput(input, targets, isFromEnvironment ? parseTexts(before.addressesJson) : []);
      if (before !== null) assertSecretsStayHome(before, input);
      const stored = before === null ? null : (environment.renewed(before)?.read() ?? connectionOf(before));
      const candidate: ConsulConnection = {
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
      const client = createConsulClient(candidate, targets);
      try {
        return await examine(client, candidate, clusterOf);
      } finally {
        await client.close();
      }
    },
  };
}
