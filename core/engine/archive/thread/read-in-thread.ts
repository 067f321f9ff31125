import { addAbortListener } from "node:events";
import { yieldAndFreeChunks } from "#core/kernel/files/free-buffer.ts";
import { noteProgress } from "#core/kernel/workers/round-state.ts";
import { openArchiveThread, type ThreadOptions } from "./host.ts";
import type { ThreadJob, ThreadResults } from "./messages.ts";

type Open = () => Promise<AsyncIterable<Uint8Array>>;

type ReadOptions = ThreadOptions & {
  readonly signal?: AbortSignal;
  readonly onBytes?: (bytes: number) => void;
};

/**
 * Runs a job on whole archives: two for a comparison, otherwise one.
 * @throws the error of an archive's source, of the thread or of `onOutput`, or the signal's reason.
 */
export async function runArchiveJobInThread<Kind extends ThreadJob["kind"]>(
  job: Extract<ThreadJob, { kind: Kind }>,
  archives: readonly [Open] | readonly [Open, Open],
  { signal, onBytes, ...options }: ReadOptions = {},
): Promise<ThreadResults[Kind]> {
  signal?.throwIfAborted();
  const thread = openArchiveThread(job, options);
  using _listener = signal && addAbortListener(signal, thread.abort);
  const feeding = thread.sources.map(async (source, at) => {
    const open = archives[at];
    if (open === undefined) return;
    for await (const chunk of yieldAndFreeChunks(await open())) {
      noteProgress();
      onBytes?.(chunk.length);
      await source.write(chunk);
    }
    source.end();
  });
  try {
    const [result] = await Promise.all([thread.result, ...feeding]);
    signal?.throwIfAborted();
    return result;
  } catch (error) {
    thread.abort();
    throw signal?.aborted && signal.reason instanceof Error ? signal.reason : error;
  }
}
