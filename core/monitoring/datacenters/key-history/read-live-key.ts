import { once } from "node:events";
import { isAppError } from "#core/kernel/errors.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import {
  type ClusterService,
  type HealthMonitor,
  readAnsweringServers,
} from "#core/platform/clusters/index.ts";
import { type LiveKeyResult, readLiveKeys } from "#core/restore/partial/index.ts";

export type ReadLiveKeyDeps = {
  clusters: Pick<ClusterService, "getClient">;
  health: Pick<HealthMonitor, "assertOwnServers">;
};
type LiveReading = Exclude<LiveKeyResult, "hidden" | "refused"> | { problem: string };

const timeoutMs = 5_000;

/** Reads one key from the leader with the cluster's saved token, as a plan does. */
export function readLiveKey(
  { clusters, health }: ReadLiveKeyDeps,
  dc: Datacenter,
  name: string,
): Promise<LiveReading> {
  const signal = AbortSignal.timeout(timeoutMs);
  async function askConsul(): Promise<LiveReading> {
    const client = await clusters.getClient(dc.clusterId);
    const reading = { client, datacenter: dc.datacenter, token: undefined, signal };
    // The key of other servers would say nothing about this datacenter.
    await health.assertOwnServers(dc, { servers: await readAnsweringServers(reading) });
    const [key = "hidden"] = await readLiveKeys(reading, [Buffer.from(name)]);
    if (key === "hidden") return { problem: "The cluster's saved token can't read this key." };
    return key === "refused" ? { problem: "Consul doesn't accept this key's name." } : key;
  }
  const timeout = once(signal, "abort").then(() => ({ problem: "Consul didn't respond in time." }));
  return Promise.race([timeout, askConsul()]).catch((error: unknown) => {
    if (!isAppError(error)) throw error;
    return { problem: error.userMessage };
  });
}
