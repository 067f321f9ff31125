import { once } from "node:events";
import { isAppError } from "#core/kernel/errors.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import {
  type ClusterService,
  type HealthMonitor,
  readAnsweringServers,
} from "#core/platform/clusters/index.ts";
import {
  keyToLatin1,
  type LiveKeyResult,
  type PlanConnection,
  readLiveKeys,
  streamLiveKeys,
} from "#core/restore/partial/index.ts";

export type ReadLiveKeyDeps = {
  clusters: Pick<ClusterService, "getClient">;
  health: Pick<HealthMonitor, "assertOwnServers">;
};
type LiveReading = Exclude<LiveKeyResult, "hidden" | "refused"> | { problem: string };

const timeoutMs = 5_000;

/** Asks the leader with the cluster's saved token, as a plan does. */
function askConsul<Answer>(
  { clusters, health }: ReadLiveKeyDeps,
  dc: Datacenter,
  read: (reading: PlanConnection) => Promise<Answer>,
): Promise<Answer | { problem: string }> {
  const signal = AbortSignal.timeout(timeoutMs);
  async function connectAndRead(): Promise<Answer> {
    const client = await clusters.getClient(dc.clusterId);
    const reading = { client, datacenter: dc.datacenter, token: undefined, signal };
    // The keys of other servers would say nothing about this datacenter.
    await health.assertOwnServers(dc, { servers: await readAnsweringServers(reading) });
    return read(reading);
  }
  const timeout = once(signal, "abort").then(() => ({ problem: "Consul didn't respond in time." }));
  return Promise.race([timeout, connectAndRead()]).catch((error: unknown) => {
    if (!isAppError(error)) throw error;
    return { problem: error.userMessage };
  });
}

export const readLiveKey = (deps: ReadLiveKeyDeps, dc: Datacenter, name: string): Promise<LiveReading> =>
  askConsul(deps, dc, async (reading): Promise<LiveReading> => {
    const [key = "hidden"] = await readLiveKeys(reading, [Buffer.from(name)]);
    if (key === "hidden") return { problem: "The cluster's saved token can't read this key." };
    return key === "refused" ? { problem: "Consul doesn't accept this key's name." } : key;
  });

/** Whether Consul lists a key in the folder. False proves nothing: it may not have responded. */
export async function isLiveFolder(deps: ReadLiveKeyDeps, dc: Datacenter, folder: string): Promise<boolean> {
  const answer = await askConsul(deps, dc, async (reading) => {
    for await (const _ of streamLiveKeys(reading, keyToLatin1(Buffer.from(folder)))) return true;
    return false;
  });
  return answer === true;
}
