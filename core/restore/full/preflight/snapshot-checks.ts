import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { areServersOfOtherCluster, findOrigin } from "#core/inspect/origin/index.ts";
import { extractServers, type RaftServers } from "#core/kernel/consul/consul-servers.ts";
import { createLabelerForClusters } from "#core/kernel/text/datacenter-label.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { addSourceServerStatus } from "../copy/source-servers.ts";
import { checkServiceAddresses, createSharedServersWarning } from "./address-checks.ts";
import { checkDrillResult } from "./archive-state-checks.ts";
import { checkSnapshotContents } from "./compatibility-checks.ts";
import type { PreflightContext, PreflightDeps, PreflightTarget } from "./deps.ts";
import type { SnapshotFacts } from "./snapshot-facts.ts";
import { resolveSnapshotVersion } from "./snapshot-version.ts";
import { findVault } from "./vault.ts";

/** At a million keys a second, this is enough for the largest state, and much less than its comparison takes. */
const vaultSearchMs = 30_000;

/** Checks the contents of a stored snapshot, with what the history knows about it. */
export function createSnapshotChecks(deps: PreflightDeps) {
  const { snapshots, contents, clusters } = deps;

  async function checkSnapshot(
    target: PreflightTarget,
    {
      snapshot,
      facts,
      current,
      servers,
      targetVersion,
    }: {
      snapshot: SnapshotDetail;
      facts: SnapshotFacts;
      current: DatacenterHealth;
      servers: RaftServers;
      targetVersion: string | null;
    },
    { token, signal }: PreflightContext,
  ) {
    const { clusterId, datacenter } = target;
    const client = await clusters.getClient(clusterId);
    const index = await contents.loadIndex(await snapshots.findStoredArchive(snapshot.id));
    const versions = {
      snapshotVersion: resolveSnapshotVersion(facts.inspection, snapshot.consulVersion),
      targetVersion,
    };
    const formatLabel = createLabelerForClusters(await clusters.list());
    const { name: clusterName, addresses } = await clusters.get(clusterId);
    const route = {
      origin: addSourceServerStatus(await findOrigin(deps, snapshot, target), {
        inSnapshot: extractServers(snapshot.meta),
        inTarget: servers,
        datacenters: deps.health.listLastStates(),
      }),
      label: {
        ...snapshot,
        datacenter: snapshot.datacenter ?? facts.inspection.datacenters.names[0] ?? null,
      },
      target: { ...target, clusterName },
      formatLabel,
    };
    const vaults = [await findVault(index, { budgetMs: vaultSearchMs, signal })];
    const fit = { client, datacenter, token, index, facts, ...versions };
    const hasLeader = current.state === "ok";
    const lines = await checkSnapshotContents(fit, { route, vaults, hasLeader });
    if (await areServersOfOtherCluster(deps, servers, target))
      lines.unshift(createSharedServersWarning(formatLabel(target), current.leader));
    return [...lines, ...checkServiceAddresses(addresses), ...checkDrillResult(snapshot)];
  }

  return { checkSnapshot };
}
