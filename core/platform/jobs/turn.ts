import { waitAtMost } from "#core/kernel/concurrency/wait-at-most.ts";
import { deferAsync } from "#core/kernel/disposal.ts";

/** How a job waits for another system without keeping other jobs waiting. It waits for one thing at a time. */
export type Turn = {
  /**
   * Lets the next job start if the response takes some seconds, and resolves when this job can continue.
   * @throws what `response` throws, or the reason of the job's signal.
   */
  waitFor<T>(response: Promise<T>): Promise<T>;
  /** The same for each piece of a stream. */
  streamYieldingTurnOnStall<T>(stream: AsyncIterable<T>): AsyncIterable<T>;
};

const responseMs = 3_000;
/** Longer, because a transfer that has stalled keeps its memory. */
const nextPieceMs = 10_000;

/** For work that no queue limits. */
export const outOfTurn: Turn = {
  waitFor: (response) => response,
  streamYieldingTurnOnStall: (stream) => stream,
};

export function createTurn(queue: { stepAside(): void; reacquireSlot(): Promise<void> }): Turn {
  async function awaitYieldingTurnOnStall<T>(response: Promise<T>, patienceMs: number): Promise<T> {
    if (await waitAtMost(response, patienceMs)) return response;
    queue.stepAside();
    const value = await response;
    await queue.reacquireSlot();
    return value;
  }

  return {
    waitFor: (response) => awaitYieldingTurnOnStall(response, responseMs),
    async *streamYieldingTurnOnStall(stream) {
      const pieces = stream[Symbol.asyncIterator]();
      const waitForNextPiece = () => awaitYieldingTurnOnStall(pieces.next(), nextPieceMs);
      await using _pieces = deferAsync(() => pieces.return?.());
      for (let piece = await waitForNextPiece(); !piece.done; piece = await waitForNextPiece())
        yield piece.value;
    },
  };
}
