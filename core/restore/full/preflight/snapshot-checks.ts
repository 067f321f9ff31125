import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { labelsAmongClusters } from "#core/kernel/datacenter-label.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { drillLines } from "./archive-lines.ts";
import type { PreflightContext, PreflightDeps, PreflightTarget } from "./deps.ts";
import { contentLines } from "./fit-lines.ts";
import type { SnapshotFacts } from "./snapshot-facts.ts";
import { versionOf } from "./snapshot-version.ts";
import { findVault } from "./vault.ts";

/** At a million keys a second, this is enough for the largest state, and much less than its comparison takes. */
const vaultSearchMs = 30_000;

/** Checks the contents of a stored snapshot, with what the history knows about it. */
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
    const versions = { snapshotVersion: versionOf(snapshot, facts), targetVersion: current.consulVersion };
    const labelOf = labelsAmongClusters(await clusters.list());
    const from = snapshot.datacenter ?? facts.inspection.datacenters.names[0] ?? null;
    const origin = {
      clusterName: (await clusters.get(clusterId)).name,
      isSameCluster:
        snapshot.clusterId === clusterId || (snapshot.clusterId === null && snapshot.source === "upload"),
      snapshot,
      from,
      labels: { snapshot: from && labelOf({ ...snapshot, datacenter: from }), target: labelOf(target) },
    };
    const vaults = [await findVault(index, { budgetMs: vaultSearchMs, signal })];
    const fit = { client, datacenter, token, index, facts, ...versions };
    const lines = await contentLines(fit, { origin, vaults, hasLeader: current.state === "ok" });
    return [...lines, ...drillLines(snapshot)];
  }

  return { snapshotLines };
}
