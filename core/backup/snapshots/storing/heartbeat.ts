import type { Logger } from "#core/kernel/logger.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { SnapshotStore } from "../store.ts";
import type { TransferJob } from "./transfer-progress.ts";

/**
 * Saves new progress once a second, for other pages and for a restart.
 * @returns a function that ends it.
 */
export function startSavingProgress(
  deps: { store: SnapshotStore; clock: Clock; log: Logger },
  { id, progress }: TransferJob,
): () => Promise<void> {
  let lastWrite: Promise<unknown> = Promise.resolve();
  let saved = { phase: "asking", bytesDone: 0 };
  const saveProgress = () => {
    const { phase, bytesDone } = progress.getStatus();
    // Each write blocks this process until the disk has it, and many snapshots can be waiting for Consul.
    if (phase === saved.phase && bytesDone === saved.bytesDone) return;
    saved = { phase, bytesDone };
    const data = { phase, bytesDone: BigInt(bytesDone), heartbeatAt: new Date(deps.clock.nowMs()) };
    lastWrite = deps.store
      .updateIfInState(id, ["taking", "uploading"], data)
      .catch((error: unknown) => deps.log.warn({ err: error, snapshotId: id }, "heartbeat failed"));
  };
  const timer = setInterval(saveProgress, 1_000);
  timer.unref();
  return async () => {
    clearInterval(timer);
    await lastWrite;
  };
}
