import type { Clock } from "#core/kernel/time/clock.ts";
import type { RunningJob } from "#core/platform/jobs/index.ts";
import type { TakePhase } from "../contract.ts";

/** The current progress of a new snapshot or an upload. Its row is only updated once a second. */
export type TransferStatus = {
  phase: TakePhase;
  bytesDone: number;
  bytesExpected: number | null;
  bytesPerSecond: number | null;
  firstByteMs: number | null;
};

/** The transfer rate is the average of this period: long enough to be steady, and short enough to show a stall. */
const rateWindowMs = 4_000;

export type TransferTracker = ReturnType<typeof createTransferProgress>;
export type TransferJob = RunningJob<TransferTracker>;

export function createTransferProgress(clock: Clock, bytesExpected: number | null) {
  const samples: { atMs: number; bytes: number }[] = [];
  let phase: TakePhase = "asking";
  let bytesDone = 0;
  let firstByteMs: number | null = null;

  function calculateBytesPerSecond(): number | null {
    const nowMs = clock.monotonicMs();
    const oldest = samples.find((sample) => nowMs - sample.atMs <= rateWindowMs);
    if (oldest === undefined || nowMs - oldest.atMs < 200) return null;
    return Math.round(((bytesDone - oldest.bytes) * 1_000) / (nowMs - oldest.atMs));
  }

  return {
    setPhase(next: TakePhase): void {
      phase = next;
    },
    markFirstByte(afterMs: number): void {
      firstByteMs = afterMs;
      phase = "streaming";
    },
    addBytes(bytes: number): void {
      bytesDone += bytes;
      const nowMs = clock.monotonicMs();
      const last = samples.at(-1);
      if (last !== undefined && nowMs - last.atMs < 100) return;
      samples.push({ atMs: nowMs, bytes: bytesDone });
      while ((samples[0]?.atMs ?? nowMs) < nowMs - rateWindowMs) samples.shift();
    },
    getStatus: (): TransferStatus => ({
      phase,
      bytesDone,
      bytesExpected,
      bytesPerSecond: calculateBytesPerSecond(),
      firstByteMs,
    }),
  };
}
