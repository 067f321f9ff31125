import type { Primary } from "#core/engine/archive/compare/index.ts";
import { readPrimary } from "#core/engine/consul/index.ts";
import type { SeenClock } from "#core/kernel/clock.ts";
import { hourMs } from "#core/kernel/durations.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/scope.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { findRestoreObstacle } from "#core/platform/clusters/names.ts";
import type { LossStore } from "../losses/store.ts";
import { youngMs } from "../rule/ages.ts";

export type PrimaryDeps = {
  store: Pick<LossStore, "takenUntil">;
  clusters: Pick<ClusterService, "client">;
  datacenters: () => readonly (Datacenter & Pick<DatacenterHealth, "state">)[];
  clock: SeenClock;
};

/** Finds the primary of a datacenter, if Snapkeep would report a loss there. In doubt, there is none. */
export function createPrimaries({ store, clusters, datacenters, clock }: PrimaryDeps) {
  const answers = new Map<string, { primary: Primary | null; untilMs: number }>();

  async function ask(dc: Datacenter): Promise<Primary | null> {
    const cachedAnswer = answers.get(toScopeKey(dc));
    if (cachedAnswer !== undefined && clock.monotonicMs() < cachedAnswer.untilMs) return cachedAnswer.primary;
    try {
      const primary = await readPrimary(await clusters.client(dc.clusterId), dc.datacenter);
      answers.set(toScopeKey(dc), { primary, untilMs: clock.monotonicMs() + hourMs });
      return primary;
    } catch {
      return cachedAnswer?.primary ?? null;
    }
  }

  return async (dc: Datacenter): Promise<Primary | null> => {
    const reached = datacenters()
      .filter((candidate) => candidate.clusterId === dc.clusterId && findRestoreObstacle(candidate) === null)
      .map(({ datacenter }) => datacenter);
    const primary = reached.length > 1 && reached.includes(dc.datacenter) ? await ask(dc) : null;
    if (primary === null || !reached.includes(primary.datacenter)) return null;
    // An older snapshot can lack records that are old enough to be sent.
    const latest = await store.takenUntil({ ...dc, datacenter: primary.datacenter }, clock.seenMs());
    return latest !== null && clock.seenMs() - latest.seenAt.getTime() <= youngMs ? primary : null;
  };
}
