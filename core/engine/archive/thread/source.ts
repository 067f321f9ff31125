import type { MessagePort } from "node:worker_threads";
import type { ToThread } from "./messages.ts";

/** Bytes are sent in blocks of this size, because a message takes about ten microseconds, whatever its size. */
const blockBytes = 256 * 1024;
/** How many bytes of a source can be in the thread without being consumed. */
const unconsumedBytesMax = 512 * 1024;

/** Sends the bytes of one archive to a thread. */
export type ThreadSource = {
  /**
   * Copies the chunk. If the call returns a promise, wait for it before the next chunk. It rejects if the thread
   * failed.
   */
  readonly write: (chunk: Uint8Array) => Promise<void> | undefined;
  readonly end: () => void;
};

type HostedSource = ThreadSource & {
  readonly onBytesConsumed: (bytes: number) => void;
  readonly fail: (reason: unknown) => void;
};

export function createThreadSource(port: MessagePort, source: number): HostedSource {
  let block = Buffer.allocUnsafeSlow(blockBytes);
  let filled = 0;
  let unconsumedBytes = 0;
  let failure: { readonly reason: unknown } | null = null;
  let wake: (() => void)[] = [];

  const flush = (): void => {
    if (filled === 0) return;
    unconsumedBytes += filled;
    const message: ToThread = { type: "data", source, bytes: block.subarray(0, filled) };
    port.postMessage(message, [block.buffer]);
    block = Buffer.allocUnsafeSlow(blockBytes);
    filled = 0;
  };
  const wakeAll = (): void => {
    const waiting = wake;
    wake = [];
    for (const resolve of waiting) resolve();
  };
  const waitForSpace = async (): Promise<void> => {
    while (failure === null && unconsumedBytes > unconsumedBytesMax) {
      await new Promise<void>((resolve) => wake.push(resolve));
    }
    if (failure !== null) throw failure.reason;
  };

  return {
    write: (chunk) => {
      for (let at = 0; at < chunk.length;) {
        const part = chunk.subarray(at, at + blockBytes - filled);
        block.set(part, filled);
        filled += part.length;
        at += part.length;
        if (filled === blockBytes) flush();
      }
      return failure !== null || unconsumedBytes > unconsumedBytesMax ? waitForSpace() : undefined;
    },
    end: () => {
      flush();
      block = Buffer.alloc(0);
      const message: ToThread = { type: "end", source };
      port.postMessage(message);
    },
    onBytesConsumed: (bytes) => {
      unconsumedBytes -= bytes;
      if (unconsumedBytes <= unconsumedBytesMax) wakeAll();
    },
    fail: (reason) => {
      failure ??= { reason };
      wakeAll();
    },
  };
}
