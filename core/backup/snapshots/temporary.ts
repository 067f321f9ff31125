import type { VerifyReport } from "#core/engine/archive/index.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import { type FetchDeps, fetchSnapshot } from "./fetch.ts";

export type TemporaryOptions = {
  id: string;
  clusterId: string;
  datacenter: string;
  /** Replaces the cluster's token for this request. */
  token?: string | undefined;
  /** Not the store of the history, where every archive counts as a snapshot. */
  store: ArchiveStore;
  signal: AbortSignal;
  onBytes: (bytes: number) => void;
};

export type TemporarySnapshot = { report: VerifyReport; takenAtMs: number };

/**
 * Takes a temporary snapshot from the leader, without an entry in the history.
 * @throws AppError in Consul's words, or why it is invalid. Nothing is stored then.
 */
export async function takeTemporary(deps: FetchDeps, options: TemporaryOptions): Promise<TemporarySnapshot> {
  const takenAtMs = deps.clock.nowMs();
  const { report, writer } = await fetchSnapshot(deps, {
    ...options,
    token: options.token,
    stale: false,
    address: undefined,
  });
  await writer.commit();
  return { report, takenAtMs };
}
