import { readServerBuild } from "#core/engine/consul/index.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";

/** The edition rarely changes, and the list of members that names it can be long. */
const askEveryMs = 10 * minuteMs;

type Deps = { clusters: Pick<ClusterService, "getClient">; clock: Clock; log: Logger };

/** The servers' version with their edition, for the datacenters whose page was opened. */
export function createServerBuildCache({ clusters, clock, log }: Deps) {
  const builds = new Map<string, string>();
  const nextAskMs = new Map<string, number>();

  async function readAndCacheBuild(dc: Datacenter): Promise<void> {
    const client = await clusters.getClient(dc.clusterId);
    const build = await readServerBuild({ client, datacenter: dc.datacenter });
    if (build !== null) builds.set(toScopeKey(dc), build);
  }

  return {
    /** null: unknown. */
    getCachedBuild: (dc: Datacenter): string | null => builds.get(toScopeKey(dc)) ?? null,

    /** Asks in the background, so that no page waits for it. */
    refresh(dc: Datacenter): void {
      if (clock.monotonicMs() < (nextAskMs.get(toScopeKey(dc)) ?? 0)) return;
      nextAskMs.set(toScopeKey(dc), clock.monotonicMs() + askEveryMs);
      readAndCacheBuild(dc).catch((error: unknown) =>
        log.warn({ err: error }, "Consul's edition could not be read"),
      );
    },
  };
}
