import type { FromThread } from "./messages.ts";

/** Small pieces are joined up to this size, because each message has a fixed cost. */
const pieceBytes = 64 * 1024;
/** The maximum size of output that is not written yet. */
const waitingBytesMax = 2 * 1024 * 1024;

export type ThreadOutput = {
  /** Takes ownership of the bytes. */
  readonly put: (bytes: Uint8Array) => void;
  /** Returns a promise if the job must wait before further output. */
  readonly waitForDrain: () => Promise<void> | undefined;
  readonly onWritten: (bytes: number) => void;
  readonly flush: () => void;
};

/** Sends a job's output to the main thread, which writes it. */
export function createThreadOutput(sendMessage: (message: FromThread) => void): ThreadOutput {
  let pieces: Uint8Array[] = [];
  let pending = 0;
  let waiting = 0;
  let wake: (() => void)[] = [];
  const flush = (): void => {
    if (pending === 0) return;
    waiting += pending;
    sendMessage({ type: "output", bytes: Buffer.concat(pieces) });
    pieces = [];
    pending = 0;
  };
  return {
    put: (bytes) => {
      pieces.push(bytes);
      pending += bytes.length;
      if (pending >= pieceBytes) flush();
    },
    waitForDrain: () =>
      waiting > waitingBytesMax ? new Promise<void>((resolve) => wake.push(resolve)) : undefined,
    onWritten: (bytes) => {
      waiting -= bytes;
      if (waiting > waitingBytesMax) return;
      const woken = wake;
      wake = [];
      for (const resolve of woken) resolve();
    },
    flush,
  };
}
