const workMs = 10;

/**
 * SQLite answers at once, so a series of statements would never return to the event loop, and no request or timer would
 * be served until its end.
 * @returns a function that waits for the next turn of the event loop if the current one has lasted too long
 */
export function createBreaks(): () => Promise<void> | undefined {
  let turn: { beganMs: number; end: Promise<void> } | null = null;
  return () => {
    turn ??= {
      beganMs: performance.now(),
      end: new Promise((resolve) => {
        setImmediate(() => {
          turn = null;
          resolve();
        });
      }),
    };
    return performance.now() - turn.beganMs < workMs ? undefined : turn.end;
  };
}
