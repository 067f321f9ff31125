import { setImmediate as nextTurn } from "node:timers/promises";

const workMs = 10;

/**
 * SQLite answers at once, so a series of statements would never return to the event loop, and no request or timer would
 * be served until its end.
 * @returns a function that waits for the next turn of the event loop if the current one has lasted too long
 */
export function createEventLoopBreaks(): () => Promise<void> | undefined {
  let turn: { beganMs: number; end: Promise<void> } | null = null;

  function getOrStartTurn() {
    turn ??= {
      beganMs: performance.now(),
      end: nextTurn().then(() => {
        turn = null;
      }),
    };
    return turn;
  }

  async function takeBreak(): Promise<void> {
    await getOrStartTurn().end;
    // After a request's callback, the first immediate runs before any timer or other request.
    await nextTurn();
    // The statement that has waited counts towards the new turn.
    getOrStartTurn();
  }

  return () => (performance.now() - getOrStartTurn().beganMs < workMs ? undefined : takeBreak());
}

/** Maps many items, and lets other requests run in between. */
export async function mapWithEventLoopBreaks<Item, Result>(
  items: readonly Item[],
  map: (item: Item, index: number) => Result,
): Promise<Result[]> {
  const breakIfDue = createEventLoopBreaks();
  const results: Result[] = [];
  for (const item of items) {
    await breakIfDue();
    results.push(map(item, results.length));
  }
  return results;
}
