import { type ConsulClient, createConsulClient } from "#core/engine/consul/index.ts";
import type { Managed } from "#core/kernel/managed-settings.ts";
import { createRehearsalError } from "#core/kernel/rehearsal.ts";
import type { TargetPolicy } from "#core/kernel/target-policy.ts";
import type { Credentials } from "./credentials.ts";
import type { createEnvironmentCluster } from "./environment-cluster.ts";
import { withChangesHeld } from "./held-client.ts";
import { withoutChanges } from "./read-only-client.ts";
import type { ClusterRow } from "./store.ts";
import { parseTexts } from "./view.ts";

/** Keeps one Consul client per cluster. */
export function createClients(deps: {
  environment: ReturnType<typeof createEnvironmentCluster>;
  connectionOf: Credentials["connectionOf"];
  row: (id: string) => Promise<ClusterRow>;
  targets: TargetPolicy;
  managed: Pick<Managed, "withRenewed">;
  /** With several instances: resolves while this one is certainly the active one. */
  whenActive?: (() => Promise<void>) | undefined;
  isRehearsal?: boolean;
}) {
  const { environment, connectionOf, row, targets } = deps;
  const clients = new Map<string, { updatedAtMs: number; client: ConsulClient }>();

  /** A running restore keeps its client, so the client itself has to notice renewed files. */
  function following(found: ClusterRow) {
    const first = connectionOf(found);
    return () => deps.managed.withRenewed(found.id, first);
  }

  function forget(id: string): void {
    const known = clients.get(id);
    clients.delete(id);
    // Running requests keep their sockets until they end, even a long restore. New requests use the new client.
    known?.client.closeGently().catch(() => undefined);
  }

  return {
    /** The client of a cluster, created again when its settings changed. */
    async client(id: string): Promise<ConsulClient> {
      const found = await row(id);
      const known = clients.get(id);
      if (known !== undefined && known.updatedAtMs === found.updatedAt.getTime()) return known.client;
      forget(id);
      const plain = createConsulClient(environment.renewed(found)?.read ?? following(found), targets);
      plain.setAside(parseTexts(found.asideJson ?? "[]"));
      const held = deps.whenActive === undefined ? plain : withChangesHeld(plain, deps.whenActive);
      const client = deps.isRehearsal ? withoutChanges(plain, () => createRehearsalError("consul")) : held;
      clients.set(id, { updatedAtMs: found.updatedAt.getTime(), client });
      return client;
    },

    forget,

    async close(): Promise<void> {
      await Promise.all([...clients.values()].map((known) => known.client.close()));
      clients.clear();
    },
  };
}
