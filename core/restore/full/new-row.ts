import type { z } from "zod";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { Tx } from "#core/engine/db/index.ts";
import type { Origin } from "#core/inspect/origin/contract.ts";
import { createConflictError, createFieldError } from "#core/kernel/errors.ts";
import { newRestoreId } from "#core/kernel/ids.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { StartedBy } from "#core/platform/jobs/index.ts";
import type { startRestoreInput } from "./contract.ts";
import type { PreflightBinding } from "./preflight-binding.ts";
import type { PreflightService } from "./preflights.ts";
import type { RestoreSecrets } from "./run/deps.ts";
import type { RestoreRecord, RestoreStore } from "./store.ts";
import { assertMaySkipSafety } from "./without-safety.ts";

export type NewRestoreRowDeps = {
  store: RestoreStore;
  snapshots: SnapshotService;
  clusters: ClusterService;
  preflights: PreflightService;
  clock: Clock;
  /** Identifies this process in its rows. */
  runner: string;
  /** The number of partial restores that are currently writing to a datacenter. */
  countWritingPartialRestores: (clusterId: string, datacenter: string) => Promise<number>;
};

export type NewRestoreRow = {
  snapshotId: string;
  clusterId: string;
  datacenter: string;
  reason: string;
  withoutSafetyReason?: string;
  preflightId: string | null;
  accepted: readonly string[];
  liveIndex: bigint | null;
  origin: Origin | null;
  returnOf: string | null;
  /** Whether the restore waits for approval. */
  isWaiting: boolean;
  /** Whether it has a typed token or asks for a repair, which only this process remembers. */
  hasSecrets: boolean;
};

/** Checks the conditions for a new restore and writes its row. */
export function createRestoreRowWriter(deps: NewRestoreRowDeps) {
  const { store, snapshots, clusters, preflights, clock } = deps;

  /** Verifies that the preflight belongs to this restore. */
  async function requireMatchingPreflight(
    input: z.output<typeof startRestoreInput>,
  ): Promise<PreflightBinding> {
    const { sha256 } = await snapshots.openArchive(input.snapshotId);
    const binding = await preflights.validatePreflightForRestore(input, sha256);
    assertMaySkipSafety(input.withoutSafetyReason, binding.withoutSafety);
    return binding;
  }

  return {
    requireMatchingPreflight,

    /** @throws AppError `conflict` while something else writes there. */
    async assertNoOtherWriter(clusterId: string, datacenter: string, tx: Tx): Promise<void> {
      if ((await store.countBusyRestores(clusterId, datacenter, tx)) > 0)
        throw createConflictError(`Another restore of ${datacenter} is running. Wait until it finishes.`);
      if ((await deps.countWritingPartialRestores(clusterId, datacenter)) > 0)
        throw createConflictError(`A partial restore of ${datacenter} is running. Wait until it finishes.`);
    },

    /**
     * Reads the snapshot's tokens. This can take long, so call it before a transaction. @throws AppError
     * `invalid_input`.
     */
    async assertNewTokenInSnapshot(input: z.output<typeof startRestoreInput>): Promise<void> {
      const { preflightId, tokenAfter } = input;
      if (tokenAfter === undefined || tokenAfter === "") return;
      // Otherwise, a user with access to one snapshot could use another's preflight to find out which tokens that one
      // contains.
      await requireMatchingPreflight(input);
      const check = await preflights.checkToken(preflightId, tokenAfter);
      if (!check.inSnapshot) throw createFieldError("tokenAfter", check.text);
    },

    async create(request: NewRestoreRow, by: StartedBy, tx: Tx): Promise<RestoreRecord> {
      const cluster = await clusters.get(request.clusterId);
      const archive = await snapshots.openIntact(request.snapshotId, "restored");
      const now = new Date(clock.nowMs());
      const { snapshotId, datacenter, reason, preflightId, liveIndex, returnOf, isWaiting } = request;
      return store.create(
        {
          id: newRestoreId(),
          state: isWaiting ? "waiting" : "running",
          phase: isWaiting ? "waiting" : "checking",
          snapshotId,
          snapshotTakenAt: archive.takenAt,
          snapshotDatacenter: archive.datacenter,
          originJson: request.origin && JSON.stringify(request.origin),
          archiveSha256: archive.sha256,
          clusterId: cluster.id,
          clusterName: cluster.name,
          addressesJson: JSON.stringify(cluster.addresses),
          datacenter,
          reason,
          byUserId: by.userId,
          byName: by.name,
          preflightId,
          acceptedJson: JSON.stringify(request.accepted),
          withoutSafetyReason: request.withoutSafetyReason ?? null,
          liveIndex,
          returnOf,
          startedAt: now,
          heartbeatAt: now,
          bytesTotal: BigInt(archive.bytes),
          correlationId: by.correlationId,
          // For a waiting request: the process that has its secrets in memory.
          runner: isWaiting && !request.hasSecrets ? null : deps.runner,
        },
        tx,
      );
    },
  };
}

type Tokens = { token?: string; tokenAfter?: string };
export const toRestoreSecrets = ({ token, tokenAfter }: Tokens): RestoreSecrets => ({
  token: token === "" ? undefined : token,
  tokenAfter: tokenAfter === "" ? undefined : tokenAfter,
});
