import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { isVaultActive } from "#core/engine/consul/index.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { drillLines, sessionsLine } from "./archive-lines.ts";
import type { PreflightContext, PreflightDeps, PreflightTarget } from "./deps.ts";
import { loadFaultsIn, loadLine } from "./load-line.ts";
import { newServersLines } from "./new-servers-lines.ts";
import type { SnapshotFacts } from "./snapshot-facts.ts";
import { versionOf } from "./snapshot-version.ts";
import { nodesLine, sameClusterLine } from "./target-lines.ts";
import { findVault, vaultLines } from "./vault.ts";
import { versionLines } from "./version-lines.ts";

/** At a million keys a second this is long enough for the largest state, and short beside its comparison. */
const vaultSearchMs = 30_000;

/** Checks whether the contents of a snapshot fit the target: versions, Vault, sessions, cluster and nodes. */
export function createSnapshotChecks(deps: PreflightDeps) {
  const { snapshots, contents, clusters } = deps;

  async function snapshotLines(
    target: PreflightTarget,
    {
      snapshot,
      facts,
      current,
    }: { snapshot: SnapshotDetail; facts: SnapshotFacts; current: DatacenterHealth },
    { token, signal }: PreflightContext,
  ) {
    const { clusterId, datacenter } = target;
    const client = await clusters.client(clusterId);
    const index = await contents.indexOf(await snapshots.stored(snapshot.id));
    const lines = await versionLines({
      facts,
      index,
      snapshotVersion: versionOf(snapshot, facts),
      targetVersion: current.consulVersion,
    });
    lines.push(loadLine(loadFaultsIn(index), current.consulVersion));
    const vault = await findVault(index, { budgetMs: vaultSearchMs, signal });
    const isLocked =
      current.state === "ok" && vault.path !== null
        ? await isVaultActive(client, datacenter, vault.path, token)
        : null;
    lines.push(...vaultLines(vault, (await index.kv.stats("")).keys, isLocked), sessionsLine(facts));
    if (current.state === "ok") {
      const { name: clusterName } = await clusters.get(clusterId);
      const isSameCluster =
        snapshot.clusterId === clusterId || (snapshot.clusterId === null && snapshot.source === "upload");
      const from = snapshot.datacenter ?? facts.inspection.datacenters.names[0] ?? null;
      lines.push(
        await sameClusterLine({ client, datacenter, clusterName, isSameCluster, facts, snapshot, from }),
      );
      lines.push(await nodesLine(client, datacenter, facts, token));
      lines.push(...(await newServersLines({ client, datacenter, token }, index, from)));
    }
    lines.push(...drillLines(snapshot));
    return lines;
  }

  return { snapshotLines };
}
