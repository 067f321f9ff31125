import { type ConsulClient, createConsulClient } from "#core/engine/consul/index.ts";
import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import type { ManagedSettings } from "#core/kernel/settings/managed-settings.ts";
import { createRehearsalError } from "#core/kernel/settings/rehearsal.ts";
import type { Credentials } from "./credentials.ts";
import type { createEnvironmentCluster } from "./environment-cluster.ts";
import { withLeaseGuard } from "./lease-guarded-client.ts";
import { createReadOnlyClient } from "./read-only-client.ts";
import type { ClusterRow } from "./store.ts";
import { parseClusterTextList } from "./view.ts";

/** Keeps one Consul client per cluster. */
export function createClients(deps: {
  environment: ReturnType<typeof createEnvironmentCluster>;
  readConnection: Credentials["readConnection"];
  requireRow: (id: string) => Promise<ClusterRow>;
  targets: TargetPolicy;
  managed: Pick<ManagedSettings, "applyRenewedCredentials">;
  /** With several instances: resolves while this one is certainly the active one. */
  whenActive?: () => Promise<void>;
  isRehearsal?: boolean;
}) {
  const { environment, readConnection, requireRow, targets } = deps;
  const clients = new Map<string, { updatedAtMs: number; client: ConsulClient }>();

  /** A running restore keeps its client, so the client itself has to notice renewed files. */
  function createConnectionReader(clusterRow: ClusterRow) {
    const first = readConnection(clusterRow);
    return () => deps.managed.applyRenewedCredentials(clusterRow.id, first);
  }

  function evictAndCloseClient(id: string): void {
    const cachedClient = clients.get(id);
    clients.delete(id);
    // Running requests keep their sockets until they end, even a long restore. New requests use the new client.
    cachedClient?.client.closeAfterRequests().catch(() => undefined);
  }

  return {
    /** The client of a cluster, created again when its settings changed. */
    async getClient(id: string): Promise<ConsulClient> {
      const clusterRow = await requireRow(id);
      const cachedClient = clients.get(id);
      if (cachedClient !== undefined && cachedClient.updatedAtMs === clusterRow.updatedAt.getTime())
        return cachedClient.client;
      evictAndCloseClient(id);
      const plainClient = createConsulClient(
        environment.findRenewedConnection(clusterRow)?.read ?? createConnectionReader(clusterRow),
        targets,
      );
      plainClient.setAside(parseClusterTextList(clusterRow.asideJson ?? "[]"));
      const leaseGuardedClient =
        deps.whenActive === undefined ? plainClient : withLeaseGuard(plainClient, deps.whenActive);
      const client = deps.isRehearsal
        ? createReadOnlyClient(plainClient, () => createRehearsalError("consul"))
        : leaseGuardedClient;
      clients.set(id, { updatedAtMs: clusterRow.updatedAt.getTime(), client });
      return client;
    },

    evictAndCloseClient,

    async close(): Promise<void> {
      await Promise.all([...clients.values()].map((cachedClient) => cachedClient.client.close()));
      clients.clear();
    },
  };
}
