import { MessageChannel } from "node:worker_threads";
import type { FromThread, JobOrder, ThreadJob, ThreadResults, ToThread } from "./messages.ts";
import { endThread, returnThread, takeThread } from "./pool.ts";
import { createThreadSource, type ThreadSource } from "./source.ts";

export type ArchiveThread<Result> = {
  /** The archives: two for a comparison, otherwise one. */
  readonly sources: readonly [ThreadSource, ThreadSource];
  /** Lets the thread read the first archive from a file while it is being written, instead of sending the bytes. */
  readonly follow: (file: string, bytes: number, isWhole: boolean) => void;
  /** Rejects with the thread's error, with an error of `onOutput`, or with an AbortError after `abort`. */
  readonly result: Promise<Result>;
  /** Stops the job immediately. Can be called at any time and repeatedly. */
  readonly abort: () => void;
};

export type ThreadOptions = {
  /** Gets the job's output in order. A returned promise is awaited, so that output doesn't accumulate. */
  readonly onOutput?: (bytes: Buffer) => Promise<void> | void;
};

/** A thread holds on to the memory that its job needed, so it ends after a larger archive. */
const reusedUpToBytes = 4 * 1024 * 1024;

/**
 * Runs one job on the bytes of some archives in a thread, so that hashing and decoding don't block the event loop and
 * its pages. Each job has its own channel, so that a late message can't reach the thread's next job.
 */
export function openArchiveThread<Kind extends ThreadJob["kind"]>(
  job: Extract<ThreadJob, { kind: Kind }>,
  { onOutput }: ThreadOptions = {},
): ArchiveThread<ThreadResults[Kind]> {
  const { port, release } = assignJobToThread(job, (reason) => fail(reason));
  const sources = [createThreadSource(port, 0), createThreadSource(port, 1)] as const;
  const outcome = Promise.withResolvers<ThreadResults[Kind]>();
  // Its rejection can stay unhandled.
  outcome.promise.catch(() => undefined);
  const fail = (reason: unknown): void => {
    outcome.reject(reason);
    for (const source of sources) source.fail(reason);
    release({ isReusable: false });
  };
  let consumedBytes = 0;
  let followedBytes = 0;
  let output = Promise.resolve();
  const write = async (bytes: Uint8Array): Promise<void> => {
    // A message turns a Buffer into a Uint8Array.
    await onOutput?.(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength));
    const message: ToThread = { type: "outputWritten", bytes: bytes.length };
    port.postMessage(message);
  };
  port.on("message", (message: FromThread) => {
    switch (message.type) {
      case "bytesConsumed":
        consumedBytes += message.bytes;
        sources[message.source]?.onBytesConsumed(message.bytes);
        return;
      case "output":
        output = output.then(() => write(message.bytes));
        output.catch(fail);
        return;
      case "result":
        // All output has arrived by now, but some of it may not be written yet.
        output.then(() => outcome.resolve(message.value as ThreadResults[Kind]), fail);
        release({ isReusable: consumedBytes + followedBytes <= reusedUpToBytes });
        return;
      case "failed":
        fail(message.error);
        return;
      default:
        message satisfies never;
    }
  });
  return {
    sources,
    follow: (file, bytes, isWhole) => {
      followedBytes = bytes;
      const message: ToThread = { type: "fileGrew", file, bytes, isWhole };
      port.postMessage(message);
    },
    result: outcome.promise,
    abort: () => fail(new DOMException("The work was aborted.", "AbortError")),
  };
}

/** Gives a job to a thread. After the first `release`, the thread is no longer the job's. */
function assignJobToThread(job: ThreadJob, onLost: (reason: unknown) => void) {
  const worker = takeThread();
  const { port1: port, port2 } = new MessageChannel();
  const order: JobOrder = { job, port: port2 };
  worker.postMessage(order, [port2]);
  const onExit = (): void => onLost(new Error("The archive thread ended before its work was done."));
  worker.on("error", onLost).on("exit", onExit);
  let isReleased = false;
  const release = ({ isReusable }: { isReusable: boolean }): void => {
    if (isReleased) return;
    isReleased = true;
    worker.off("error", onLost).off("exit", onExit);
    port.close();
    if (isReusable) returnThread(worker);
    else endThread(worker);
  };
  return { port, release };
}
